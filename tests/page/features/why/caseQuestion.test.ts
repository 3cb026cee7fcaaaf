import { expect, test } from 'vitest';
import type { WhySubject } from '#engine/narration/why.ts';
import { getBands } from '#page/features/session/bands.ts';
import { getRecentMicros, replaySince } from '#page/features/session/score/alarmReading.ts';
import { findCaseQuestion } from '#page/features/why/caseQuestion.ts';
import { openPlayground, type PlaygroundDriver } from '../../../support/playground/driver.ts';

function choose({ session, playground }: PlaygroundDriver, about: WhySubject, invariantId?: string) {
  const question = findCaseQuestion(session, playground, about, invariantId);
  return question?.state ? question.fact : question?.asked?.id;
}

const set = (parameter: string, value: number) => ({ do: 'set', parameter, value });
const loseJobs = () => openPlayground('sandbox-queue').perform(set('failureProbability', 1)).wait(12);
const NO_JOB_LOST = { kind: 'promise', id: 'noJobLost' } as const;

test('every job that was just lost gets help, but no earlier loss, finished job or healthy process', () => {
  const player = loseJobs();
  const lostIds = getBands(player.state.world, player.state.frame).flatMap(({ jobId }) => jobId ?? []);
  expect(lostIds.slice(-3).map((id) => choose(player, { kind: 'job', id }))).toEqual(['lost', 'lost', 'lost']);
  expect(choose(player, { kind: 'job', id: lostIds[0]! })).toBeUndefined();
  expect(choose(player, { kind: 'job', id: 1 })).toBeUndefined();
  expect(choose(player, { kind: 'address', id: 'worker-1' })).toBeUndefined();
});

test('every job that was just duplicated gets help, and so does its caption', () => {
  const player = openPlayground('sandbox-queue').perform(set('processingMs', 3_000)).wait(15);
  const duplicates = replaySince(player.session, getRecentMicros(player.state)).filter(
    ({ data }) => Number(data.times) > 1,
  );
  expect(duplicates.length).toBeGreaterThan(1);
  for (const { id, data } of duplicates) {
    expect(choose(player, { kind: 'job', id: Number(data.itemId) })).toBe('duplicates');
    expect(choose(player, { kind: 'entry', id })).toBe('duplicates');
  }
});

test('a process gets the help for its outage', () => {
  const player = openPlayground('sandbox-queue').perform({ do: 'crash', target: 'broker' }).wait(1);
  expect(choose(player, { kind: 'address', id: 'broker' })).toBe('The queue is not running.');
});

test('a guarantee gets help only while its harm is current', () => {
  const player = loseJobs();
  expect(choose(player, NO_JOB_LOST)).toBe('lost');
  expect(choose(player, { kind: 'run' }, 'noJobLost')).toBe('lost');
  expect(choose(player, { kind: 'promise', id: 'eachJobTakesEffectOnce' })).toBeUndefined();
  expect(choose(player.perform(set('failureProbability', 0)).wait(10), NO_JOB_LOST)).toBeUndefined();
});
