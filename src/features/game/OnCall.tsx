import { useEffect } from 'react';
import { evaluateTrial, runFailingScenario, startTrial } from '../../analysis/hindsight/trial.ts';
import { findViolation } from '../../analysis/violations.ts';
import type { Session } from '../../playback/session.ts';
import { hitBy } from '../../playback/targets.ts';
import type { SessionState } from '../../playback/types.ts';
import { formatTimes } from '../../simulation/metrics/jobLocations.ts';
import { MAX_ON_CALL_ACTIONS } from '../../simulation/scenarios/onCall.ts';
import type { Scenario, ScenarioEntry } from '../../simulation/scenarios/types.ts';
import { presetHere } from '../../state/catalogues.ts';
import { Button, PlayIcon } from '../../ui/index.ts';
import { hindsightOf } from '../../worlds/hindsight.ts';
import { closeAsked, searchRows } from '../panels/Hindsight/asking.ts';
import type { RescueAttempt } from '../panels/Hindsight/hindsightStore.ts';
import { useSession, useTheSession } from '../panels/useSession.ts';
import styles from './Game.module.css';

export type OnCallProps = {
  /** Leaves the stage to those who want to look at the run. */
  readonly onClose: () => void;
};

/** Once nothing is left to do, the rest goes by faster. */
const END_SPEED = 8;

function hurry(session: Session): void {
  const { setSpeed, opened } = session.getState();
  setSpeed(opened.speed * END_SPEED);
}

/** The round as nobody has played it yet. */
const givenOf = (opened: Scenario): Scenario => presetHere(opened.preset) ?? opened;

/** What was done in this round, also before the page was loaded again. */
function actionsIn({ opened, scenario }: SessionState): readonly ScenarioEntry[] {
  const given = new Set(givenOf(opened).script.map((entry) => JSON.stringify(entry)));
  return scenario.script.filter((entry) => !given.has(JSON.stringify(entry)));
}

const countActions = (state: SessionState): number => actionsIn(state).length;

/** The promise that is to be kept. */
const promiseOf = ({ shownWhen }: Scenario): string => shownWhen?.promise ?? '';

const isBroken = ({ opened, frame }: SessionState): boolean =>
  frame.promises.find(({ id }) => id === promiseOf(opened))?.verdict.kind === 'broken';

/** Over the stage of an outage that a person can still stop: *Start*, and how many times they may still act. */
export function OnCall({ onClose }: OnCallProps) {
  const session = useTheSession();
  const isPlaying = useSession((state) => state.playing);
  const hasBegun = useSession(({ viewMicros, opened }) => viewMicros > (opened.opensAtMs ?? 0) * 1_000);
  const left = Math.max(0, MAX_ON_CALL_ACTIONS - useSession(countActions));
  useReferee(session, onClose);
  useEffect(() => {
    if (left === 0) hurry(session);
  }, [left, session]);
  const far = useSession((state) => Math.round((100 * state.viewMicros) / state.untilMicros));
  if (!isPlaying && !hasBegun) return <Start onClose={onClose} />;
  return (
    <div className={styles.left}>
      <span role="status">
        {left === 0 ? 'Let’s see …' : left === 1 ? 'You can act once more' : `You can act ${formatTimes(left)}`}
      </span>
      <progress aria-label="How far the run has come" value={far} max={100} />
      {!isPlaying ? (
        <Button kind="primary" size="small" data-next onClick={session.getState().play}>
          Go on
        </Button>
      ) : (
        left > 0 && (
          <Button size="small" onClick={() => hurry(session)}>
            Done
          </Button>
        )
      )}
    </div>
  );
}

function Start({ onClose }: OnCallProps) {
  const session = useTheSession();
  const title = useSession(({ world, opened }) => world.watchers?.find(({ id }) => id === promiseOf(opened))?.title);
  return (
    <div className={styles.veil}>
      <section className={styles.start} aria-labelledby="game">
        <h2 id="game">You are on call</h2>
        <p>
          Something is about to go wrong. Keep this promise: <strong>{title}</strong>.
        </p>
        <p>{`You can act ${formatTimes(MAX_ON_CALL_ACTIONS)}: with the buttons, with a setting under What if, or by a press on somebody on the stage.`}</p>
        <div className={styles.row}>
          <Button kind="primary" size="large" icon={<PlayIcon size={20} />} data-next onClick={session.getState().play}>
            Start
          </Button>
          <Button kind="plain" size="large" onClick={onClose}>
            Not now
          </Button>
        </div>
      </section>
    </div>
  );
}

/** Takes back whatever is one action too many, and ends the round as soon as the promise breaks, or else with the run. */
function useReferee(session: Session, onClose: () => void): void {
  useEffect(() => {
    let isOver = false;
    return session.subscribe((state) => {
      if (state.canUndo && countActions(state) > MAX_ON_CALL_ACTIONS) {
        state.undo();
        state.play();
        return;
      }
      if (isOver || !(isBroken(state) || state.viewMicros >= state.untilMicros)) return;
      isOver = true;
      state.pause();
      state.setSpeed(state.opened.speed);
      showHow(session);
      onClose();
    });
  }, [session, onClose]);
}

/** How the round ended. A promise that is kept because nobody works any more is no rescue. */
function endOf(state: SessionState, given: Scenario): RescueAttempt['end'] {
  if (isBroken(state)) return 'lost';
  const { world, scenario } = state;
  const question = { world, hindsight: hindsightOf[world.id]!, promise: promiseOf(given) };
  const worth = evaluateTrial(question, runFailingScenario(question, given, 1)!, startTrial(question, scenario));
  return worth === 'all' ? 'saved' : 'dear';
}

/** What would have saved the run, with what this person did among it. */
function showHow(session: Session): void {
  const { opened, world, frontier } = session.getState();
  const promise = promiseOf(opened);
  const given = givenOf(opened);
  const { title } = world.watchers.find(({ id }) => id === promise)!;
  const named = (entry: ScenarioEntry) => ({
    ...entry,
    ...(entry.target !== undefined && { target: hitBy(entry, frontier) ?? entry.target }),
  });
  const tried = {
    actions: actionsIn(session.getState()).map(named),
    end: endOf(session.getState(), given),
    again() {
      // It would give the answers away.
      closeAsked();
      session.getState().open(given);
    },
  };
  const breaksMicros = findViolation(given, world, promise)!.atMs * 1_000;
  searchRows(session, { promise, title, breaksMicros, isAhead: false, tried }, given);
}
