import { MICROS_PER_MS } from '#engine/simulation/kernel/time.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import type { Stop } from '#engine/simulation/scenarios/types.ts';
import { restartIfDue } from './restart.ts';
import { FRAME_BUDGET_MS, getFrameBudgetMs, NO_STOP, type SessionCore } from './sessionCore.ts';
import { getSlowdowns, getSlowedDistance } from './slowMotion.ts';
import { toSpeedState } from './speed.ts';
import { getReadingMs, isHolding, isPresetStop } from './stops.ts';
import type { SessionActions, StepTarget } from './types.ts';
import { playTo } from './waitingButtons.ts';

/** Exponential smoothing factor for the displayed speed, because frame times vary. */
const SPEED_SMOOTHING = 0.2;

const PLAYING = { playing: true, isPausedByUser: false, notice: undefined, ...NO_STOP };
const PAUSED_BY_USER = { playing: false, isPausedByUser: true };

type TransportActions = Pick<
  SessionActions,
  | 'play'
  | 'pause'
  | 'autoPause'
  | 'seek'
  | 'scrub'
  | 'stopSeek'
  | 'lookAt'
  | 'stepEvent'
  | 'stepMicros'
  | 'setSpeed'
  | 'restart'
  | 'seekToFrontier'
  | 'extendRun'
  | 'advance'
>;

/** Creates the transport controls: the session actions that play, pause and seek. */
export function createTransportActions(core: SessionCore): TransportActions {
  const { recording, playhead, stopTracker: stopping } = core;
  /** What remains of the reading time, while playback holds at a stop. */
  let holdMs = 0;

  const pausesAt = (stop: Stop): boolean => core.state.pausesAtPresetStops || !isPresetStop(stop, recording.preset);

  function getAdjacentTarget(direction: 1 | -1): StepTarget {
    const { history, untilMicros } = recording;
    const toEvent = playhead.runView.eventCount + direction;
    if (toEvent < 0) return { toMicros: 0 };
    if (toEvent > history.frontier.eventCount) {
      const next = history.frontier.nextAtMicros();
      if (next === undefined || next > untilMicros) return { toMicros: untilMicros };
      if (!history.stepOne()) return { toMicros: next };
    }
    return { toMicros: playhead.micros, toEvent };
  }

  return {
    play() {
      // In a playground, the next frame extends the run.
      if (playhead.targetMicros >= recording.untilMicros && !recording.isPlayground) return;
      // Don't stop for a condition that already holds.
      core.afterSeek(() => stopping.markPassed(stopping.findTriggered(core.state)));
      core.store.setState(PLAYING);
    },

    pause() {
      core.publish(PAUSED_BY_USER);
    },

    autoPause() {
      core.publish({ playing: false });
    },

    seek(micros, findEnd) {
      if (Number.isFinite(micros)) core.seek({ toMicros: recording.clamp(micros), findEnd }, NO_STOP);
    },

    stopSeek() {
      if (!core.isSeeking) return;
      playhead.endSeek();
      core.publish();
    },

    scrub(micros) {
      core.store.getState().stopSeek();
      core.store.getState().seek(micros);
    },

    lookAt(micros, because, at) {
      const showReason = () => core.showStop({ why: because, at });
      core.seek({ toMicros: recording.clamp(micros), arrive: showReason }, { playing: false, ...NO_STOP });
    },

    stepEvent(direction, findTarget) {
      // A search starts where the previous one ends, however quickly the user presses.
      if (core.isSeeking) return core.afterSeek(() => core.store.getState().stepEvent(direction, findTarget));
      const { toMicros, toEvent, stop, notice, arrive } = findTarget?.() ?? getAdjacentTarget(direction);
      if (findTarget) recording.extendBeyond(toMicros);
      const showStop = () => {
        const reached = stop ?? (direction > 0 ? stopping.findTriggered(core.state)[0] : undefined);
        if (reached !== undefined) {
          stopping.markPassed([reached]);
          core.showStop(reached);
        }
        arrive?.();
      };
      core.seek({ toMicros, toEvent, arrive: showStop }, { ...PAUSED_BY_USER, notice });
    },

    stepMicros(micros) {
      if (core.isSeeking) return core.afterSeek(() => core.store.getState().stepMicros(micros));
      if (Number.isFinite(micros))
        core.seek({ toMicros: recording.clamp(playhead.micros + micros) }, { ...PAUSED_BY_USER, ...NO_STOP });
    },

    setSpeed(speed) {
      playhead.carryMicros = 0;
      core.store.setState(speed === 'auto' ? core.getDefaultSpeedState() : toSpeedState(speed, recording.opened));
    },

    restart() {
      // Nothing is lost: the script keeps every action, so the rerun is identical.
      recording.restart();
      stopping.reset();
      core.seek({ toMicros: recording.openingMicros }, { playing: false, isPausedByUser: false, notice: undefined });
    },

    seekToFrontier() {
      core.seek({ toMicros: recording.history.frontierMicros });
    },

    extendRun() {
      const { current, opened } = recording;
      const { scenario } = current;
      const untilMs = Math.min(DAY_MS, scenario.untilMs + opened.untilMs);
      if (untilMs > scenario.untilMs) {
        recording.switchTo({ ...current, scenario: { ...scenario, untilMs } });
        core.publish(PLAYING);
      }
    },

    advance(wallMs, withinMs) {
      if (core.isSeeking) return core.continueSeek(withinMs ?? FRAME_BUDGET_MS);
      const { playing, speed, effectiveSpeed, stops } = core.state;
      if (!playing || recording.side === 'second' || !(wallMs > 0)) return;
      if (isHolding(core.state)) {
        holdMs -= wallMs;
        if (holdMs <= 0) core.store.setState(NO_STOP);
        return;
      }
      if (recording.isPlayground && restartIfDue(core)) return;
      playhead.addElapsed(wallMs);
      const from = playhead.micros;
      const distance = getSlowedDistance(getSlowdowns(core.state), from, wallMs * MICROS_PER_MS * speed);
      const exactMicros = distance + playhead.carryMicros;
      const wholeMicros = Math.floor(exactMicros);
      recording.extendBeyond(from + wholeMicros);
      const until = recording.untilMicros;
      const timed = stopping.findNextTimed(stops, from, Math.min(from + wholeMicros, until));
      const target = timed?.atMicros ?? Math.min(from + wholeMicros, until);
      const isReached = target === from || playTo(core, target, withinMs ?? getFrameBudgetMs(wallMs));
      playhead.carryMicros = isReached ? exactMicros - wholeMicros : 0;
      if (!isReached && playhead.isHalted(target)) return core.publish(playhead.getHaltPatch());
      const measured = isReached ? speed : (speed * (playhead.micros - from)) / distance;
      const smoothed = effectiveSpeed + (measured - effectiveSpeed) * SPEED_SMOOTHING;
      const isEnd = isReached && ((timed !== undefined && pausesAt(timed.stop)) || target === until);
      const isFullSpeed = isReached && smoothed > speed * 0.98;
      core.publish(
        { playing: !isEnd, effectiveSpeed: isFullSpeed ? speed : Math.min(speed, smoothed) },
        isEnd || (isReached && timed !== undefined),
      );
      const stop = isReached ? (timed?.stop ?? stopping.findTriggered(core.state)[0]) : undefined;
      if (stop === undefined) return;
      stopping.markPassed([stop]);
      if (pausesAt(stop)) core.store.setState({ playing: false });
      holdMs = getReadingMs(stop.why);
      core.showStop(stop);
    },
  };
}
