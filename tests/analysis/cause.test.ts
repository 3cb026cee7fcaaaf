import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { explain } from '../../src/analysis/explain.ts';
import { recordRun } from '../../src/analysis/record.ts';
import { formatAnswer, type Subject } from '../../src/narration/why.ts';
import { plainText } from '../../src/narration/wording.ts';
import { readLink } from '../../src/simulation/scenarios/link.ts';
import { getDefaultParameters } from '../../src/simulation/scenarios/parameters.ts';
import { readScenarioText } from '../../src/simulation/scenarios/scenarioFile.ts';
import type { Checked, Scenario } from '../../src/simulation/scenarios/types.ts';
import { getWorld } from '../../src/worlds/index.ts';
import { catalogue } from '../../src/worlds/released.ts';

function unwrap<T>(checked: Checked<T>): T {
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

/** A report's `watch` field says what is right, and names its source. */
const loadReport = (name: string): Scenario =>
  unwrap(readScenarioText(readFileSync(new URL(`../cases/reports/${name}.json`, import.meta.url), 'utf8'), catalogue));

const loadLink = (query: string): Scenario => unwrap(readLink(`#/play?s=${query}`, catalogue)).scenario;

function createScenario(world: string, parameters: Scenario['parameters'], script: Scenario['script'] = []): Scenario {
  const all = { ...getDefaultParameters(getWorld(world)!), ...parameters };
  return { format: 1, world, title: 'A case', seed: 1, untilMs: 30_000, speed: 1, parameters: all, script };
}

function ask(scenario: Scenario, about: Subject, atMs = scenario.untilMs) {
  const question = { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 };
  const answer = [...explain(scenario, getWorld(scenario.world)!, question)].at(-1)!;
  const lines = formatAnswer(answer);
  return { ...answer, lines, text: lines.join(' '), causeText: plainText(answer.cause?.text ?? '') };
}

const NO_LEADER: Subject = { kind: 'noLeader' };
const job = (id: number): Subject => ({ kind: 'job', id });
const promise = (id: string): Subject => ({ kind: 'promise', id });

describe('reported cases', () => {
  test.each([
    ['servicebus-prefetch-25203', job(4)],
    ['prefetch-smallest', promise('eachJobTakesEffectOnce')],
  ])('%s: the timeout runs while the job waits in the prefetch buffer', (name, about) => {
    const { cause, text } = ask(loadReport(name), about);
    expect(cause?.parameters).toContain('fetchCount');
    expect(text).not.toMatch(/network duplicated|needed 80 seconds|did not hear of it/);
  });

  test('etcd-slow-disk-7617: the disk hangs', () => {
    const { causeText, lines } = ask(loadReport('etcd-slow-disk-7617'), NO_LEADER, 7_150);
    expect(causeText).toContain('at 6 s, with the hanging disk of server 1');
    expect(lines[1]).toMatch(/^The disk of server 1 has hung/);
  });

  test('a pause begins a gap, and the loss of all messages keeps it open', () => {
    const link =
      'kill-the-coordinator&r=7&do=pause:leader;forMs=8000@4533.185,set:messageLossProbability=1@8421.501&e=4';
    const { causeText, steps } = ask(loadLink(link), NO_LEADER, 24_000);
    expect(causeText).toContain(
      'the pause of coordinator 1 at 4.5 s and the change of “Message loss” from 0% to 100% at 8.4 s',
    );
    expect(steps.map(({ text }) => text).join(' ')).not.toContain('pause');
  });

  test('k8s-lease-one-replica-cut: the broken link, in whole sentences', () => {
    const { causeText, lines } = ask(loadReport('k8s-lease-one-replica-cut'), NO_LEADER, 40_010);
    expect(causeText).toContain('at 20 s, with the link failure between coordinator 1 and the lock service');
    for (const line of lines) expect(line).toMatch(/^[A-Z“].*[.?]$/);
  });

  test('health checks take out busy workers, and clients give up', () => {
    const checks = { healthCheckMs: 1_000, healthTimeoutMs: 500, unhealthyAfter: 1 };
    const scenario = createScenario('distribution', { ...checks, processingMs: 1_800, clientTimeoutMs: 5_000 });
    expect(ask(scenario, promise('answeredInTime')).cause?.parameters[0]).toMatch(/^health|^unhealthy/);
  });
});

describe('the search for a cause', () => {
  test('names both of two faults that each suffice', () => {
    const script: Scenario['script'] = [
      { atMs: 3_000, do: 'crash', target: 'lock-service' },
      { atMs: 4_000, do: 'set', parameter: 'messageLossProbability', value: 1 },
    ];
    const { cause } = ask(createScenario('leader-election', {}, script), NO_LEADER, 20_000);
    expect(cause?.removals).toHaveLength(2);
  });

  test('names a fault together with the safeguard that was off', () => {
    expect(ask(loadLink('naive'), job(1)).causeText).toContain(
      '30% of the attempts fail, and the worker deletes each job before it starts on it',
    );
  });

  test('names a fault that is over if its effect lasts', () => {
    expect(ask(loadLink('aws-2015'), promise('answeredInTime')).causeText).toContain(
      'It started at 8 s, with the link failure',
    );
  });

  test('does not blame a fault that only shifts the timing', () => {
    const world = getWorld('distribution')!;
    const pause = { atMs: 1_000, do: 'pause', target: 'worker-1', forMs: 1_330 };
    const overload = {
      arrivalRatePerSecond: 7,
      openJobsLimit: 5,
      dispatchPolicy: 'leastBusy',
      arrivals: 'poisson',
      itemSize: 'exponential',
    };
    const scenario = createScenario(world.id, overload, [pause]);
    const getRefused = (run: Scenario) =>
      recordRun(run, world).entries.flatMap(({ kind, data }) => (kind === 'jobRefused' ? [Number(data.itemId)] : []));
    const refusedAnyway = getRefused({ ...scenario, script: [] });
    const refusedByLuck = getRefused(scenario).findLast((id) => !refusedAnyway.includes(id));
    expect(refusedByLuck).toBeGreaterThan(100);
    expect(ask(scenario, job(refusedByLuck!)).cause?.removals).not.toContainEqual({ entry: pause });
  });

  test('ignores what happens after the moment asked', () => {
    const crash = { atMs: 3_000, do: 'crash', target: 'lock-service' };
    const later = { atMs: 10_001, do: 'set', parameter: 'messageLossProbability', value: 1 };
    const askWith = (script: Scenario['script']) =>
      ask(createScenario('leader-election', {}, script), NO_LEADER, 10_000);
    expect(askWith([crash, later]).cause).toEqual(askWith([crash]).cause);
    expect(askWith([crash]).cause?.removals).toEqual([{ entry: crash }]);
  });

  test('says so when no fault is to blame', () => {
    expect(ask(loadLink('more-than-they-can-do'), promise('answeredInTime')).causeText).toContain(
      'No fault caused this',
    );
  });

  test.each([
    ['replicated-queue', /election timeout” \(\d+ ms\) decided/, 2_000],
    ['leader-election', /“Lease duration” \(4 s\) decided/, 20_000],
  ])('says how long nobody led in %s, and which timer decided that', (world, timer, untilMs) => {
    const scenario = { ...createScenario(world, {}, [{ atMs: untilMs / 2, do: 'crash', target: 'leader' }]), untilMs };
    const { causeText } = ask(scenario, { kind: 'run' });
    expect(causeText).toMatch(/^There was no leader for [\d.]+ m?s\. It started at \d+ s, with the crash of/);
    expect(causeText).toMatch(timer);
  });

  test('names, of two crashes, the one that lost the job that was asked about', () => {
    const crashes = [
      { atMs: 6_000, do: 'crash', target: 'worker-1' },
      { atMs: 16_000, do: 'crash', target: 'worker-2' },
    ];
    const scenario = createScenario('work-queue', { retryStrategy: 'none', processingMs: 5_000 }, crashes);
    const lost = recordRun(scenario, getWorld('work-queue')!).entries.filter(({ kind }) => kind === 'jobLost');
    expect(lost.map(({ data }) => ask(scenario, job(Number(data.itemId))).cause?.removals)).toEqual(
      crashes.map((entry) => [{ entry }]),
    );
  });

  test('names the routing delay beside the deploy', () => {
    expect(ask(loadLink('errors-at-deploy'), { kind: 'run' }).causeText).toContain(
      'with the deploy. That did harm because the load balancer learns of a stop 3 s late.',
    );
  });

  test('offers to end a fault that is still going on', () => {
    const scenario = createScenario('leader-election', {}, [{ atMs: 3_000, do: 'crash', target: 'lock-service' }]);
    expect(ask(scenario, NO_LEADER, 15_000).fixes?.at(-1)?.commands).toEqual([
      { do: 'restart', target: 'lock-service' },
    ]);
  });

  test('finds no harm in a healthy run', () => {
    for (const world of catalogue.worlds) {
      const question = { about: { kind: 'run' }, atMicros: 10e6, knownMicros: 10e6 } as const;
      // This world's default program has a race.
      const parameters: Scenario['parameters'] = world.id === 'shared-state' ? { claiming: 'skipLocked' } : {};
      expect([...explain(createScenario(world.id, parameters), world, question)], world.id).toEqual([]);
    }
  });

  test('leaves a neutral question to the trace', () => {
    const crash = { atMs: 9_000, do: 'crash', target: 'worker-1' };
    expect(ask(createScenario('work-queue', {}, [crash]), job(1)).cause).toBeUndefined();
  });
});
