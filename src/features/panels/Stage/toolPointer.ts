import type { PointerEvent } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Session } from '../../../playback/session.ts';
import { distance, type Point } from '../../../scene/parts/box.ts';
import { findCrossedLinks, findToolTarget } from '../../../scene/toolTargets.ts';
import { applyTool, getRestoreCommands, type Tool } from '../tools.ts';
import type { SceneController } from './sceneController.ts';

/** A press that moves further than this is a swipe. A finger needs more, so that a sloppy tap cuts nothing. */
const SWIPE_THRESHOLD_PX = { mouse: 14, touch: 36 };
/** The distance between the points of a swipe's path. */
const PATH_STEP_PX = 4;

/** What `ToolPreview` draws, in the scene's coordinates. */
type ToolPreviewState = { readonly hover?: Point | undefined; readonly swipe?: readonly Point[] | undefined };

export type ToolPointer = ReturnType<typeof createToolPointer>;

/** Input on the picture under the desk: a click applies the tool or toggles a link, and a swipe cuts links. */
export function createToolPointer(session: Session, controller: SceneController, canSwipeByTouch: boolean) {
  const preview = createStore<ToolPreviewState>(() => ({}));
  let pointer: keyof typeof SWIPE_THRESHOLD_PX = 'mouse';
  let path: readonly Point[] | undefined;
  /** A mouse sends a click after a swipe too. */
  let hasSwiped = false;
  /** Where the finger came down. A browser moves a tap's click to the nearest element, which may be a neighbour. */
  let touchPoint: Point | undefined;

  const findTarget = (point: Point, kind = pointer) =>
    findToolTarget(controller.picture().nodes, controller.getLinks(), point, kind);

  function cancel(): void {
    path = undefined;
    preview.setState({}, true);
  }

  return {
    preview,
    findTarget,
    cancel,

    press(event: PointerEvent, point: Point): void {
      pointer = event.pointerType === 'touch' ? 'touch' : 'mouse';
      touchPoint = pointer === 'touch' ? point : undefined;
      hasSwiped = false;
      const canSwipe = event.button === 0 && (event.pointerType === 'mouse' || canSwipeByTouch);
      // A second finger makes it a pinch.
      if (event.isPrimary && canSwipe) path = [point];
      else cancel();
    },

    move(event: PointerEvent, point: Point): void {
      if (path === undefined || event.buttons === 0) {
        path = undefined;
        return preview.setState(event.pointerType === 'mouse' ? { hover: point } : {}, true);
      }
      if (distance(path.at(-1)!, point) >= PATH_STEP_PX) path = [...path, point];
      hasSwiped ||= distance(path[0]!, point) > SWIPE_THRESHOLD_PX[pointer];
      if (!hasSwiped) return;
      event.currentTarget.setPointerCapture?.(event.pointerId);
      preview.setState({ swipe: path }, true);
    },

    release(point: Point): void {
      const swipe = hasSwiped && path !== undefined ? [...path, point] : undefined;
      path = undefined;
      if (swipe === undefined) return;
      cancel();
      const crossed = findCrossedLinks(controller.getLinks(), swipe);
      session.getState().performAll(crossed.map(({ from, to }) => ({ do: 'cut', from, to })));
    },

    click(point: Point, tool: Tool): void {
      const target = hasSwiped ? undefined : findTarget(touchPoint ?? point);
      touchPoint = undefined;
      if (target?.kind === 'process') applyTool(session, tool, target.address);
      if (target?.kind !== 'link') return;
      const { from, to, cut } = target.link;
      const { frame, performAll } = session.getState();
      performAll(cut ? getRestoreCommands(frame.view.rules(), from, to) : [{ do: 'cut', from, to }]);
    },
  };
}
