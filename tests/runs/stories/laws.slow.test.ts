import { expect, it } from 'vitest';
import { splitTimeLinks } from '#engine/narration/wording.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { getOpeningMicros, readFigure, takeSample } from '#runs/playback/scoreboard.ts';
import { listBars } from '#runs/stories/bars.ts';
import { openReplays, tellStory } from '#runs/stories/draftStory.ts';
import { investigate } from '#runs/stories/findings.ts';
import type { Replay, Replays } from '#runs/stories/replays.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { SETUP_IDS } from '../../support/playground/driver.ts';
import { requestRandomRun } from './support.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];

/** Runs a script from the start, without any code of the stories. */
function replayAfresh({ run, endMicros, times }: Replays, script: readonly ScenarioEntry[]) {
  const { world, scenario, playground } = run;
  const simulation = startRun({ ...scenario, script }, { ...world, checkers: [] });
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
    const amount = outcome.limit !== undefined || outcome.describeRemaining ? Math.max(...figures) : end;
    return { amount, end, ahead: ahead.map((to) => readFigure(outcome, { from, to })) };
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

function checkStory(request: StoryRequest): void {
  const replays = openReplays(request);
  const findings = investigate(replays);
  const story = tellStory(replays, findings);
  const { outcome } = findings;
  const { outcomes } = replays.run.playground;
  const afresh = (replay: Replay) => replayAfresh(replays, replay.script);
  const actual = replayAfresh(replays, request.scenario.script);
  const own = actual(outcome);
  const limit = outcome.limit ?? 1;

  for (const { replay, kind, label } of listBars(replays, findings)) {
    checkScript(replays, replay, kind === 'cure' || kind === 'falseCure' ? 9 : 0);
    expect(story.comparison.bars).toContainEqual(
      expect.objectContaining({ label, figure: formatOutcome(outcome, afresh(replay)(outcome).amount) }),
    );
  }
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
  for (const fix of [...findings.attempts, ...findings.cures]) {
    const [fixed, unfixed] = 'move' in fix ? [afresh(fix.replay), actual] : [actual, afresh(fix.replay)];
    const [withFix, withoutFix] = [fixed(outcome).amount, unfixed(outcome).amount];
    if (['prevented', 'reduced', 'postponed', 'moved'].includes(fix.verdict))
      expect(withFix).toBeLessThanOrEqual(0.8 * withoutFix);
    if (fix.verdict === 'prevented') expect(withFix).toBeLessThan(limit);
    if (fix.verdict === 'worsened') expect(withFix).toBeGreaterThan(withoutFix);
    if (fix.verdict === 'pending')
      expect(fixed(outcome).ahead.at(-1)).toBeLessThanOrEqual(0.8 * unfixed(outcome).ahead.at(-1)!);
    if (fix.verdict === 'late') expect(withFix).toBe(withoutFix);
    for (const contrast of ['evidence' in fix ? fix.evidence : undefined, fix.cost].filter(
      (found) => found !== undefined,
    )) {
      const key = contrast.atEnd ? 'end' : 'amount';
      expect([contrast.amount, contrast.other]).toEqual([fixed(contrast.outcome)[key], unfixed(contrast.outcome)[key]]);
    }
  }
}

function checkRun(request: StoryRequest): void {
  try {
    checkStory(request);
  } catch (error) {
    (error as Error).message += `\n${writeLink(request.scenario, { viewMs: request.endMicros / 1_000 }, catalogue)}`;
    throw error;
  }
}

it.each(SETUP_IDS.flatMap((id) => SEEDS.map((seed) => [id, seed] as const)))(
  'in %s with seed %i, each figure and claim holds in independent replays',
  (id, seed) => checkRun(requestRandomRun(id, seed, seed + 1)),
);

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
