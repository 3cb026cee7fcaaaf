import { type ReactNode, useEffect, useRef } from 'react';
import { capitalize } from '#common/utils/text.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { CastVoteQuestion } from '#worlds/raft/model/protocol/rules.ts';
import { Button, cx, isTyping, useIsPhone } from '../../../ui/index.ts';
import styles from './VoteCard.module.css';

/** Shows the facts that Raft's voting rule uses, with buttons to grant or deny the vote. */
export function VoteCard({
  question: { voter, term, candidate, me },
  children,
  onVote,
}: {
  readonly question: CastVoteQuestion;
  /** Names the voters, if they are not this page's user. */
  readonly children?: ReactNode;
  readonly onVote: (isGranted: boolean) => void;
}) {
  const candidateName = formatAddress(candidate.name);
  const { votedFor } = me;
  const card = useRef<HTMLElement>(null);
  const isPhone = useIsPhone();
  // Take the focus, unless the user is typing.
  useEffect(() => {
    if (!isTyping(document.activeElement)) card.current!.focus({ preventScroll: true });
  }, []);
  return (
    <section
      ref={card}
      className={cx(styles.card, isPhone ? styles.sheet : styles.docked)}
      aria-label="A vote"
      tabIndex={-1}
      data-next
    >
      <p className={styles.who} role="status">
        {children ?? `You are ${formatAddress(voter)}.`}
      </p>
      <h2>{`${capitalize(candidateName)} asks for ${children ? 'its' : 'your'} vote in term ${term}.`}</h2>
      <dl className={styles.facts}>
        <dt>{`Last entry of ${candidateName}`}</dt>
        <dd>{formatLastEntry(candidate)}</dd>
        <dt>{children ? `Last entry of ${formatAddress(voter)}` : 'Your last entry'}</dt>
        <dd>{formatLastEntry(me)}</dd>
        <dt>{children ? 'Its vote in this term' : 'Your vote in this term'}</dt>
        <dd>
          {votedFor === null
            ? 'not given'
            : votedFor === voter
              ? children
                ? 'for itself'
                : 'for yourself'
              : `for ${formatAddress(votedFor)}`}
        </dd>
      </dl>
      <div className={styles.actions}>
        <Button size="large" kind="primary" onClick={() => onVote(true)}>
          {`Vote for ${candidateName}`}
        </Button>
        <Button size="large" onClick={() => onVote(false)}>
          No
        </Button>
      </div>
    </section>
  );
}

const formatLastEntry = ({ lastIndex, lastTerm }: { readonly lastIndex: number; readonly lastTerm: number }): string =>
  lastIndex === 0 ? 'none' : `${lastIndex}, term ${lastTerm}`;
