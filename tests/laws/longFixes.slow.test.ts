import { describe, expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getInvariantResults, getMetricValues, startRun } from '#runs/analysis/run.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { worldLoaders } from '#worlds/registry/loaders.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/*
 * Runs the scenario behind each "Try the fix" ten times as long, with work arriving throughout. The library's tests
 * check the original duration. Here, no harm may grow after it, and neither may a backlog.
 */

const FACTOR = 10;
/** The number of unfinished jobs varies by this much in a stable run. */
const BACKLOG_TOLERANCE = 3;
/** Percentiles and maxima vary by this factor in a stable run. */
const DURATION_TOLERANCE = 1.25;

const BACKLOG_METRICS: Readonly<Record<string, (get: (id: string) => number) => number>> = {
  'work-queue': (get) => get('open'),
  distribution: (get) => get('openJobs'),
  'leader-election': (get) => get('jobsSubmitted') - get('completions'),
  'replicated-queue': (get) => get('operationsOpen') + get('jobsSubmitted') - get('jobsDone'),
  streams: (get) => get('lag'),
  'shared-state': (get) => get('unfinished') + get('likesStarted') - get('likesCommitted'),
  // A request that waits too long is a harm, so only jobs can pile up unnoticed.
  'web-app': (get) => get('backlog'),
};

const OUTLASTS_TIMEOUT = 'Its price: the visibility timeout is a guess, and a rare large photo outlasts it.';
const PAYMENTS_STAYS_DOWN = 'Payments never recovers. The bulkhead only keeps the other requests working.';
const TIMES_OUT_LATE = 'A write whose leader crashed in the original run times out only after that run’s end.';

/** By fix, the harms that do keep growing, each with its reason. An entry that no longer applies fails the test. */
const EXCEPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'delete-after': { retries: 'Its price: a job whose attempt fails is delivered again.' },
  race: {
    duplicates: OUTLASTS_TIMEOUT,
    retries: OUTLASTS_TIMEOUT,
    eachJobTakesEffectOnce: OUTLASTS_TIMEOUT,
  },
  'herd-with-jitter': { retries: 'Each burst of 12 jobs meets a store that takes 3 calls at once.' },
  idempotent: {
    retries: 'The visibility timeout is still too short. The fix removes only the second effect.',
    recognised: 'These are the duplicates that the fix makes harmless.',
  },
  'at-least-once': { jobsDoneTwice: 'Its price: the client also resends requests that did arrive.' },
  'stale-read-index': { operationsUnknown: 'The partition never heals, so the minority’s client gets no answers.' },
  'figure-8-with-the-rule': { operationsUnknown: TIMES_OUT_LATE },
  bulkhead: { failedPurchases: PAYMENTS_STAYS_DOWN },
  'late-deadlines': { failedPurchases: PAYMENTS_STAYS_DOWN },
  'membership-safe': { operationsUnknown: TIMES_OUT_LATE },
};

const REPEATED_VERBS = ['submit', 'write', 'read', 'drop'];

/** Repeats the clients' requests and the lost messages in each period, with new jobs and values. */
function repeatRequests({ script, untilMs }: Scenario): ScenarioEntry[] {
  const requests = script.filter((entry) => REPEATED_VERBS.includes(entry.do));
  return Array.from({ length: FACTOR - 1 }, (_, index) => index + 1).flatMap((period) =>
    requests.map((entry) => ({
      ...entry,
      atMs: entry.atMs + period * untilMs,
      ...(typeof entry.item === 'number' && { item: entry.item + period * requests.length }),
      ...(typeof entry.value === 'number' && { value: entry.value + period * requests.length }),
    })),
  );
}

/** A scenario with a fixed number of jobs goes on at its average rate, because its own rate is that of a burst. */
function continueArrivals({ parameters: { itemCount }, script, untilMs }: Scenario): ScenarioEntry[] {
  if (!itemCount || script.some(({ parameter }) => parameter === 'itemCount')) return [];
  const value = (1_000 * Number(itemCount)) / untilMs;
  return [{ atMs: untilMs, do: 'set', parameter: 'arrivalRatePerSecond', value }, unlimitedJobsFrom(untilMs)];
}

function extend(preset: Scenario): Scenario {
  // In a comparison, the second side has the fix.
  const scenario = getSideScenario(preset, 'second');
  const { parameters, script, untilMs } = scenario;
  return {
    ...scenario,
    untilMs: FACTOR * untilMs,
    parameters: parameters.byHand ? { ...parameters, byHand: false } : parameters,
    script: [...script, ...continueArrivals(scenario), ...repeatRequests(scenario)].sort((a, b) => a.atMs - b.atMs),
  };
}

/** The state at the original end, at half time and at the new end. */
function measure(preset: Scenario) {
  const world = getWorld(preset.world)!;
  const simulation = startRun(extend(preset), world);
  const measureAfter = (periods: number) => {
    simulation.runUntil(msToMicros(periods * preset.untilMs));
    const values = getMetricValues(simulation, world);
    return {
      get: (id: string) => values.find((metric) => metric.id === id)!.value ?? 0,
      violated: getInvariantResults(simulation, world).flatMap(({ id, kept }) => (kept === false ? [id] : [])),
    };
  };
  return { first: measureAfter(1), half: measureAfter(FACTOR / 2), last: measureAfter(FACTOR) };
}

const verdicts = await Promise.all(Object.values(worldLoaders).map(async ({ outcome }) => (await outcome()).verdicts));
const fixIds = new Set(verdicts.flatMap((byPreset) => Object.values(byPreset).flatMap(({ fix }) => fix?.preset ?? [])));
const fixes = catalogue.presets.filter(({ preset }) => fixIds.has(preset!));

it('covers every world, and lists exceptions only for fixes', () => {
  expect(new Set(fixes.map(({ world }) => world))).toEqual(new Set(WORLD_IDS));
  expect(Object.keys(EXCEPTIONS).filter((id) => !fixIds.has(id))).toEqual([]);
});

describe(`run ${FACTOR} times as long`, () => {
  it.each(fixes.map((preset) => [preset.preset!, preset] as const))('%s keeps up, without new harm', (id, preset) => {
    const { harms, work } = getHarmRules(preset.world);
    const { first, half, last } = measure(preset);
    const getBacklog = BACKLOG_METRICS[preset.world]!;
    const grown = harms.filter(({ id, unit, getFloor }) => {
      if (unit === 'backlog') return false;
      const limit = unit === 'ms' ? DURATION_TOLERANCE * first.get(id) : first.get(id);
      return last.get(id) > Math.max(limit, getFloor?.(preset.parameters) ?? 0);
    });
    const findings = [
      ...(work.some(({ id }) => last.get(id) > half.get(id)) ? [] : ['noWork']),
      ...(getBacklog(last.get) > getBacklog(first.get) + BACKLOG_TOLERANCE ? ['backlog'] : []),
      ...grown.map((harm) => harm.id),
      ...last.violated.filter((invariantId) => !first.violated.includes(invariantId)),
    ];
    expect(findings).toEqual(Object.keys(EXCEPTIONS[id] ?? {}));
  });
});
