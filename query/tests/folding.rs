//! Tables whose engine folds rows of equal key, and mutations, beside a model that does the simplest thing. The answers themselves are
//! compared with chDB's (`tests/clients/ddl/`).

use crate::support::Db;
use rand::RngExt as _;
use std::collections::BTreeMap;

/// A number below `n` that follows from the seed.
fn random(rng: &mut rand::rngs::StdRng, n: u64) -> u64 {
    rng.random_range(0..n)
}

/// Whatever is inserted, updated, deleted and folded in whatever order, FINAL has the last row of the highest version of each key,
/// and the sums of all that came.
#[test]
fn folds_and_mutations_lose_nothing() {
    for seed in 0..6 {
        let mut rng: rand::rngs::StdRng = rand::SeedableRng::seed_from_u64(seed);
        let db = Db::new();
        db.ok("CREATE TABLE r (k UInt64, v UInt64, x UInt64) ENGINE = ReplacingMergeTree(v) ORDER BY k");
        db.ok("CREATE TABLE s (k UInt64, x Int64, n UInt64) ENGINE = SummingMergeTree ORDER BY k");
        let mut last: BTreeMap<u64, (u64, u64)> = BTreeMap::new();
        let mut sums: BTreeMap<u64, (i64, u64)> = BTreeMap::new();
        for step in 0..60 {
            match random(&mut rng, 10) {
                0..6 => {
                    let (mut rows, mut added) = (Vec::new(), Vec::new());
                    for _ in 0..=random(&mut rng, 6) {
                        let (k, v) = (random(&mut rng, 8), random(&mut rng, 4));
                        let x = step * 100 + rows.len() as u64;
                        rows.push(format!("({k},{v},{x})"));
                        added.push(format!("({k},{},1)", x as i64 - 900));
                        let own = last.entry(k).or_insert((v, x));
                        if v >= own.0 {
                            *own = (v, x);
                        }
                        let sum = sums.entry(k).or_default();
                        *sum = (sum.0 + x as i64 - 900, sum.1 + 1);
                    }
                    db.ok(&format!("INSERT INTO r VALUES {}", rows.join(",")));
                    db.ok(&format!("INSERT INTO s VALUES {}", added.join(",")));
                }
                6 => {
                    db.ok("OPTIMIZE TABLE r FINAL");
                    db.ok("OPTIMIZE TABLE s FINAL");
                    assert_eq!(db.ok("SELECT count() FROM r"), [last.len().to_string()], "seed {seed}, step {step}");
                    assert_eq!(db.ok("SELECT count() FROM s"), [sums.len().to_string()], "seed {seed}, step {step}");
                }
                7 => {
                    let k = random(&mut rng, 8);
                    db.ok(&format!("ALTER TABLE r UPDATE x = x + 1 WHERE k = {k}"));
                    last.entry(k).and_modify(|own| own.1 += 1);
                }
                8 => {
                    let k = random(&mut rng, 8);
                    db.ok(&format!("DELETE FROM r WHERE k = {k}"));
                    db.ok(&format!("ALTER TABLE s DELETE WHERE k = {k}"));
                    last.remove(&k);
                    sums.remove(&k);
                }
                _ => {
                    let told = |k, a, b| format!("{k}\t{a}\t{b}");
                    let want: Vec<String> = last.iter().map(|(k, (v, x))| told(k, v.to_string(), x)).collect();
                    assert_eq!(db.ok("SELECT * FROM r FINAL ORDER BY k"), want, "seed {seed}, step {step}");
                    let want: Vec<String> = sums.iter().map(|(k, (x, n))| told(k, x.to_string(), n)).collect();
                    assert_eq!(db.ok("SELECT * FROM s FINAL ORDER BY k"), want, "seed {seed}, step {step}");
                }
            }
        }
    }
}

/// A repeated block is known, although its rows are told when they came.
#[test]
fn a_repeated_block_is_stored_once() {
    let db = Db::new();
    db.ok("CREATE TABLE r (k UInt8, x UInt8) ENGINE = ReplicatedReplacingMergeTree('/r', 'a') ORDER BY k");
    db.ok("INSERT INTO r VALUES (1, 1)");
    db.ok("INSERT INTO r VALUES (1, 1)");
    db.ok("INSERT INTO r VALUES (1, 2)");
    assert_eq!(db.ok("SELECT count() FROM r"), ["2"]);
    assert_eq!(db.ok("SELECT x FROM r FINAL"), ["2"]);
}
