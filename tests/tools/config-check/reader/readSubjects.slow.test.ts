// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have placeholders
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { StackId } from '#engine/vendors/stacks.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { decodeConfig } from '#tools/config-check/reader/decode.ts';
import { readSubjects } from '#tools/config-check/reader/readSubjects.ts';
import type { ConfigFile, Refusal } from '#tools/config-check/reader/types.ts';
import { getStackCheck, STACK_CHECKS } from '#tools/config-check/stacks.ts';

type Expected = { stack: StackId; settings?: object; usedLines?: number[]; refusal?: object };

const readSample = (name: string) => readFileSync(join(import.meta.dirname, 'samples', name), 'utf8');
const SAMPLES = Object.entries<Expected>(JSON.parse(readSample('expected.json')));

/** Reads and checks the files. `fields` and `settings` are those of the first subject. */
function readFiles(files: readonly (ConfigFile | Refusal)[], stack?: StackId) {
  const reading = readSubjects(files, STACK_CHECKS, stack && getStackCheck(stack));
  const subjects = reading.subjects
    .filter((subject) => stack === undefined || subject.stack === stack)
    .map((subject) => ({ ...subject, ...checkSubject(subject, { usualMs: 10, longestMs: 10 }) }));
  return {
    subjects,
    fields: subjects[0]?.values ?? [],
    settings: subjects[0]?.settings,
    refusals: [reading, ...subjects].flatMap(({ refusals }) => refusals),
  };
}

const read = (text: string, stack?: StackId, name = '-') => readFiles([{ name, text }], stack);

const SAVED_AS: { readonly [form: string]: (text: string) => Uint8Array } = {
  'UTF-8': (text) => Buffer.from(text),
  'a BOM and CRLF': (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
  'UTF-16 LE': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16 BE': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'UTF-16 LE without a BOM': (text) => Buffer.from(text, 'utf16le'),
  'UTF-16 BE without a BOM': (text) => Buffer.from(text, 'utf16le').swap16(),
  tabs: (text) =>
    Buffer.from(text.replace(/^( {2})+/gm, (indent) => '\t'.repeat(indent.length / 2)).replaceAll(' = ', '\t=\t')),
};

describe.each(SAMPLES)('%s', (name, { stack, settings, usedLines, refusal }) => {
  test.each(Object.entries(SAVED_AS))('gives the expected reading with %s', (_, save) => {
    const { fields, refusals, settings: actual } = readFiles([decodeConfig(name, save(readSample(name)))], stack);
    expect(refusals).toMatchObject(refusal === undefined ? [] : [refusal]);
    if (refusal !== undefined) return;
    expect(actual).toEqual(settings);
    expect(fields.flatMap(({ origin }) => ('line' in origin ? [origin.line!] : [])).sort((a, b) => a - b)).toEqual(
      usedLines,
    );
  });
});

const pod = (spec: string) =>
  `kind: Deployment\nspec:\n  template:\n    spec:\n${spec}      containers:\n        - name: app\n          image: app\n`;

test.each<[string, StackId, string, object]>([
  [
    'an env file',
    'kafka-java',
    'export KAFKA_MAX_POLL_RECORDS="20" # few\nKAFKA_SESSION_TIMEOUT_MS=9000',
    { maxPollRecords: 20, sessionTimeoutMs: 9000 },
  ],
  [
    'properties with colons and spaces',
    'kafka-java',
    '! old\nmax.poll.records:20\nsession.timeout.ms 9000\nauto.offset.reset: earl\\\n  iest',
    { maxPollRecords: 20, sessionTimeoutMs: 9000, offsetReset: 'earliest' },
  ],
  [
    'values with an open quote or brace',
    'kafka-java',
    'session.timeout.ms=9000\na=b{\nc="d\nmax.poll.records=20',
    { maxPollRecords: 20 },
  ],
  [
    'past the keys of ZooKeeper and the broker',
    'kafka-java',
    'group.id=a\nzookeeper.session.timeout.ms=6000\ngroup.max.session.timeout.ms=7000',
    { sessionTimeoutMs: 45_000 },
  ],
  ['flat YAML', 'kafka-java', 'max.poll.records: "20" # few', { maxPollRecords: 20 }],
  [
    'a Compose list',
    'kafka-spring',
    'services:\n  admin:\n    environment:\n      - SPRING_KAFKA_CONSUMER_MAXPOLLRECORDS=20',
    { maxPollRecords: 20 },
  ],
  [
    'a Compose map with an anchor',
    'kafka-java',
    'x-env: &env\n  MAX_POLL_RECORDS: 5\n  SESSION_TIMEOUT_MS: 9000\nservices:\n  app:\n    environment:\n      <<: *env\n      MAX_POLL_RECORDS: 20',
    { maxPollRecords: 20, sessionTimeoutMs: 9000 },
  ],
  [
    'name and value pairs',
    'librdkafka',
    'kind: Service\n---\nenv:\n- name: Kafka__SessionTimeoutMs\n  value: "9000"\n- name: Kafka__GroupInstanceId\n  valueFrom:\n    fieldRef: {fieldPath: metadata.name}',
    { sessionTimeoutMs: 9000, staticMembers: true },
  ],
  [
    'a file in a ConfigMap',
    'kafka-java',
    'data:\n  app.properties: |\n    # max.poll.records=5\n    max.poll.records=20\n',
    { maxPollRecords: 20 },
  ],
  [
    'system properties',
    'kafka-spring',
    'JAVA_OPTS=-Xmx1g -Dspring.kafka.consumer.max-poll-records=20',
    { maxPollRecords: 20 },
  ],
  [
    'relaxed binding',
    'kafka-spring',
    'v: @project.version@\nspring.kafka:\n  consumer:\n    maxPollRecords: ${A:${B:20}}\n    heartbeat_interval: PT2S\n  properties:\n    "[session.timeout.ms]": 9000',
    { maxPollRecords: 20, heartbeatMs: 2000, sessionTimeoutMs: 9000 },
  ],
  [
    'a file with only defaults',
    'kafka-spring',
    'spring.kafka.consumer.group-id=a',
    { maxPollRecords: 500, commit: 'after' },
  ],
  [
    'an assignor list',
    'kafka-java',
    'partition.assignment.strategy:\n  - org.apache.kafka.clients.consumer.RoundRobinAssignor\n  - other',
    { assignor: 'roundRobin' },
  ],
  [
    'manual commits beside the offset store',
    'librdkafka',
    'enable.auto.commit=false\nenable.auto.offset.store=false',
    { commit: 'after' },
  ],
  [
    'a section of JSON',
    'librdkafka',
    '"Kafka": {\n  "SessionTimeoutMs": 9000, /* a */\n  "GroupInstanceId": null\n},',
    { sessionTimeoutMs: 9000, staticMembers: false },
  ],
  [
    'a Python dictionary',
    'librdkafka',
    "conf = {\n  'session.timeout.ms': 9000,\n  'enable.auto.commit': False\n}",
    { sessionTimeoutMs: 9000, commit: 'after' },
  ],
  [
    'outputs of the AWS CLI',
    'sqs-lambda',
    '{\n "Attributes": {\n  "VisibilityTimeout": "90",\n  "RedrivePolicy": "{\\"deadLetterTargetArn\\":\\"arn:a\\",\\"maxReceiveCount\\":4}"\n }\n}\n{"Timeout": 20, "FunctionResponseTypes": []}',
    { visibilityTimeoutMs: 90_000, maxReceiveCount: 4, jobTimeoutMs: 20_000, batchFailure: 'wholeBatch' },
  ],
  [
    'Terraform blocks and lists',
    'sqs-lambda',
    '/*\ntimeout = 9\n*/\nenvironment {\n  variables = {\n    TIMEOUT = 5\n  }\n}\nredrive_policy = jsonencode({ maxReceiveCount = 4 })\nfunction_response_types = [\n  "ReportBatchItemFailures",\n]',
    { jobTimeoutMs: 3000, maxReceiveCount: 4, batchFailure: 'perJob' },
  ],
  [
    'a pod, but not its probe',
    'kubernetes',
    `${pod('      terminationGracePeriodSeconds: 0\n')}          livenessProbe:\n            terminationGracePeriodSeconds: 5`,
    { gracePeriodMs: 1 },
  ],
  ['a pod without a grace period', 'kubernetes', pod(''), { gracePeriodMs: 30_000 }],
  [
    'a command line',
    'client-go',
    'manager --leader-elect-lease-duration 40s \\\n  --leader-elect-renew-deadline=30s',
    { leaseDurationMs: 40_000, renewDeadlineMs: 30_000 },
  ],
  [
    'flags and values as items',
    'client-go',
    'args: ["--leader-elect-lease-duration", "40s"]',
    { leaseDurationMs: 40_000 },
  ],
])('reads %s', (_, stack, text, settings) => {
  expect(read(text, stack)).toMatchObject({ subjects: [{ settings }], refusals: [] });
});

const SPRING = 'spring.kafka.consumer';
const sqsEvent = (rest: string) =>
  `provider: {name: aws, timeout: '\${self:custom.t}'}\ncustom: {t: 20}\nfunctions:\n  f:\n    events:\n      - sqs:${rest}`;
const consumer = (members: string, rest = 'new ConsumerBuilder<int, int>(config);') =>
  `var config = new ConsumerConfig { ${members} };\n${rest}`;
const withHooks = (...hooks: string[]) =>
  `kind: Pod\nmetadata: {name: p}\nspec:\n  containers:\n${hooks.map((hook, index) => `    - {name: c${index}, image: i, lifecycle: {preStop: ${hook}}}\n`).join('')}`;

/** Each subject's name, with the kind of origin and the value of some fields. */
test.each<[string, StackId, Record<string, string>, Record<string, Record<string, string>>]>([
  [
    'the later of two lines',
    'kafka-java',
    { 'a.properties': 'max.poll.records=5\nmax.poll.records=6' },
    { 'a.properties': { maxPollRecords: 'line 6', heartbeatMs: 'default 3000' } },
  ],
  [
    'two prefixes',
    'kafka-java',
    { 'a.properties': 'a.max.poll.records=5\nb.session.timeout.ms=9000' },
    { a: { sessionTimeoutMs: 'assumed 45000' }, b: { maxPollRecords: 'assumed 500' } },
  ],
  [
    'sibling sections, of which one has only a group id',
    'librdkafka',
    { '-': '{"Kafka": {"A": {"EnableAutoCommit": false}, "B": {"GroupId": "b"}}}' },
    { 'Kafka.A': { commit: 'line after' }, b: { commit: 'assumed background' } },
  ],
  [
    'a variable that the file defines',
    'kafka-java',
    { '-': 'N=6\nmax.poll.records=${N:5}' },
    { 'kafka-java': { maxPollRecords: 'line 6' } },
  ],
  [
    'a value beyond the simulation’s range',
    'kafka-java',
    { '-': 'max.poll.records=99999999' },
    { 'kafka-java': { maxPollRecords: 'line 99999999' } },
  ],
  [
    'Spring’s profiles without an active one',
    'kafka-spring',
    {
      'application.yml': `${SPRING}.group-id: g\n---\nspring.config.activate.on-profile: dev\n${SPRING}.max-poll-records: 5`,
    },
    { g: { maxPollRecords: 'default 500' }, 'g/dev': { maxPollRecords: 'line 5' } },
  ],
  [
    'a profile’s file alone',
    'kafka-spring',
    { 'application-prod.yml': `${SPRING}.group-id: g` },
    { g: { maxPollRecords: 'assumed 500' } },
  ],
  [
    'properties over YAML',
    'kafka-spring',
    {
      'application.properties': `${SPRING}.max-poll-records=7`,
      'application.yml': `${SPRING}.group-id: g\n${SPRING}.max-poll-records: 5`,
    },
    { g: { maxPollRecords: 'line 7' } },
  ],
  [
    'a patch',
    'kubernetes',
    { '-': 'kind: Deployment\nmetadata: {name: w}\nspec: {template: {spec: {containers: [{name: c}]}}}' },
    { w: { gracePeriodMs: 'assumed 30000' } },
  ],
  [
    'hooks that differ',
    'kubernetes',
    { '-': withHooks('{sleep: {seconds: 5}}', '{httpGet: {path: /}}') },
    { 'p/c0': { preStopMs: 'line 5000', gracePeriodMs: 'default 30000' }, 'p/c1': { preStopMs: 'assumed 0' } },
  ],
  [
    'lease flags in a script',
    'client-go',
    {
      '-': 'kind: Pod\nmetadata: {name: p}\nspec:\n  containers:\n    - name: c\n      command: [sh, -c, "exec m --leader-election-lease-duration=40s"]',
    },
    { 'p/c': { leaseDurationMs: 'line 40000', retryPeriodMs: 'assumed 2000' } },
  ],
  [
    '${self:…} and a bare ARN',
    'sqs-lambda',
    { '-': sqsEvent(' arn:aws:sqs:a') },
    { f: { jobTimeoutMs: 'line 20000', fetchCount: 'default 10', maxReceiveCount: 'unknown' } },
  ],
  [
    'a mapping with a parameter, but not a stream’s',
    'sqs-lambda',
    {
      't.json': JSON.stringify({
        Parameters: { N: { Default: 4 } },
        Resources: {
          Q: { Type: 'AWS::SQS::Queue' },
          M: {
            Type: 'AWS::Lambda::EventSourceMapping',
            Properties: {
              EventSourceArn: { 'Fn::GetAtt': ['Q', 'Arn'] },
              FunctionName: 'elsewhere',
              BatchSize: { Ref: 'N' },
            },
          },
          S: {
            Type: 'AWS::Lambda::EventSourceMapping',
            Properties: { EventSourceArn: 'a', StartingPosition: 'LATEST' },
          },
        },
      }),
    },
    { 'M/Q': { fetchCount: 'fallback 4', jobTimeoutMs: 'unknown', maxReceiveCount: 'default 0' } },
  ],
  [
    'C# literals, but not comments or strings',
    'librdkafka',
    {
      'A.cs': consumer(
        'GroupId = "g", ClientId = "}, MaxPollIntervalMs = 1", /* SessionTimeoutMs = 2, */ HeartbeatIntervalMs = 1_000',
      ),
    },
    { g: { heartbeatMs: 'line 1000', maxPollIntervalMs: 'default 300000', sessionTimeoutMs: 'default 45000' } },
  ],
  [
    'C# that hands its configuration on',
    'librdkafka',
    { 'A.cs': consumer('', 'section.Bind(config); new ConsumerBuilder<int, int>(config);') },
    { A: { commit: 'assumed background' } },
  ],
  [
    'C# that assigns later, or computes',
    'librdkafka',
    { '-': consumer('SessionTimeoutMs = 9 * 1000', 'config.EnableAutoCommit = false;') },
    { consumer: { commit: 'line after', sessionTimeoutMs: 'unknown' } },
  ],
  [
    'C# that assigns under a condition',
    'librdkafka',
    { '-': consumer('SessionTimeoutMs = 9000', 'if (isManual) config.EnableAutoCommit = false;') },
    { consumer: { commit: 'unknown', sessionTimeoutMs: 'line 9000' } },
  ],
  [
    'options on which two sections disagree',
    'librdkafka',
    {
      'A.cs': consumer('SessionTimeoutMs = o.Session'),
      'appsettings.json': '{"A": {"Session": 7000}, "B": {"Session": 8000}}',
    },
    { A: { sessionTimeoutMs: 'unknown' } },
  ],
])('finds the subjects of %s', (_, stack, files, expected) => {
  const { subjects } = readFiles(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    stack,
  );
  expect(subjects.map(({ name }) => name)).toEqual(Object.keys(expected));
  for (const { name, values } of subjects)
    expect(
      Object.fromEntries(values.map(({ id, origin, value = '' }) => [id, `${origin.kind} ${value}`.trim()])),
    ).toMatchObject(expected[name]!);
});

test('a producer, another kind of file, or a template without a trigger has no subject', () => {
  expect(read('port=80', 'kafka-java').subjects).toEqual([]);
  expect(read('spring.kafka.producer.acks=all', 'kafka-spring').subjects).toEqual([]);
  expect(
    read('Resources:\n  Q: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 5}}', 'sqs-lambda').subjects,
  ).toEqual([]);
});

test.each([`${SPRING}.max.poll.records=5`, `${SPRING}.properties.max.pol.records=5`])(
  'finds that %s is ignored',
  (text) => {
    expect(read(text, 'kafka-spring').subjects).toMatchObject([{ findings: [{ id: 'ignored-key' }] }]);
  },
);

const ALIAS_BOMB = Array.from(
  { length: 12 },
  (_, n) => `a${n}: &a${n} [${Array(9).fill(n === 0 ? 'x' : `*a${n - 1}`)}]`,
).join('\n');

test.each<[string, string, StackId, string, number[]]>([
  ['a placeholder', 'unresolved', 'kafka-java', 'a=b\nmax.poll.records=${N}', [2]],
  ['a variable', 'unresolved', 'sqs-lambda', 'timeout = var.t', [1]],
  ['a tag', 'unresolved', 'sqs-lambda', 'Timeout: !Ref T', [1]],
  ['valueFrom', 'unresolved', 'kafka-java', 'env:\n  - name: MAX_POLL_RECORDS\n    valueFrom: {a: b}', [2]],
  ['code', 'code', 'kafka-java', 'group.id=a\nprops.put(MAX_POLL_RECORDS_CONFIG, 5);', []],
  ['a unit for Kafka', 'value', 'kafka-java', 'session.timeout.ms=30s', [1]],
  ['no unit for Go', 'value', 'client-go', 'leaseDuration: 15', [1]],
  ['a timeout of 0, which here means no limit', 'value', 'sqs-lambda', 'Timeout: 0', [1]],
  ['Helm', 'template', 'kubernetes', 'spec:\n  {{- if .Values.a }}', [2]],
  ['broken JSON', 'syntax', 'librdkafka', '{\n"a": 1,,\n}', [2]],
  ['tabs whose width matters', 'syntax', 'kafka-java', 'a:\n  b:\n\tmax.poll.records: 5', [3]],
  ['the new group protocol', 'notModelled', 'kafka-java', 'group.protocol=consumer', [1]],
  ['over 1 MB', 'size', 'kafka-java', 'a=b\n'.repeat(300_000), []],
  ['deep nesting', 'size', 'librdkafka', '['.repeat(500_000), [1]],
  ['an alias bomb', 'size', 'kafka-java', ALIAS_BOMB, [1]],
])('refuses %s as %s', (_, reason, stack, text, lines) => {
  const { fields, refusals } = read(text, stack);
  expect(refusals).toMatchObject([{ reason, lines }]);
  if (reason !== 'notModelled')
    expect(
      fields.filter(({ row, value }) => value !== undefined && refusals[0]!.settings.includes(row.setting)),
    ).toEqual([]);
});

test('marks a fallback, and keeps the key as written', () => {
  const { fields } = read('Max_Poll_Records=${N:-5}', 'kafka-java');
  expect(fields.find(({ value }) => value === 5)?.origin).toEqual({
    kind: 'fallback',
    file: '-',
    line: 1,
    key: 'Max_Poll_Records',
  });
});

test('keeps the dashes of a flag', () => {
  const { fields } = read('--leader-elect-lease-duration=20s', 'client-go');
  expect(fields[0]!.origin).toMatchObject({ key: '--leader-elect-lease-duration' });
});

test('notes an ack-mode that is not modelled', () => {
  const { notes } = read('port=80\nspring.kafka.listener.ack-mode=manual', 'kafka-spring').subjects[0]!;
  expect(notes).toEqual([expect.stringContaining('ack-mode')]);
});

test('refuses binary and oversized files before parsing', () => {
  expect(decodeConfig('a', Uint8Array.of(0x50, 0x4b, 3, 4, 0, 0))).toMatchObject({ reason: 'syntax' });
  expect(decodeConfig('a', new Uint8Array(1_048_577).fill(97))).toMatchObject({ reason: 'size' });
});

test.each([
  'group.id=a\npassword=hunter2',
  'max.poll.records=hunter2',
  'max.poll.records=${A:hunter2}',
  'group.instance.id=hunter2',
  'group.protocol=hunter2',
  'group.id=a\nKEY="-----BEGIN\nhunter2=x\n-----END"',
  'group.id=a\nKEY=-----BEGIN\nhunter2==\nhunter2',
  'group.id=a\njaas=required \\\n  hunter2=x',
  'group.id: a\nargs:\n  - --password\n  - --hunter2\n  - hunter2=x',
  'group.id: a\npassword: {hunter2}',
  'a:\n  password: *hunter2',
  'a:\n  password: "hunter2\\q',
])('no secret leaves %j', (text) => {
  expect(JSON.stringify(read(text, 'kafka-java'))).not.toContain('hunter2');
});

const CASES = join(import.meta.dirname, 'cases');
const CASE_FILES = readdirSync(CASES, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.includes('.') && name !== 'expected.json')
  .map((name) => ({ name, text: readFileSync(join(CASES, name), 'utf8') }));

const damage = (text: string, edits: readonly (readonly [number, number, string])[]) =>
  edits.reduce(
    (all, [at, cut, added]) => all.slice(0, at % all.length) + added + all.slice((at % all.length) + cut),
    text,
  );

const editsOf = (...insertions: string[]) =>
  fc.array(fc.tuple(fc.nat(), fc.nat(5), fc.constantFrom(...insertions)), { maxLength: 5 });

function expectSoundReading(file: ConfigFile, stack: StackId): void {
  const { subjects, refusals } = readFiles([file], stack);
  for (const { values } of subjects) {
    const { fields, optionalGroups = [] } = getStackCheck(stack);
    const required = values.filter(({ id }) => !optionalGroups.flat().some((field) => field.id === id));
    expect(required.map(({ id }) => id)).toEqual(fields.map(({ id }) => id));
    for (const { value, origin } of values) {
      expect(value === undefined).toBe(origin.kind === 'unknown');
      if ('line' in origin) expect(origin.line).toBeLessThanOrEqual(file.text.split('\n').length);
    }
  }
  for (const { sentence } of refusals) expect(sentence).toMatch(/^\S.*\.$/);
}

test('a damaged file is read or refused, setting by setting', async () => {
  const property = fc.property(
    fc.constantFrom(...SAMPLES.map(([name]) => ({ name, text: readSample(name) })), ...CASE_FILES),
    editsOf(...'{}[]"\':=-#&*!|\\\n\t ', '', '${', '<<: ', '? ', '---\n'),
    fc.constantFrom(...STACK_CHECKS.map(({ id }) => id)),
    ({ name, text }, edits, stack) => expectSoundReading({ name, text: damage(text, edits) }, stack),
  );
  await fc.assert(property, { seed: 1, numRuns: 1_000 });
});

describe('C#', () => {
  const file = CASE_FILES.find(({ name }) => name.endsWith('.cs'))!;

  test('that is damaged is read as far as it goes', async () => {
    const edits = editsOf(...'{}()[]"\'@$,;=#\\\n', '', '//', '/*', '*/', '"""', 'new ConsumerConfig', 'config');
    const property = fc.property(edits, (all) =>
      expectSoundReading({ ...file, text: damage(file.text, all) }, 'librdkafka'),
    );
    await fc.assert(property, { seed: 1, numRuns: 1_000 });
  });

  test('means the same with any comments and strings between its lines', async () => {
    const noise = fc
      .array(
        fc.constantFrom(
          '{',
          '}',
          '(',
          ',',
          ';',
          ' ',
          'config',
          'SessionTimeoutMs = 1',
          'new ConsumerConfig {',
          '.Commit()',
        ),
        { maxLength: 6 },
      )
      .map((parts) => parts.join(''));
    const wrap = fc.constantFrom<(text: string) => string>(
      (text) => `// ${text} "`,
      (text) => `/* ${text} ' */`,
      (text) => `#region ${text}`,
      (text) => `Log(@"\\""${text}\\"),`,
      (text) => `Log("\\"${text}//", '"'),`,
      (text) => `Log("""${text}" """),`,
    );
    const summarize = (text: string) =>
      read(text, 'librdkafka', file.name).subjects.map(({ settings, facts, values }) => [
        settings,
        facts,
        values.map(({ origin }) => origin.kind),
      ]);
    const property = fc.property(fc.array(fc.tuple(fc.nat(), wrap, noise), { maxLength: 4 }), (insertions) => {
      const lines = file.text.split('\n');
      // Not between `new ConsumerConfig` and its brace.
      for (const [at, quote, text] of insertions) lines[8 + (at % 15)] += `\n${quote(text)}`;
      expect(summarize(lines.join('\n'))).toEqual(summarize(file.text));
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
