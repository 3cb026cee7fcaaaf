import type { RecordedRule, Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { isCodeAllowed } from '../../state/allowedCodeStore.ts';
import { runCode } from './runCode.ts';

/** Everything except the rule that determines a run. Recorded decisions are valid for one key only. */
const getRunKey = ({ world, seed, untilMs, parameters, script, start }: Scenario): string =>
  JSON.stringify([world, seed, untilMs, parameters, script, start]);

export const isSameRun = (a: Scenario, b: Scenario): boolean => getRunKey(a) === getRunKey(b);

/** The run key for which each rule's decisions were recorded. */
const recordedFor = new WeakMap<RecordedRule, string>();

/**
 * Records the rule's decisions again whenever its scenario changes, since the old ones no longer apply. Returns an
 * unsubscribe function.
 */
export function rerecordRuleOnChange(session: Session): () => void {
  let stop = () => {};
  const opened = session.getState().scenario;
  if (opened.rule !== undefined) recordedFor.set(opened.rule, getRunKey(opened));
  const unsubscribe = session.subscribe((state, previous) => {
    const { scenario } = state;
    if (scenario === previous.scenario || scenario.rule === undefined) return;
    stop();
    const key = getRunKey(scenario);
    if (scenario === state.opened && !recordedFor.has(scenario.rule)) recordedFor.set(scenario.rule, key);
    if (recordedFor.get(scenario.rule) === key) return;
    stop = rerecordRule(session, scenario.code, previous.playing);
  });
  return () => {
    unsubscribe();
    stop();
  };
}

/**
 * Runs the current scenario with `code` and applies the recorded decisions to the session. Returns a cancel function.
 */
export function rerecordRule(session: Session, code: string | undefined, isPlaying: boolean): () => void {
  const { scenario } = session.getState();
  const exercise = exercises.find(({ rule }) => rule === scenario.rule?.name);
  if (exercise === undefined || code === undefined || !isCodeAllowed(code)) return () => {};
  return runCode({ do: 'record', exercise: exercise.id, code, scenario }, (event) => {
    if (event.kind === 'mistake') session.setState({ notice: event.mistake.sentence });
    if (event.kind !== 'recorded') return;
    recordedFor.set(event.rule, getRunKey(scenario));
    session.getState().setRule(event.rule, code);
    if (isPlaying) session.getState().play();
  });
}
