import type { PointerEvent } from 'react';
import { createStore } from 'zustand/vanilla';
import { distance, type Point } from '#engine/scene/parts/box.ts';
import type { ClickContext, StageTarget } from './clickEffects.ts';
import type { PointerKind } from './tools/tools.ts';

/** A press that moves further than this is a swipe. A finger needs more, so that a sloppy tap cuts nothing. */
const SWIPE_THRESHOLD_PX = { mouse: 14, touch: 36 };
/** The distance between the points of a swipe's path. */
const PATH_STEP_PX = 4;
/** Mobile browsers use a similar delay. */
const LONG_PRESS_MS = 500;
/** A finger that moves further than this makes no long press. */
const LONG_PRESS_SLOP_PX = 10;

type Press = {
  /** A browser moves a tap's click to the nearest element, which may be a neighbour, so the press's own point counts. */
  readonly point: Point;
  readonly pointer: PointerKind;
  /** What was under the pointer when it came down. A message has moved on by the time of the click. */
  readonly target: StageTarget | undefined;
  /** The tool that the label showed when the pointer came down. */
  readonly context: ClickContext;
  readonly canSwipe: boolean;
};

/** What `ToolPreview` draws, in the scene's coordinates. */
type ToolPreviewState = { readonly hover?: Point | undefined; readonly swipe?: readonly Point[] | undefined };

export type ToolPointer = ReturnType<typeof createToolPointer>;

/** The gesture recogniser: tells clicks, swipes and long presses apart. */
export function createToolPointer() {
  const preview = createStore<ToolPreviewState>(() => ({}));
  let press: Press | undefined;
  let path: readonly Point[] | undefined;
  /** The press has been used up, so the click that follows it does nothing. */
  let isConsumed = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function cancel(): void {
    clearTimeout(timer);
    path = undefined;
    preview.setState({}, true);
  }

  return {
    preview,
    cancel,
    getPress: () => press,
    isConsumed: () => isConsumed,

    consume(): void {
      cancel();
      isConsumed = true;
    },

    press(event: PointerEvent, next: Press, onLongPress: () => void): void {
      clearTimeout(timer);
      press = next;
      isConsumed = false;
      // A second finger makes it a pinch.
      if (!event.isPrimary || event.button !== 0) return cancel();
      path = [next.point];
      if (event.pointerType !== 'mouse') timer = setTimeout(onLongPress, LONG_PRESS_MS);
    },

    move(event: PointerEvent, point: Point): void {
      if (press === undefined || path === undefined || event.buttons === 0) {
        path = undefined;
        return preview.setState(event.pointerType === 'mouse' ? { hover: point } : {}, true);
      }
      if (distance(path.at(-1)!, point) >= PATH_STEP_PX) path = [...path, point];
      const movedPx = distance(press.point, point);
      if (movedPx > LONG_PRESS_SLOP_PX) clearTimeout(timer);
      isConsumed ||= movedPx > SWIPE_THRESHOLD_PX[press.pointer];
      if (!isConsumed || !press.canSwipe) return;
      event.currentTarget.setPointerCapture?.(event.pointerId);
      preview.setState({ swipe: path }, true);
    },

    /** Returns the swipe's path, if the press was one. */
    release(point: Point): readonly Point[] | undefined {
      const { swipe } = preview.getState();
      clearTimeout(timer);
      path = undefined;
      if (swipe !== undefined) cancel();
      return swipe && [...swipe, point];
    },
  };
}
