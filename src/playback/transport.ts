import { MICROS_PER_MS, microsToMs } from '../simulation/kernel/time.ts';
import { getMaxRunMs } from '../simulation/scenarios/commands.ts';
import { type Deck, FRAME_MS, GOES_ON } from './deck.ts';
import { boundedSpeed } from './speed.ts';
import type { SessionActions } from './types.ts';

/** How quickly the shown speed follows the measured one; frames are uneven. */
const SPEED_SMOOTHING = 0.2;

type Transport = Pick<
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

/** What moves the view, and changes nothing in the run. */
export function transportOf(deck: Deck): Transport {
  const { recording, playhead, stopping } = deck;

  return {
    play() {
      if (playhead.micros >= recording.untilMicros) return;
      // What is already visible is no reason to stop.
      stopping.pass(stopping.shown(deck.state));
      deck.store.setState({ playing: true, notice: undefined, ...GOES_ON });
    },

    pause() {
      playhead.journey = undefined;
      deck.show({ playing: false });
    },

    seek(micros, findEnd) {
      if (Number.isFinite(micros)) deck.go({ toMicros: recording.inBounds(micros), findEnd }, GOES_ON);
    },

    lookAt(micros, because, at) {
      const say = () => deck.standFor({ why: because, at });
      deck.go({ toMicros: recording.inBounds(micros), arrive: say }, { playing: false, ...GOES_ON });
    },

    stepEvent(direction) {
      const { frontier } = recording.history;
      const { untilMicros } = recording;
      const count = playhead.moment.eventCount + direction;
      const next = frontier.nextAtMicros();
      const still = { playing: false, ...GOES_ON };
      if (count < 0) deck.go({ toMicros: 0 }, still);
      else if (count <= frontier.eventCount) deck.go({ toMicros: playhead.micros, toEvent: count }, still);
      else if (next === undefined || next > untilMicros) deck.go({ toMicros: untilMicros }, still);
      else {
        playhead.stepOne();
        deck.show(playhead.isHalted(next) ? playhead.halted() : still);
      }
    },

    stepMicros(micros) {
      if (Number.isFinite(micros))
        deck.go({ toMicros: recording.inBounds(playhead.micros + micros) }, { playing: false, ...GOES_ON });
    },

    setSpeed(speed) {
      const bounded = boundedSpeed(speed);
      playhead.carryMicros = 0;
      deck.store.setState({ speed: bounded, effectiveSpeed: bounded });
    },

    restart() {
      // Nothing is lost: the script keeps every action, and the run to come is the same one.
      recording.restart();
      stopping.startAgain();
      deck.go({ toMicros: recording.openingMicros }, { playing: false, notice: undefined });
    },

    goLive() {
      deck.go({ toMicros: recording.history.frontierMicros });
    },

    goOn() {
      const { current, opened } = recording;
      const { scenario } = current;
      const untilMs = Math.min(getMaxRunMs(scenario.untilMs), scenario.untilMs + opened.untilMs);
      if (untilMs > scenario.untilMs) {
        recording.adopt({ ...current, scenario: { ...scenario, untilMs } });
        deck.show({ playing: true, notice: undefined });
      }
    },

    advance(wallMs, withinMs = FRAME_MS) {
      if (playhead.journey !== undefined) {
        playhead.ageBy(Math.max(wallMs, FRAME_MS));
        return deck.goFurther(withinMs);
      }
      const { playing, speed, effectiveSpeed, stops } = deck.state;
      if (!playing || recording.side === 'second' || !(wallMs > 0)) return;
      playhead.ageBy(wallMs);
      const wanted = wallMs * MICROS_PER_MS * speed + playhead.carryMicros;
      const whole = Math.floor(wanted);
      const until = recording.untilMicros;
      const from = playhead.micros;
      const timed = stopping.between(stops, from, Math.min(from + whole, until));
      const target = timed?.atMicros ?? Math.min(from + whole, until);
      const isReached = target === from || playhead.comeTo(target, withinMs);
      playhead.carryMicros = isReached ? wanted - whole : 0;
      if (!isReached && playhead.isHalted(target)) return deck.show(playhead.halted());
      const measured = isReached ? speed : microsToMs(playhead.micros - from) / wallMs;
      const smoothed = effectiveSpeed + (measured - effectiveSpeed) * SPEED_SMOOTHING;
      const isEnd = isReached && (timed !== undefined || target === until);
      const isFull = isReached && smoothed > speed * 0.98;
      deck.show({ playing: !isEnd, effectiveSpeed: isFull ? speed : Math.min(speed, smoothed) }, isEnd);
      const stop = isReached ? (timed?.stop ?? stopping.shown(deck.state)[0]) : undefined;
      if (stop === undefined) return;
      stopping.pass([stop]);
      deck.store.setState({ playing: false });
      deck.standFor(stop);
    },
  };
}
