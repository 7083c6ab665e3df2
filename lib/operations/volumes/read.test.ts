import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

test.runIf(process.platform === 'linux').each([
  ['18/docker/PG_VERSION', 'PostgreSQL'],
  ['pg_wal/archive_status/1.done', 'PostgreSQL'],
  ['my data/ibdata1', 'MySQL/MariaDB'],
  ['data/db/WiredTiger', 'MongoDB'],
  ['appendonlydir/1.aof', 'Redis'],
  ['nodes/0/_state/node-3.st', 'Elasticsearch'],
  ['app.db-wal', 'SQLite'],
  ['ldap/data.mdb', 'LMDB'],
  ['metabase.db/metabase.db.mv.db', 'H2'],
  ['derby-data/seg0/c1a1.dat', 'Derby'],
  ['databases/neo4j/neostore', 'Neo4j'],
  ['photos/Thumbs.db', ''],
  ['uploads/PG_VERSION.txt', ''],
  ['docs/about-ibdata1', ''],
])('a volume containing %s is detected as the database type "%s"', (file, database) => {
  const script = `${scriptFile('lib/operations/volumes/read.sh')}
volume=$(mktemp -d); install -D /dev/null "$volume/$0"; database_in "$volume"; rm -r "$volume"`;
  expect(String(execFileSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', script, file])).trim()).toBe(database);
});

test.runIf(process.platform === 'linux').each([
  ['grafana.db', 'SQLite format 3', 'SQLite'],
  ['my app/state', 'SQLite format 3', 'SQLite'],
  ['portainer.db', '%16s\\xed\\xda\\x0c\\xed', 'BoltDB'],
  ['store', '%16s\\xde\\xc0\\xef\\xbe', 'LMDB'],
  ['notes.db', 'SQLite format 3 is a file format', ''],
])('the file %s with the header %s is detected as "%s"', (file, header, database) => {
  const script = `${scriptFile('lib/operations/volumes/read.sh')}
volume=$(mktemp -d); install -D <(printf "$1") "$volume/$0"; truncate -s 8K "$volume/$0"; database_in "$volume"; rm -r "$volume"`;
  const printed = execFileSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', script, file, header]);
  expect(String(printed).trim()).toBe(database);
});
