import { expect, test } from 'vitest';
import { getClusterStatus, killServer, openCluster, superviseCluster } from '#page/app/front/heroCluster.ts';
import type { Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/raft/play.ts';

/** Plays for some viewing time, in frames of 100 ms. */
function watch(session: Session, seconds: number, until = () => false): void {
  for (let frame = 0; frame < 10 * seconds && !until(); frame++)
    session.getState().advance(100, Number.POSITIVE_INFINITY);
}

function start(): Session {
  const session = openCluster(catalogue);
  superviseCluster(session);
  watch(session, 1);
  session.getState().play();
  return session;
}

const getStatus = (session: Session) => getClusterStatus(session.getState());

test('five kills in a row each end with a new leader, although the third takes the quorum', () => {
  const session = start();
  expect(getStatus(session)).toMatchObject({ hasLeader: true, newLeader: '' });
  const announcements = new Set<string>();
  for (let kill = 0; kill < 5; kill++) {
    killServer(session, 'leader');
    watch(session, 0.1);
    expect(getStatus(session).hasLeader).toBe(false);
    watch(session, 30, () => getStatus(session).hasLeader);
    announcements.add(getStatus(session).newLeader);
  }
  expect([...announcements]).toEqual(Array(5).fill(expect.stringMatching(/^Server \d leads term \d+\.$/)));
});

test('a killed server restarts after 700 simulated ms, which is 7 seconds of watching', () => {
  const session = start();
  const getServerStatus = () => session.getState().frame.view.process('server-2')!.status;
  killServer(session, 'server-2');
  watch(session, 6.8);
  expect(getServerStatus()).toBe('crashed');
  watch(session, 0.4);
  expect(getServerStatus()).toBe('up');
});

test('only a running server can be killed', () => {
  const session = start();
  for (const target of ['client-1', 'server-2', 'server-2']) {
    killServer(session, target);
    watch(session, 0.1);
  }
  expect(session.getState().scenario.script).toMatchObject([{ do: 'crash', target: 'server-2' }]);
});

test('the run starts again by itself, so that its recording does not grow', () => {
  const session = start();
  killServer(session, 'leader');
  watch(session, 150);
  const { viewMicros, scenario, playing } = session.getState();
  expect(viewMicros).toBeLessThan(12_000_000);
  expect([scenario.script, playing]).toEqual([[], true]);
});
