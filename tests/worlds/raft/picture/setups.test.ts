import { expect, it } from 'vitest';
import { openLink, readScore } from '../../../runs/forks/support.ts';
import { openPlayground } from '../../../support/playground/driver.ts';

const NEVER = Number.POSITIVE_INFINITY;

it('names and explains stale reads in a set-up that is not about reads', () => {
  const player = openLink('#/play?s=sandbox-raft&set=workload:readsAndWrites,readMode:stale&t=1500&e=5');
  expect(player.status).toMatch(/stale read/);
  expect(JSON.stringify(player.askWhy()!.steps)).toMatch(/had been confirmed.*which was stale/);
});

it('names refused requests, and traces them to the partition', () => {
  const player = openPlayground('sandbox-reads').slide('cut-client-1', 2).wait(20);
  expect(player.status).toMatch(/refused/);
  expect(JSON.stringify(player.askWhy()!.steps)).toMatch(/network split.*left in a minority/);
});

it('names only the clients’ wait on a slow, healthy network', () => {
  const player = openPlayground('sandbox-raft').slide('delay', 60);
  expect(player.wait(20).read()).toMatchObject({ troubles: [{ id: 'clientWaitMs' }], condition: undefined });
});

it.each(['sandbox-raft', 'sandbox-exactly-once'])('%s takes single jobs without load, and resumes calmly', (preset) => {
  const player = openPlayground(preset).slide('raft-load', 0).wait(5);
  expect(player.perform({ do: 'submit' }).measureRise('operationsOk', 20)).toBe(1);
  expect(player.slide('raft-load', 6).waitFor(() => player.status !== '', 10)).toBe(NEVER);
  expect(player.measureRise('operationsOk', 10)).toBeGreaterThan(1);
});

it.each([1, 2, 3, 4])('keeps answering the client with %i of 5 servers cut off', (count) => {
  const player = openPlayground('sandbox-raft').slide('cut-leader', count);
  expect(player.measureRise('operationsOk', 30)).toBeGreaterThanOrEqual(10);
});

it('changes the election timeout in every direction', () => {
  const player = openPlayground('sandbox-raft');
  const ids = ['short', 'normal', 'long', 'longest'];
  for (const id of ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : [from, to]))))
    expect(player.choose('timeouts', id).wait(1).readOption('timeouts')).toBe(id);
  expect(player.metric('highestTerm')).toBe(1);
});

it('names no slow requests once the network is fast again', () => {
  const player = openPlayground('sandbox-raft').slide('delay', 60).wait(20).slide('delay', 10).wait(15);
  expect(player.read().tone).toBe('calm');
});

it('loses no reply of a request that was sent before the choice of a session', () => {
  const player = openPlayground('sandbox-exactly-once');
  player.waitFor(() => player.metric('oldestOpenRequestMs') > 0);
  player.choose('delivery', 'session').pressAndWait('lose-reply').wait(15);
  expect(readScore(player).win!.gain).toMatchObject({ outcome: { id: 'operationsUnknown' }, amount: 0, other: 1 });
});

it('counts no removed server in the dare or the partition slider', () => {
  const { state, playground } = openLink(
    '#/play?s=sandbox-raft&r=7&do=submit@910.831,removeServer:server-2@910.832&t=1219&e=7',
  );
  const { view } = state.frame;
  const moment = { view, metrics: new Map(), previousMetrics: new Map(), entries: [], newEntries: [], stageMicros: 0 };
  expect(playground.dares![0]!.stages[0]!.when[0]!.read(moment, undefined)).toBe(4);
  const slider = playground.sliders.find(({ id }) => id === 'cut-leader')!;
  expect(slider.format(3, view)).toBe('3 vs 1');
  expect(slider.preview!(3, view)).not.toContain('server-2');
});
