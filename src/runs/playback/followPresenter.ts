import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { type ComparisonStore, hasSeekWork } from './comparison.ts';
import type { EditableScenario } from './editableScenario.ts';
import { PAUSED_WHILE_AWAY, type Playable } from './frameLoop.ts';
import type { Session } from './session.ts';
import { ACTION_BUDGET_MS, getFrameBudgetMs } from './sessionCore.ts';
import { toSpeedState } from './speed.ts';

/** The presenter's playback position at time `atMs` of the presenter's clock. `speed` is 0 while paused. */
export type PlaybackAnchor = {
  readonly viewMicros: Micros;
  readonly atMs: number;
  readonly speed: number;
  /** The event count, to distinguish events with the same timestamp. */
  readonly event?: number | undefined;
  /** As `event`, for the second side of a comparison. */
  readonly secondEvent?: number | undefined;
};

/** With the presenter's choice in the speed menu. Captions depend on it. */
type PresenterPlayback = PlaybackAnchor & { readonly speedSetting: number | 'auto' };

/** Participants lag the presenter by this much, as a jitter buffer for late updates. */
export const FOLLOWER_LAG_MS = 120;
/** Extrapolation stops this long after the last update, so that a participant never overtakes a frozen presenter. */
export const MAX_EXTRAPOLATION_MS = 800;
/** The clock offset is the minimum over this many recent anchors. */
const OFFSET_SAMPLES = 12;
const MAX_ANCHORS = 8;
/** A smaller backward correction would look like jitter, so the view waits for the presenter instead. */
const MIN_REWIND_MS = 500;

/** Estimates the presenter's playback position from anchors that may arrive late, in bursts or not at all. */
export class PresenterClockEstimator {
  /** Recent samples of local clock minus presenter clock, including network latency. */
  private offsetsMs: number[] = [];
  /** The latest anchors, oldest first. The lagging view may still be in the span of an earlier one. */
  private anchors: PlaybackAnchor[] = [];
  private lastMicros: Micros = 0;

  update(anchor: PlaybackAnchor, nowMs: number): void {
    // The presenter or its clock has changed, so the old offsets are invalid.
    if (anchor.atMs < (this.anchor?.atMs ?? 0)) {
      this.offsetsMs = [];
      this.anchors = [];
    }
    this.offsetsMs = [...this.offsetsMs.slice(1 - OFFSET_SAMPLES), nowMs - anchor.atMs];
    if (anchor.speed === 0) this.lastMicros = anchor.viewMicros;
    // A run that has started again doesn't continue the earlier anchors.
    const isContinued = this.isMoving && anchor.viewMicros >= this.anchor!.viewMicros;
    const earlier = isContinued ? this.anchors.slice(1 - MAX_ANCHORS) : [];
    this.anchors = [...earlier, anchor];
  }

  private get anchor(): PlaybackAnchor | undefined {
    return this.anchors.at(-1);
  }

  get isMoving(): boolean {
    return this.anchor !== undefined && this.anchor.speed > 0;
  }

  /** The event count to show, or undefined if the time alone determines the position. */
  get event(): number | undefined {
    return this.anchor?.event;
  }

  /** The estimated position, or undefined before the first anchor. */
  at(nowMs: number): Micros | undefined {
    const { anchor, anchors, lastMicros } = this;
    if (anchor === undefined || anchor.speed === 0) return anchor?.viewMicros;
    const presenterMs = nowMs - Math.min(...this.offsetsMs) - FOLLOWER_LAG_MS;
    const index = Math.max(
      0,
      anchors.findLastIndex(({ atMs }) => atMs <= presenterMs),
    );
    const { viewMicros, atMs, speed } = anchors[index]!;
    const extrapolated = viewMicros + Math.min(MAX_EXTRAPOLATION_MS, presenterMs - atMs) * 1000 * speed;
    const estimate = Math.max(0, Math.round(Math.min(extrapolated, anchors[index + 1]?.viewMicros ?? extrapolated)));
    // When a slowdown is reported late, the view has overshot at the speed before it.
    const maxSpeed = Math.max(...anchors.map((anchor) => anchor.speed));
    const isJitter = estimate < lastMicros && lastMicros - estimate < MIN_REWIND_MS * 1000 * maxSpeed;
    this.lastMicros = isJitter ? lastMicros : estimate;
    return this.lastMicros;
  }
}

/** Makes a session follow the presenter's run. */
export type Follower = {
  /** Lets the player move the view according to the presenter's clock. */
  readonly playable: Playable;
  /** Applies the presenter's current run and latest anchor. */
  update(run: EditableScenario, anchor: PresenterPlayback | undefined): void;
};

export function followPresenter(session: Session, comparison: ComparisonStore, nowMs: () => number): Follower {
  const { playable } = comparison;
  const clock = new PresenterClockEstimator();
  let run = session.getEditableScenario();
  let lastAnchor: PlaybackAnchor | undefined;

  const presenter = {
    getEditableScenario: () => run,
    getState() {
      const { viewMicros, pendingSeekMicros } = session.getState();
      const targetMicros = clock.at(nowMs()) ?? pendingSeekMicros ?? viewMicros;
      return { viewMicros: Math.min(targetMicros, msToMicros(run.scenario.untilMs)), playing: clock.isMoving };
    },
    getTargetEventCount: () => clock.event,
  };
  const secondSide = { ...presenter, getTargetEventCount: () => lastAnchor?.secondEvent };
  function move(wallMs: number, withinMs: number): void {
    session.follow(presenter, withinMs, wallMs);
    const { second } = comparison.getState();
    if (second === undefined || clock.isMoving || session.getState().pendingSeekMicros !== undefined) return;
    // The second side follows only the first side's time, which doesn't identify a step.
    if (second.getViewEventCount() !== lastAnchor?.secondEvent) second.follow(secondSide, withinMs, 0);
  }
  const advance = (wallMs: number) => {
    const { second } = comparison.getState();
    // The first side waits for the second.
    if (second && hasSeekWork(second)) second.getState().advance(wallMs);
    if (second && hasSeekWork(second)) return;
    move(wallMs, getFrameBudgetMs(wallMs));
  };

  return {
    playable: {
      ...playable,
      getState: () => ({ ...playable.getState(), pause: () => {}, advance }),
      // Don't pause after an absence: a returning participant jumps to the presenter's position.
      setState: (change) => change.notice !== PAUSED_WHILE_AWAY && playable.setState(change),
    },
    update(next, anchor) {
      run = next;
      if (anchor !== undefined && anchor !== lastAnchor) clock.update(anchor, nowMs());
      lastAnchor = anchor;
      if (anchor !== undefined) session.setState(toSpeedState(anchor.speedSetting, run.scenario));
      move(0, ACTION_BUDGET_MS);
    },
  };
}
