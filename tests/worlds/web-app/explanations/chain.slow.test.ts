import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { FAILED_ATTEMPT_KINDS } from '#worlds/web-app/explanations/harms.ts';
import type { Run } from '#worlds/web-app/explanations/why/attempts.ts';
import { isSelfSustaining } from '#worlds/web-app/explanations/why/chain.ts';
import { findTrigger, followAttempt } from '#worlds/web-app/explanations/why/outage.ts';
import { explainAttemptEnd } from '#worlds/web-app/explanations/why/requests.ts';
import { countOpenCalls } from '#worlds/web-app/explanations/why/work.ts';
import { DEPENDENCIES } from '#worlds/web-app/model/protocol/messages.ts';
import { countCalls } from '#worlds/web-app/model/protocol/server.ts';
import { createScenario } from '../../../support/askWhy.ts';
import { FAULTS, type Step, set, startSite } from '../support.ts';

function play(steps: readonly Step[], second: number, seed = 7): Run {
  const script = steps.toSorted(([a], [b]) => a - b).map(([at, command]) => ({ atMs: at * 1_000, ...command }));
  const scenario = { ...createScenario('web-app', {}, script), seed, untilMs: second * 1_000 };
  return new RunHistory(recordRun(scenario, getWorld('web-app')!), second * 1e6) as unknown as Run;
}

/** The chain of the latest view that failed. */
function ask(run: Run) {
  const failure = run.last(FAILED_ATTEMPT_KINDS, ({ data }) => data.route === 'view');
  if (failure === undefined) return undefined;
  const chain = followAttempt(failure, run);
  return { failure, chain, trigger: findTrigger(chain, 'view', failure.id, run) };
}

const toIds = (causes: readonly TraceEntry[] = []) => causes.map(({ kind, address }) => `${kind} ${address}`.trim());
const kill = (target: string): Step => [10, { do: 'crash', target }];
const threads = (target: string) => ({ kind: 'threads', target });
const work = (origin: string) => ({ kind: 'work', origin });

test.for<{ name: string; steps: Step[]; second: number; links: object[]; causes: string[] }>([
  {
    name: 'hung payments',
    steps: FAULTS.payments,
    second: 28,
    links: [{ ...threads('payments'), total: 18 }],
    causes: ['slowed payments'],
  },
  {
    name: 'a longer payment time',
    steps: [[10, { do: 'set', parameter: 'paymentMs', value: 20_000 }]],
    second: 28,
    links: [threads('payments')],
    causes: ['parameterChanged script'],
  },
  { name: 'a stall', steps: FAULTS.stall, second: 21, links: [threads('database')], causes: ['paused database'] },
  {
    name: 'a cold cache',
    steps: FAULTS.cache,
    second: 25,
    links: [threads('database'), work('cacheLoss')],
    causes: ['crashed cache'],
  },
  {
    name: 'a slow cache',
    steps: [[10, { do: 'slow', target: 'cache', factor: 4 }]],
    second: 30,
    links: [threads('database'), work('cacheLoss')],
    causes: ['slowed cache'],
  },
  {
    name: 'an import',
    steps: FAULTS.import,
    second: 40,
    links: [threads('database'), work('import')],
    causes: ['jobsImported queue'],
  },
  {
    name: 'two dead servers',
    steps: [kill('server-1'), kill('server-2')],
    second: 40,
    links: [work('abandoned')],
    causes: ['crashed server-1', 'crashed server-2'],
  },
  { name: 'a dead load balancer', steps: [kill('balancer')], second: 20, links: [], causes: ['crashed balancer'] },
])('the chain leads from a failed view to $name', ({ steps, second, links, causes }) => {
  const { chain } = ask(play(steps, second))!;
  expect(chain.links).toMatchObject(links);
  expect(toIds(chain.causes)).toEqual(causes);
});

test('a link that is cut for one server holds only that server’s threads', () => {
  const { chain } = ask(play([[10, { do: 'cut', from: 'server-1', to: 'database', bothWays: true }]], 35))!;
  expect(chain.links).toMatchObject([{ ...threads('database'), servers: ['server-1'], total: 6 }]);
  expect(chain.causes).toMatchObject([{ kind: 'linkCut' }]);
});

test('behind a late bulkhead, abandoned requests keep the site down, and hung payments were the trigger', () => {
  const { chain, trigger } = ask(play([...FAULTS.payments, ...set(30, { bulkhead: 2 })], 62))!;
  expect(isSelfSustaining(chain)).toBe(true);
  expect(toIds(trigger?.causes)).toEqual(['slowed payments']);
});

test('the picture marks every part of the chain', () => {
  const run = play(FAULTS.import, 40);
  const { sentences } = explainAttemptEnd(ask(run)!.failure, run);
  expect(new Set(sentences.flatMap((sentence) => sentence?.addresses ?? []))).toEqual(
    new Set(['queue', 'workers', 'database', 'server-1', 'server-2', 'server-3']),
  );
});

test('the calls that the trace leaves open are those of the server, also after a restart', () => {
  const run = play([...FAULTS.stall, [12, { do: 'restartServers' }], ...FAULTS.payments], 25);
  const server = getProcesses(run.recorded.end, 'server')[0]!;
  const open = countOpenCalls([server.address], Number.POSITIVE_INFINITY, run);
  expect(DEPENDENCIES.map((part) => open.get(part) ?? 0)).toEqual(
    DEPENDENCIES.map((part) => countCalls(server.data!, part)),
  );
});

/** None of these takes the site down. */
const BYSTANDERS: Step[] = [
  [4, { do: 'pause', target: 'workers', forMs: 2_000 }],
  [3, { do: 'slow', target: 'payments', factor: 2, forMs: 2_000 }],
  [2, { do: 'import', count: 3 }],
];

function getViewShare(steps: readonly Step[], seed: number, from: number): number {
  const { views, servedViews } = startSite(steps, {}, seed).between(from, from + 10);
  return servedViews! / views!;
}

test('the chain blames the fault without which the site stays up, and no bystander', async () => {
  const cases = fc.record({
    fault: fc.constantFrom(...Object.values(FAULTS)),
    bystander: fc.constantFrom(...BYSTANDERS),
    seed: fc.integer({ min: 1, max: 1_000 }),
    second: fc.integer({ min: 35, max: 70 }),
  });
  const property = fc.property(cases, ({ fault, bystander, seed, second }) => {
    fc.pre(getViewShare([bystander, ...fault], seed, second - 10) < 0.5);
    const { chain, trigger } = ask(play([bystander, ...fault], second, seed))!;
    const blamed = [...chain.causes, ...(trigger?.causes ?? [])];
    expect(new Set(blamed.map(({ atMicros }) => atMicros))).toEqual(new Set([10e6]));
    expect(getViewShare([bystander], seed, second - 10)).toBeGreaterThan(0.9);
  });
  await fc.assert(property, { numRuns: 12 });
});

test.for(['stall', 'cache', 'spike'] as const)(
  'after a %s, the outage lasts without its trigger, and ends without the abandoned work',
  (name) => {
    const { chain, trigger } = ask(play(FAULTS[name], 60))!;
    expect([isSelfSustaining(chain), chain.causes, trigger?.causes.length]).toEqual([true, [], 1]);
    expect(getViewShare(FAULTS[name], 7, 90)).toBeLessThan(0.1);
    // Abandoned uploads have left jobs behind too.
    const withoutAbandonedWork = set(60, { dropsExpired: true, workerThreads: 0 });
    expect(getViewShare([...FAULTS[name], ...withoutAbandonedWork], 7, 90)).toBeGreaterThan(0.9);
  },
);

test.for(['payments', 'import'] as const)(
  'while %s is still the cause, dropping abandoned requests isn’t enough',
  (name) => {
    expect(isSelfSustaining(ask(play(FAULTS[name], 30))!.chain)).toBe(false);
    expect(getViewShare([...FAULTS[name], ...set(30, { dropsExpired: true })], 7, 45)).toBeLessThan(0.9);
  },
);
