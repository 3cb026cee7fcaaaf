import { describe, expect, it } from 'vitest';
import { groupWaits } from '#engine/narration/waits.ts';
import { listGestures } from '#runs/forks/gestures.ts';
import { listWaits, readSteps } from '../../page/features/why/support.ts';
import { getRun, openLink } from '../../runs/forks/support.ts';
import { openPlayground, SETUP_IDS } from '../../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../../support/playground/randomAction.ts';
import { SHARED_LINKS } from '../../support/sharedLinks.ts';
import { traceSteps } from './stepSupport.ts';

function openShared(name: keyof typeof SHARED_LINKS, atMs?: number) {
  const link = SHARED_LINKS[name];
  return openLink(atMs === undefined ? link : link.replace(/&t=[\d.]+/, `&t=${atMs}`));
}

const play = (setup: string, actions: string, atMs: number) =>
  openLink(`#/play?s=sandbox-${setup}&r=7&do=${actions}&t=${atMs}&e=7`);

const isAscending = (times: readonly number[]) => times.every((time, index) => time >= (times[index - 1] ?? 0));

describe('a drag', () => {
  const slowdown = 'slow:worker-2;2@9000,slow:worker-2;3@9400,slow:worker-2;6@10200';

  it.each([
    ['two-workers', 22_000, 'gaveUp', 2],
    ['two-workers', 22_000, 'oldestWaitMs', 2],
    ['late-autoscaling', 29_000, 'gaveUp', 2_000],
    ['backoff-postpones', 42_000, 'deadLetters', 0.7],
    ['lossy-election', 48_000, 'openJobs', 0.55],
  ] as const)('in %s at %i ms is one change behind %s', (name, atMs, outcomeId, value) => {
    const player = openShared(name, atMs);
    const [gesture] = listGestures(getRun(player), player.state.viewMicros);
    const [first] = traceSteps(player, outcomeId);
    const changes = first!.cited.filter(({ kind }) => kind === 'parameterChanged');
    expect(changes.map(({ data }) => data.value)).toEqual([value]);
    expect(first).toMatchObject({ times: [gesture!.atMicros], atMicros: gesture!.atMicros });
  });

  it('of a worker’s speed is one slowdown, even for the job that it caught', () => {
    const player = play('uneven', slowdown, 10_000);
    player.waitFor(() => player.metric('gaveUp') > 0);
    const steps = traceSteps(player.wait(0.25), 'gaveUp');
    const slowdowns = steps.flatMap(({ cited }) => cited.filter(({ kind }) => kind === 'slowed'));
    expect(slowdowns.map(({ data }) => data.factor)).toEqual([6]);
    expect(steps[0]!.times).toEqual([9_000_000]);
  });

  it('of the partition is one split', () => {
    const player = openPlayground('sandbox-raft', 3);
    const slider = player.playground.sliders.find(({ preview }) => preview)!;
    const startMicros = player.slide(slider.id, 1).state.scenario.script[0]!.atMs * 1_000;
    const steps = traceSteps(player.wait(0.5).slide(slider.id, 2).wait(8), 'leaderlessMs');
    const finalMicros = player.state.scenario.script.at(-1)!.atMs * 1_000;
    expect(steps[0]!.cited[0]).toMatchObject({ kind: 'partitioned', atMicros: expect.closeTo(finalMicros, -1) });
    expect(steps[0]!.times).toEqual([expect.closeTo(startMicros, -1)]);
  });

  it('back to normal doesn’t become the cause of the backlog', () => {
    const actions = [7, 5, 2].map(
      (rate, index) => `set:arrivalRatePerSecond=${rate}@${[8_000, 16_000, 17_500][index]}`,
    );
    const [first] = traceSteps(play('overload', actions.join(), 19_500), 'gaveUp');
    expect(first!.cited.map(({ data }) => data.value)).toEqual([7]);
  });
});

it.each([20_500, 30_500, 36_500, 38_000, 44_000])('at %i ms, the lag is put down to the slow consumer', (atMs) => {
  const player = openShared('slow-consumer', atMs);
  const [typical] = groupWaits(listWaits(player, readSteps(player, 'lag').question.meter));
  expect(typical!.reason).toBe('slowProcess');
});

it('tells the commit, the crash, and the job that was lost between the commit and the send', () => {
  const steps = traceSteps(openShared('outbox'), 'forgotten');
  expect(steps.map(({ kinds }) => kinds)).toEqual([['rowCommitted'], ['crashed'], ['rowCommitted', 'jobLost']]);
  expect(steps[0]!.settings).toMatchObject([{ parameter: 'publishing' }]);
});

describe('an orphaned claim', () => {
  it('is told as the claim, the crash and the stuck job', () => {
    const steps = traceSteps(openShared('claim-timeout', 25_000), 'forgotten');
    expect(steps.map(({ kinds }) => kinds[0])).toEqual(['rowCommitted', 'crashed', 'jobLost']);
  });

  it.each(['forgotten', { kind: 'job', id: 4 }] as const)(
    'ends with the timeout that freed it, asked as %j',
    (asked) => {
      const steps = traceSteps(openShared('claim-timeout'), asked);
      expect(steps.map(({ kinds }) => kinds)).toEqual([
        ['rowCommitted', 'crashed', 'restarted'],
        ['jobLost', 'parameterChanged'],
        ['claimExpired', 'effectApplied'],
      ]);
    },
  );
});

describe('a job that was sent to a crashed worker', () => {
  it.each(['gaveUp', 'lost'])('is not put down to the capacity that a later slowdown left (%s)', (outcomeId) => {
    const steps = traceSteps(openShared('many-workers', 23_500), outcomeId);
    expect(steps[0]!.kinds).toEqual(['crashed', ...(outcomeId === 'gaveUp' ? ['jobDispatched'] : [])]);
    expect(steps.flatMap(({ background = [] }) => background)).toHaveLength(outcomeId === 'gaveUp' ? 1 : 0);
  });
});

it('doesn’t blame a slow worker for the queue that round robin gives another', () => {
  const player = play('uneven', 'set:arrivalRatePerSecond=7@7000,slow:worker-3;4@9500', 25_000);
  const timeouts = traceSteps(player, 'gaveUp').flatMap(({ cited }) => cited);
  const lastId = timeouts.find(({ kind }) => kind === 'clientGaveUp')!.data.itemId as number;
  // Round robin gives four jobs in a row to the four workers.
  const blamed = [0, 1, 2, 3].filter((back) =>
    traceSteps(player, { kind: 'job', id: lastId - back }).some(({ kinds }) => kinds.includes('slowed')),
  );
  expect(blamed).toHaveLength(1);
});

it('says that a frozen worker was frozen when the job in its hands timed out', () => {
  const player = openShared('frozen-worker', 14_100);
  player.waitFor(() => player.metric('gaveUp') > 0, 30);
  const last = traceSteps(player, 'gaveUp').at(-1)!;
  expect(last.kinds).toEqual(expect.arrayContaining(['workStarted', 'clientGaveUp']));
  expect(last.text).toMatch(/frozen/);
});

it.each([24_000, 36_000, 48_000])('at %i ms, tells the lost messages before the duplicate', (atMs) => {
  const steps = traceSteps(openShared('lossy-election', atMs), 'jobsDoneTwice');
  expect(steps.map(({ kinds }) => kinds.includes('messageDropped'))).toEqual([true, false]);
  expect(steps[1]!.atMicros).toBeGreaterThan(steps[0]!.atMicros!);
});

it('explains a leader’s downtime by the partition of that time, and not by one that replaced it', () => {
  const player = openPlayground('sandbox-leader');
  const sides = [['coordinator-1'], ['rest']];
  player.perform({ do: 'partition', sides }).wait(6).perform({ do: 'partition', sides, id: 'partition-1' }).wait(2);
  const [first, ...rest] = traceSteps(player, 'leaderlessMs');
  expect(first!.cited).toMatchObject([{ kind: 'partitioned' }]);
  expect(first!.times[0]).toBeCloseTo(player.state.scenario.script[0]!.atMs * 1_000, -1);
  expect(rest).not.toEqual([]);
});

it('doesn’t say that a like was lost under a fix that came after the like had begun', () => {
  const player = play('counter', 'set:apps=2@5000,set:isolation=repeatableRead@14930', 22_000);
  const settings = traceSteps(player, 'lostUpdates').flatMap((step) => step.settings ?? []);
  expect(settings.map(({ parameter }) => parameter)).toEqual(['counting']);
});

it('tells an earlier slowdown before a later setting, although the slowdown outlasted it', () => {
  const actions = 'slow:worker-1;8@7000,slow:worker-2;8@7000,set:arrivalRatePerSecond=4@10000,slow:worker-1;1@22000';
  const [first] = traceSteps(play('overload', actions, 23_000), 'gaveUp');
  const starts = first!.cited.filter(({ data }) => data.factor !== 1);
  expect(starts.map(({ kind }) => kind)).toEqual(['slowed', 'slowed', 'parameterChanged']);
});

it('tells the crashes before it says that no coordinator is left', () => {
  const actions = [1, 2, 3].map((number) => `crash:coordinator-${number}@${number * 4_000 + 4_000}`);
  const steps = traceSteps(play('leader', actions.join(), 20_000), 'leaderlessMs');
  expect(steps.map(({ times }) => times.length)).toEqual([3, 0]);
});

const RUN_COUNT = 4;
const ACTION_COUNT = 6;
const FAULT_KINDS = ['crashed', 'paused', 'slowed', 'partitioned', 'linkCut'];

it.each(SETUP_IDS)('after random actions in %s, the steps are in time order and address nobody', (id) => {
  let stepCount = 0;
  for (let runIndex = 0; runIndex < RUN_COUNT; runIndex++) {
    const random = createRandom(`${id} ${runIndex}`);
    const player = openPlayground(id);
    for (let count = 1; count <= ACTION_COUNT; count++) {
      actAtRandom(player, random);
      player.state.play();
      player.wait(1 + 5 * random());
      if (count % 2 === 1) continue;
      for (const outcome of player.playground.outcomes) {
        const steps = traceSteps(player, outcome.id);
        const where = `${outcome.id} at ${player.state.viewMicros} after ${JSON.stringify(player.state.scenario.script)}`;
        const moments = steps.map(({ atMicros }) => atMicros!);
        const faults = steps.flatMap(({ cited, times }) =>
          times.filter((micros) =>
            cited.some(({ kind, atMicros }) => FAULT_KINDS.includes(kind) && atMicros === micros),
          ),
        );
        const early = steps.filter(({ cited, times, atMicros }) => {
          const told = [...times, ...cited.map((entry) => entry.atMicros)];
          return told.length > 0 && Math.min(...told) > atMicros!;
        });
        stepCount += steps.length;
        expect(early, where).toEqual([]);
        expect(isAscending([...moments, player.state.viewMicros]), where).toBe(true);
        expect(isAscending([...new Set(faults)]), where).toBe(true);
        expect(steps.map(({ text }) => text).join(' '), where).not.toMatch(/\b(your?|on purpose|someone)\b/i);
      }
    }
  }
  expect(stepCount).toBeGreaterThan(0);
});
