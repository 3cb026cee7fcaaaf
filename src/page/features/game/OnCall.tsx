import { useEffect } from 'react';
import { formatTimes } from '#common/format/inWords.ts';
import { findGuardedTitle, MAX_ON_CALL_ACTIONS } from '#engine/simulation/scenarios/onCall.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { isCheat } from '#runs/analysis/fixes/trial.ts';
import { findViolation } from '#runs/analysis/violations.ts';
import type { Session } from '#runs/playback/session.ts';
import { getResolvedAddress } from '#runs/playback/targets.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import type { OnCallAttempt } from '../../state/sidePanel/runAnalysisQuery.ts';
import { closeRunAnalysis } from '../../state/sidePanel/sidePanel.ts';
import { Button, PlayIcon } from '../../ui/index.ts';
import { queryOnCallResult } from '../session/analysis/runAnalysisQueries.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import styles from './Game.module.css';

export type OnCallProps = {
  /** Closes the overlay, so that the user can inspect the run. */
  readonly onClose: () => void;
};

/** Speed multiplier once the player has finished acting. */
const END_SPEED = 8;

function fastForward(session: Session): void {
  const { setSpeed, opened } = session.getState();
  setSpeed(opened.speed * END_SPEED);
}

/** The round's preset, without the player's actions. */
const getOriginalScenario = (opened: Scenario): Scenario => getLoadedPreset(opened.preset) ?? opened;

/** The player's actions, including those made before a page reload. */
function getPlayerActions({ opened, scenario }: SessionState): readonly ScenarioEntry[] {
  const original = new Set(getOriginalScenario(opened).script.map((entry) => JSON.stringify(entry)));
  return scenario.script.filter((entry) => !original.has(JSON.stringify(entry)));
}

/** The commands of one gesture, such as a swipe, share their time and count once. */
const countActions = (state: SessionState): number => new Set(getPlayerActions(state).map(({ atMs }) => atMs)).size;

/** The id of the invariant that the player must preserve. */
const getInvariantId = ({ shownWhen }: Scenario): string => shownWhen?.promise ?? '';

const isViolated = ({ opened, frame }: SessionState): boolean =>
  frame.invariants.find(({ id }) => id === getInvariantId(opened))?.verdict.kind === 'broken';

/** Overlay for an on-call round, in which the player has a few actions to prevent an outage. */
export function OnCall({ onClose }: OnCallProps) {
  const session = useSessionStore();
  const isPlaying = useSession((state) => state.playing);
  const hasBegun = useSession(({ viewMicros, opened }) => viewMicros > (opened.opensAtMs ?? 0) * 1_000);
  const actionsLeft = Math.max(0, MAX_ON_CALL_ACTIONS - useSession(countActions));
  useReferee(session, onClose);
  useEffect(() => {
    if (actionsLeft === 0) fastForward(session);
  }, [actionsLeft, session]);
  const progressPercent = useSession((state) => Math.round((100 * state.viewMicros) / state.untilMicros));
  if (!isPlaying && !hasBegun) return <StartScreen onClose={onClose} />;
  return (
    <div className={styles.left}>
      <span role="status">
        {actionsLeft === 0
          ? 'Let’s see …'
          : actionsLeft === 1
            ? 'You can act once more'
            : `You can act ${formatTimes(actionsLeft)}`}
      </span>
      <progress aria-label="Progress of the run" value={progressPercent} max={100} />
      {!isPlaying ? (
        <Button kind="primary" size="small" data-next onClick={session.getState().play}>
          Go on
        </Button>
      ) : (
        actionsLeft > 0 && (
          <Button size="small" onClick={() => fastForward(session)}>
            Done
          </Button>
        )
      )}
    </div>
  );
}

function StartScreen({ onClose }: OnCallProps) {
  const session = useSessionStore();
  const title = useSession(({ world, opened }) => findGuardedTitle(world, opened));
  return (
    <div className={styles.overlay}>
      <section className={styles.start} aria-labelledby="game">
        <h2 id="game">You are on call</h2>
        <p>
          Something is about to go wrong. Protect this guarantee: <strong>{title}</strong>.
        </p>
        <p>{`You can act ${formatTimes(MAX_ON_CALL_ACTIONS)}. Use the buttons, a setting in Details › What if, or a tool on the picture.`}</p>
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

/** Undoes any action over the limit, and ends the round when the invariant is violated or the run ends. */
function useReferee(session: Session, onClose: () => void): void {
  useEffect(() => {
    let isOver = false;
    return session.subscribe((state) => {
      if (state.canUndo && countActions(state) > MAX_ON_CALL_ACTIONS) {
        state.undo();
        state.play();
        return;
      }
      if (isOver || !(isViolated(state) || state.viewMicros >= state.untilMicros)) return;
      isOver = true;
      state.autoPause();
      state.setSpeed(state.opened.speed);
      showResult(session);
      onClose();
    });
  }, [session, onClose]);
}

/** The round's outcome. Preserving the invariant by stopping the work does not count as a fix. */
function getOutcome(state: SessionState, original: Scenario): OnCallAttempt['end'] {
  if (isViolated(state)) return 'lost';
  return isCheat(original, state.scenario, state.world) ? 'dear' : 'saved';
}

/** Shows which fixes would have saved the run, alongside the player's attempt. */
function showResult(session: Session): void {
  const { opened, world, frontier } = session.getState();
  const invariantId = getInvariantId(opened);
  const original = getOriginalScenario(opened);
  const resolveTarget = (entry: ScenarioEntry) => ({
    ...entry,
    ...(entry.target !== undefined && { target: getResolvedAddress(entry, frontier) ?? entry.target }),
  });
  const attempt = {
    original,
    violationMicros: findViolation(original, world, invariantId)!.atMs * 1_000,
    actions: getPlayerActions(session.getState()).map(resolveTarget),
    end: getOutcome(session.getState(), original),
    retry() {
      // Close the analysis, which would give the answers away.
      closeRunAnalysis();
      session.getState().open(original);
    },
  };
  queryOnCallResult(session, invariantId, attempt);
}
