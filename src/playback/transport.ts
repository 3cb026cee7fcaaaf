import { MICROS_PER_MS, microsToMs } from '../simulation/kernel/time.ts';
import { getMaxRunMs } from '../simulation/scenarios/commands.ts';
import { type Deck, FRAME_MS, GOES_ON } from './deck.ts';
import { boundedSpeed } from './speed.ts';
import type { SessionActions } from './types.ts';

/** Exponential smoothing factor for the displayed speed, because frame times vary. */
const SPEED_SMOOTHING = 0.2;

type TransportActions = Pick<
  SessionActions,
  | 'play'
  | 'pause'
  | 'seek'
  | 'lookAt'
  | 'stepEvent'
  | 'stepMicros'
  | 'setSpeed'
  | 'restart'
  | 'goLive'
  | 'goOn'
  | 'advance'
>;

/** Creates the transport controls: the session actions that play, pause and seek. */
export function transportOf(core: Deck): TransportActions {
  const { recording, playhead, stopping } = core;

  return {
    play() {
      if (playhead.micros >= recording.untilMicros) return;
      // Don't stop for a condition that already holds.
      stopping.pass(stopping.shown(core.state));
      core.store.setState({ playing: true, notice: undefined, ...GOES_ON });
    },

    pause() {
      playhead.journey = undefined;
      core.show({ playing: false });
    },

    seek(micros, findEnd) {
      if (Number.isFinite(micros)) core.go({ toMicros: recording.inBounds(micros), findEnd }, GOES_ON);
    },

    lookAt(micros, because, at) {
      const showReason = () => core.standFor({ why: because, at });
      core.go({ toMicros: recording.inBounds(micros), arrive: showReason }, { playing: false, ...GOES_ON });
    },

    stepEvent(direction) {
      const { frontier } = recording.history;
      const { untilMicros } = recording;
      const count = playhead.moment.eventCount + direction;
      const next = frontier.nextAtMicros();
      const paused = { playing: false, ...GOES_ON };
      if (count < 0) core.go({ toMicros: 0 }, paused);
      else if (count <= frontier.eventCount) core.go({ toMicros: playhead.micros, toEvent: count }, paused);
      else if (next === undefined || next > untilMicros) core.go({ toMicros: untilMicros }, paused);
      else {
        playhead.stepOne();
        core.show(playhead.isHalted(next) ? playhead.halted() : paused);
      }
    },

    stepMicros(micros) {
      if (Number.isFinite(micros))
        core.go({ toMicros: recording.inBounds(playhead.micros + micros) }, { playing: false, ...GOES_ON });
    },

    setSpeed(speed) {
      const clamped = boundedSpeed(speed);
      playhead.carryMicros = 0;
      core.store.setState({ speed: clamped, effectiveSpeed: clamped });
    },

    restart() {
      // Nothing is lost: the script keeps every action, so the rerun is identical.
      recording.restart();
      stopping.startAgain();
      core.go({ toMicros: recording.openingMicros }, { playing: false, notice: undefined });
    },

    goLive() {
      core.go({ toMicros: recording.history.frontierMicros });
    },

    goOn() {
      const { current, opened } = recording;
      const { scenario } = current;
      const untilMs = Math.min(getMaxRunMs(scenario.untilMs), scenario.untilMs + opened.untilMs);
      if (untilMs > scenario.untilMs) {
        recording.adopt({ ...current, scenario: { ...scenario, untilMs } });
        core.show({ playing: true, notice: undefined });
      }
    },

    advance(wallMs, withinMs = FRAME_MS) {
      if (playhead.journey !== undefined) {
        playhead.ageBy(Math.max(wallMs, FRAME_MS));
        return core.goFurther(withinMs);
      }
      const { playing, speed, effectiveSpeed, stops } = core.state;
      if (!playing || recording.side === 'second' || !(wallMs > 0)) return;
      playhead.ageBy(wallMs);
      const exactMicros = wallMs * MICROS_PER_MS * speed + playhead.carryMicros;
      const wholeMicros = Math.floor(exactMicros);
      const until = recording.untilMicros;
      const from = playhead.micros;
      const timed = stopping.between(stops, from, Math.min(from + wholeMicros, until));
      const target = timed?.atMicros ?? Math.min(from + wholeMicros, until);
      const isReached = target === from || playhead.comeTo(target, withinMs);
      playhead.carryMicros = isReached ? exactMicros - wholeMicros : 0;
      if (!isReached && playhead.isHalted(target)) return core.show(playhead.halted());
      const measured = isReached ? speed : microsToMs(playhead.micros - from) / wallMs;
      const smoothed = effectiveSpeed + (measured - effectiveSpeed) * SPEED_SMOOTHING;
      const isEnd = isReached && (timed !== undefined || target === until);
      const isFullSpeed = isReached && smoothed > speed * 0.98;
      core.show({ playing: !isEnd, effectiveSpeed: isFullSpeed ? speed : Math.min(speed, smoothed) }, isEnd);
      const stop = isReached ? (timed?.stop ?? stopping.shown(core.state)[0]) : undefined;
      if (stop === undefined) return;
      stopping.pass([stop]);
      core.store.setState({ playing: false });
      core.standFor(stop);
    },
  };
}
