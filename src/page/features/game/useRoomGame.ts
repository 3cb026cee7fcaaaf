import { useEffect, useMemo } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { collectScores } from '#runs/live-protocol/submissions.ts';
import type { RoomTallies, ShownGame } from '../lessons/tallies.ts';
import { getRoundKey, withSizesShown } from './round.ts';
import { usePolicyScores } from './usePolicyScores.ts';

type RoomGame = {
  /** Each person's best score, the best first. */
  readonly rounds: readonly { readonly label: string; readonly scores: readonly number[] }[];
  /** Empty until they have run. */
  readonly policies: ShownGame['policies'];
  /** The participants who have finished either round. */
  readonly finishedCount: number;
};

/** A live room's scores in both rounds of a game. It adds the game to the workshop's record. */
export function useRoomGame(game: Scenario, title: string, { submissions, recordGame }: RoomTallies): RoomGame {
  const rounds = useMemo(
    () => [
      { key: getRoundKey(withSizesShown(game, true)), label: 'Round one' },
      { key: getRoundKey(withSizesShown(game, false)), label: 'Round two' },
    ],
    [game],
  );
  const runs = usePolicyScores(game);
  const policies = useMemo(
    () => (runs ?? []).map(({ label, seconds }) => ({ label, seconds })).sort((a, b) => a.seconds - b.seconds),
    [runs],
  );
  useEffect(() => {
    if (policies.length > 0) recordGame({ title, rounds, policies });
  }, [recordGame, title, rounds, policies]);
  return {
    rounds: rounds.map(({ key, label }) => ({ label, scores: collectScores(submissions, key) })),
    policies,
    finishedCount: submissions.filter(({ scores = {} }) => rounds.some(({ key }) => key in scores)).length,
  };
}
