//! The order of the rows in a part.

use crate::common::*;
use arrow::array::AsArray;
use arrow::datatypes::UInt32Type;
use olly_env::Env;
use olly_storage::shard::Shard;
use olly_types::command::Command;
use olly_types::port::{Access, ScanColumn, ScanRequest};
use olly_types::rows::Place;
use olly_types::{ColumnId, TableId, TenantId, Value};

/// The second column, a UInt32, by part and place in it.
fn as_stored(shard: &Shard, table: TableId) -> Vec<u64> {
    let columns = vec![
        ScanColumn { column: ColumnId(1), access: Access::Place },
        ScanColumn { column: ColumnId(2), access: Access::Whole },
    ];
    let snapshot = shard.snapshot(TenantId(0), table).unwrap();
    let mut rows: Vec<(Place, u32)> = Vec::new();
    for mut stream in snapshot.scan(&ScanRequest { columns, ..ScanRequest::default() }, 1).unwrap() {
        while let Some(batch) = stream.next_batch().unwrap() {
            let places = batch.arrays[0].as_fixed_size_binary().iter().flatten().map(|p| Place::from_bytes(p).unwrap());
            rows.extend(places.zip(batch.arrays[1].as_primitive::<UInt32Type>().values().iter().copied()));
        }
    }
    rows.sort_unstable();
    rows.into_iter().map(|(_, n)| u64::from(n)).collect()
}

/// The keys of a granule are 3 MB, more than a merge makes at once; each part has a second granule.
#[test]
fn long_keys_are_merged_in_their_order() {
    const ROWS: u64 = 600;
    // Each is in all parts, and only the ends of the texts differ.
    let key = |n: u64| (n * 5 % 7, n * 37 % 11);
    let text = |end: String| Value::bytes("x".repeat(6000) + &end);
    let of_text = |(a, b): (u64, u64)| text(format!("{a}{b:02}"));
    let of_tuple = |(a, b): (u64, u64)| {
        let first = if a == 0 { Value::Null } else { text(a.to_string()) };
        Value::Tuple([first, Value::UInt(b)].into())
    };
    for ty in ["String", "Tuple(LowCardinality(Nullable(String)), UInt8)"] {
        let table = schema(1, vec![column(1, "k", ty), column(2, "n", "UInt32")], &[1], &[], None);
        let row = |n: u64| vec![if ty == "String" { of_text(key(n)) } else { of_tuple(key(n)) }, Value::UInt(n)];
        let env = Env::sim(1);
        let shard = open(&env);
        let apply = |command: Command| {
            let index = shard.applied().map_or(0, |p| p.index.0 + 1);
            shard.apply(at(index), &entry(0, index, command)).unwrap();
            run_all(&shard);
        };
        apply(Command::RegisterSchema(table.clone()));
        for part in 0..3 {
            let rows: Vec<Vec<Value>> = (part * ROWS..(part + 1) * ROWS).map(row).collect();
            // A flush ranks the texts of several batches among each other.
            rows.chunks(100).for_each(|some| apply(write(&table, None, some)));
            apply(Command::Flush { table: table.id });
        }
        let mut want: Vec<u64> = (0..3 * ROWS).collect();
        want.sort_by_key(|n| (n / ROWS, key(*n)));
        assert_eq!(as_stored(&shard, table.id), want, "flushes of {ty}");
        let mut parts: Vec<_> = shard.parts().iter().map(|p| p.id).collect();
        parts.sort_unstable();
        apply(Command::Merge { table: table.id, parts });
        // Rows of equal key stay in the order in which they came.
        want.sort_by_key(|n| key(*n));
        assert_eq!(as_stored(&shard, table.id), want, "the merge of {ty}");
    }
}
