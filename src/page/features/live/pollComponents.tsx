import { useStore } from 'zustand';
import { usePollStore } from '../../state/pollStore.ts';
import { Button } from '../../ui/index.ts';
import { GOAL_MET } from '../lessons/polls.ts';
import { countBets } from '../presenter/scores.ts';
import liveStyles from './Live.module.css';
import styles from './Poll.module.css';
import { AskAgainButton, useClient } from './presenterComponents.tsx';

/** “On your phone: 11 of 17 have done it”. */
export function GoalCount() {
  const { totalCount, bets } = useStore(useClient().store);
  const met = bets[GOAL_MET] ?? 0;
  const total = Math.max(met, totalCount);
  return (
    <p className={styles.goalCount} role="status">
      On your phone: <strong>{met}</strong> {`of ${total} ${met === 1 ? 'has' : 'have'} done it`}
    </p>
  );
}

/** “Solved by 11 of 17”. */
export function DareCount({ id }: { readonly id: string }) {
  const { totalCount, dareCounts } = useStore(useClient().store);
  const solved = dareCounts.get(id) ?? 0;
  return <strong className={styles.dareCount}>{`Solved by ${solved} of ${Math.max(solved, totalCount)}`}</strong>;
}

/** Like bets, the votes for each option stay hidden until the presenter reveals them, or runs one. */
export function VoteCount() {
  const { store, notes } = useClient();
  const { totalCount, bets, question, revealedQuestion, areBetsFinal } = useStore(store);
  const optionCount = usePollStore(({ poll }) => poll?.options.length ?? 0);
  const voted = countBets(bets, optionCount);
  return (
    <div className={liveStyles.betting}>
      <p role="status">{`${voted} of ${Math.max(voted, totalCount)} ${voted === 1 ? 'has' : 'have'} voted`}</p>
      {areBetsFinal && <AskAgainButton />}
      {!areBetsFinal && revealedQuestion !== question && (
        <Button onClick={() => notes.execute({ do: 'showBets' })}>Show the votes</Button>
      )}
    </div>
  );
}
