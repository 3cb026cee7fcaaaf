import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { capitalise } from '../../../narration/wording.ts';
import { formatAddress } from '../../../simulation/kernel/addresses.ts';
import { Button, cx, isTyping } from '../../../ui/index.ts';
import type { CastVoteQuestion } from '../../../worlds/replicated-queue/protocol/rules.ts';
import { type QuietShow, standQuietly } from '../../panels/standQuietly.ts';
import styles from './VoteCard.module.css';

/** In rem, the widest first. */
const WIDTHS = [19, 17];

/** What Raft's own rule looks at, and the two answers. */
export function VoteCard({
  question: { voter, term, candidate, me },
  isSheet = false,
  show,
  children,
  onVote,
}: {
  readonly question: CastVoteQuestion;
  /** It stands at the lower edge of the window, near the thumb. */
  readonly isSheet?: boolean;
  /** The picture on which it hides nobody, where it is no sheet. */
  readonly show?: QuietShow | undefined;
  /** Names the people who answer, where others do that than the person at this page. */
  readonly children?: ReactNode;
  readonly onVote: (isGranted: boolean) => void;
}) {
  const asking = formatAddress(candidate.name);
  const { votedFor } = me;
  const card = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (show !== undefined) standQuietly(card.current!, show, WIDTHS);
  }, [show]);
  // The keys go on here, but take nothing from somebody who writes.
  useEffect(() => {
    if (!isTyping(document.activeElement)) card.current!.focus({ preventScroll: true });
  }, []);
  return (
    <section
      ref={card}
      className={cx(styles.card, isSheet && styles.sheet)}
      aria-label="A vote"
      tabIndex={-1}
      data-next
    >
      <p className={styles.who} role="status">
        {children ?? `You are ${formatAddress(voter)}.`}
      </p>
      <h2>{`${capitalise(asking)} asks for ${children ? 'its' : 'your'} vote in term ${term}.`}</h2>
      <dl className={styles.facts}>
        <dt>{`Last entry of ${asking}`}</dt>
        <dd>{entryWords(candidate)}</dd>
        <dt>{children ? `Last entry of ${formatAddress(voter)}` : 'Your last entry'}</dt>
        <dd>{entryWords(me)}</dd>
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
      <div className={styles.ways}>
        <Button size="large" kind="primary" onClick={() => onVote(true)}>
          {`Vote for ${asking}`}
        </Button>
        <Button size="large" onClick={() => onVote(false)}>
          No
        </Button>
      </div>
    </section>
  );
}

const entryWords = ({ lastIndex, lastTerm }: { readonly lastIndex: number; readonly lastTerm: number }): string =>
  lastIndex === 0 ? 'none' : `${lastIndex}, term ${lastTerm}`;
