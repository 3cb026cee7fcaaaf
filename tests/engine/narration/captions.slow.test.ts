import { describe, expect, test } from 'vitest';
import { type CaptionCandidate, Priority } from '#engine/narration/captionRule.ts';
import { scheduleCaptions } from '#engine/narration/scheduleCaptions.ts';
import type { Slowdown } from '#engine/narration/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue, library } from '#worlds/registry/library.ts';
import { getNarration } from '../../support/sharedRuns.ts';

const getPreset = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;
const narratePreset = (id: string, changes: Partial<Scenario> = {}, isAuto = true) => {
  const scenario = { ...getPreset(id), ...changes };
  return getNarration(scenario, { speed: scenario.speed, isAuto });
};

/** The wall-clock time that a span of the run takes to play. */
const getWallMs = (fromMs: number, toMs: number, speed: number, slowdowns: readonly Slowdown[]): number =>
  slowdowns.reduce(
    (sum, slowdown) =>
      sum + Math.max(0, Math.min(toMs, slowdown.toMs) - Math.max(fromMs, slowdown.fromMs)) * (1 / slowdown.factor - 1),
    toMs - fromMs,
  ) / speed;

/** Their scripted actions follow each other too closely to be slowed down within the budget. */
const DENSE_SCRIPTS = ['two-elections', 'figure-8', 'figure-8-with-the-rule'];

test.each(library.map(({ preset }) => preset!))('%s is readable under Auto, and at most 1.5 times as long', (id) => {
  const { speed, opensAtMs = 0, untilMs } = getPreset(id);
  const { captions, slowdowns } = narratePreset(id);
  expect(getWallMs(opensAtMs, untilMs, speed, slowdowns) / ((untilMs - opensAtMs) / speed)).toBeLessThan(1.501);
  for (const [index, { fromMs, toMs, factor }] of slowdowns.entries()) {
    expect(factor > 0 && factor <= 1 && fromMs < toMs).toBe(true);
    expect(fromMs).toBeGreaterThanOrEqual(slowdowns[index - 1]?.toMs ?? 0);
  }
  for (const [index, caption] of captions.entries()) {
    const previous = captions[index - 1];
    expect(caption.text).toMatch(/^“?[A-Z0-9].{0,124}[.?]$/);
    expect(caption.atMs).toBeGreaterThanOrEqual(previous?.untilMs ?? 0);
    const wallMs = getWallMs(caption.atMs, caption.untilMs, speed, slowdowns);
    expect.soft(wallMs, caption.text).toBeGreaterThan(DENSE_SCRIPTS.includes(id) ? 150 : 1_499);
  }
});

test('there are no slowdowns without Auto', () => {
  expect(narratePreset('paused-zombie').slowdowns).not.toEqual([]);
  expect(narratePreset('paused-zombie', {}, false).slowdowns).toEqual([]);
});

test.each([true, false])('the decisive write of paused-zombie is captioned within 0.3 s (Auto: %s)', (isAuto) => {
  const { captions } = narratePreset('paused-zombie', {}, isAuto);
  const { atMs } = captions.find(({ text }) => text.includes('Storage accepts job 3 from coordinator 1'))!;
  expect(atMs).toBeGreaterThanOrEqual(13_800);
  expect(atMs).toBeLessThanOrEqual(isAuto ? 13_805 : 14_105);
});

test('a new leader is captioned even if it follows the crash within a glance', () => {
  const { captions } = narratePreset(
    'kill-the-leader-scripted',
    { speed: 2, script: [{ atMs: 700, do: 'crash', target: 'leader' }] },
    false,
  );
  expect(captions.map(({ text }) => text).join('\n')).toMatch(/^Server \d crashed\. Server \d wins the vote/m);
});

test('actions in quick succession are each answered at once, and end the hint', () => {
  const script = [1, 2, 3].map((worker) => ({ atMs: 1_900 + 100 * worker, do: 'crash', target: `worker-${worker}` }));
  const { captions } = narratePreset('worker-dies', { script }, false);
  expect(captions.slice(0, 4).map(({ atMs, text }) => [atMs, text])).toEqual([
    [0, getPreset('worker-dies').watch],
    [2_000, 'Worker 1 crashes.'],
    [2_100, 'Worker 2 crashes.'],
    [2_200, 'Worker 3 crashes.'],
  ]);
  expect(captions[0]!.untilMs).toBe(2_000);
});

test('a change that spares the attempts in progress says so', () => {
  const script = [{ atMs: 6_000, do: 'set', parameter: 'failureProbability', value: 0 }];
  expect(narratePreset('naive', { script }).captions.find(({ atMs }) => atMs === 6_000)!.text).toBe(
    'Transient failures end. This applies to new attempts.',
  );
});

describe('a sentence with a past tense', () => {
  const candidate = {
    ruleId: 'send',
    priority: Priority.High,
    text: 'It sends job 1.',
    past: 'It sent job 1.',
    atMs: 0,
  };
  const schedule = (trueUntilMs: number, isAuto: boolean) =>
    scheduleCaptions([{ ...candidate, trueUntilMs }], 60_000, { speed: 1, isAuto }).captions;

  test('ends when it stops being true, and is not repeated', () => {
    expect(schedule(1_600, false)).toMatchObject([{ text: 'It sends job 1.', atMs: 0, untilMs: 1_600 }]);
  });

  test('is told only in the past tense if the present is too brief to read', () => {
    expect(schedule(1_200, false)).toMatchObject([{ text: 'It sent job 1.', atMs: 0 }]);
  });

  test('is told only in the present tense if the run slows down for it', () => {
    expect(schedule(200, true)).toMatchObject([{ text: 'It sends job 1.', atMs: 0, untilMs: 200 }]);
  });
});

describe('a sentence that recurs with other numbers', () => {
  const at = (seconds: number, text: string, priority: Priority) => ({
    ruleId: text.slice(0, 3),
    priority,
    text,
    atMs: seconds * 1_000,
    trueUntilMs: seconds * 1_000 + 7_000,
  });
  const twentyJobs = (priority: Priority) =>
    Array.from({ length: 20 }, (_, index) => at(10 * index, `Job ${index + 1} is done.`, priority));
  const getTexts = (candidates: CaptionCandidate[]) =>
    scheduleCaptions(candidates, 200_000, { speed: 1, isAuto: true }).captions.map(({ text }) => text);

  test('is told three times, or five for a key moment', () => {
    expect(getTexts(twentyJobs(Priority.Normal))).toEqual(['Job 1 is done.', 'Job 2 is done.', 'Job 3 is done.']);
    expect(getTexts(twentyJobs(Priority.Key))).toHaveLength(5);
  });

  test('is told again after an action, to show its effect', () => {
    const texts = getTexts([...twentyJobs(Priority.Normal), at(185, 'Worker 1 is back.', Priority.Action)]);
    expect(texts.slice(3)).toEqual(['Worker 1 is back.', 'Job 20 is done.']);
  });
});

test('a comparison names the side of a sentence, unless it applies to both', () => {
  const texts = narratePreset('one-slow-worker').captions.map(({ text }) => text);
  expect(texts).toContain('Worker 3 now needs 4 times as long.');
  expect(texts).toContain('Round robin: At least 4 jobs wait for worker 3.');
  expect(texts).toContain(
    'Job 11 goes different ways. Round robin: to worker 3. Least outstanding requests: to worker 4.',
  );
  expect(
    narratePreset('full-house')
      .captions.map(({ text }) => text)
      .join('\n'),
  ).toMatch(/Reject: Job 9 is rejected.* Make them wait: Job 9 .*outside/);
});
