import { expect, test } from 'vitest';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { type Answer, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const world = getWorld('leader-election')!;
const scenarioOf = (id: string, changes: Partial<Scenario> = {}): Scenario => ({
  ...catalogue.presets.find(({ preset }) => preset === id)!,
  ...changes,
});

/** The explanation's text and the entries that it cites. */
function ask(
  scenario: Scenario,
  about: WhySubject,
  atMs: number,
  knownMs = scenario.untilMs,
  userActionMicros: Micros[] = [],
) {
  const question = { about, atMicros: atMs * 1_000, knownMicros: knownMs * 1_000, userActionMicros };
  const answer: Answer = explain(scenario, world, question).next().value;
  const run = recordRunCached(scenario, world);
  const on = answer.steps.flatMap(({ entryIds }) => entryIds.map((id) => run.entries.find((one) => one.id === id)!));
  return { text: formatAnswer(answer).slice(1).join(' '), on, run };
}

const promise = (id: string): WhySubject => ({ kind: 'promise', id });
const noLeader: WhySubject = { kind: 'noLeader' };
/** The time of this command in the script. */
const scripted = ({ script }: Scenario, verb: string): Micros => script.find((one) => one.do === verb)!.atMs * 1_000;
const entryOf = ({ entries }: RecordedRun, kind: string, from: string) =>
  entries.find((one) => one.kind === kind && one.data.from === from)!;
const kindsAt = (on: RecordedRun['entries']) => on.map(({ kind, atMicros }) => [kind, atMicros]);

test('a leader’s crash is noticed only when its lease expires', () => {
  const scenario = scenarioOf('kill-the-coordinator-scripted');
  const { on } = ask(scenario, noLeader, 5_000);
  expect(kindsAt(on)).toContainEqual(['crashed', scripted(scenario, 'crash')]);
  expect(on.map(({ kind }) => kind)).toContain('leaseExpired');
});

test('during the gap, the explanation uses no later events', () => {
  const { text, on } = ask(scenarioOf('kill-the-coordinator-scripted'), noLeader, 5_000, 5_000);
  expect(on.map(({ kind }) => kind)).toEqual(['crashed']);
  expect(text).toContain('wait');
});

test('a leader whose renewals arrive unanswered keeps the lease, and nobody leads', () => {
  const scenario = scenarioOf('one-way-cut-back');
  const { text, on } = ask(scenario, noLeader, 8_000);
  expect(kindsAt(on)).toContainEqual(['linkCut', scripted(scenario, 'cut')]);
  expect(on.map(({ kind }) => kind)).toEqual(['linkCut', 'leadershipEnded', 'leaseRenewed']);
  expect(text).toMatch(/nobody else (could|can) lead/);
});

test('a leader that shuts down releases its lease', () => {
  const scenario = scenarioOf('hand-over');
  const { text, on } = ask(scenario, noLeader, 3_500);
  expect(kindsAt(on)).toContainEqual(['leadershipEnded', scripted(scenario, 'stop')]);
  expect(text).toMatch(/^Coordinator 1 shut down .* released its lease first/);
  const own = ask(scenario, noLeader, 3_500, scenario.untilMs, [scripted(scenario, 'stop')]);
  expect(own.text).toMatch(/^You shut down coordinator 1 /);
});

test('storage refuses the write of a leader that was frozen and replaced', () => {
  const scenario = scenarioOf('paused-zombie-fenced');
  const refused = entryOf(recordRunCached(scenario, world), 'writeRefused', 'coordinator-1');
  const { text, on } = ask(scenario, { kind: 'entry', id: refused.id }, 14_000);
  expect(kindsAt(on)[0]).toEqual(['paused', scripted(scenario, 'pause')]);
  expect(text).toMatch(/for 9 s.*lease expired.*coordinator 2 took over.*token 34.*refused.*token 33/);
});

test.each(['paused-zombie', 'fence-forgotten'])('%s: storage accepts a late write', (id) => {
  const scenario = scenarioOf(id);
  const { on } = ask(scenario, promise('noStaleWriteAccepted'), 14_000);
  expect(kindsAt(on)[0]).toEqual(['paused', scripted(scenario, 'pause')]);
  expect(on.map(({ kind }) => kind)).toContain('leadershipBegan');
});

test('a paused leader still thinks that it leads', () => {
  const { text } = ask(scenarioOf('paused-zombie'), promise('atMostOneLeader'), 14_000);
  expect(text).toMatch(/Coordinator 1 was frozen.*lease expired.*coordinator 2 took over.*still thought that it led/);
});

test('silence is mistaken for a crash', () => {
  const scenario = scenarioOf('naive-heartbeat');
  const { text, on } = ask(scenario, promise('atMostOneLeader'), 8_000);
  expect(text).toMatch(/Coordinator 2 heard nothing from coordinator 1 for 2 s/);
  expect(kindsAt(on)).toContainEqual(['linkCut', scripted(scenario, 'cut')]);
});

test.each([
  { name: 'a lease that the standbys time', parameters: {}, expired: 'lease' },
  { name: 'a lease that the lock service times', parameters: { expiryJudgedBy: 'service' }, expired: 'lease' },
  { name: 'a session', parameters: { strategy: 'session' }, expired: 'session' },
])('with $name, a takeover is explained by the expiry and not by silence', ({ parameters, expired }) => {
  const base = scenarioOf('two-leaders');
  const scenario = { ...base, parameters: { ...base.parameters, ...parameters } as Scenario['parameters'] };
  for (const id of ['atMostOneLeader', 'noStaleWriteAccepted']) {
    const { text, on } = ask(scenario, promise(id), scenario.untilMs);
    expect(on.map(({ kind }) => kind).slice(0, 2)).toEqual(['linkCut', 'leaseExpired']);
    expect(text).toContain(`${expired} expired at the lock service`);
    expect(text).not.toMatch(/heard|heartbeat/);
  }
});

test('a lease that a standby’s fast clock ended early is not said to have expired at the lock service', () => {
  const base = scenarioOf('two-leaders');
  const script = [{ atMs: 2_900, do: 'skew', target: 'coordinator-2', ratePpm: 3_000_000 }, ...base.script];
  const { text, on } = ask({ ...base, script }, promise('atMostOneLeader'), base.untilMs);
  expect(on.map(({ kind }) => kind)).toContain('skewed');
  expect(text).not.toContain('expired at the lock service');
});

test('two leaders assign the same job', () => {
  const { text, on } = ask(scenarioOf('naive-heartbeat'), { kind: 'job', id: 4 }, 10_000);
  expect(text).toContain('Coordinators 1 and 2 both assigned job 4.');
  expect(on.map(({ kind }) => kind)).toEqual(['linkCut', 'leadershipBegan', 'writeAccepted', 'writeAccepted']);
});

test('a slow clock makes an expired lease look valid', () => {
  const drift = scenarioOf('drift');
  const scenario = { ...drift, parameters: { ...drift.parameters, storageChecksTokens: true } };
  const refused = entryOf(recordRunCached(scenario, world), 'writeRefused', 'coordinator-1');
  const { text, on } = ask(scenario, { kind: 'entry', id: refused.id }, 10_000);
  expect(on.map(({ kind }) => kind)).toEqual(['linkCut', 'skewed', 'leaseExpired', 'leadershipBegan', 'writeRefused']);
  expect(text).toMatch(/30% speed.*coordinator 2 took over.*token 34.*token 33/);
});

test.each([
  ['lock-delay', 'lockDelayBegan'],
  ['herd-cured', 'leaseExpired'],
  ['timeout-too-long', 'leaderSuspected'],
  ['no-standby', 'crashed'],
])('%s: names what the others waited for', (id, kind) => {
  const answer = ask(scenarioOf(id), noLeader, 3_500);
  expect(answer.on.map((one) => one.kind)).toContain(kind);
});

test('a standby names the coordinator that it waits for, and that one’s state', () => {
  const scenario = scenarioOf('kill-the-coordinator-scripted');
  const { text, on } = ask(scenario, { kind: 'address', id: 'coordinator-2' }, 4_000, 4_000);
  expect(kindsAt(on)).toContainEqual(['crashed', scripted(scenario, 'crash')]);
  expect(text).toContain('If coordinator 2 sees no renewal for 4 s');
});

test('a job that was only on a wiped disk is lost', () => {
  const script = [
    { atMs: 3_500, do: 'crash', target: 'broker' },
    { atMs: 3_600, do: 'wipeDisk', target: 'broker' },
  ];
  const scenario = scenarioOf('no-standby', { script: [{ atMs: 500, do: 'crash', target: 'leader' }, ...script] });
  expect(ask(scenario, { kind: 'job', id: 1 }, 6_000).text).toMatch(/disk of the job board was wiped/);
});

test('the lock service has nobody to grant the lock to while all coordinators are down or paused', () => {
  const scenario = scenarioOf('lock-delay');
  const userActions = [
    { atMs: 8_600, do: 'stop', target: 'coordinator-2' },
    { atMs: 14_500, do: 'pause', target: 'coordinator-3' },
  ] as Scenario['script'];
  const changed = { ...scenario, untilMs: 24_000, script: [...scenario.script, ...userActions] };
  const { text } = ask(changed, { kind: 'address', id: 'lock-service' }, 23_000);
  expect(text).toContain('No coordinator is running');
});
