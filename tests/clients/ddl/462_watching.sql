-- What watches the server finds ClickHouse's names and types; the values are each server's own.
SELECT metric, value >= 0 FROM system.metrics
WHERE metric IN ('Query', 'Merge', 'MergeParts', 'PartMutation', 'TCPConnection', 'HTTPConnection', 'MemoryTracking', 'PartsActive') ORDER BY metric;
SELECT name, type, value != '' FROM system.server_settings
WHERE name IN ('path', 'tmp_path', 'user_files_path', 'max_server_memory_usage', 'max_connections', 'max_concurrent_queries', 'keep_alive_timeout', 'shutdown_wait_unfinished')
ORDER BY name;
SELECT value, default, changed, changeable_without_restart, is_obsolete FROM system.server_settings WHERE name = 'keep_alive_timeout';
SELECT endsWith(value, '/') FROM system.server_settings WHERE name IN ('tmp_path', 'user_files_path');
SELECT count() FROM system.merges WHERE table = 'nosuch';
