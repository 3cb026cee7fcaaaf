import { describe, expect, test } from 'vitest';
import { formatDiagnosis } from '#engine/narration/fix.ts';
import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import { plainText } from '#engine/narration/wording.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { loadCase, loadReport } from '../../support/fixes.ts';

const loadLink = (query: string): Scenario => loadCase(`s=${query}`);

function createScenario(world: string, parameters: Scenario['parameters'], script: Scenario['script'] = []): Scenario {
  const all = { ...getDefaultParameters(getWorld(world)!), ...parameters };
  return { format: 1, world, title: 'A case', seed: 1, untilMs: 30_000, speed: 1, parameters: all, script };
}

function ask(scenario: Scenario, about: WhySubject, atMs = scenario.untilMs) {
  const question = { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 };
  const answer = [...explain(scenario, getWorld(scenario.world)!, question)].at(-1)!;
  const lines = formatAnswer(answer);
  const [first] = answer.failures ?? [];
  const causeText = first ? plainText(formatDiagnosis(first)) : '';
  return { ...answer, lines, text: lines.join(' '), failureId: first?.failure?.id, causeText };
}

const NO_LEADER: WhySubject = { kind: 'noLeader' };
const job = (id: number): WhySubject => ({ kind: 'job', id });
const promise = (id: string): WhySubject => ({ kind: 'promise', id });

describe('reported cases', () => {
  test.each([
    ['servicebus-prefetch-25203', job(4)],
    ['prefetch-smallest', promise('eachJobTakesEffectOnce')],
  ])('%s: the timeout runs while the job waits in the prefetch buffer', (name, about) => {
    const { failureId, text } = ask(loadReport(name), about);
    expect(failureId).toBe('prefetch-expiry');
    expect(text).not.toMatch(/network duplicated|needed 1 min 20 s|did not hear of it/);
  });

  test('etcd-slow-disk-7617: the disk hangs', () => {
    const { causeText, lines } = ask(loadReport('etcd-slow-disk-7617'), NO_LEADER, 7_150);
    expect(causeText).toMatch(/disk of server 1.* at 6 s/);
    expect(lines[1]).toMatch(/^The disk of server 1 has hung/);
  });

  test('a pause begins a gap, and the loss of all messages keeps it open', () => {
    const link =
      'kill-the-coordinator&r=7&do=pause:leader;forMs=8000@4533.185,set:messageLossProbability=1@8421.501&e=5';
    const { causeText, steps } = ask(loadLink(link), NO_LEADER, 24_000);
    expect(causeText).toContain(
      'the freeze of coordinator 1 at 4.5 s and the change of “Message loss” from 0% to 100% at 8.4 s',
    );
    expect(steps.map(({ text }) => text).join(' ')).not.toContain('pause');
  });

  test('k8s-lease-one-replica-cut: the broken link, in whole sentences', () => {
    const { causeText, lines } = ask(loadReport('k8s-lease-one-replica-cut'), NO_LEADER, 40_010);
    expect(causeText).toContain('link failure between coordinator 1 and the lock service at 20 s');
    for (const line of lines) expect(line).toMatch(/^[A-Z“].*[.?]$/);
  });

  test('health checks take out busy workers, and clients give up', () => {
    const checks = { healthCheckMs: 1_000, healthTimeoutMs: 500, unhealthyAfter: 1 };
    const scenario = createScenario('distribution', { ...checks, processingMs: 1_800, clientTimeoutMs: 5_000 });
    expect(ask(scenario, promise('answeredInTime')).failureId).toBe('probe-cascade');
  });
});

describe('the cause', () => {
  test('names a fault, although another one would suffice too', () => {
    const script: Scenario['script'] = [
      { atMs: 3_000, do: 'crash', target: 'lock-service' },
      { atMs: 4_000, do: 'set', parameter: 'messageLossProbability', value: 1 },
    ];
    const { causeText } = ask(createScenario('leader-election', {}, script), NO_LEADER, 20_000);
    expect(causeText).toMatch(/crash of the lock service|100%/);
  });

  test('names a fault together with the safeguard that was off', () => {
    expect(ask(loadLink('naive'), job(1)).causeText).toMatch(/delete a job before they start.* attempt .*failed/);
  });

  test('names a fault that is over if its effect lasts', () => {
    expect(ask(loadLink('aws-2015'), promise('answeredInTime')).causeText).toMatch(/link failure .* at 8 s/);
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
    expect(ask(scenario, job(refusedByLuck!)).causeText).toMatch(/^(?!.*freeze).+/);
  });

  test('ignores what happens after the moment asked', () => {
    const crash = { atMs: 3_000, do: 'crash', target: 'lock-service' };
    const later = { atMs: 10_001, do: 'set', parameter: 'messageLossProbability', value: 1 };
    const askWith = (script: Scenario['script']) =>
      ask(createScenario('leader-election', {}, script), NO_LEADER, 10_000);
    expect(askWith([crash, later]).causeText).toBe(askWith([crash]).causeText);
    expect(askWith([crash]).causeText).toContain('crash of the lock service at 3 s');
  });

  test('blames the load if there is no fault', () => {
    expect(ask(loadLink('more-than-they-can-do'), promise('answeredInTime')).failureId).toBe('overload');
  });

  test.each([
    ['replicated-queue', /election only after \d+ ms/, 2_000],
    ['leader-election', /lease.* 4 s/, 20_000],
  ])('says how long nobody led in %s, and which timer decided that', (world, timer, untilMs) => {
    const scenario = { ...createScenario(world, {}, [{ atMs: untilMs / 2, do: 'crash', target: 'leader' }]), untilMs };
    const { causeText } = ask(scenario, { kind: 'run' });
    expect(causeText).toMatch(/^In total, there was no leader (with a quorum )?for [\d.]+ m?s\. .*crash of/);
    expect(causeText).toMatch(timer);
  });

  test('names, of two crashes, the one that lost the job that was asked about', () => {
    const crashes = [
      { atMs: 6_000, do: 'crash', target: 'worker-1' },
      { atMs: 16_000, do: 'crash', target: 'worker-2' },
    ];
    const scenario = createScenario('work-queue', { retryStrategy: 'none', processingMs: 5_000 }, crashes);
    const lost = recordRun(scenario, getWorld('work-queue')!).entries.filter(({ kind }) => kind === 'jobLost');
    expect(lost.map(({ data }) => ask(scenario, job(Number(data.itemId))).causeText)).toEqual([
      expect.stringContaining('crash of worker 1 at 6 s'),
      expect.stringContaining('crash of worker 2 at 16 s'),
    ]);
  });

  test('is not misled by a second kill that found no leader', () => {
    const link = 'kill-the-coordinator&set=strategy:lockDelay&do=crash:leader@5600,crash:leader@8200&until=45000';
    expect(ask(loadLink(link), { kind: 'run' }).causeText).toContain('crash of coordinator 1 at 5.6 s');
  });

  test('doesn’t blame a gap on a loss of quorum that was over', () => {
    const script = [1, 2, 3].flatMap((number) => [
      { atMs: 1_000, do: 'crash', target: `server-${number}` },
      { atMs: 3_000, do: 'restart', target: `server-${number}` },
    ]);
    const last = { atMs: 5_990, do: 'crash', target: 'leader' };
    const scenario = { ...loadLink('kill-the-leader'), untilMs: 7_000 };
    const run = { ...scenario, script: [...scenario.script, ...script, last].toSorted((a, b) => a.atMs - b.atMs) };
    expect([2_000, 6_100].map((atMs) => ask(run, NO_LEADER, atMs).failureId)).toEqual(['no-quorum', 'election-gap']);
  });

  test('names the failure as soon as a guarantee is violated, before its harm has any size', () => {
    expect(ask(loadLink('disruptive'), { kind: 'run' }, 1_200).failureId).toBe('disruptive-server');
  });

  test('names the routing delay beside the deploy', () => {
    expect(ask(loadLink('errors-at-deploy'), { kind: 'run' }).causeText).toMatch(/(?=.*deploy).*load balancer .* 3 s/);
  });

  test('offers to end a fault that is still going on', () => {
    const scenario = createScenario('leader-election', {}, [{ atMs: 3_000, do: 'crash', target: 'lock-service' }]);
    expect(ask(scenario, NO_LEADER, 15_000).action?.commands).toEqual([{ do: 'restart', target: 'lock-service' }]);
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
    expect(ask(createScenario('work-queue', {}, [crash]), job(1)).failures).toBeUndefined();
  });
});
