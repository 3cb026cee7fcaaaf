import { expect, test } from 'vitest';
import { getBands } from '../../../../src/features/panels/bands.ts';
import type { WhyQuery } from '../../../../src/features/panels/whyStore.ts';
import { replayRecent } from '../../../../src/features/player/readout/meters.ts';
import { chooseHelpAlarm, withSubjects } from '../../../../src/features/player/why/helpAlarm.ts';
import { getTallyId } from '../../../../src/forks/tallies.ts';
import type { WhySubject } from '../../../../src/narration/why.ts';
import { askWhatHelps } from '../../../forks/support.ts';
import { openPlayground, type PlaygroundDriver } from '../../../support/playground/driver.ts';

function choose({ session, playground, read }: PlaygroundDriver, about: WhySubject, query: Partial<WhyQuery> = {}) {
  const alarm = chooseHelpAlarm(playground, withSubjects(session, playground, read().raised), {
    about,
    answer: undefined,
    ...query,
  });
  return alarm && getTallyId(alarm);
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
  const duplicates = replayRecent(player.session).entries.filter(({ data }) => Number(data.times) > 1);
  expect(duplicates.length).toBeGreaterThan(1);
  for (const { id, data } of duplicates) {
    expect(choose(player, { kind: 'job', id: Number(data.itemId) })).toBe('duplicates');
    expect(choose(player, { kind: 'entry', id })).toBe('duplicates');
  }
});

test('a process gets the help for its outage', () => {
  const player = openPlayground('sandbox-queue').perform({ do: 'crash', target: 'broker' }).wait(1);
  expect(choose(player, { kind: 'address', id: 'broker' })).toBe('outage:broker');
});

test('a guarantee gets help only while its alarm is raised', () => {
  const player = loseJobs();
  const answer = { kind: 'trouble', question: '', steps: [], invariantId: 'noJobLost' } as const;
  expect(choose(player, NO_JOB_LOST)).toBe('lost');
  expect(choose(player, { kind: 'run' }, { answer })).toBe('lost');
  expect(choose(player, { kind: 'promise', id: 'eachJobTakesEffectOnce' })).toBeUndefined();
  expect(choose(player.perform(set('failureProbability', 0)).wait(10), NO_JOB_LOST)).toBeUndefined();
});

test.each<[string, WhySubject, string | undefined]>([
  ['deadLettered', { kind: 'run' }, 'deadLettered'],
  ['submissionsFailed', NO_JOB_LOST, 'submissionsFailed'],
  ['noJobLost', NO_JOB_LOST, 'lost'],
  ['timeInSystemP95Ms', { kind: 'run' }, undefined],
])('the status line’s lasting harm %s needs an alarm, but not a raised one', (id, about, expected) => {
  expect(choose(openPlayground('sandbox-queue'), about, { status: { kind: 'harm', id } })).toBe(expected);
});

test('a backlog that raises no alarm gets help, and ends by itself only once its cause is gone', () => {
  // The failed jobs wait for their retry, so none of them is ready.
  const player = openPlayground('sandbox-retries').choose('retry', 'backoff').perform(set('backoffBaseMs', 4_000));
  player.slide('fails', 0.5).wait(20);
  const query = { about: { kind: 'run' }, status: { kind: 'harm', id: 'open' }, answer: undefined } as const;
  const alarm = chooseHelpAlarm(player.playground, [], query)!;
  expect(player.status).toBe('');
  const { sections, titles } = askWhatHelps(player, alarm);
  expect(sections[0]!.outlook).toMatchObject({ kind: 'lasts', tally: { id: 'open' } });
  expect(titles).toContain('Set “Failure rate” to 0%');
  expect(askWhatHelps(player.slide('fails', 0), alarm).sections[0]!.outlook.kind).toBe('ends');
});
