import { type MouseEvent, type PointerEvent, type RefObject, useContext, useEffect, useRef, useState } from 'react';
import { nodeAt } from '#engine/scene/hitTest.ts';
import type { Point } from '#engine/scene/parts/box.ts';
import { findCrossedLinks } from '#engine/scene/toolTargets.ts';
import type { Session } from '#runs/playback/session.ts';
import { useSidePanel } from '../../state/sidePanel/sidePanel.ts';
import type { Anchor } from '../../ui/index.ts';
import { canTap, tapNode } from '../session/actions.ts';
import type { StageTarget } from './clickEffects.ts';
import { closeStageMenu } from './menuStore.ts';
import { findMenuTarget, findStageTarget } from './stageTargets.ts';
import { createToolPointer } from './toolPointer.ts';
import { setLastPointer } from './tools/toolStore.ts';
import type { PointerKind } from './tools/tools.ts';
import { CanSwipeByTouchContext } from './touchSwipe.ts';
import type { StageActions } from './useStageActions.ts';

/** Half a finger's width. */
const FINGER_RADIUS_PX = 22;
/** Haptic feedback for a tap, where supported. */
const VIBRATION_MS = 15;

const getPointerKind = ({ pointerType }: PointerEvent): PointerKind =>
  pointerType === 'touch' || pointerType === 'pen' ? 'touch' : 'mouse';

/** Whether any menu was open at the latest press. It listens on the window, because a menu closes before the stage gets the event. */
function useWasMenuOpen(): RefObject<boolean> {
  const wasOpen = useRef(false);
  useEffect(() => {
    const record = () => {
      wasOpen.current = document.querySelector('[role="menu"]') !== null;
    };
    window.addEventListener('pointerdown', record, true);
    return () => window.removeEventListener('pointerdown', record, true);
  }, []);
  return wasOpen;
}

/** Handles mouse and touch input on the stage. */
export function useStagePointer(session: Session, actions: StageActions, svg: RefObject<SVGSVGElement | null>) {
  const { controller } = actions.context;
  const capturesTouch = useContext(CanSwipeByTouchContext) && actions.getContext('touch').tool !== 'inspect';
  const [toolPointer] = useState(createToolPointer);
  const wasMenuOpen = useWasMenuOpen();
  useEffect(() => toolPointer.cancel, [toolPointer]);

  function toScenePoint({ clientX, clientY }: MouseEvent): Point {
    const { left, top } = svg.current!.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  }

  /** The area around the pointer that a menu leaves free. It scrolls with the picture. */
  function getAnchor(event: MouseEvent): Anchor {
    const picture = svg.current!;
    const { x, y } = toScenePoint(event);
    const side = FINGER_RADIUS_PX;
    return {
      contextElement: picture,
      getBoundingClientRect() {
        const { left, top } = picture.getBoundingClientRect();
        return new DOMRect(left + x - side / 2, top + y - side / 2, side, side);
      },
    };
  }

  function findTarget(event: MouseEvent, isForMenu: boolean): StageTarget | undefined {
    const { point, pointer = 'mouse', target } = toolPointer.getPress() ?? {};
    // The picture moves on between the press and the click, so the press decides.
    if (point !== undefined && (!isForMenu || target?.kind === 'message')) return target;
    const find = isForMenu ? findMenuTarget : findStageTarget;
    return find(
      session.getState(),
      actions.context,
      point && pointer === 'touch' ? point : toScenePoint(event),
      pointer,
    );
  }

  /** Returns false if nothing at that point has a menu. */
  function openContextMenu(event: MouseEvent): boolean {
    toolPointer.consume();
    const target = findTarget(event, true);
    if (target?.kind === 'process' || target?.kind === 'link') return actions.openMenu(target, getAnchor(event));
    return target !== undefined && actions.activate(target);
  }

  /** While the user steers the run by tapping, a press goes to the nearest tappable node. Returns whether it is used up. */
  function tapAt(point: Point): boolean {
    const nodes = controller.picture().nodes.filter(({ address }) => canTap(session, address));
    if (nodes.length === 0) return false;
    const address = nodeAt(nodes, point, FINGER_RADIUS_PX);
    // In a game, a hurried tap that misses must do nothing else.
    if (address === undefined) return session.getState().world.stepping === undefined;
    navigator.vibrate?.(VIBRATION_MS);
    return tapNode(session, address);
  }

  const handlers = {
    onPointerDown(event: PointerEvent) {
      const point = toScenePoint(event);
      const pointer = getPointerKind(event);
      const context = actions.getContext(pointer);
      setLastPointer(pointer);
      const find = event.button === 0 ? findStageTarget : findMenuTarget;
      const target = find(session.getState(), context, point, pointer);
      const canSwipe = pointer === 'mouse' ? context.tool !== 'inspect' : capturesTouch;
      toolPointer.press(event, { point, pointer, target, context, canSwipe }, () => openContextMenu(event));
      closeStageMenu();
      // A click that only closes a menu must not kill anything.
      if (event.button === 0 && (wasMenuOpen.current || tapAt(point))) toolPointer.consume();
    },
    onPointerMove(event: PointerEvent) {
      setLastPointer(getPointerKind(event));
      toolPointer.move(event, toScenePoint(event));
    },
    onPointerUp(event: PointerEvent) {
      const swipe = toolPointer.release(toScenePoint(event));
      if (swipe === undefined) return;
      actions.perform(findCrossedLinks(controller.getLinks(), swipe).map(({ from, to }) => ({ do: 'cut', from, to })));
    },
    onClick(event: MouseEvent) {
      // Clicks from a keyboard or screen reader have no position; the node handles them.
      if (event.detail === 0 || toolPointer.isConsumed()) return;
      const target = findTarget(event, false);
      const { context, pointer } = toolPointer.getPress() ?? {};
      if (target !== undefined) return void actions.activate(target, getAnchor(event), context);
      // If a miss closed the card during playback, the second try would kill.
      const { playing, select } = session.getState();
      const keepsCard = playing && pointer === 'mouse' && useSidePanel.getState().card !== undefined;
      if (!keepsCard) select(undefined);
    },
    onContextMenu(event: MouseEvent) {
      if (toolPointer.isConsumed() || openContextMenu(event)) event.preventDefault();
    },
    onPointerCancel: toolPointer.cancel,
    onPointerLeave: toolPointer.cancel,
  };
  return { handlers, toolPointer, capturesTouch };
}
