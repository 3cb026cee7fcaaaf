import type { Session } from '../../playback/session.ts';
import type { RecordedRule, Scenario } from '../../simulation/scenarios/types.ts';
import { isCodeAllowed } from '../../state/allowedCodeStore.ts';
import { exercises } from '../../worlds/exercises.ts';
import { runCode } from './codeTries.ts';

/** What decides a run beside its rule: decisions hold for one such run. */
const keyOf = ({ world, seed, untilMs, parameters, script, start }: Scenario): string =>
  JSON.stringify([world, seed, untilMs, parameters, script, start]);

export const isSameRun = (a: Scenario, b: Scenario): boolean => keyOf(a) === keyOf(b);

/** For which run these decisions were recorded. */
const recordedFor = new WeakMap<RecordedRule, string>();

/**
 * Lets the code decide anew whenever somebody changes a run that follows it: other questions come up then. Call what it returns
 * to end that.
 */
export function decideAnew(session: Session): () => void {
  let stop = () => {};
  const opened = session.getState().scenario;
  if (opened.rule !== undefined) recordedFor.set(opened.rule, keyOf(opened));
  const unsubscribe = session.subscribe((state, before) => {
    const { scenario } = state;
    if (scenario === before.scenario || scenario.rule === undefined) return;
    stop();
    const key = keyOf(scenario);
    if (scenario === state.opened && !recordedFor.has(scenario.rule)) recordedFor.set(scenario.rule, key);
    if (recordedFor.get(scenario.rule) === key) return;
    stop = recordAnew(session, scenario.code, before.playing);
  });
  return () => {
    unsubscribe();
    stop();
  };
}

/** Runs what stands on the stage with this code, and goes on there with what it decided. */
export function recordAnew(session: Session, code: string | undefined, isPlaying: boolean): () => void {
  const { scenario } = session.getState();
  const exercise = exercises.find(({ rule }) => rule === scenario.rule?.name);
  if (exercise === undefined || code === undefined || !isCodeAllowed(code)) return () => {};
  return runCode({ do: 'record', exercise: exercise.id, code, scenario }, (news) => {
    if (news.kind === 'mistake') session.setState({ notice: news.mistake.sentence });
    if (news.kind !== 'recorded') return;
    recordedFor.set(news.rule, keyOf(scenario));
    session.getState().setRule(news.rule, code);
    if (isPlaying) session.getState().play();
  });
}
