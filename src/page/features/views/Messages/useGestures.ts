import { type PointerEvent, type RefObject, useEffect, useRef, useState } from 'react';
import type { Point } from '#engine/scene/parts/box.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import type { DiagramTarget } from '#engine/scene/spaceTime/navigation.ts';
import { createTimeWindow, getWindowWidth, type TimeWindow, zoomWindow } from '#engine/scene/spaceTime/timeWindow.ts';
import type { Session } from '#runs/playback/session.ts';
import { closeWhy } from '../../../state/sidePanel/sidePanel.ts';
import { askWhy } from '../../session/askWhy.ts';
import { findElectionAt } from '../../session/cards/elections.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { describeDiagramEntry } from './describeDiagramEntry.ts';
import type { DiagramController } from './diagramController.ts';

/** The hit-test radius for each pointer type. */
const HIT_RADIUS_PX = { mouse: 8, touch: 16 } as const;
/** A pointer that moves further than this is dragging. */
const DRAG_THRESHOLD_PX = 5;
/** The zoom factor per pixel of wheel movement. */
const ZOOM_PER_PX = 1.0016;

export type TooltipState = { readonly text: string; readonly at: Point };

type PointerPosition = { x: number; y: number };

/**
 * Pointer input for the diagram: drag to pan, wheel or pinch to zoom, click to open a message or ask "Why?".
 * Dragging on the axis moves the playhead.
 */
export function useGestures(
  session: Session,
  diagram: DiagramController | undefined,
  box: RefObject<HTMLElement | null>,
  world: LaneWorld,
) {
  const [tip, setTip] = useState<TooltipState>();
  const [isOver, setOver] = useState(false);
  const pointers = useRef(new Map<number, PointerPosition>());
  /** Cancels the pending lookup for the previous tooltip. */
  const cancelTooltip = useRef(() => {});
  const cancelBandLookup = useRef(() => {});
  const gesture = useRef<'still' | 'moves' | 'scrubs'>('still');

  const toLocalPoint = ({ clientX, clientY }: { readonly clientX: number; readonly clientY: number }): Point => {
    const { left, top } = box.current!.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const getAxisPosition = ({ x, y }: Point): number => (diagram?.lanes()?.axis === 'y' ? y : x);
  const untilMicros = () => session.getState().untilMicros;

  useEffect(() => {
    const element = box.current;
    if (element === null || diagram === undefined) return;
    const onWheel = (event: WheelEvent) => {
      // In an embed the wheel scrolls the host page; Ctrl or a pinch still zooms.
      if (window.parent !== window.self && !event.ctrlKey) return;
      event.preventDefault();
      if (diagram.lanes() === undefined) return;
      const { left, top } = element.getBoundingClientRect();
      const isHorizontal = diagram.lanes()!.axis === 'x';
      const along = isHorizontal ? event.clientX - left : event.clientY - top;
      const shown = diagram.window();
      const isPan = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (isPan) {
        const delta = event.shiftKey ? event.deltaY + event.deltaX : event.deltaX;
        diagram.show(
          panWindow(shown, diagram.microsAt(along + delta) - diagram.microsAt(along), session.getState().untilMicros),
        );
      } else {
        const factor = ZOOM_PER_PX ** (event.deltaY * (event.ctrlKey ? 6 : event.deltaMode === 1 ? 16 : 1));
        diagram.show(zoomWindow(shown, factor, diagram.microsAt(along), session.getState().untilMicros));
      }
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [session, diagram, box]);

  const setHovered = (hit: DiagramTarget | undefined, at: Point) => {
    diagram!.setHovered(hit);
    setOver(hit !== undefined);
    cancelTooltip.current();
    if (hit?.kind !== 'entry') return setTip(undefined);
    cancelTooltip.current = diagram!.loadEntries([hit.id], ([entry]) => {
      const text = entry && describeDiagramEntry(session, world, diagram!.getSegments(), entry);
      setTip(text ? { text, at } : undefined);
    });
  };

  const handlers = {
    onPointerDown(event: PointerEvent) {
      if (diagram?.lanes() === undefined || event.button !== 0) return;
      const at = toLocalPoint(event);
      box.current!.setPointerCapture?.(event.pointerId);
      pointers.current.set(event.pointerId, at);
      diagram.setHeld(true);
      if (pointers.current.size > 1) gesture.current = 'moves';
      else gesture.current = isOnAxis(diagram, at) ? 'scrubs' : 'still';
      if (gesture.current === 'scrubs') scrub(at);
      cancelTooltip.current();
      setTip(undefined);
    },
    onPointerMove(event: PointerEvent) {
      if (diagram?.lanes() === undefined) return;
      const at = toLocalPoint(event);
      const before = pointers.current.get(event.pointerId);
      if (before === undefined) {
        if (event.pointerType === 'mouse') setHovered(diagram.hitTest(at, HIT_RADIUS_PX.mouse), at);
        return;
      }
      if (gesture.current === 'still' && Math.abs(at.x - before.x) + Math.abs(at.y - before.y) < DRAG_THRESHOLD_PX)
        return;
      if (gesture.current === 'scrubs') return scrub(at);
      gesture.current = 'moves';
      const others = [...pointers.current].filter(([id]) => id !== event.pointerId).map(([, pointer]) => pointer);
      const [other] = others;
      const window = diagram.window();
      if (other === undefined) {
        const delta = diagram.microsAt(getAxisPosition(before)) - diagram.microsAt(getAxisPosition(at));
        diagram.show(panWindow(window, delta, untilMicros()));
      } else {
        // Pinch zoom: the range between the two fingers stays between them.
        const [fixed, old, now] = [getAxisPosition(other), getAxisPosition(before), getAxisPosition(at)];
        const factor = Math.abs(old - fixed) / Math.max(10, Math.abs(now - fixed));
        diagram.show(zoomWindow(window, factor, diagram.microsAt(fixed), untilMicros()));
      }
      pointers.current.set(event.pointerId, at);
    },
    onPointerUp(event: PointerEvent) {
      const isClick =
        pointers.current.size === 1 && gesture.current === 'still' && pointers.current.has(event.pointerId);
      releasePointer(event);
      if (!isClick || diagram === undefined) return;
      const radius = event.pointerType === 'mouse' ? HIT_RADIUS_PX.mouse : HIT_RADIUS_PX.touch;
      const hit = diagram.hitTest(toLocalPoint(event), radius);
      diagram.setHovered(undefined);
      // A slow lookup must not replace what this click opens.
      cancelBandLookup.current();
      if (hit === undefined) closeWhy();
      else if (hit.kind === 'address') askWhy(session, { kind: 'address', id: hit.address });
      else if (hit.kind === 'noLeader') askWhy(session, { kind: 'noLeader' }, hit.atMicros);
      else if (hit.isMessage) openCard(session, { kind: 'message', id: hit.id });
      else cancelBandLookup.current = openBand(session, diagram, hit.id);
    },
    onPointerCancel: releasePointer,
    onPointerLeave() {
      if (pointers.current.size > 0) return;
      diagram?.setHovered(undefined);
      cancelTooltip.current();
      setTip(undefined);
    },
  };

  function releasePointer({ pointerId }: PointerEvent): void {
    pointers.current.delete(pointerId);
    diagram?.setHeld(pointers.current.size > 0);
  }

  function scrub(at: Point): void {
    const { playing, pause, seek } = session.getState();
    if (playing) pause();
    seek(diagram!.microsAt(getAxisPosition(at)));
  }

  return { tip, isOver, handlers };
}

const panWindow = (window: TimeWindow, byMicros: number, untilMicros: number): TimeWindow =>
  createTimeWindow(window.fromMicros + byMicros, getWindowWidth(window), untilMicros);

function isOnAxis(diagram: DiagramController, { x, y }: Point): boolean {
  const { axis, top, start } = diagram.lanes()!;
  return axis === 'x' ? y < top && x > start : x < top && y > start;
}

/** A candidate's band opens its election, and any other band asks why it began. Returns a function that cancels it. */
function openBand(session: Session, diagram: DiagramController, entryId: number): () => void {
  return diagram.loadEntries([entryId], ([entry]) => {
    const id = entry && findElectionAt(session, entry.address, entry.atMicros);
    if (id === undefined) askWhy(session, { kind: 'entry', id: entryId });
    else openCard(session, { kind: 'election', id });
  });
}
