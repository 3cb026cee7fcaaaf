import { sum } from 'd3-array';
import { expect, it } from 'vitest';
import { splitTimeLinks } from '#engine/narration/wording.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getHarms, summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { toEvidence } from '#runs/analysis/fixes/toEvidence.ts';
import { startRun } from '#runs/analysis/run.ts';
import { countsUndoneJobs } from '#runs/forks/comparison.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { getOpeningMicros, readFigure, takeSample } from '#runs/playback/scoreboard.ts';
import { examine, openReplays, tellStory } from '#runs/stories/draftStory.ts';
import { type FixEffect, helps, isPartial } from '#runs/stories/effects.ts';
import type { FailureFindings } from '#runs/stories/failure.ts';
import { type Findings, investigate } from '#runs/stories/findings.ts';
import type { Replay, Replays } from '#runs/stories/replays.ts';
import { isGoodNews, type Story } from '#runs/stories/story.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { tabulate } from '#runs/stories/table/tabulate.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { SETUP_IDS } from '../../support/playground/driver.ts';
import { listKindOutages, requestLink, requestRandomRun } from './support.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];
const MAX_SEARCHED_FAULTS = 3;

/** Runs a script from the start, without any code of the stories. */
function replayAfresh(
  { run, endMicros, times }: Replays,
  { parameters, script }: Pick<Replay, 'parameters' | 'script'>,
) {
  const { world, scenario, playground } = run;
  const simulation = startRun({ ...scenario, parameters, script }, { ...world, checkers: [] });
  const sampleAt = (micros: number) => {
    simulation.runUntil(micros);
    return takeSample(world, playground.outcomes, simulation);
  };
  const from = sampleAt(getOpeningMicros(scenario, endMicros));
  const samples = times.map(sampleAt);
  const ahead = Array.from(
    { length: 30 },
    (_, index) => endMicros + viewingToMicros(scenario, 1_000 * (index + 1)),
  ).map(sampleAt);
  return (outcome: Outcome) => {
    const figures = samples.map((to) => readFigure(outcome, { from, to }));
    const end = figures.at(-1)!;
    const later = ahead.map((to) => readFigure(outcome, { from, to }));
    const isPeak = outcome.limit !== undefined || outcome.describeRemaining;
    const [amount, final] = [figures, [...figures, ...later]].map((all) => (isPeak ? Math.max(...all) : all.at(-1)!));
    const { gauge } = outcome;
    const line = gauge ? samples.map(({ values }) => 100 * (1 - values.get(gauge.metricId)!)) : figures;
    return { amount: amount!, end, figures, line, ahead: later, final: final! };
  };
}

/** A replay has every other action at its own time. Only its aim may differ, unless it lacks its process or never had an effect. */
function checkScript({ run, actions, allActions }: Replays, { script, omitted }: Replay, addedCount: number): void {
  const left = omitted.flatMap(({ entries }) => entries);
  const toKey = ({ atMs, do: verb, parameter, value }: ScenarioEntry) => JSON.stringify([atMs, verb, parameter, value]);
  const kept = run.scenario.script.filter((entry) => !left.includes(entry));
  const keys = script.map(toKey);
  expect(keys.filter((key) => !kept.map(toKey).includes(key)).length).toBeLessThanOrEqual(addedCount);
  const changesProcesses = addedCount > 0 || omitted.some(({ slider, row }) => slider?.isCapacity || row);
  const missed = allActions.flatMap((action) => (actions.includes(action) ? [] : action.entries.map(toKey)));
  const isEffective = (key: string) => !missed.includes(key);
  if (!changesProcesses) expect(keys.filter(isEffective)).toEqual(kept.map(toKey).filter(isEffective));
  expect(actions).toEqual(expect.arrayContaining([...omitted]));
}

/** Each figure is that of the run which its row plays, and each mark points the right way. */
function checkTable(request: StoryRequest): void {
  const { replays, findings } = examine(request);
  const table = tabulate(replays, findings);
  const { outcomes } = replays.run.playground;
  expect(table.rows.length + table.skipped.length).toBeLessThanOrEqual(8);
  expect(new Set(table.rows.map(({ id }) => id)).size).toBe(table.rows.length);
  expect(JSON.stringify(table)).not.toMatch(/undefined|NaN|\{[a-z]+\}/);
  for (const { run, cells } of table.rows) {
    const measure = replayAfresh(replays, { ...run, parameters: run.parameters ?? request.scenario.parameters });
    for (const [index, { outcomeId }] of table.columns.entries()) {
      const outcome = outcomes.find(({ id }) => id === outcomeId)!;
      const { amount, mark } = cells[index]!;
      expect([measure(outcome).amount, measure(outcome).end]).toContain(amount);
      const gain = (outcome.kind === 'done' ? 1 : -1) * (amount - table.rows[0]!.cells[index]!.amount);
      if (mark) expect(Math.sign(gain)).toBe(mark === 'better' ? 1 : -1);
    }
    const grave = outcomes.filter(
      (harm) => ['refused', 'failed', 'wrong'].includes(harm.kind) && measure(harm).amount > 0,
    );
    expect(table.columns.map(({ outcomeId }) => outcomeId)).toEqual(expect.arrayContaining(grave.map(({ id }) => id)));
  }
}

function checkStory(request: StoryRequest): void {
  const replays = openReplays(request);
  const findings = investigate(replays);
  const story = tellStory(replays, findings);
  const { outcome } = findings;
  const { outcomes } = replays.run.playground;
  const afresh = (replay: Replay) => replayAfresh(replays, replay);
  const actual = replayAfresh(replays, request.scenario);
  const own = actual(outcome);
  const limit = outcome.limit ?? 1;

  for (const { replay } of findings.kind === 'survival' ? [] : [findings.cause, ...findings.shares])
    if (replay) checkScript(replays, replay, 0);
  for (const { replay } of findings.kind === 'harm' ? (findings.failure?.cures ?? []) : [])
    checkScript(replays, replay, 9);
  for (const other of findings.otherHarms) expect(other.amount).toBe(actual(other.outcome).amount);
  const grave = outcomes.filter((harm) => ['failed', 'wrong'].includes(harm.kind) && actual(harm).amount > 0);
  const told = [
    outcome,
    ...findings.otherHarms.map((other) => other.outcome),
    'cost' in findings && findings.cost?.outcome,
  ];
  expect(told, 'every grave harm is named').toEqual(expect.arrayContaining(grave));

  const times = story.steps.map(({ atMicros }) => atMicros);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(times.length).toBeGreaterThanOrEqual(2);
  expect(times.length).toBeLessThanOrEqual(5);
  expect(times.at(-1)).toBe(request.endMicros);
  for (const { atMicros = 0 } of story.steps.flatMap(({ text }) => splitTimeLinks(text)))
    expect(atMicros).toBeLessThanOrEqual(request.endMicros);
  expect(JSON.stringify(story)).not.toMatch(/undefined|NaN|\{[a-z]+\}/);

  checkStoppage(replays, findings, story);
  if (findings.kind === 'outage') return;
  if (findings.kind === 'survival') {
    const felt = outcomes.filter((harm) => harm.describe && !['done', 'internal'].includes(harm.kind));
    for (const harm of felt) expect(actual(harm).amount).toBeLessThan(harm.limit ?? 1);
    const hasHarmAhead = felt.some((harm) => Math.max(...actual(harm).ahead) >= (harm.limit ?? 1));
    if (hasHarmAhead) expect(findings.harmAhead).toBeDefined();
    return;
  }
  const amount = findings.kind === 'harm' ? own.amount : afresh(findings.replay)(outcome).amount;
  expect(amount).toBeGreaterThanOrEqual(limit);
  const { cause } = findings;
  const rest = cause.replay && afresh(cause.replay)(outcome).amount;
  if (cause.kind === 'caused') expect(rest).toBeLessThanOrEqual(0.1 * amount);
  if (cause.kind === 'raised') expect(rest).toBeLessThanOrEqual(0.8 * amount);
  if (cause.kind === 'setup') expect(rest).toBeGreaterThanOrEqual(0.8 * amount);
  if (cause.replay) expect(cause.replay.omitted).toEqual(expect.arrayContaining([...cause.actions]));
  if (findings.kind === 'prevention') return void expect(own.amount).toBeLessThan(limit);

  expect(story.headline).toContain(formatOutcome(outcome, own.amount));
  const hasMore = Math.max(...own.ahead) >= (outcome.limit ?? own.end + Number.EPSILON * 1e6);
  expect(findings.continues, 'only a look ahead says that trouble has ended').toBe(hasMore);
  const cures = findings.failure?.cures ?? [];
  for (const fix of [...findings.attempts, ...cures]) {
    const { verdict, horizon, evidence, cost } = fix;
    const pair = 'fix' in fix ? [fix.replay, replays.actual] : [replays.actual, fix.replay];
    const measure = (meter: Outcome, key: 'amount' | 'end' | 'final') =>
      pair.map((replay) => afresh(replay)(meter)[key]);
    const [withFix, withoutFix] =
      horizon === 'repaired'
        ? pair.map((replay) => replayAfresh(replays, replays.lookAheadRepaired(replay)!)(outcome).final)
        : measure(evidence.outcome, ({ total: 'amount', end: 'end', ahead: 'final' } as const)[horizon]);
    expect([evidence.amount, evidence.other]).toEqual([withFix, withoutFix]);
    if (verdict === 'worsened') expect(withFix).toBeGreaterThan(withoutFix!);
    else if (verdict !== 'unclear') expect(withFix).toBeLessThanOrEqual(0.8 * withoutFix!);
    if (verdict === 'prevented') expect(withFix).toBeLessThan(limit);
    if ('isLate' in fix && fix.isLate) expect(withFix).toBe(withoutFix);
    if (helps(fix) && countsUndoneJobs(outcome)) checkSavedJobs(replays, fix, pair);
    if (cost) expect([cost.amount, cost.other]).toEqual(measure(cost.outcome, 'amount'));
  }

  expect(story.why !== undefined).toBe(findings.failure !== undefined);
  // A failure that keeps a harm going needs the fault that set it off.
  if (findings.failure && !findings.failure.trigger) checkExplanation(replays, outcome, findings.failure);
  if (story.chart) expect(story.chart.lines[0]!.values).toEqual(own.line);
  const cure = cures.find(helps);
  if (cure && story.secondAct) {
    if (isPartial(replays, cure)) expect(story.chart!.lines).toHaveLength(1);
    else expect(story.chart!.lines[1]!.values).toEqual(afresh(cure.replay)(outcome).line);
    const { scenario, steps } = story.secondAct;
    const key = ({ total: 'amount', end: 'end', ahead: 'final', repaired: 'final' } as const)[cure.horizon];
    expect(steps.at(-1)!.figure).toBe(formatOutcome(outcome, replayAfresh(replays, scenario)(outcome)[key]));
    expect(steps.map(({ atMicros }) => atMicros)).toEqual(steps.map(({ atMicros }) => atMicros).sort((a, b) => a - b));
  }
}

/** The work done at each sample, and at each of the 30 seconds after the story's end. */
function countWork(replays: Replays, replay: Pick<Replay, 'parameters' | 'script'>) {
  const meters = replays.run.playground.outcomes
    .filter(({ kind }) => kind === 'done')
    .map(replayAfresh(replays, replay));
  const add = (key: 'figures' | 'ahead') =>
    meters[0]![key].map((_, index) => sum(meters, (meter) => meter[key][index]));
  return { figures: add('figures'), ahead: add('ahead') };
}

/** A run whose work has stopped says so on its first screen, and no other run does. */
function checkStoppage(replays: Replays, { stoppage, recovery }: Findings, story: Story): void {
  const { run, actual, actions, times, endMicros } = replays;
  const own = countWork(replays, run.scenario);
  const ordinary = actions.filter(({ kind }) => kind === 'ordinary').flatMap(({ entries }) => entries);
  const calm = countWork(replays, { ...run.scenario, script: ordinary });
  const start = times.findLastIndex((micros) => micros <= endMicros - viewingToMicros(run.scenario, 10_000));
  const isIdle = start >= 0 && own.figures.at(-1) === own.figures[start];
  const wasIdle = isIdle && calm.figures.at(-1)! - calm.figures[start]! >= 5;
  const staysIdle = own.ahead.at(-1) === own.figures.at(-1) && calm.ahead.at(-1)! - calm.figures.at(-1)! >= 5;
  if (wasIdle || staysIdle) expect(stoppage, 'stopped work is noticed').toBeDefined();
  expect(story.kind === 'outage' || story.stoppage !== undefined).toBe(stoppage !== undefined);
  if (stoppage === undefined) return;
  expect(isGoodNews(story)).toBe(false);
  if (story.stoppage) expect(story.detail).toContain(story.stoppage);
  if (stoppage.sinceMicros < endMicros)
    expect(own.figures[times.indexOf(stoppage.sinceMicros)]).toBe(own.figures.at(-1));
  if (recovery === undefined) return;
  const repaired = countWork(replays, replays.lookAheadAfter(actual, recovery.moves)!);
  expect(repaired.ahead.at(-1)! - own.figures.at(-1)!).toBe(recovery.doneCount);
  expect(recovery.doneCount).toBeGreaterThan(own.ahead.at(-1)! - own.figures.at(-1)!);
}

/** No story calls a job saved that is never done: with the fix, work goes on, and no job waits for ever without a word. */
function checkSavedJobs(replays: Replays, { horizon, endlessWait }: FixEffect, pair: readonly Replay[]): void {
  const [fixed, unfixed] = pair.map((replay) => (horizon === 'repaired' ? replays.lookAheadRepaired(replay)! : replay));
  const [own, other] = [countWork(replays, fixed!), countWork(replays, unfixed!)];
  const hasStopped = own.ahead.at(-1) === own.ahead[9];
  if (hasStopped)
    expect(own.ahead.at(-1), 'a stopped run has saved only what it has done').toBeGreaterThan(other.ahead.at(-1)!);
  if (horizon === 'total' || horizon === 'end') return;
  const waits = replays.run.playground.outcomes.filter(({ unit, limit }) => unit === 'ms' && limit !== undefined);
  const waitsForEver = (replay: typeof fixed) =>
    waits.some((wait) => 1_000 * replayAfresh(replays, replay!)(wait).ahead.at(-1)! >= replays.aheadMicros);
  expect(endlessWait !== undefined).toBe(waitsForEver(fixed) && !waitsForEver(unfixed));
}

/**
 * A failure accounts for most of a harm only if it goes where the harm goes. So if some of the faults do more than half of
 * the harm without the others, the failure must be in at least one such run that can't spare another fault.
 */
function checkExplanation(replays: Replays, outcome: Outcome, { match, harm }: FailureFindings): void {
  const faults = replays.actions.filter(({ kind }) => kind === 'fault');
  if (faults.length > MAX_SEARCHED_FAULTS) return;
  const { amount } = replayAfresh(replays, replays.run.scenario)(outcome);
  const subsets = Array.from({ length: 2 ** faults.length }, (_, bits) =>
    faults.filter((_, index) => bits & (1 << index)),
  );
  const fresh = openReplays({ scenario: replays.run.scenario, endMicros: replays.endMicros });
  const keepingMost = subsets.flatMap((omitted) => {
    const replay = fresh.without(omitted.map((action) => fresh.actions[replays.actions.indexOf(action)]!));
    const figures = replay && replayAfresh(replays, replay)(outcome);
    const keepsMost = figures && figures.amount > amount / 2 && figures.amount >= (outcome.limit ?? 1);
    return keepsMost ? { omitted, replay, figures } : [];
  });
  const smallest = keepingMost.filter(
    ({ omitted }) =>
      !keepingMost.some(
        (other) =>
          other.omitted.length === omitted.length + 1 && omitted.every((fault) => other.omitted.includes(fault)),
      ),
  );
  const hasFailure = ({ replay, figures }: (typeof smallest)[number]) => {
    const isPeak = outcome.limit !== undefined || figures.end < figures.amount;
    const untilMicros = isPeak ? replays.times[figures.figures.indexOf(figures.amount)]! : replays.endMicros;
    const run = summarizeRun(replays.toScenario(untilMicros, replay), replays.run.world);
    const harms = getHarms(run.world, run.scenario).filter(
      ({ id }) => id === harm.id || match.failure.harms.includes(id),
    );
    return harms.some(({ id }) => match.failure.detect(toEvidence(run), id) !== undefined);
  };
  if (smallest[0]!.omitted.length > 0)
    expect(smallest.some(hasFailure), `${match.failure.id} stays with the harm`).toBe(true);
}

function checkRun(request: StoryRequest): void {
  try {
    checkStory(request);
    checkTable(request);
  } catch (error) {
    (error as Error).message += `\n${writeLink(request.scenario, { viewMs: request.endMicros / 1_000 }, catalogue)}`;
    throw error;
  }
}

it.each(SETUP_IDS.flatMap((id) => SEEDS.map((seed) => [id, seed] as const)))(
  'in %s with seed %i, each figure and claim holds in independent replays',
  (id, seed) => checkRun(requestRandomRun(id, seed, seed + 1)),
);

// Random actions rarely stop a whole system, so each setup also loses every process of one kind.
it.each(SETUP_IDS.flatMap((id) => listKindOutages(id)))(
  'in %s, a run without any %s gets a true story',
  (_, __, request) => checkRun(request),
);

it.each([
  'database&r=7&do=crash:app-1@12750.001&t=23865.94',
  'stream&r=956&do=crash:consumer-2@10700.001,crash:broker@17700.002&t=31700',
  'retries&r=900&do=set:failureProbability=0.6@9000.001,set:poisonItems=27@18000.002,set:workers=8@26000.003&t=40000',
])('%s gets a true story', (keys) => checkRun(requestLink(`#/story?s=sandbox-${keys}&e=7`)));

it.each(['sandbox-overload', 'sandbox-leader', 'sandbox-reads'])(
  'in %s, ten minutes with fifty actions get a true story',
  (id) => {
    const request = requestRandomRun(id, 1, 50, 12);
    checkRun(request);
    const replays = openReplays(request);
    investigate(replays);
    expect(replays.spareCount, 'the budget is overdrawn by one replay at most').toBeGreaterThanOrEqual(-3);
  },
);
