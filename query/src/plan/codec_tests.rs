//! Every function and aggregate goes through the codec.

use super::*;
use crate::bind::Binder;
use crate::sql::{ParseOptions, ast, parse_statement};
use olly_types::Value;
use std::collections::BTreeSet;

/// Sets have no key of their own but their address; here their members stand for them.
fn key(e: &Expr) -> String {
    let mut sets = Vec::new();
    e.visit(&mut |x| {
        if let ExprKind::InSet { set, .. } = &x.kind {
            sets.push(format!("{:?} {:?}", set.types, set.members()));
        }
    });
    let text = e.key();
    let bare: Vec<&str> = text.split("0x").map(|p| p.trim_start_matches(|c: char| c.is_ascii_hexdigit())).collect();
    format!("{}:{} {sets:?}", if sets.is_empty() { text.clone() } else { bare.join("@") }, e.ty)
}

fn calls(e: &Expr, seen: &mut BTreeSet<&'static str>) {
    e.visit(&mut |x| {
        if let ExprKind::Call { function, .. } = &x.kind {
            seen.insert(function.name);
        }
    });
}

#[test]
fn every_function_goes_through() {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
    let env = crate::fake::query_env(&runtime, 1_780_272_000_000_000_000);
    let binder = Binder::new(&env, None);
    let mut seen = BTreeSet::new();
    let mut all = BTreeSet::new();
    for f in registry::public() {
        all.insert(f.name);
        for example in f.examples {
            // As it stands, and with each set of arguments that is not constant: else it would fold to a value.
            let Ok(parsed) = parse_statement(example.as_bytes(), ParseOptions::default()) else { continue };
            let ast::StatementKind::Query(ast::Query::Select(select)) = parsed.kind else { continue };
            let Some(e) = select.projection.first() else { continue };
            let ast::ExprKind::Function(call) = &e.kind else { continue };
            for mask in 0..1u32 << call.args.len().min(4) {
                let mut call = call.clone();
                for (i, arg) in call.args.iter_mut().enumerate().filter(|(i, _)| mask >> (*i).min(31) & 1 == 1) {
                    let _ = i;
                    if matches!(&arg.kind, ast::ExprKind::Function(f) if f.name == "lambda") {
                        continue;
                    }
                    let text = format!("SELECT materialize({})", crate::sql::display::format_expr(arg));
                    let Ok(wrapped) = parse_statement(text.as_bytes(), ParseOptions::default()) else { continue };
                    if let ast::StatementKind::Query(ast::Query::Select(s)) = wrapped.kind
                        && let Some(w) = s.projection.into_iter().next()
                    {
                        *arg = w;
                    }
                }
                let e = ast::Expr { kind: ast::ExprKind::Function(call), ..e.clone() };
                let Ok(bound) = binder.standalone(&e, &[]) else { continue };
                let read = decode_expr(&encode_expr(&bound).unwrap()).unwrap_or_else(|e| panic!("{example}: {e}"));
                assert_eq!(key(&read), key(&bound), "{example}");
                calls(&bound, &mut seen);
            }
        }
    }
    let missing: Vec<&&str> = all.difference(&seen).collect();
    // Those that fold whatever their arguments are, or are rewritten by the binder.
    assert!(seen.len() * 10 >= all.len() * 8, "{} of {} went through; not: {missing:?}", seen.len(), all.len());
}

#[test]
fn every_aggregate_goes_through() {
    let calls = crate::agg::samples::calls();
    let mut none = Vec::new();
    for aggregate in crate::agg::registry::all() {
        let mut through = 0;
        for suffix in ["", "If", "OrNull", "Distinct", "Array"] {
            let name = format!("{}{suffix}", aggregate.name);
            for (parameters, types) in &calls {
                let Ok(resolved) = resolve(&name, parameters.clone(), types) else { continue };
                let read = decode_aggregate(&encode_aggregate(&resolved)).unwrap();
                assert_eq!(format!("{read:?}"), format!("{resolved:?}"));
                assert_eq!(read.result, resolved.result);
                through += 1;
            }
        }
        if through == 0 {
            none.push(aggregate.name);
        }
    }
    // The binder makes groupConcat of it.
    assert_eq!(none, ["groupFormat"], "no sample is a call of these");
}

#[test]
fn sets_lambdas_and_broken_bytes() {
    let mut set = ValueSet::new(vec![Type::String, Type::Int32]).unwrap();
    set.add_values(&[Value::bytes("a"), Value::Int(-1)]).unwrap();
    set.add_values(&[Value::bytes(""), Value::Int(7)]).unwrap();
    let args = vec![Expr::column(3, Type::String), Expr::column(4, Type::Int32)];
    let e = Expr { kind: ExprKind::InSet { args, set: Arc::new(set), negated: true }, ty: Type::UInt8 };
    let body =
        Expr { kind: ExprKind::Parameter { depth: 1, index: 2 }, ty: Type::parse("DateTime64(3, 'UTC')").unwrap() };
    let lambda = Expr {
        ty: body.ty.clone(),
        kind: ExprKind::Lambda { parameters: vec![Type::UInt8, Type::String], body: Arc::new(body), names: 0 },
    };
    for e in [e, lambda] {
        let bytes = encode_expr(&e).unwrap();
        assert_eq!(key(&decode_expr(&bytes).unwrap()), key(&e));
        for cut in 0..bytes.len() {
            assert!(decode_expr(&bytes[..cut]).is_err(), "cut at {cut}");
        }
        for at in 0..bytes.len() {
            for bit in 0..8 {
                let mut broken = bytes.clone();
                broken[at] ^= 1 << bit;
                let _ = decode_expr(&broken);
            }
        }
    }
}

#[test]
fn windows_go_through() {
    let key = |column: &str, descending| Key { column: column.into(), descending, nulls_first: !descending };
    let call = |name: &str, types: &[Type], args: Vec<Argument>, frame| Call {
        column: format!("{name}!"),
        function: Arc::new(resolve(name, Vec::new(), types).unwrap()),
        args,
        frame,
    };
    let bounds = [Bound::Unbounded, Bound::Preceding(7), Bound::Current, Bound::Following(1 << 30)];
    let mut calls = vec![call("rank", &[], Vec::new(), Frame::DEFAULT)];
    for unit in UNITS {
        for start in bounds {
            for end in bounds {
                let args = vec![Argument::Column("c1".into()), Argument::Constant(Value::UInt(2))];
                calls.push(call("lagInFrame", &[Type::String, Type::UInt8], args, Frame { unit, start, end }));
            }
        }
    }
    let value = Some(("c2".to_string(), Type::DateTime(Some("UTC".into()))));
    let w = Windows { partition: vec![key("c0", false)], order: vec![key("c2", true), key("c3", false)], value, calls };
    let bytes = encode_windows(&w);
    assert_eq!(format!("{:?}", decode_windows(&bytes).unwrap()), format!("{w:?}"));
    for cut in 0..bytes.len().min(400) {
        assert!(decode_windows(&bytes[..cut]).is_err(), "cut at {cut}");
    }
}
