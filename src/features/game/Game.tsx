import { type CSSProperties, useEffect, useEffectEvent, useState } from 'react';
import { isOnCall } from '../../simulation/scenarios/onCall.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { markAnswered } from '../../state/answeredStore.ts';
import { isOver } from '../../state/isRound.ts';
import { Button, CloseIcon, cx, IconButton, PlayIcon, ShareIcon } from '../../ui/index.ts';
import { runPolicies } from '../lessons/policies.ts';
import { useSession, useTheSession } from '../panels/useSession.ts';
import { bestBefore, keepRound } from './best.ts';
import styles from './Game.module.css';
import { OnCall } from './OnCall.tsx';
import { asGiven, besideAPolicy, isAllGiven, isBlind, secondsOf, wasPlayed } from './round.ts';

export type GameProps = {
  readonly onOpen: (scenario: Scenario) => void;
  readonly onShare: () => void;
  /** Leaves the stage to those who want to look at the run. */
  readonly onClose: () => void;
};

/** Over the stage of a round: how it goes, *Start*, and in the end the score beside what the policies made of the same jobs. */
export default function Game(props: GameProps) {
  const scenario = useSession((state) => state.opened);
  return isOnCall(scenario) ? <OnCall onClose={props.onClose} /> : <Round {...props} />;
}

function Round(props: GameProps) {
  const isPlaying = useSession((state) => state.playing);
  const over = useSession(isOver);
  useShortEnd();
  const rungs = usePolicies(useSession((state) => state.opened));
  if (over) return <Score {...props} rungs={rungs} />;
  return isPlaying ? null : <Start onClose={props.onClose} />;
}

/** Once nothing is left to decide, the rest of the round goes by faster. */
function useShortEnd() {
  const session = useTheSession();
  const isDecided = useSession(isAllGiven);
  useEffect(() => {
    if (!isDecided) return;
    session.getState().setSpeed(END_SPEED);
    return () => session.getState().setSpeed(session.getState().opened.speed);
  }, [session, isDecided]);
}

/** The fastest at which one can still see a job go to its worker. */
const END_SPEED = 2;

function Start({ onClose }: Pick<GameProps, 'onClose'>) {
  const session = useTheSession();
  const opened = useSession((state) => state.opened);
  const isWatched = wasPlayed(opened);
  const { open, play } = session.getState();
  return (
    <div className={styles.veil}>
      <section className={styles.start} aria-labelledby="game">
        <h2 id="game">{isWatched ? 'Watch this round' : isBlind(opened) ? 'Round two' : 'Be the dispatcher'}</h2>
        {isWatched ? (
          <p>Somebody has played it. Watch which worker gets each job.</p>
        ) : (
          <>
            <p>
              Press a worker for each job<span className={styles.keys}>, or its number on the keyboard</span>. Let your
              customers wait as little as possible.
            </p>
            <p>
              {isBlind(opened)
                ? 'Some jobs still take longer, but now all cards look alike.'
                : 'Wide cards take longer. Worker 3 is only half as fast as the others.'}
            </p>
          </>
        )}
        <div className={styles.row}>
          <Button kind="primary" size="large" icon={<PlayIcon size={20} />} data-next onClick={play}>
            Start
          </Button>
          {!isWatched && opened.speed === 1 && (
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

type Rung = { readonly id: string; readonly label: string; readonly seconds: number };

function Score({ rungs, onOpen, onShare, onClose }: GameProps & { readonly rungs: readonly Rung[] | undefined }) {
  const session = useTheSession();
  const opened = useSession((state) => state.opened);
  const seconds = useSession(({ frame }) => secondsOf(frame.figures.get('totalWaitMs')?.value));
  const isWatched = wasPlayed(opened);
  const given = asGiven(opened);
  const other = { ...given, parameters: { ...given.parameters, showSizes: isBlind(opened) } };
  const { open, play, scenario } = session.getState();
  const best = isWatched ? undefined : bestBefore(session, scenario);
  useEffect(() => {
    if (!isWatched) keepRound(session, scenario, seconds);
  }, [session, isWatched, scenario, seconds]);
  useEffect(() => markAnswered(opened), [opened]);
  return (
    <section className={cx(styles.veil, styles.score)} aria-label="The score">
      <IconButton
        className={styles.close}
        kind="plain"
        label="Look at the run"
        icon={<CloseIcon />}
        onClick={onClose}
      />
      <p className={styles.total} role="status">
        {isWatched ? 'The customers waited' : 'Your customers waited'} <strong>{seconds}</strong>{' '}
        {`seconds in all${opened.speed < 1 ? ', at half speed' : ''}.`}
      </p>
      <Ladder
        rungs={rungs}
        asks={!isWatched && !isBlind(opened)}
        you={{ id: 'you', label: isWatched ? 'This round' : 'You', seconds }}
        before={
          best === undefined
            ? []
            : [{ id: 'before', label: isBlind(opened) ? 'You in round one' : 'Your best before', seconds: best }]
        }
      />
      <div className={styles.row}>
        <Button
          kind="primary"
          size="large"
          data-next
          onClick={() => {
            open(given);
            if (!isWatched) play();
          }}
        >
          {isWatched ? 'Your turn' : 'Again'}
        </Button>
        <Button size="large" icon={<ShareIcon />} onClick={onShare}>
          Share
        </Button>
        <Button size="large" onClick={() => open(other)}>
          {isBlind(opened) ? 'Round one: see the sizes' : 'Round two: all cards look alike'}
        </Button>
        <Button size="large" onClick={() => onOpen(besideAPolicy(scenario))}>
          Watch: you beside least busy first
        </Button>
      </div>
    </section>
  );
}

/** Long enough for the slowest policy to start the last job. */
const UNTIL_MS = 300_000;

/** What each policy makes of the jobs of a round, run while the person plays; undefined until all are done. */
function usePolicies(round: Scenario): readonly Rung[] | undefined {
  const [rungs, setRungs] = useState<readonly Rung[]>();
  const { seed } = round;
  const jobs = JSON.stringify({ ...round.parameters, showSizes: true });
  // Only the seed and the jobs decide the results, so another round with the same ones does not run the policies again.
  const getGivenRound = useEffectEvent(() => asGiven(round));
  useEffect(() => {
    let isGone = false;
    runPolicies({ ...getGivenRound(), seed, parameters: JSON.parse(jobs), untilMs: UNTIL_MS }, () => isGone).then(
      (runs) => !isGone && setRungs(runs.map((run) => ({ ...run, seconds: secondsOf(run.measures.totalWaitMs) }))),
      // Without the policies there is still the score.
      () => {},
    );
    return () => {
      isGone = true;
    };
  }, [seed, jobs]);
  return rungs;
}

type LadderProps = {
  readonly rungs: readonly Rung[] | undefined;
  readonly you: Rung;
  /** Whether the person knew more than the policies: then they are asked what it was. */
  readonly asks: boolean;
  /** What the person did before, if anything. */
  readonly before: readonly Rung[];
};

/** The policies on the same jobs with the person among them, the best first. */
function Ladder({ rungs, you, asks, before }: LadderProps) {
  if (rungs === undefined) return <p className={styles.beaten}>The policies are doing the same jobs …</p>;
  const all = [you, ...before, ...rungs].toSorted((a, b) => a.seconds - b.seconds);
  const most = all.at(-1)!.seconds;
  const beaten = rungs.filter(({ seconds }) => seconds > you.seconds).length;
  return (
    <div className={styles.ladder}>
      <ol>
        {all.map((one, place) => (
          <li
            key={one.id}
            className={cx(one === you && styles.you, before.includes(one) && styles.before)}
            style={{ '--after': all.length - 1 - place } as CSSProperties}
          >
            <span>{one.label}</span>
            <i style={{ width: `${(one.seconds / most) * 100}%` }} />
            <b>{one.seconds}</b>
          </li>
        ))}
      </ol>
      <p className={styles.beaten}>
        {beaten === 0
          ? 'Every policy was faster this time.'
          : `${you.label} beat ${beaten === rungs.length ? `all ${beaten}` : `${beaten} of ${rungs.length}`} policies.`}
        {asks && beaten * 2 > rungs.length && ' What did you know that they didn’t?'}
      </p>
    </div>
  );
}
