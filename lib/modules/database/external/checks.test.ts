import { expect, test } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { databaseSchema } from '@/lib/plan/schema';
import { finding, passed } from '@/lib/preflight/check';
import { testTexts } from '@/lib/preflight/probes/services/testing';
import probes from './checks';
import {
  evaluateCharset,
  evaluateDatabases,
  evaluateMysqlPassword,
  evaluateMysqlVersion,
  evaluateQueryLatency,
  evaluateReadOnly,
  evaluateReplicaStatus,
  type ObservedDatabase,
} from './checks/judge';

const plan = samplePlan((made) => {
  withRainbond(made);
  made.database = databaseSchema.parse({ kind: 'external', host: 'db' });
});
const db = (name: string, more: Partial<ObservedDatabase> = {}) => ({
  name,
  exists: true,
  charset: 'latin1',
  tables: [],
  ...more,
});
const databases = (more: Partial<ObservedDatabase>) =>
  evaluateDatabases({ console: db('console', more), region: db('region') }, 'rainbond');
const reach = (found: string) => ({ where: 'db:3306', found });

const older = samplePlan((made) => withRainbond(made, '5.17'));

test('mysql.password: whitespace blocks only Rainbond 5.17', () => {
  expect(evaluateMysqlPassword('a b', older)).toMatchObject({ severity: 'block', values: { problem: 'whitespace' } });
  expect(evaluateMysqlPassword('a b', plan).state).toBe('passed');
  expect(evaluateMysqlPassword('a$$', plan)).toMatchObject({ severity: 'block', values: { problem: 'expanded' } });
});

testTexts(probes, {
  'mysql.reach': [passed(reach('none')), finding('block', reach('Connection refused'))],
  'mysql.password': ['a', 'a$$', 'a b'].map((password) => evaluateMysqlPassword(password, older)),
  'mysql.login': [passed({ user: 'u', ...reach('none') }), finding('block', { user: 'u', ...reach('Access denied') })],
  'mysql.version': ['8.0.1', '5.6.1', '10.11.6-MariaDB'].map((found) => evaluateMysqlVersion(found, '', plan)),
  'mysql.readonly': [evaluateReadOnly([]), evaluateReadOnly(['read_only'])],
  'mysql.databases': [{}, { exists: false }, { tables: ['x'] }, { tables: ['tenant_info', 'user_info'] }].map(
    databases,
  ),
  'mysql.charset': [evaluateCharset([db('console')]), evaluateCharset([db('console', { charset: 'utf8mb4' })])],
  'mysql.privileges': [
    passed({ database: 'console, region', found: 'none', errno: 0 }),
    finding('block', { database: 'console', found: 'DROP command denied', errno: 1142 }),
  ],
  'mysql.latency': [evaluateQueryLatency(1, 20), evaluateQueryLatency(9, 20)],
  'mysql.replica': [null, { Source_Host: 'a' }, { Source_Host: 'a', Seconds_Behind_Source: 99 }].map(
    evaluateReplicaStatus,
  ),
});
