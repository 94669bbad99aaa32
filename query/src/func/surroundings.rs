//! What surrounds a query: the client's connection and request, and the machine that the server is on.

use super::num::{array, illegal};
use super::other::{FACT, fact};
use super::text::{Texts, build, want_string};
use super::{Arg, Family, Function};
use crate::expr::metered::array_of;
use olly_types::{Code, Error, Result, Type, Value};

macro_rules! space {
    ($name:literal, $doc:literal, $part:ident) => {
        Function {
            name: $name,
            arity: (0, 1),
            syntax: concat!($name, "([disk])"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "() > 0")],
            infer: |a| match a.first() {
                Some(disk) => want_string(&disk.ty, $name).map(|()| Type::UInt64),
                None => Ok(Type::UInt64),
            },
            eval: |c| {
                if !c.args.is_empty() {
                    let disks = Texts::of(c, 0)?;
                    if let Some(other) = (0..c.rows).map(|row| disks.get(row)).find(|disk| *disk != b"default") {
                        let text = format!("Unknown disk name {}", String::from_utf8_lossy(other));
                        return Err(Error::new(Code::UnknownDisk, text));
                    }
                }
                Ok(array(vec![c.context.server.disk.space().usable().$part; c.rows]))
            },
            ..FACT
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "connectionId",
        aliases: &["connection_id"],
        case_insensitive: true,
        syntax: "connectionId()",
        description: "Number of the client's connection; 0 over HTTP.",
        examples: &["SELECT connectionId()"],
        infer: |_| Ok(Type::UInt64),
        eval: |c| Ok(array(vec![c.context.client.connection; c.rows])),
        ..FACT
    },
    Function {
        name: "currentRequestURL",
        syntax: "currentRequestURL()",
        description: "Path and query of the HTTP request; empty where the query came otherwise.",
        examples: &["SELECT currentRequestURL()"],
        eval: |c| fact(c, &c.context.client.url),
        ..FACT
    },
    Function {
        name: "currentHandler",
        syntax: "currentHandler()",
        description: "Name of the handler (CREATE HANDLER) that the query came by; there are none, and it is empty.",
        examples: &["SELECT currentHandler()"],
        eval: |c| fact(c, ""),
        ..FACT
    },
    Function {
        name: "getClientHTTPHeader",
        arity: (1, 1),
        syntax: "getClientHTTPHeader(name)",
        description: "A header of the HTTP request, empty where it has none; setting allow_get_client_http_header allows it.",
        examples: &["SELECT getClientHTTPHeader('Accept') SETTINGS allow_get_client_http_header = 1"],
        infer: |a| want_string(&a[0].ty, "getClientHTTPHeader").map(|()| Type::String),
        eval: |c| {
            if !c.context.modes.tells_headers {
                let text =
                    "The function getClientHTTPHeader requires setting `allow_get_client_http_header` to be enabled";
                return Err(Error::new(Code::FunctionNotAllowed, text));
            }
            let names = Texts::of(c, 0)?;
            build(c.rows, |row, out| {
                let found =
                    c.context.client.headers.iter().find(|(n, _)| n.as_bytes().eq_ignore_ascii_case(names.get(row)));
                out.extend_from_slice(found.map_or(&[][..], |(_, value)| value.as_bytes()));
                Ok(())
            })
        },
        ..FACT
    },
    Function {
        name: "getServerPort",
        arity: (1, 1),
        syntax: "getServerPort(name)",
        description: "The port of a protocol: tcp_port or http_port.",
        // A server may have either, or none.
        examples: &[],
        infer: |a| named(a, "getServerPort").map(|_| Type::UInt16),
        eval: |c| {
            let name = c.constant(0)?;
            let name =
                String::from_utf8_lossy(name.as_ref().and_then(Value::as_bytes).unwrap_or_default()).into_owned();
            let port = match name.as_str() {
                "tcp_port" => c.context.client.port,
                "http_port" => c.context.client.http_port,
                _ => 0,
            };
            if port == 0 {
                return Err(Error::new(Code::ClusterDoesNotExist, format!("There is no port named {name}")));
            }
            Ok(array(vec![port; c.rows]))
        },
        ..FACT
    },
    Function {
        name: "getMergeTreeSetting",
        arity: (1, 1),
        syntax: "getMergeTreeSetting(name)",
        description: "The value that a setting of MergeTree tables has where a table gives none.",
        examples: &["SELECT getMergeTreeSetting('index_granularity')"],
        infer: |a| named(a, "getMergeTreeSetting").and_then(|name| table_setting(name).map(|(_, ty)| ty)),
        eval: |c| {
            let name = c.constant(0)?;
            let (value, ty) = table_setting(name.as_ref().and_then(Value::as_bytes).unwrap_or_default())?;
            array_of(&vec![value; c.rows], &ty)
        },
        ..FACT
    },
    Function {
        name: "serverUUID",
        family: Family::Uuid,
        syntax: "serverUUID()",
        description: "Id of the server, drawn when its data folder was made.",
        examples: &["SELECT notEmpty(toString(serverUUID()))"],
        infer: |_| Ok(Type::Uuid),
        eval: |c| {
            let id = c.context.server.uuid;
            let id = olly_types::text::uuid_from_halves((id >> 64) as u64, id as u64);
            array_of(&vec![Value::bytes(id); c.rows], &Type::Uuid)
        },
        ..FACT
    },
    Function {
        name: "getOSKernelVersion",
        syntax: "getOSKernelVersion()",
        description: "Name and version of the kernel that the server runs on.",
        examples: &["SELECT getOSKernelVersion()"],
        eval: |c| fact(c, &c.context.server.kernel),
        ..FACT
    },
    Function {
        name: "tid",
        volatile: Some(false),
        syntax: "tid()",
        description: "Number of the thread that the rows are computed on.",
        examples: &["SELECT tid() > 0"],
        infer: |_| Ok(Type::UInt64),
        eval: |c| {
            // `ThreadId(7)`
            let id = format!("{:?}", std::thread::current().id());
            let id: String = id.chars().filter(char::is_ascii_digit).collect();
            Ok(array(vec![id.parse::<u64>().unwrap_or(1); c.rows]))
        },
        ..FACT
    },
    Function {
        name: "zookeeperSessionUptime",
        syntax: "zookeeperSessionUptime()",
        description: "0: replicas here need no ZooKeeper.",
        examples: &["SELECT zookeeperSessionUptime()"],
        infer: |_| Ok(Type::UInt32),
        eval: |c| Ok(array(vec![0u32; c.rows])),
        ..FACT
    },
    space!("filesystemAvailable", "Bytes free on the disk of the data folder, without its reserve.", free),
    space!("filesystemUnreserved", "Bytes free on the disk of the data folder, without its reserve.", free),
    space!("filesystemCapacity", "Bytes of the disk of the data folder, without its reserve.", total),
];

/// The constant text that the argument has to be.
fn named<'a>(args: &'a [Arg], function: &str) -> Result<&'a [u8]> {
    want_string(&args[0].ty, function)?;
    args[0].constant.as_ref().and_then(Value::as_bytes).ok_or_else(|| {
        let text =
            format!("The argument of function {function} should be a constant string with the name of a setting");
        Error::new(Code::IllegalColumn, text)
    })
}

/// The default of a table's setting, numbers in the smallest type that has them.
fn table_setting(name: &[u8]) -> Result<(Value, Type)> {
    let all = crate::ddl::table_settings::all();
    let Some(setting) = all.iter().find(|s| s.name.as_bytes() == name) else {
        let text = format!("Unknown setting '{}'", String::from_utf8_lossy(name));
        return Err(Error::new(Code::UnknownSetting, text));
    };
    let text = setting.default;
    Ok(match (setting.type_name, text.parse::<u64>()) {
        ("Bool", _) => (Value::UInt(u64::from(matches!(text, "1" | "true"))), Type::Bool),
        ("Float" | "Double" | "Seconds", _) => match text.parse() {
            Ok(number) => (Value::Float(number), Type::Float64),
            Err(_) => return Err(illegal(&Type::Float64, "getMergeTreeSetting")),
        },
        (_, Ok(number)) => crate::engine::settings::unsigned_number(number),
        (_, Err(_)) => (Value::bytes(text), Type::String),
    })
}
