//! Input that nobody meant well.

use arrow_ipc::{
    Field, FieldBuilder, FooterBuilder, IntBuilder, MessageBuilder, MessageHeader, MetadataVersion, SchemaBuilder,
    Struct_Builder, Type,
};
use flatbuffers::{FlatBufferBuilder, WIPOffset};
use futures::executor::block_on;
use olly_compat_clickhouse::codec::native::Framing;
use olly_compat_clickhouse::codec::{put_string, put_varint};
use olly_compat_clickhouse::format::{self, FORMATS, FormatOptions};
use olly_compat_clickhouse::input::{Held, Slice};
use olly_compat_clickhouse::{fuzz_format, fuzz_native};
use olly_types::budget::Budget;
use olly_types::{Code, Value};

proptest::proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(200))]

    #[test]
    fn readers_never_panic(bytes: Vec<u8>, which in 0usize..100) {
        let inputs: Vec<_> = FORMATS.iter().filter(|f| f.input).collect();
        block_on(fuzz_format(inputs[which % inputs.len()].name, &bytes));
    }

    #[test]
    fn packets_never_panic(bytes: Vec<u8>) {
        block_on(fuzz_native(&bytes));
    }

    #[test]
    fn text_readers_never_panic(text in "[\\[\\](){}'\",:\\\\\n\t 0-9a-cN-]{0,60}", which in 0usize..100) {
        let inputs: Vec<_> = FORMATS.iter().filter(|f| f.input).collect();
        block_on(fuzz_format(inputs[which % inputs.len()].name, text.as_bytes()));
    }
}

#[test]
fn lies_about_lengths_cost_nothing() {
    // One column of 2^27 rows of String, without a byte of them.
    let mut bytes = vec![1];
    bytes.extend_from_slice(&[0x80, 0x80, 0x80, 0x40]);
    bytes.extend_from_slice(b"\x01a\x06String");
    block_on(fuzz_format("Native", &bytes));
    let mut deep = b"\x01\x01\x01a\xff\x7f".to_vec();
    deep.extend_from_slice("Array(".repeat(2000).as_bytes());
    block_on(fuzz_format("Native", &deep));
    block_on(fuzz_format("JSONEachRow", "[".repeat(100_000).as_bytes()));
    block_on(fuzz_format("JSONEachRow", format!("{{\"c0\":{}", "[".repeat(100_000)).as_bytes()));
    block_on(fuzz_format("Values", "(".repeat(100_000).as_bytes()));
}

/// A block of one column of a million rows in the Native format.
fn million(ty: &str, data: impl FnOnce(&mut Vec<u8>, usize)) -> Vec<u8> {
    let rows = 1 << 20;
    let mut out = Vec::new();
    [1, rows as u64].iter().for_each(|n| put_varint(*n, &mut out));
    ["a", ty].iter().for_each(|t| put_string(t, &mut out));
    data(&mut out, rows);
    out
}

#[test]
fn a_large_value_of_many_rows_is_taken_once() {
    // One value of 1 MiB and a million indexes of a byte: 1 TiB, were the value there for each row.
    let dictionary = |out: &mut Vec<u8>, rows: usize, value: &dyn Fn(&mut Vec<u8>)| {
        [1u64, 0x600, 1].iter().for_each(|n| out.extend_from_slice(&n.to_le_bytes()));
        value(out);
        out.extend_from_slice(&(rows as u64).to_le_bytes());
        out.resize(out.len() + rows, 0);
    };
    let value = vec![b'x'; 1 << 20];
    let text = million("LowCardinality(String)", |out, rows| dictionary(out, rows, &|out| put_string(&value, out)));
    let fixed = million("LowCardinality(FixedString(1048576))", |out, rows| {
        dictionary(out, rows, &|out| out.extend_from_slice(&value));
    });
    for bytes in [text, fixed] {
        let block = block_on(Framing { revision: 0 }.read(&mut Slice(&bytes))).unwrap().unwrap();
        assert_eq!(block.rows, 1 << 20);
        assert!(olly_types::batch::value_bytes(&block.columns[0].2) < 8 << 20);
    }
}

#[test]
fn a_block_is_read_within_its_memory() {
    for (ty, width) in [("String", 1), ("UInt64", 8), ("Array(UInt8)", 8)] {
        let bytes = million(ty, |out, rows| out.resize(out.len() + rows * width, 0));
        let read = |limit: u64| {
            let budget = Budget::root(limit);
            let mut held = budget.empty();
            let block = block_on(Framing { revision: 0 }.read(&mut Held::new(&mut Slice(&bytes), &mut held)));
            assert!(held.bytes() <= limit);
            block.map(|b| b.map_or(0, |b| b.rows))
        };
        assert_eq!(read(4 << 20).unwrap_err().code, Code::MemoryLimitExceeded, "{ty}");
        assert_eq!(read(64 << 20).unwrap(), 1 << 20, "{ty}");
    }
}

/// A schema of one column, a struct of `width` structs of `width` structs …, which all are the same few bytes.
fn tree<'a>(b: &mut FlatBufferBuilder<'a>, depth: usize, width: usize) -> WIPOffset<arrow_ipc::Schema<'a>> {
    let name = b.create_string("f");
    let mut int = IntBuilder::new(b);
    int.add_bitWidth(64);
    let int = int.finish();
    let mut children: WIPOffset<flatbuffers::Vector<flatbuffers::ForwardsUOffset<Field>>> =
        b.create_vector(&[] as &[WIPOffset<Field>]);
    let mut field = None;
    for level in 0..depth {
        let (kind, ty) = match level {
            0 => (Type::Int, int.as_union_value()),
            _ => (Type::Struct_, Struct_Builder::new(b).finish().as_union_value()),
        };
        let mut f = FieldBuilder::new(b);
        f.add_name(name);
        f.add_type_type(kind);
        f.add_type_(ty);
        f.add_children(children);
        let made = f.finish();
        children = b.create_vector(&vec![made; width]);
        field = Some(made);
    }
    let fields = b.create_vector(&[field.unwrap()]);
    let mut schema = SchemaBuilder::new(b);
    schema.add_fields(fields);
    schema.finish()
}

fn stream(depth: usize, width: usize) -> Vec<u8> {
    let mut b = FlatBufferBuilder::new();
    let schema = tree(&mut b, depth, width);
    let mut message = MessageBuilder::new(&mut b);
    message.add_version(MetadataVersion::V5);
    message.add_header_type(MessageHeader::Schema);
    message.add_header(schema.as_union_value());
    let message = message.finish();
    b.finish(message, None);
    let mut body = b.finished_data().to_vec();
    body.resize(body.len().next_multiple_of(8), 0);
    let length = (body.len() as u32).to_le_bytes();
    [&u32::MAX.to_le_bytes()[..], &length, &body, &u32::MAX.to_le_bytes(), &[0; 4]].concat()
}

fn file(depth: usize, width: usize) -> Vec<u8> {
    let mut b = FlatBufferBuilder::new();
    let schema = tree(&mut b, depth, width);
    let none = b.create_vector(&[] as &[arrow_ipc::Block]);
    let mut footer = FooterBuilder::new(&mut b);
    footer.add_version(MetadataVersion::V5);
    footer.add_schema(schema);
    footer.add_dictionaries(none);
    footer.add_recordBatches(none);
    let footer = footer.finish();
    b.finish(footer, None);
    let footer = b.finished_data();
    [b"ARROW1\0\0", footer, &(footer.len() as u32).to_le_bytes(), b"ARROW1"].concat()
}

#[test]
fn an_arrow_schema_that_unfolds_to_millions_of_fields_is_refused() {
    let read = |format: &str, bytes: &[u8]| {
        let mut reader = format::reader(format, &[], &FormatOptions::default())?;
        block_on(reader.next(&mut Slice(bytes)))
    };
    // 30 fields at each of 8 levels: 600 G of them, of some 2 KiB.
    for (format, bytes) in [("ArrowStream", stream(8, 30)), ("Arrow", file(8, 30))] {
        assert!(bytes.len() < 4096, "{format}: {} bytes", bytes.len());
        let e = read(format, &bytes).unwrap_err();
        let told = ["tables", "size"].iter().any(|w| e.message.to_lowercase().contains(w));
        assert!(e.code == Code::IncorrectData && told, "{format}: {e}");
    }
    // What a table may have is taken: 1,000 columns.
    let names: Vec<String> = (0..1000).map(|i| format!("column_{i}")).collect();
    let empty = [Value::Array([].into())];
    let columns: Vec<_> = names.iter().map(|n| (&n[..], "Array(Nullable(UInt64))", &empty[..])).collect();
    let wide = crate::fake::block(&columns);
    for format in ["ArrowStream", "Arrow"] {
        let bytes = crate::formats::write(format, &wide, &FormatOptions::default());
        let mut reader = format::reader(format, &wide.header(), &FormatOptions::default()).unwrap();
        let back = block_on(reader.next(&mut Slice(&bytes)));
        let back = back.unwrap_or_else(|e| panic!("{format}: {e}")).unwrap().block;
        assert_eq!((back.columns.len(), back.rows), (1000, 1), "{format}");
    }
}
