import type { Goal } from '#engine/curriculum/goal.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import { cutOffCommand } from '#engine/simulation/scenarios/cutOff.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import { findMissReason, getGoalRule } from '#page/features/lessons/goalAttempt.ts';
import { getGoalScenario } from '#page/features/lessons/stepRun.ts';
import { playToVerdict, type VerdictMoment } from '#page/features/session/playToVerdict.ts';
import { createSession } from '#runs/playback/session.ts';
import type { Press } from './goalAttempts.ts';
import { getPreset, getPresetWorld } from './library.ts';

/** Tries a goal with its own stage actions, as the page performs them. */
export function pressControls(preset: string, goal: Goal, presses: readonly Press[]) {
  const world = getPresetWorld(preset);
  const start = getGoalScenario(getPreset(preset), goal);
  const session = createSession({ world, scenario: start, now: () => 0 });
  const disabled: Press[] = [];
  for (const press of presses) {
    const [atMs, id, value = 0] = press;
    const action = getStageActions(world, start).find((candidate) => candidate.id === id);
    if (action === undefined) throw new Error(`The goal has no control ${id}`);
    if (action.kind !== 'press' && !goal.values?.[id]?.includes(value)) throw new Error(`${id} doesn’t offer ${value}`);
    session.getState().seek(msToMicros(atMs));
    const { frame, perform, setParameter } = session.getState();
    if (action.kind === 'parameter') {
      setParameter(action.parameter, value);
      continue;
    }
    const command = action.kind === 'press' ? action.command(frame.view) : cutOffCommand(action, frame.view, value);
    if (command === undefined) disabled.push(press);
    else perform(command);
  }
  session.getState().seek(session.getState().untilMicros);
  const { scenario, marks } = session.getState();
  return {
    scenario,
    disabled,
    /** The commands that had no effect. */
    missed: marks.filter(({ missed }) => missed).map(({ command }) => command),
  };
}

/** An attempt with its verdict, which takes a second replay. */
export function playGoal(preset: string, goal: Goal, presses: readonly Press[]) {
  const world = getPresetWorld(preset);
  const attempt = pressControls(preset, goal, presses);
  return { ...attempt, ...playToVerdict(world, attempt.scenario, getGoalRule(world, goal)) };
}

const SAMPLE_MS = 250;

/** The reasons that a failed attempt shows from `fromMs` on, each with the viewing time until it appears. */
export function getMissReasons(preset: string, goal: Goal, { scenario, atMicros }: VerdictMoment, fromMs: number) {
  const session = createSession({ world: getPresetWorld(preset), scenario, now: () => 0 });
  const reasons: { readonly id: string; readonly delayMs: number }[] = [];
  const endMs = microsToMs(atMicros);
  for (let delayMs = SAMPLE_MS; ; delayMs += SAMPLE_MS) {
    const atMs = Math.min(endMs, fromMs + delayMs * scenario.speed);
    session.getState().seek(msToMicros(atMs));
    const id = findMissReason(goal, session.getState())?.id;
    if (id !== undefined && id !== reasons.at(-1)?.id) reasons.push({ id, delayMs });
    if (atMs === endMs) return reasons;
  }
}
