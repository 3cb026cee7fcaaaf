import type { Micros } from '../simulation/kernel/types.ts';
import type { Comparison } from './comparison.ts';
import { FRAME_MS, PRESS_MS } from './deck.ts';
import { PAUSED_WHILE_AWAY, type Playable } from './player.ts';
import type { OwnedScenario } from './scripts.ts';
import type { Session } from './session.ts';

/** Where the run on the wall stood at a moment of the wall's own clock, and how fast it goes on from there: 0 where it stands. */
export type Anchor = {
  readonly viewMicros: Micros;
  readonly atMs: number;
  readonly speed: number;
  /** One instant can hold several events: after how many in all it stands. */
  readonly event?: number | undefined;
};

/** A phone stays so far behind the wall, so that news that is late by less still comes in time. */
export const BEHIND_MS = 120;
/** After the last news a phone goes on for so long, and then waits: it must not overtake a wall that hangs. */
export const TRUST_MS = 800;
/** The quickest of so many anchors says how the clocks of both stand. */
const REMEMBERED = 12;
/** Going back by less would only look like a tremble: the view waits until the wall is there, too. */
const TREMBLE_MS = 500;

/** Reckons where the run on the wall is now, from anchors that came over a network: late, in bursts, or not at all. */
export class WallClock {
  /** By how much this page's clock is ahead of the wall's, and the way of the news on top of it. */
  private offsetsMs: number[] = [];
  private anchor: Anchor | undefined;
  private lastMicros: Micros = 0;

  hear(anchor: Anchor, nowMs: number): void {
    // Another wall, or one whose clock was set: what its clock said before says nothing any more.
    if (anchor.atMs < (this.anchor?.atMs ?? 0)) this.offsetsMs = [];
    this.offsetsMs = [...this.offsetsMs.slice(1 - REMEMBERED), nowMs - anchor.atMs];
    if (anchor.speed === 0) this.lastMicros = anchor.viewMicros;
    this.anchor = anchor;
  }

  get isMoving(): boolean {
    return this.anchor !== undefined && this.anchor.speed > 0;
  }

  /** After which event the view belongs; undefined where the time alone says it. */
  get event(): number | undefined {
    return this.anchor?.event;
  }

  /** Where the view belongs at this moment; undefined before the first news. */
  at(nowMs: number): Micros | undefined {
    const { anchor, lastMicros } = this;
    if (anchor === undefined || anchor.speed === 0) return anchor?.viewMicros;
    const sinceMs = nowMs - Math.min(...this.offsetsMs) - anchor.atMs - BEHIND_MS;
    const wanted = Math.max(0, Math.round(anchor.viewMicros + Math.min(TRUST_MS, sinceMs) * 1000 * anchor.speed));
    const isTrembling = wanted < lastMicros && lastMicros - wanted < TREMBLE_MS * 1000 * anchor.speed;
    this.lastMicros = isTrembling ? lastMicros : wanted;
    return this.lastMicros;
  }
}

/** A session that follows the run on the wall. */
export type Follower = {
  /** For the player: moves the view as the wall's clock says. */
  readonly playable: Playable;
  /** Goes on with the wall's run as it is now, and with its latest anchor. */
  hear(run: OwnedScenario, anchor: Anchor | undefined): void;
};

export function followWall(session: Session, comparison: Comparison, nowMs: () => number): Follower {
  const { playable } = comparison;
  const clock = new WallClock();
  let run = session.present();
  let heard: Anchor | undefined;

  const leader = {
    present: () => run,
    getState() {
      const { viewMicros, untilMicros } = session.getState();
      return { viewMicros: Math.min(clock.at(nowMs()) ?? viewMicros, untilMicros), playing: clock.isMoving };
    },
    standsAtEvent: () => clock.event,
  };
  const move = (wallMs: number, withinMs: number) => session.follow(leader, withinMs, wallMs);
  const advance = (wallMs: number) => {
    const second = comparison.getState().second?.getState();
    // The first side may be there already.
    if (second?.goingMicros !== undefined) second.advance(wallMs);
    move(wallMs, FRAME_MS);
  };

  return {
    playable: {
      ...playable,
      getState: () => ({ ...playable.getState(), pause: () => {}, advance }),
      // Someone who comes back is simply where the wall is.
      setState: (change) => change.notice !== PAUSED_WHILE_AWAY && playable.setState(change),
    },
    hear(next, anchor) {
      run = next;
      if (anchor !== undefined && anchor !== heard) clock.hear(anchor, nowMs());
      heard = anchor;
      move(0, PRESS_MS);
    },
  };
}
