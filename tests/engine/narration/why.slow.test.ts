import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Answer, WhySubject } from '#engine/narration/why.ts';
import { plainText, splitTimeLinks } from '#engine/narration/wording.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { catalogue, library } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

function expectReadable({ question, steps }: Answer, knownMicros: number): void {
  expect(question).toMatch(/^(Why|What|How)\b.*[.?]$/);
  expect(steps.length).toBeGreaterThan(0);
  const sentences = steps.map(({ text }) => text);
  expect(sentences.length, sentences.join(' ')).toBeLessThanOrEqual(3);
  expect(new Set(sentences).size).toBe(sentences.length);
  for (const sentence of sentences) {
    expect(plainText(sentence)).toMatch(/^[A-Z0-9].*[.?]$/);
    expect(plainText(sentence)).not.toMatch(/undefined|NaN|\[object|[{}]|\b(worker|server|client|coordinator)-\d/);
    for (const { atMicros = 0 } of splitTimeLinks(sentence)) expect(atMicros).toBeLessThanOrEqual(knownMicros);
  }
}

describe.each(library.map(({ preset }) => [preset!] as const))('%s', (id) => {
  const whole = catalogue.presets.find(({ preset }) => preset === id)!;
  const world = getWorld(whole.world)!;

  test('explains each invariant violation in readable sentences', () => {
    for (const side of whole.compare === undefined ? SIDES.slice(0, 1) : SIDES) {
      const scenario = getSideScenario(whole, side);
      const { broken } = recordRunCached(scenario, world);
      const endMicros = scenario.untilMs * 1_000;
      for (const promise of broken) {
        const about: WhySubject = { kind: 'promise', id: promise.id };
        const answers = [...explain(scenario, world, { about, atMicros: endMicros, knownMicros: endMicros })];
        expect(answers.length, promise.id).toBeGreaterThan(0);
        for (const answer of answers) expectReadable(answer, endMicros);
      }
    }
  });

  test('never explains with future events', () => {
    const scenario = getSideScenario(whole, 'first');
    const knownMicros = Math.round(((scenario.opensAtMs ?? 0) + scenario.untilMs) / 2) * 1_000;
    const things = recordRunCached(scenario, world)
      .entries.filter(({ kind }) => kind === 'started')
      .map(({ address }): WhySubject => ({ kind: 'address', id: address }));
    for (const about of [{ kind: 'noLeader' } as const, ...things])
      for (const answer of explain(scenario, world, { about, atMicros: knownMicros, knownMicros }))
        expectReadable(answer, knownMicros);
  });
});

const getScenario = (id: string): Scenario =>
  getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, 'first');

function ask(scenario: Scenario, about: WhySubject, atMs: number, knownMs = atMs): Answer {
  const question = { about, atMicros: atMs * 1_000, knownMicros: knownMs * 1_000 };
  return [...explain(scenario, getWorld(scenario.world)!, question)].at(-1)!;
}

const getFailureIds = ({ failures }: Answer) => failures?.map(({ failure }) => failure?.id);

/** Until the end of the test, every question about a job in this world reads `question`. */
function rewordJobQuestions(worldId: string, question: string): void {
  const reasons = getExplanations(worldId).reasons;
  const original = reasons.job!.bind(reasons);
  const spy = vi.spyOn(reasons, 'job').mockImplementation((jobId, run) => ({ ...original(jobId, run)!, question }));
  onTestFinished(() => spy.mockRestore());
}

test.each([
  ['trouble', 'naive', 1, 6_000, 'ack-before-work'],
  ['wait', 'one-slow-worker', 55, 36_000, 'slow-backend'],
  ['forecast', 'crash-before-commit', 8, 12_000, 'redelivery'],
])('a reworded question of the kind %s keeps its failure and fixes', (kind, preset, jobId, atMs, failureId) => {
  const scenario = getScenario(preset);
  rewordJobQuestions(scenario.world, 'How come?');
  const answer = ask(scenario, { kind: 'job', id: jobId }, atMs);
  expect(answer).toMatchObject({ kind, question: 'How come?' });
  expect(getFailureIds(answer)).toEqual([failureId]);
  expect(answer.failures![0]!.fixes).not.toEqual([]);
});

test('a neutral question gets no failure, however it is worded', () => {
  rewordJobQuestions('work-queue', 'Why does it wait?');
  const answer = ask(getScenario('poison'), { kind: 'job', id: 3 }, 14_000);
  expect(answer.kind).toBe('neutral');
  expect(answer.failures).toBeUndefined();
});

describe('a failure elsewhere in the run is not blamed', () => {
  test.each([
    ['a job that was submitted at this instant', 'naive', 12, 6_000],
    ['a job that is on its way to the queue, long after a poison message', 'poison', 28, 40_000],
    ['a record in another partition than the blocked one', 'poison-record', 13, 9_000],
  ])('for the wait of %s', (_, preset, jobId, atMs) => {
    const answer = ask(getScenario(preset), { kind: 'job', id: jobId }, atMs);
    expect(answer.kind).toBe('wait');
    expect(answer.failures).toBeUndefined();
  });

  test('for a failed attempt at a poison message, while other jobs outlast the visibility timeout', () => {
    const base = getScenario('worker-dies');
    const parameters = { ...base.parameters, itemCount: 12, workers: 3, poisonItems: [2], visibilityTimeoutMs: 4_000 };
    const scenario = { ...base, parameters };
    const { id } = recordRunCached(scenario, getWorld(base.world)!).entries.find(({ kind }) => kind === 'workFailed')!;
    expect(getFailureIds(ask(scenario, { kind: 'entry', id }, 21_000)) ?? []).not.toContain('visibility-too-short');
  });
});

describe('when a leader crashes at 1 s, and the quorum is lost at 4 s', () => {
  const scenario = {
    ...getScenario('kill-the-leader'),
    untilMs: 6_000,
    script: [
      { atMs: 1_000, do: 'crash', target: 'leader' },
      { atMs: 4_000, do: 'crash', target: 'leader' },
      { atMs: 4_000, do: 'crash', target: 'any-follower' },
    ],
  };

  test.each([
    [1_100, 'election-gap'],
    [4_100, 'no-quorum'],
  ])('the gap at %d ms is later explained by %s', (atMs, failureId) => {
    expect(getFailureIds(ask(scenario, { kind: 'noLeader' }, atMs, 6_000))).toEqual([failureId]);
  });

  test('a retry during the first election is blamed on neither', () => {
    const { entries } = recordRunCached(scenario, getWorld(scenario.world)!);
    const { id } = entries.find(({ kind }) => kind === 'operationRetried')!;
    expect(ask(scenario, { kind: 'entry', id }, 6_000).failures).toBeUndefined();
  });

  test('the steps for the whole run tell of the crash, even while the first election was the longer gap', () => {
    expect(ask(scenario, { kind: 'run' }, 1_200).steps[0]!.text).toContain('crashed');
  });
});
