import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { main } from '#cli/main.ts';

const getPath = (name: string) => join(import.meta.dirname, 'coverage', `${name}.yaml`);
const read = (name: string) => readFileSync(getPath(name), 'utf8');

/** Checks a text beside a healthy workload. */
async function check(text: string, ...options: string[]) {
  const out: string[] = [];
  const sink = (lines: string[]) => ({ write: (line: string) => lines.push(line) > 0 }) as never;
  const jobTimes = options.includes('--job-time') ? [] : ['--job-time', '5s', '--longest-job-time', '2m'];
  const args = [getPath('healthy'), '-', '--json', ...jobTimes, ...options];
  const status = await main(['check', ...args], { stdin: Readable.from([text]), stdout: sink(out), stderr: sink([]) });
  const result: { notes: string[]; findings: object[]; refusals: object[] } = JSON.parse(out.join(''));
  return { status, ...result };
}

const WORKER = read('healthy').replaceAll('web', 'worker').replace('600', '10');
const toPod = (spec: object, annotations = {}) =>
  stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'other', annotations }, spec });
const LEFT_OUT = { status: 2, refusals: [{ reason: 'leftOut' }] };
const fails = (id: string) => ({ status: 1, findings: expect.arrayContaining([expect.objectContaining({ id })]) });

test.each<[string, string, object]>([
  ['a workload in a Template', read('openshift-template'), fails('grace-period')],
  ['a kind in capitals', WORKER.replace('Deployment', 'DEPLOYMENT'), { ...LEFT_OUT, ...fails('grace-period') }],
  ['a ReplicaSet of its own', WORKER.replace('Deployment', 'ReplicaSet'), fails('grace-period')],
  [
    'an application in an image with a server’s name',
    toPod({ containers: [{ image: 'consumers/kafka:1.4', command: ['bundle', 'exec', 'karafka', 'server'] }] }),
    fails('grace-period'),
  ],
  [
    'a queue’s script in a server’s image',
    toPod({ containers: [{ image: 'postgres:17', command: ['sh', '-c', '/scripts/consume-backup-queue.sh'] }] }),
    fails('grace-period'),
  ],
  [
    'a worker as a server’s native sidecar',
    toPod({ containers: [{ image: 'nginx' }], initContainers: [{ image: 'shop', restartPolicy: 'Always' }] }),
    fails('grace-period'),
  ],
  ['a Rollout without its Deployment', read('rollout-reference'), LEFT_OUT],
  ['a misspelt kind', WORKER.replace('Deployment', 'Deploymnet'), LEFT_OUT],
  ['a missing ---', WORKER + read('healthy'), LEFT_OUT],
  [
    'a manifest that a Job applies',
    JSON.stringify({ kind: 'Job', spec: { containers: [{ args: [WORKER] }] } }),
    LEFT_OUT,
  ],
  ['a chart’s values', 'worker:\n  terminationGracePeriodSeconds: 10', LEFT_OUT],
  ['a JSON patch', '- {op: add, path: /spec/template/spec/terminationGracePeriodSeconds, value: 1}', LEFT_OUT],
  ['a consumer in a ConfigMap', 'kind: ConfigMap\ndata:\n  app.properties: |\n    max.poll.records=900', LEFT_OUT],
])('%s doesn’t pass', async (_, text, expected) => {
  expect(await check(text)).toMatchObject(expected);
});

test('Sidekiq refuses a timeout below 3 s, whatever the jobs take', async () => {
  const withTimeout = (seconds: number) => read('sidekiq-short-timeout').replace('"2"', `"${seconds}"`);
  const quickJobs = ['--job-time', '10ms'];
  expect(await check(withTimeout(2), ...quickJobs)).toMatchObject({
    status: 1,
    findings: [{ id: 'vendor-rejects', fixes: [{ key: 'sidekiq -t' }] }],
  });
  expect(await check(withTimeout(3), ...quickJobs)).toMatchObject({ status: 0 });
});

test('ordinary objects pass, and only the variable and the unknown kind are mentioned', async () => {
  expect(await check(read('ordinary'))).toMatchObject({
    status: 0,
    notes: [expect.stringContaining('Kafka'), expect.stringContaining('Certificate')],
  });
});

test('Jobs and well-known servers are named, and pass', async () => {
  const { status, notes } = await check(read('not-judged'));
  expect(status).toBe(0);
  expect(notes.map((note) => note.split(' ')[0]).sort()).toEqual(['broker', 'cache', 'import', 'migrate', 'report']);
});

test('a chart’s test pod is named, and passes', async () => {
  const pod = toPod({ restartPolicy: 'Never', containers: [{ image: 'busybox' }] }, { 'helm.sh/hook': 'test' });
  expect(await check(pod)).toMatchObject({ status: 0, notes: [expect.stringMatching(/^other /)] });
});

test.each([
  ['--only', 'web'],
  ['--stack', 'kubernetes'],
])('%s %s leaves out another stack’s consumer on purpose', async (...options) => {
  const text = 'kind: ConfigMap\ndata:\n  app.properties: |\n    max.poll.records=900';
  expect(await check(text, ...options)).toMatchObject({ status: 0, notes: [expect.any(String)] });
});

const toObject = (kind: string, rest: object) => ({
  apiVersion: 'example.org/v1',
  kind,
  metadata: { name: 'outer' },
  ...rest,
});

const WRAPPERS: readonly ((inner: unknown) => unknown)[] = [
  (inner) => [inner],
  (inner) => ({ extraObjects: { first: inner } }),
  (inner) => toObject('List', { items: [inner] }),
  (inner) => toObject('Template', { objects: [inner] }),
  (inner) => toObject('Object', { spec: { forProvider: { manifest: inner } } }),
  (inner) => toObject('ConfigMap', { data: { 'all.yaml': stringify(inner) } }),
  (inner) => toObject('Secret', { stringData: { manifest: JSON.stringify(inner) } }),
  (inner) => toObject('Job', { spec: { payload: inner, template: { spec: { containers: [{ image: 'kubectl' }] } } } }),
  (inner) => ({
    Resources: { Outer: { Type: 'Custom::Apply', Properties: { Body: { 'Fn::If': ['On', inner, ''] } } } },
  }),
];

const SQS_EVENT = { Type: 'SQS', Properties: { Queue: 'arn:aws:sqs:eu-west-1:1:jobs' } };
const FAILING: readonly unknown[] = [
  ...[WORKER, ...['openshift-template', 'rollout-reference', 'sidekiq-short-timeout'].map(read)].map((text) =>
    parse(text),
  ),
  parse(WORKER.replace(/.*Seconds.*\n/, '')),
  { Resources: { Resize: { Type: 'AWS::Serverless::Function', Properties: { Events: { Jobs: SQS_EVENT } } } } },
  { provider: { name: 'aws' }, functions: { resize: { events: [{ sqs: 'arn:aws:sqs:eu-west-1:1:jobs' }] } } },
  { spring: { kafka: { consumer: { 'max-poll-records': 900 } } } },
];

test('a failing configuration never passes, however it’s nested', async () => {
  const wrappers = fc.array(fc.constantFrom(...WRAPPERS), { maxLength: 3 });
  const format = fc.constantFrom<(value: unknown) => string>(stringify, JSON.stringify);
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...FAILING), wrappers, format, async (failing, wraps, toText) => {
      const text = toText(wraps.reduce((inner, wrap) => wrap(inner), failing));
      expect((await check(text)).status, text).not.toBe(0);
    }),
    { numRuns: Number(process.env.TEST_RUNS ?? 150) },
  );
});
