import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { viewingToMicros } from './playground.ts';
import type { SessionCore } from './sessionCore.ts';
import type { ArmedButton, SessionState } from './types.ts';

/* A waiting button issues its command at the moment when that does harm. Durations are in viewing time. */

const POLL_INTERVAL_MS = 50;
const MAX_WAIT_MS = 8_000;

export const findArmed = ({ armed }: SessionState, button: PlaygroundButton): ArmedButton | undefined =>
  armed.find((entry) => entry.button === button);

export function toggleArmed(core: SessionCore, button: PlaygroundButton, actor: string | undefined): void {
  const state = core.store.getState();
  const existing = findArmed(state, button);
  if (existing !== undefined) return existing.actor === actor ? disarm(core, existing) : undefined;
  const verb = button.command(state.frame.view)?.do;
  if (verb === undefined) return;
  const { pendingSeekMicros, viewMicros, scenario } = state;
  const deadlineMicros = (pendingSeekMicros ?? viewMicros) + viewingToMicros(scenario, MAX_WAIT_MS);
  core.store.setState({ armed: [...state.armed, { button, actor, verb, deadlineMicros }] });
  if (pendingSeekMicros === undefined) fireDueButtons(core);
}

/** Like `Playhead.moveTo`, but polls the armed buttons at fixed simulated times, which no frame rate can change. */
export function playTo(core: SessionCore, toMicros: Micros, withinMs: number): boolean {
  const { playhead, recording } = core;
  const interval = viewingToMicros(core.state.scenario, POLL_INTERVAL_MS);
  // A frame that ran out of time among the events of one instant has yet to poll there.
  const polledMicros = playhead.event === undefined ? playhead.micros : playhead.micros - 1;
  let pollMicros = (Math.floor(polledMicros / interval) + 1) * interval;
  let remainingMs = withinMs;
  for (; pollMicros <= toMicros && core.state.armed.length > 0; pollMicros += interval) {
    const startedMs = recording.now();
    if (!playhead.moveTo(pollMicros, remainingMs)) return false;
    fireDueButtons(core);
    // A command comes a microsecond after the poll, and its seek may need further frames.
    if (playhead.micros >= toMicros || playhead.pendingSeek !== undefined) return true;
    remainingMs -= recording.now() - startedMs;
  }
  return playhead.moveTo(toMicros, remainingMs);
}

function disarm(core: SessionCore, entry: ArmedButton): void {
  core.publish({ armed: core.state.armed.filter((other) => other !== entry) });
}

function fireDueButtons(core: SessionCore): void {
  for (const entry of core.state.armed) {
    const { button, actor, verb, deadlineMicros } = entry;
    const { micros, runView } = core.playhead;
    if (micros < deadlineMicros && !button.wait!.isReady(runView.view)) continue;
    const command = button.command(runView.view);
    disarm(core, entry);
    // If the target has crashed meanwhile, "Kill" must not turn into "Restart".
    if (command?.do === verb) core.store.getState().performAll([command], { actor, isGuarded: true });
  }
}
