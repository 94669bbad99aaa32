-- States give their room back when they are spilled. Under this limit it is their growth that they spill for.
SELECT count(), sum(s) FROM (SELECT toUInt32(number) AS k, argMin(number, number) AS s FROM numbers(300000) GROUP BY k)
SETTINGS max_threads = 1, max_block_size = 8192, max_memory_usage = 52000000;
