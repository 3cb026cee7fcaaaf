import { type PointerEvent, type RefObject, useEffect, useRef, useState } from 'react';
import type { Session } from '../../../playback/session.ts';
import type { Point } from '../../../scene/parts/box.ts';
import type { LaneWorld } from '../../../scene/spaceTime/laneWorld.ts';
import type { DiagramTarget } from '../../../scene/spaceTime/navigation.ts';
import { createTimeWindow, getWindowWidth, type TimeWindow, zoomWindow } from '../../../scene/spaceTime/timeWindow.ts';
import { askWhy, closeWhy } from '../whyStore.ts';
import type { Sheet } from './sheet.ts';
import { wordsOf } from './words.ts';

/** So near to a line, in pixels, it is meant: by a mouse, by a finger. */
const REACH_PX = { mouse: 8, touch: 16 } as const;
/** A pointer that moves further than this drags. */
const STILL_PX = 5;
/** How much a turn of the wheel zooms. */
const ZOOM_PER_PX = 1.0016;

export type Tip = { readonly words: string; readonly at: Point };

type Held = { x: number; y: number };

/** Mouse and fingers: drag to move, wheel or pinch to zoom, press to ask. On the axis one drags the moment in view. */
export function useGestures(
  session: Session,
  sheet: Sheet | undefined,
  box: RefObject<HTMLElement | null>,
  world: LaneWorld,
) {
  const [tip, setTip] = useState<Tip>();
  const [isOver, setOver] = useState(false);
  const held = useRef(new Map<number, Held>());
  /** Gives up looking for the words of what was pointed at before. */
  const forget = useRef(() => {});
  const way = useRef<'still' | 'moves' | 'scrubs'>('still');

  const placeOf = ({ clientX, clientY }: { readonly clientX: number; readonly clientY: number }): Point => {
    const { left, top } = box.current!.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const alongOf = ({ x, y }: Point): number => (sheet?.lanes()?.axis === 'y' ? y : x);
  const untilMicros = () => session.getState().untilMicros;

  useEffect(() => {
    const element = box.current;
    if (element === null || sheet === undefined) return;
    const onWheel = (event: WheelEvent) => {
      // In an embed the wheel scrolls the host page; Ctrl or a pinch still zooms.
      if (window.parent !== window.self && !event.ctrlKey) return;
      event.preventDefault();
      if (sheet.lanes() === undefined) return;
      const { left, top } = element.getBoundingClientRect();
      const isWide = sheet.lanes()!.axis === 'x';
      const along = isWide ? event.clientX - left : event.clientY - top;
      const shown = sheet.window();
      const isAside = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (isAside) {
        const by = event.shiftKey ? event.deltaY + event.deltaX : event.deltaX;
        sheet.show(moved(shown, sheet.microsAt(along + by) - sheet.microsAt(along), session.getState().untilMicros));
      } else {
        const factor = ZOOM_PER_PX ** (event.deltaY * (event.ctrlKey ? 6 : event.deltaMode === 1 ? 16 : 1));
        sheet.show(zoomWindow(shown, factor, sheet.microsAt(along), session.getState().untilMicros));
      }
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [session, sheet, box]);

  const say = (found: DiagramTarget | undefined, at: Point) => {
    sheet!.point(found);
    setOver(found !== undefined);
    forget.current();
    if (found?.kind !== 'entry') return setTip(undefined);
    forget.current = sheet!.recall([found.id], ([entry]) => {
      const words = entry && wordsOf(session, world, sheet!.told(), entry);
      setTip(words ? { words, at } : undefined);
    });
  };

  const handlers = {
    onPointerDown(event: PointerEvent) {
      if (sheet?.lanes() === undefined || event.button !== 0) return;
      const at = placeOf(event);
      box.current!.setPointerCapture?.(event.pointerId);
      held.current.set(event.pointerId, at);
      sheet.hold(true);
      if (held.current.size > 1) way.current = 'moves';
      else way.current = isOnAxis(sheet, at) ? 'scrubs' : 'still';
      if (way.current === 'scrubs') scrub(at);
      forget.current();
      setTip(undefined);
    },
    onPointerMove(event: PointerEvent) {
      if (sheet?.lanes() === undefined) return;
      const at = placeOf(event);
      const before = held.current.get(event.pointerId);
      if (before === undefined) {
        if (event.pointerType === 'mouse') say(sheet.find(at, REACH_PX.mouse), at);
        return;
      }
      if (way.current === 'still' && Math.abs(at.x - before.x) + Math.abs(at.y - before.y) < STILL_PX) return;
      if (way.current === 'scrubs') return scrub(at);
      way.current = 'moves';
      const others = [...held.current].filter(([id]) => id !== event.pointerId).map(([, one]) => one);
      const [other] = others;
      const window = sheet.window();
      if (other === undefined) {
        const by = sheet.microsAt(alongOf(before)) - sheet.microsAt(alongOf(at));
        sheet.show(moved(window, by, untilMicros()));
      } else {
        // What was between two fingers stays between them.
        const [fixed, old, now] = [alongOf(other), alongOf(before), alongOf(at)];
        const factor = Math.abs(old - fixed) / Math.max(10, Math.abs(now - fixed));
        sheet.show(zoomWindow(window, factor, sheet.microsAt(fixed), untilMicros()));
      }
      held.current.set(event.pointerId, at);
    },
    onPointerUp(event: PointerEvent) {
      const isPress = held.current.size === 1 && way.current === 'still' && held.current.has(event.pointerId);
      letGo(event);
      if (!isPress || sheet === undefined) return;
      const reach = event.pointerType === 'mouse' ? REACH_PX.mouse : REACH_PX.touch;
      const found = sheet.find(placeOf(event), reach);
      sheet.point(undefined);
      if (found === undefined) closeWhy();
      else if (found.kind === 'address') askWhy(session, { kind: 'address', id: found.address });
      else if (found.kind === 'noLeader') askWhy(session, { kind: 'noLeader' }, found.atMicros);
      else askWhy(session, { kind: 'entry', id: found.id });
    },
    onPointerCancel: letGo,
    onPointerLeave() {
      if (held.current.size > 0) return;
      sheet?.point(undefined);
      forget.current();
      setTip(undefined);
    },
  };

  function letGo({ pointerId }: PointerEvent): void {
    held.current.delete(pointerId);
    sheet?.hold(held.current.size > 0);
  }

  function scrub(at: Point): void {
    const { playing, pause, seek } = session.getState();
    if (playing) pause();
    seek(sheet!.microsAt(alongOf(at)));
  }

  return { tip, isOver, handlers };
}

const moved = (window: TimeWindow, byMicros: number, untilMicros: number): TimeWindow =>
  createTimeWindow(window.fromMicros + byMicros, getWindowWidth(window), untilMicros);

function isOnAxis(sheet: Sheet, { x, y }: Point): boolean {
  const { axis, top, start } = sheet.lanes()!;
  return axis === 'x' ? y < top && x > start : x < top && y > start;
}
