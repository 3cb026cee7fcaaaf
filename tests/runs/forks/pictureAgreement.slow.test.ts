import { expect, it } from 'vitest';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { listQueue } from '#worlds/work-queue/model/metrics/jobPlaces.ts';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';
import { readSteps } from '../../page/features/why/support.ts';
import { readProgress } from '../dares/readProgress.ts';
import { askWhatHelps, openLink, readScore } from './support.ts';

/* Moments at which the text once disagreed with the picture. What it must say instead is model-labelled. */

it('has no warning and no verdict once a harmless partition has healed', () => {
  const player = openLink(
    '#/play?s=sandbox-raft&r=7&do=partition:server-5~server-1/rest@844.553,heal@1297.034&t=1468.672&e=7',
  );
  expect(readScore(player)).toMatchObject({ win: undefined, condition: undefined });
});

it('has no verdict on autoscaling yet, and forecasts the end of the timeouts instead of offering fixes', () => {
  const player = openLink(
    '#/play?s=sandbox-overload&r=7&do=set:arrivalRatePerSecond=5.5@8049.8,set:scaleEveryMs=2000@13366.2&t=22630.035&e=7',
  );
  expect(readScore(player).win).toBeUndefined();
  const { help, offers } = askWhatHelps(player);
  expect(offers).toEqual([]);
  expect(player.measureRise('gaveUp', help!.recoveryMicros! / 1_000_000)).toBeGreaterThan(0);
  expect(player.measureRise('gaveUp', 20)).toBe(0);
});

it('forecasts no recovery while a frozen leader holds a stale write', () => {
  const player = openLink('#/play?s=sandbox-leader&r=7&do=pause:leader;forMs=8000@7000.001&t=9000&e=7');
  expect(askWhatHelps(player).help!.recoveryMicros).toBeUndefined();
});

it('doesn’t call a draining backlog growing', () => {
  const player = openLink(
    '#/play?s=sandbox-leader&r=7&do=set:storageChecksTokens=true@6200.004,pause:leader;forMs=8000@7000.001&t=16314.267&e=7',
  );
  expect(readScore(player).buildingUp).toBeUndefined();
});

it('offers the restart first while no app is running', () => {
  const { offers } = askWhatHelps(openLink('#/play?s=sandbox-database&r=7&do=crash:app-1@10000.001&t=19099.47&e=7'));
  expect(offers[0]!.moves).toMatchObject([{ kind: 'repair' }]);
  // A fix finishes no job without an app.
  for (const { moves } of offers.slice(1)) expect(moves.map(({ kind }) => kind)).toContain('capacity');
});

it.each([
  {
    kind: 'earlierCase',
    link: '#/play?s=sandbox-database&r=7&do=set:apps=2@9333.201,set:claiming=skipLocked@16599.602&t=23749.302&e=7',
  },
  {
    kind: 'cost',
    link: '#/play?s=sandbox-outbox&r=7&do=set:publishing=beforeCommit@8900.001,crash:web-app@14950.001&t=21099.356&e=7',
  },
  {
    kind: 'purpose',
    link: '#/play?s=sandbox-stream&r=7&do=set:arrivalRatePerSecond=5.5@6300.001,set:consumers=3@11839.226&t=19449.899&e=7',
  },
])('relates the latest fix to the question: $kind', ({ kind, link }) => {
  expect(readSteps(openLink(link)).question.fixNote?.kind).toBe(kind);
});

it('traces a stale read on the minority’s side of a partition', () => {
  const player = openLink(
    '#/play?s=sandbox-reads&r=7&do=set:readMode=stale@854.161,partition:server-1~server-5~client-1/rest@854.162&t=1489.137&e=7',
  );
  expect(readSteps(player).text).toMatch(/client 1/);
});

it.each([
  { ms: 6_500, hasNotice: false },
  { ms: 13_000, hasNotice: true },
])('explains a frozen leader’s crown at $ms ms: $hasNotice', ({ ms, hasNotice }) => {
  const [dare] = readProgress(
    openLink(
      `#/play?s=sandbox-leader&r=7&do=set:storageChecksTokens=true@6200,pause:leader;forMs=8000@7000&t=${ms}&e=7`,
    ),
  );
  expect(dare).toMatchObject({ metCount: 0, values: [1, 1] });
  expect(dare!.notice !== undefined).toBe(hasNotice);
});

it('lists each dead letter of the meter once, with its attempts', () => {
  const player = openLink(
    '#/play?s=sandbox-retries&r=3&do=set:poisonItems=13@8666.501,outage@8666.502&t=15299.473&e=7',
  );
  for (let step = 0; step < 100; step++, player.wait(0.03)) {
    const { count, jobs } = listQueue('dead-letter-queue', player.view as WorldView<WorkQueue>)[0]!;
    expect(count).toBe(player.metric('deadLetters'));
    expect(new Set(jobs.map(({ id }) => id)).size).toBe(count);
    for (const { words } of jobs) expect(words).toContain('4 attempts');
  }
});
