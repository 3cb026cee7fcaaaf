import { expect, test } from 'vitest';
import type { View } from '#worlds/leader-election/model/types.ts';
import { leaderElectionActions } from '#worlds/leader-election/model/userActions.ts';
import { ElectionRun } from '../../../support/electionRun.ts';

const PRESSED_MS = 10_000;

/** The command that the pause button issues in a run with these parameters. */
function getPauseCommand(parameters: ConstructorParameters<typeof ElectionRun>[0]) {
  const pause = leaderElectionActions.find(({ id }) => id === 'pause-leader');
  if (pause?.kind !== 'press') throw new Error('There is no button for a pause.');
  return pause.command(new ElectionRun(parameters).runUntil(PRESSED_MS).simulation.view as View)!;
}

test.each([
  [{ strategy: 'heartbeat', failureTimeoutMs: 3_000 }, 6_000],
  [{ strategy: 'bully', failureTimeoutMs: 3_000, answerTimeoutMs: 500 }, 7_000],
  [{ strategy: 'lease', leaseDurationMs: 15_000 }, 30_000],
  [{ strategy: 'session', sessionTimeoutMs: 6_000, sessionGraceFactor: 1.5 }, 18_000],
  [{ strategy: 'lockDelay', sessionTimeoutMs: 10_000, sessionGraceFactor: 2, lockDelayMs: 15_000 }, 70_000],
])('the leader is paused for twice the failover time: %j, %i ms', (parameters, forMs) => {
  const pause = getPauseCommand(parameters);
  expect(pause).toEqual({ do: 'pause', target: 'leader', forMs });
  const run = new ElectionRun(parameters, [{ atMs: PRESSED_MS, ...pause }]);
  const leaderBefore = run.runUntil(PRESSED_MS - 1).metric('leader');
  const leaderAfter = run.runUntil(PRESSED_MS + forMs - 1).metric('leader');
  expect(leaderAfter).toBeGreaterThan(0);
  expect(leaderAfter).not.toBe(leaderBefore);
});
