import { useMemo } from 'react';
import type { Poll } from '#runs/live-protocol/messages.ts';
import { type Deal, getListing, getStage, listOptions } from '#runs/on-call/shift.ts';
import { useShownPoll } from '../../../state/pollStore.ts';
import { chooseOption, type ShiftProgress } from '../../../state/shifts.ts';
import { Button } from '../../../ui/index.ts';
import { findMostPopular } from '../../lessons/polls.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import type { Vote } from '../../on-call/Incident.tsx';
import styles from './ShiftStep.module.css';

/** Each try has a vote of its own. */
function getPoll(deal: Deal, tries: readonly string[]): Poll {
  return {
    kind: 'choice',
    key: ['shift', deal.incidentId, ...tries].join(' '),
    question: `On call, vote ${tries.length + 1}: ${getListing(deal).title}.`,
    options: listOptions(getStage(deal, tries)).map(({ phrase, verdict }) => ({
      text: verdict === 'half' ? `${phrase} (half of the fix)` : phrase,
      ...(verdict === 'fixes' && { right: true }),
    })),
  };
}

/** The show of hands at the alert that a projector without a live server shows. */
export function useShiftVote(deals: readonly Deal[], progress: ShiftProgress | undefined): Vote | undefined {
  const { byHand, counts = [] } = useRoom() ?? {};
  const isAsked = byHand !== undefined && progress?.screen === 'alert';
  const deal = isAsked ? deals[progress.tries.length - 1] : undefined;
  const tries = progress?.tries.at(-1);
  const poll = useMemo(() => deal && tries && getPoll(deal, tries), [deal, tries]);
  useShownPoll(poll);
  if (!byHand || !deal || !tries) return undefined;

  const stage = getStage(deal, tries);
  const ids = listOptions(stage).map(({ id }) => id);
  const candidates = [...ids.keys()].filter((index) => counts[index] && !stage.triedIds.includes(ids[index]!));
  const winner = findMostPopular(candidates, counts);
  const isTie = candidates.some((index) => index !== winner && counts[index] === counts[winner!]);
  const mostPopularId = winner === undefined || isTie ? undefined : ids[winner];
  const fields = (
    <div className={styles.vote}>
      <byHand.Fields answerCount={ids.length} />
      {mostPopularId ? (
        <Button kind="primary" data-primary onClick={() => chooseOption(deals, mostPopularId)}>
          Run the most popular
        </Button>
      ) : (
        <p>{`${isTie ? 'It’s a tie. ' : ''}Page Up picks an option, and Page Down runs it.`}</p>
      )}
    </div>
  );
  return { fields, mostPopularId };
}
