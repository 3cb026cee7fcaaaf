import { describe, expect, it } from 'vitest';
import type { LeadershipTimeline } from '#engine/simulation/metrics/leadershipTimeline.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { stepToKeyMoment } from '#page/features/timeline/keyMoments.ts';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession, preset } from '../session/testSession.tsx';

/** Five servers with an established leader and no faults. */
const createStableCluster = () =>
  createTestSession('kill-the-leader', { script: [], stops: [], opensAtMs: 600, untilMs: 4_000 });
const getLeader = (session: Session) =>
  session.getState().world.kernel.resolveRole('leader', session.getState().frame.view, () => 0);

describe('stepping through notable events', () => {
  it('visits them in order, even beyond the frontier, and steps back', () => {
    const session = createStableCluster();
    const start = session.getState().viewMicros;
    const seen: number[] = [];
    for (let n = 0; n < 6; n++) {
      stepToKeyMoment(session, 1);
      seen.push(session.getState().viewMicros);
    }
    const noted = session.getState().frontier.fold<LeadershipTimeline>('termTape').moments.toArray();
    const expected = noted.map(({ atMicros }) => atMicros).filter((micros) => micros > start);
    expect(seen).toEqual(expected.slice(0, 6));
    stepToKeyMoment(session, -1);
    expect(session.getState().viewMicros).toBe(seen[4]);
  });

  it('stops at the end of the run', () => {
    const session = createTestSession('kill-the-leader', {
      script: [{ atMs: 0, do: 'partition', sides: [['server-1'], ['server-2'], ['rest']] }],
      parameters: { ...preset('kill-the-leader').parameters, servers: 2, workload: 'nothing' },
      stops: [],
      opensAtMs: 0,
      untilMs: 100,
    });
    for (let n = 0; n < 4; n++) stepToKeyMoment(session, 1);
    expect(session.getState().viewMicros).toBe(100_000);
  });
});

describe('the menu of a server', () => {
  it('offers only the actions that are currently possible', () => {
    const session = createStableCluster();
    const { world, frame } = session.getState();
    const leader = getLeader(session)!;
    const verbs = (address: string) => getNodeActions(world, frame.view, address).map((action) => action.do);
    expect(verbs(leader)).not.toContain('transfer');
    expect(verbs(leader)).not.toContain('elect');
    const follower = leader === 'server-2' ? 'server-3' : 'server-2';
    expect(verbs(follower)).toEqual(expect.arrayContaining(['transfer', 'elect', 'removeServer', 'skew']));
    expect(verbs(follower)).not.toContain('addServer');
  });

  it('corrects a skewed clock', () => {
    const session = createStableCluster();
    const skew = () =>
      getNodeActions(session.getState().world, session.getState().frame.view, 'server-2').filter(
        (action) => action.do === 'skew',
      );
    session.getState().perform(skew()[0]!.command);
    expect(skew()).toHaveLength(1);
    session.getState().perform(skew()[0]!.command);
    expect(skew()).toHaveLength(2);
  });
});
