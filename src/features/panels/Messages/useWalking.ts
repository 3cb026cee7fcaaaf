import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { Session } from '../../../playback/session.ts';
import type { LaneWorld } from '../../../scene/spaceTime/laneWorld.ts';
import { findOtherEnd, type LaneStop, nearestStop, nextStop } from '../../../scene/spaceTime/navigation.ts';
import { zoomWindow } from '../../../scene/spaceTime/timeWindow.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import { askWhy } from '../whyStore.ts';
import type { Sheet } from './sheet.ts';
import { wordsOf } from './words.ts';

const ZOOM = 0.6;

/**
 * Keys: along a lane from entry to entry, to the lane beside it, to the other end of a message; closer, wider, everything. The
 * moment in view goes along.
 */
export function useWalking(session: Session, sheet: Sheet | undefined, world: LaneWorld) {
  /** The entry on which one stands, in words. */
  const [said, setSaid] = useState<string>();
  const forget = useRef(() => {});
  /** Where one walked last. */
  const lane = useRef<Address>(undefined);

  // Playing, or looking elsewhere, leaves the stop.
  useEffect(
    () =>
      session.subscribe(({ viewMicros }) => {
        const stop = sheet?.stop();
        if (stop === undefined || stop.atMicros === viewMicros) return;
        sheet!.stand(undefined);
        setSaid(undefined);
      }),
    [session, sheet],
  );

  function go(to: LaneStop | undefined): void {
    if (to === undefined || sheet === undefined) return;
    const { playing, pause, seek } = session.getState();
    if (playing) pause();
    seek(to.atMicros);
    sheet.stand(to);
    lane.current = to.address;
    forget.current();
    forget.current = sheet.recall([to.id], ([entry]) => entry && setSaid(wordsOf(session, world, sheet.told(), entry)));
  }

  /** From the latest moment of the run to its next event, as in the picture. */
  function runOn(): void {
    const { seek, frontierMicros, stepEvent } = session.getState();
    seek(frontierMicros);
    stepEvent(1);
  }

  function walk(event: KeyboardEvent): boolean {
    const lanes = sheet?.lanes();
    if (sheet === undefined || lanes === undefined || event.ctrlKey || event.metaKey || event.altKey) return false;
    const { viewMicros, untilMicros, frontierMicros } = session.getState();
    const addresses = lanes.lanes.map(({ address }) => address);
    const told = sheet.told();
    const stop = sheet.stop();
    const isWide = lanes.axis === 'x';
    const last = addresses.find((one) => one === lane.current) ?? addresses[0]!;
    const here = stop ?? nearestStop(told, last, viewMicros);
    switch (event.key) {
      case isWide ? 'ArrowRight' : 'ArrowDown':
      case isWide ? 'ArrowLeft' : 'ArrowUp': {
        if (event.shiftKey) return false;
        const isForward = event.key === 'ArrowRight' || event.key === 'ArrowDown';
        const next = stop === undefined ? here : nextStop(told, stop.address, stop.id, isForward ? 1 : -1);
        const isLatest =
          stop === undefined
            ? viewMicros >= frontierMicros
            : next === undefined && frontierMicros <= sheet.window().toMicros;
        if (isForward && isLatest) runOn();
        else go(next);
        return true;
      }
      case isWide ? 'ArrowDown' : 'ArrowRight':
      case isWide ? 'ArrowUp' : 'ArrowLeft': {
        const by = event.key === 'ArrowDown' || event.key === 'ArrowRight' ? 1 : -1;
        const place = here === undefined ? 0 : addresses.indexOf(here.address) + (stop === undefined ? 0 : by);
        const next = addresses[Math.max(0, Math.min(addresses.length - 1, place))]!;
        go(nearestStop(told, next, here?.atMicros ?? viewMicros));
        return true;
      }
      case 'Enter':
        if (stop !== undefined) go(findOtherEnd(told, stop.id));
        return true;
      case 'w':
      case 'W':
        if (stop === undefined) return false;
        askWhy(session, { kind: 'entry', id: stop.id });
        return true;
      case '+':
      case '=':
        sheet.goTo(zoomWindow(sheet.window(), ZOOM, viewMicros, untilMicros));
        return true;
      case '-':
        sheet.goTo(zoomWindow(sheet.window(), 1 / ZOOM, viewMicros, untilMicros));
        return true;
      case '0':
        sheet.goTo({ fromMicros: 0, toMicros: untilMicros });
        return true;
      default:
        return false;
    }
  }

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || !walk(event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { said, onKeyDown };
}
