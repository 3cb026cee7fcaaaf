import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { seekEvent } from '#runs/playback/stepSearch.ts';
import { isCounted, type Moment } from '#worlds/raft/explanations/electionCard/election.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { shownElectionEvents } from '../../../state/sidePanel/cardKeys.ts';
import { Button, ChevronRightIcon, cx, formatTime, IconButton } from '../../../ui/index.ts';
import { ChevronLeftIcon } from '../../../ui/moreIcons.tsx';
import { askWhy } from '../../session/askWhy.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useFrame, useSessionStore } from '../../session/useSession.ts';
import { CardHead } from '../CardHead.tsx';
import shared from '../Cards.module.css';
import { describeEnding, describeLine, describeResult } from './descriptions.ts';
import styles from './ElectionCard.module.css';
import { listElections, readElection } from './readElection.ts';

const NEIGHBOURS = [
  { label: 'Its previous attempt', distance: -1, icon: <ChevronLeftIcon /> },
  { label: 'Its next attempt', distance: 1, icon: <ChevronRightIcon /> },
];

/** The furthest point that the card has shown, so that going back to one fact doesn't hide the later ones. */
function useFurthestEvent(linkedEvent = 0): number {
  const session = useSessionStore();
  const history = session.history();
  const { eventCount } = useFrame();
  const current = { history, truncations: history.truncations.length, eventCount, linkedEvent };
  const furthest = useRef<typeof current>(undefined);
  const known = furthest.current;
  const isSameRun = known?.history === history && known.truncations === current.truncations;
  // After an edit, the link's event is of another run.
  const newLinkedEvent = linkedEvent === known?.linkedEvent ? 0 : linkedEvent;
  const shownEvent = Math.max(eventCount, newLinkedEvent, isSameRun ? known.eventCount : 0);
  furthest.current = { ...current, eventCount: shownEvent };
  useLayoutEffect(() => {
    shownElectionEvents.set(session, shownEvent);
    return () => void shownElectionEvents.delete(session);
  }, [session, shownEvent]);
  return shownEvent;
}

type ElectionCardProps = { readonly id: number; readonly shownEvent: number | undefined };

/** The result of an election or a pre-vote, and what became of each vote. The id is that of its first trace entry. */
export default function ElectionCard({ id, shownEvent }: ElectionCardProps) {
  const session = useSessionStore();
  const { world } = session.getState();
  const eventCount = useFurthestEvent(shownEvent);
  const starts = listElections(session);
  const start = starts.find((other) => other.id === id);
  // Messages also shows elections that are ahead of the playhead.
  const election =
    start && (readElection(session, start, eventCount) ?? readElection(session, start, Number.POSITIVE_INFINITY));
  if (start === undefined || election === undefined)
    return (
      <>
        <CardHead title="Election" note="" />
        <p className={shared.soft}>There’s no such election in this run so far.</p>
      </>
    );
  const { candidate, isPreVote, ending, lines } = election;
  const attempts = starts.filter(({ address }) => address === candidate);
  return (
    <>
      <CardHead title={isPreVote ? 'Pre-vote' : 'Election'} note={withDisplayNames(world, candidate)}>
        {NEIGHBOURS.map(({ label, distance, icon }) => {
          const other = attempts[attempts.indexOf(start) + distance];
          const open = () => openCard(session, { kind: 'election', id: other!.id });
          return <IconButton key={label} label={label} icon={icon} disabled={!other} onClick={open} />;
        })}
      </CardHead>
      <p role="status">
        <strong>{`${describeResult(election)}.`}</strong>
      </p>
      <ul className={styles.facts}>
        {lines.map((line) => {
          const [label, details] = describeLine(line);
          return (
            <Fact key={line.voter} name={line.voter} moment={line.moment} isMarked={isCounted(line)}>
              <b>{label}</b> {withDisplayNames(world, details)}
            </Fact>
          );
        })}
        {ending && (
          <Fact name="the end" moment={ending.moment}>
            {withDisplayNames(world, describeEnding(ending, election))}
          </Fact>
        )}
      </ul>
      <div className={shared.links}>
        <Button kind="plain" onClick={() => askWhy(session, { kind: 'entry', id })}>
          Why did it start?
        </Button>
        <Button kind="plain" onClick={() => openCard(session, { kind: 'process', address: candidate })}>
          {`Open ${withDisplayNames(world, candidate)}`}
        </Button>
      </div>
    </>
  );
}

type FactProps = {
  readonly name: string;
  readonly moment: Moment;
  readonly isMarked?: boolean;
  readonly children: ReactNode;
};

/** A line that leads to its moment. */
function Fact({ name, moment: { atMicros, event }, isMarked, children }: FactProps) {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const { eventCount } = useFrame();
  return (
    <li>
      <button
        type="button"
        className={cx(styles.fact, isMarked && styles.counted)}
        disabled={isFollowing}
        aria-current={event === eventCount ? 'time' : undefined}
        title="Go to this moment"
        onClick={() => seekEvent(session, { toMicros: atMicros, toEvent: event })}
      >
        <span>{withDisplayNamesCapitalised(session.getState().world, name)}</span> <span>{children}</span>{' '}
        <time>{formatTime(atMicros)}</time>
      </button>
    </li>
  );
}
