import { describe, expect, test } from 'vitest';
import { formatDiagnosis } from '#engine/narration/fix.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { type Answer, answerFromTrace, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { findVulnerabilities } from '#runs/analysis/faultSweep/findVulnerabilities.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getFixes } from '../../../support/fixes.ts';
import { runUpTo } from '../../../support/whyParsing.ts';
import { findFalseClaims } from '../../../support/whyVerifiers.ts';

const world = getWorld('shared-state')!;

function load(id: string, changes: Partial<Scenario> = {}): Scenario {
  const preset = catalogue.presets.find((one) => one.preset === id)!;
  return { ...preset, untilMs: 26_000, ...changes, parameters: { ...preset.parameters, ...changes.parameters } };
}

const crash = (target: string, atMs: number): Scenario['script'] => [
  { atMs, do: 'crash', target },
  { atMs: atMs + 3_000, do: 'restart', target },
];

const toQuestion = ({ untilMs }: Scenario, about: WhySubject) => ({
  about,
  atMicros: untilMs * 1_000,
  knownMicros: untilMs * 1_000,
});
const ask = (scenario: Scenario, about: WhySubject = { kind: 'run' }) =>
  [...explain(scenario, world, toQuestion(scenario, about))].at(-1);
/** The ids of the first failure and of its first fix. */
const summarizeAnswer = (answer: Answer | undefined) => [
  answer?.failures?.[0]?.failure?.id,
  answer?.failures?.[0]?.fixes[0]?.id,
];

const INCIDENTS: readonly { name: string; scenario?: Scenario; says: string; failure: string; fix?: string }[] = [
  {
    name: 'lose-a-like-scripted',
    says: 'before app 1 committed 11',
    failure: 'lost-update',
    fix: 'atomic-update',
  },
  { name: 'two-claim-one', says: 'Apps 1 and 2 both read job 1 as new', failure: 'double-claim', fix: 'skip-locked' },
  { name: 'lock-convoy', says: 'App 1 held the lock', failure: 'lock-convoy', fix: 'skip-locked' },
  {
    name: 'cron-times-three',
    says: 'Apps 1 and 2 both found no row',
    failure: 'cron-on-every-replica',
    fix: 'unique-key',
  },
  {
    name: 'job-before-commit',
    says: 'before it committed its row',
    failure: 'enqueue-before-commit',
    fix: 'send-after-commit',
  },
  {
    name: 'dual-write',
    says: 'the job never reached the queue',
    failure: 'dual-write',
    fix: 'outbox',
  },
  { name: 'relay-crashes', says: 'the relay queued it again', failure: 'redelivery', fix: 'inbox' },
  {
    name: 'a crash after a conditional claim',
    scenario: load('conditional-claim', { script: crash('app-1', 7_000) }),
    says: 'the claim never expires',
    failure: 'orphaned-claim',
    fix: 'expiring-claim',
  },
  {
    name: 'a crash after the insert of a unique key',
    scenario: load('unique-key', { script: crash('app-1', 11_000) }),
    says: 'the claim never expires',
    failure: 'missed-slot',
  },
  {
    name: 'a crashed lock holder without an idle timeout',
    scenario: load('skip-locked', {
      parameters: { idleTimeoutMs: 0 },
      script: [{ atMs: 2_000, do: 'crash', target: 'app-1' }],
    }),
    says: 'no idle timeout will release it',
    failure: 'idle-in-transaction',
    fix: 'idle-timeout',
  },
  {
    name: 'a job that outlasts the idle timeout',
    scenario: load('skip-locked', { parameters: { processingMs: 6_000 } }),
    says: 'The idle timeout is 5 s',
    failure: 'idle-timeout-too-short',
    fix: 'longer-idle-timeout',
  },
  {
    name: 'a crash of the worker before the inbox’s commit',
    scenario: load('inbox', { script: crash('worker', 10_950) }),
    says: 'removed job 1 from the inbox',
    failure: 'redelivery',
    fix: 'idempotent',
  },
  {
    name: 'a crash of the web app between its send and its commit',
    scenario: load('job-before-commit', { parameters: { itemCount: 1 }, script: crash('web-app', 6_700) }),
    says: 'before it committed its row',
    failure: 'enqueue-before-commit',
    fix: 'outbox',
  },
  {
    name: 'a crash of the database under row locks',
    scenario: load('skip-locked', { script: crash('database', 2_000) }),
    says: 'rolled back every open transaction',
    failure: 'redelivery',
    fix: 'idempotent',
  },
  {
    name: 'a partition that keeps uploads from the database',
    scenario: load('conditional-claim', {
      script: [{ atMs: 2_000, do: 'partition', sides: [['database'], ['rest']] }],
    }),
    says: 'The network split',
    failure: 'outage',
  },
];

describe.each(INCIDENTS)('$name', ({ name, scenario = load(name), says, failure, fix }) => {
  test('has the right account, failure and first fix', () => {
    const answer = ask(scenario)!;
    expect(formatAnswer(answer).join(' ')).toContain(says);
    expect(summarizeAnswer(answer)).toEqual([failure, fix]);
  });

  test('has a true answer for each violation and process, and for each event of the first job', () => {
    const recorded = recordRun(scenario, world);
    const [history, now] = [new RunHistory(recorded), runUpTo(scenario, world, scenario.untilMs * 1_000)];
    const subjects = [
      ...recorded.broken.map(({ id }): WhySubject => ({ kind: 'promise', id })),
      ...recorded.end.addresses().map((id): WhySubject => ({ kind: 'address', id })),
      ...recorded.entries.filter(({ data }) => data.itemId === 1).map(({ id }): WhySubject => ({ kind: 'entry', id })),
    ];
    const answers = subjects.map(
      (about) => answerFromTrace(toQuestion(scenario, about), history, getExplanations(world.id).reasons)!.answer,
    );
    expect(answers.flatMap((answer) => findFalseClaims(answer, now))).toEqual([]);
  });
});

test('every order of steps that loses a like is blamed on the program, and fixed by changing it', () => {
  const orders = Array.from({ length: 256 }, (_, bits) => [...bits.toString(2).padStart(8, '0')].map(Number)).filter(
    (order) => order.filter(Boolean).length === 4,
  );
  const answers = orders.flatMap((order) => {
    const script = order.map((app, index) => ({ atMs: 1_000 + 700 * index, do: 'step', target: `app-${app + 1}` }));
    return ask(load('lose-a-like', { script })) ?? [];
  });
  expect(answers).toHaveLength(40);
  for (const answer of answers) expect(summarizeAnswer(answer)).toEqual(['lost-update', 'atomic-update']);
});

test('the load is not blamed for a race, although fewer jobs would have arrived by then', () => {
  const answers = [ask(load('two-claim-one'), { kind: 'job', id: 3 }), ask(load('two-claim-one', { untilMs: 9_000 }))];
  for (const answer of answers) expect(summarizeAnswer(answer)).toEqual(['double-claim', 'skip-locked']);
});

test('a conditional claim is no fix for a crash, because a slightly earlier one would forget the job', () => {
  expect(getFixes(load('skip-locked', { script: crash('app-1', 3_700) })).map(({ changes }) => changes)).toEqual([
    { idempotent: true },
  ]);
});

test('the fault sweep finds the gap between commit and send, which the outbox closes', () => {
  const findWeakPoints = (id: string) =>
    [...findVulnerabilities(load(id, { script: [], untilMs: 8_000 }), world, 'crash', 100)]
      .at(-1)!
      .strips.flatMap(({ address, periods }) => periods.map(({ invariantId }) => `${address} ${invariantId}`));
  expect(findWeakPoints('dual-write')).toEqual(['web-app noJobLost']);
  // Either crash keeps the relay from deleting a row that it has sent.
  expect(findWeakPoints('outbox')).toEqual(['database eachJobTakesEffectOnce', 'relay eachJobTakesEffectOnce']);
});

test.each([
  {
    scenario: load('atomic-update', { parameters: { idleTimeoutMs: 100 } }),
    says: /2 likes were not committed.*timeout/is,
  },
  {
    scenario: load('unique-key', { untilMs: 45_000, script: [{ atMs: 1_000, do: 'crash', target: 'database' }] }),
    says: /waited more than.*database/is,
  },
])('work that never reaches a commit in $scenario.preset is explained', ({ scenario, says }) => {
  expect(formatDiagnosis(ask(scenario)!.failures![0]!)).toMatch(says);
});

test('a timeout that lets no like commit is no fix for a wiped counter', () => {
  const script = ['crash', 'wipeDisk', 'restart'].map((verb) => ({ atMs: 5_000, do: verb, target: 'database' }));
  expect(JSON.stringify(ask(load('atomic-update', { script })))).not.toContain('idleTimeoutMs');
});

test('a job that the web app sends before and after its crash is blamed on the repeated upload', () => {
  // The worker is paused, so that both deliveries find the row.
  const script = [{ atMs: 4_000, do: 'pause', target: 'worker', forMs: 9_000 }, ...crash('web-app', 6_700)];
  const scenario = load('job-before-commit', { parameters: { itemCount: 1 }, script });
  const answer = ask(scenario)!;
  expect(formatAnswer(answer).join(' ')).toContain('The web app repeated the unconfirmed upload');
  expect(findFalseClaims(answer, runUpTo(scenario, world, scenario.untilMs * 1_000))).toEqual([]);
});
