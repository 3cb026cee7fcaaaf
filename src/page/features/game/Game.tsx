import { type CSSProperties, useEffect } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { isRoundOver } from '../../state/gameRound.ts';
import { useParticipant } from '../../state/liveSession.ts';
import { Button, CloseIcon, cx, IconButton, PlayIcon, ShareIcon } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import styles from './Game.module.css';
import {
  areAllJobsAssigned,
  areSizesHidden,
  createPolicyComparison,
  getRoundKey,
  toScoreSeconds,
  wasPlayed,
  withoutAssignments,
  withSizesShown,
} from './round.ts';
import { type ScoreEntry, usePolicyScores } from './usePolicyScores.ts';

/** Scores per session, for rounds played with visible job sizes. */
const scoresBySession = new WeakMap<Session, Map<Scenario, number>>();

export type GameProps = {
  readonly onOpen: (scenario: Scenario) => void;
  readonly onShare: () => void;
  /** Closes the overlay, so that the user can inspect the run. */
  readonly onClose: () => void;
};

/**
 * Overlay for a dispatcher round: the instructions before it, and afterwards the score compared with the policies on
 * the same jobs.
 */
export default function Game(props: GameProps) {
  const isPlaying = useSession((state) => state.playing);
  const isOver = useSession(isRoundOver);
  useFastForwardAtEnd();
  const policyScores = usePolicyScores(useSession((state) => state.opened));
  if (isOver) return <Score {...props} policyScores={policyScores} />;
  return isPlaying ? null : <StartScreen onClose={props.onClose} />;
}

/** Speeds up the rest of the round once every job is assigned. */
function useFastForwardAtEnd() {
  const session = useSessionStore();
  const isDecided = useSession(areAllJobsAssigned);
  useEffect(() => {
    if (!isDecided) return;
    session.getState().setSpeed(END_SPEED);
    return () => session.getState().setSpeed(session.getState().opened.speed);
  }, [session, isDecided]);
}

/** The highest speed at which a job can still be seen moving to its worker. */
const END_SPEED = 2;

function StartScreen({ onClose }: Pick<GameProps, 'onClose'>) {
  const session = useSessionStore();
  const opened = useSession((state) => state.opened);
  const isReplay = wasPlayed(opened);
  const { open, play } = session.getState();
  return (
    <div className={styles.overlay}>
      <section className={styles.start} aria-labelledby="game">
        <h2 id="game">
          {isReplay ? 'Watch this round' : areSizesHidden(opened) ? 'Round two' : 'Be the load balancer'}
        </h2>
        {isReplay ? (
          <p>This is a replay of someone’s round. Watch which worker gets each job.</p>
        ) : (
          <>
            <p>
              To assign each job, press a worker<span className={styles.keys}> or type its number</span>. Keep your
              customers’ total wait as low as you can.
            </p>
            <p>
              {areSizesHidden(opened)
                ? 'Some jobs still take longer, but now they all look alike.'
                : 'Wide jobs take longer. Worker 3 is only half as fast as the others.'}
            </p>
          </>
        )}
        <div className={styles.row}>
          <Button kind="primary" size="large" icon={<PlayIcon size={20} />} data-next onClick={play}>
            Start
          </Button>
          {!isReplay && opened.speed === 1 && (
            <Button
              kind="plain"
              size="large"
              onClick={() => {
                open({ ...opened, speed: 0.5 });
                play();
              }}
            >
              At half speed
            </Button>
          )}
          <Button kind="plain" size="large" onClick={onClose}>
            Not now
          </Button>
        </div>
      </section>
    </div>
  );
}

function Score({
  policyScores,
  onOpen,
  onShare,
  onClose,
}: GameProps & { readonly policyScores: readonly ScoreEntry[] | undefined }) {
  const session = useSessionStore();
  const opened = useSession((state) => state.opened);
  const seconds = useSession(({ frame }) => toScoreSeconds(frame.metrics.get('totalWaitMs')?.value));
  const isReplay = wasPlayed(opened);
  const unplayed = withoutAssignments(opened);
  const otherRound = withSizesShown(unplayed, areSizesHidden(opened));
  const { open, play, scenario } = session.getState();
  const best = isReplay ? undefined : getPreviousBest(session, scenario);
  useEffect(() => {
    if (!isReplay) recordScore(session, scenario, seconds);
  }, [session, isReplay, scenario, seconds]);
  const participant = useParticipant();
  useEffect(() => {
    if (!isReplay) participant?.reportScore(getRoundKey(scenario), seconds);
  }, [participant, isReplay, scenario, seconds]);
  return (
    <section className={cx(styles.overlay, styles.score)} aria-label="The score">
      <IconButton
        className={styles.close}
        kind="plain"
        label="Look at the run"
        icon={<CloseIcon />}
        onClick={onClose}
      />
      <p className={styles.total} role="status">
        {isReplay ? 'The customers waited' : 'Your customers waited'} <strong>{seconds}</strong>{' '}
        {`seconds in all${opened.speed < 1 ? ', at half speed' : ''}.`}
      </p>
      <Leaderboard
        policyScores={policyScores}
        sawJobSizes={!isReplay && !areSizesHidden(opened)}
        you={{ id: 'you', label: isReplay ? 'This round' : 'You', seconds }}
        previousBest={
          best === undefined
            ? []
            : [
                {
                  id: 'before',
                  label: areSizesHidden(opened) ? 'You in round one' : 'Your previous best',
                  seconds: best,
                },
              ]
        }
      />
      <div className={styles.row}>
        <Button
          kind={isReplay ? 'primary' : 'quiet'}
          size="large"
          data-next={isReplay || undefined}
          onClick={() => {
            open(unplayed);
            if (!isReplay) play();
          }}
        >
          {isReplay ? 'Your turn' : 'Again'}
        </Button>
        <Button size="large" icon={<ShareIcon />} onClick={onShare}>
          Share
        </Button>
        <Button size="large" onClick={() => open(otherRound)}>
          {areSizesHidden(opened) ? 'Round one: see the sizes' : 'Round two: all jobs look alike'}
        </Button>
        <Button size="large" onClick={() => onOpen(createPolicyComparison(scenario))}>
          Compare with least outstanding requests
        </Button>
      </div>
      {!isReplay && (
        <Button kind="primary" size="large" data-next onClick={onClose}>
          Show the verdict
        </Button>
      )}
    </section>
  );
}

type LeaderboardProps = {
  readonly policyScores: readonly ScoreEntry[] | undefined;
  readonly you: ScoreEntry;
  /**
   * Whether the player saw the job sizes, which the policies don't. If so, a good score prompts a question about it.
   */
  readonly sawJobSizes: boolean;
  /** The player's previous best, if any. */
  readonly previousBest: readonly ScoreEntry[];
};

/** Ranks the player among the policies, best first. */
function Leaderboard({ policyScores, you, sawJobSizes, previousBest }: LeaderboardProps) {
  if (policyScores === undefined) return <p className={styles.summary}>Running the policies on the same jobs …</p>;
  const all = [you, ...previousBest, ...policyScores].toSorted((a, b) => a.seconds - b.seconds);
  const maxSeconds = all.at(-1)!.seconds;
  const beaten = policyScores.filter(({ seconds }) => seconds > you.seconds).length;
  return (
    <div className={styles.leaderboard}>
      <ol>
        {all.map((entry, index) => (
          <li
            key={entry.id}
            className={cx(entry === you && styles.you, previousBest.includes(entry) && styles.previousBest)}
            style={{ '--after': all.length - 1 - index } as CSSProperties}
          >
            <span>{entry.label}</span>
            <i style={{ width: `${(entry.seconds / maxSeconds) * 100}%` }} />
            <b>{entry.seconds}</b>
          </li>
        ))}
      </ol>
      <p className={styles.summary}>
        {beaten === 0
          ? 'Every policy was faster this time.'
          : `${you.label} beat ${beaten === policyScores.length ? `all ${beaten}` : `${beaten} of ${policyScores.length}`} policies.`}
        {sawJobSizes && beaten * 2 > policyScores.length && ' What did you know that they didn’t?'}
      </p>
    </div>
  );
}

const getJobsKey = (round: Scenario): string => `${round.speed} ${getRoundKey(withSizesShown(round, true))}`;

function recordScore(session: Session, round: Scenario, seconds: number): void {
  if (!areSizesHidden(round)) scoresBySession.set(session, new Map(scoresBySession.get(session)).set(round, seconds));
}

/** The best score of another round with the same jobs in this session. */
function getPreviousBest(session: Session, round: Scenario): number | undefined {
  const others = [...(scoresBySession.get(session) ?? [])].filter(
    ([other]) => other !== round && getJobsKey(other) === getJobsKey(round),
  );
  return others.length === 0 ? undefined : Math.min(...others.map(([, seconds]) => seconds));
}
