import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { clamp } from '#common/utils/math.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import { findOtherEnd, type LaneStop, nearestStop, nextStop } from '#engine/scene/spaceTime/navigation.ts';
import { zoomWindow } from '#engine/scene/spaceTime/timeWindow.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { askWhy } from '../../session/askWhy.ts';
import { takeStep } from '../../session/steps/stepping.ts';
import { describeDiagramEntry } from './describeDiagramEntry.ts';
import type { DiagramController } from './diagramController.ts';

const ZOOM_FACTOR = 0.6;

/**
 * Keyboard navigation for the diagram: along a lane, to the adjacent lane, to the other end of a message, and zoom. The
 * playhead follows the cursor.
 */
export function useDiagramKeyboard(session: Session, diagram: DiagramController | undefined, world: LaneWorld) {
  /** A description of the entry under the cursor. */
  const [announcement, setAnnouncement] = useState<string>();
  const cancelLookup = useRef(() => {});
  /** The lane that the cursor was last on. */
  const lane = useRef<Address>(undefined);

  // Clear the cursor when the playhead moves away from it.
  useEffect(
    () =>
      session.subscribe(({ viewMicros }) => {
        const cursor = diagram?.getCursor();
        if (cursor === undefined || cursor.atMicros === viewMicros) return;
        diagram!.setCursor(undefined);
        setAnnouncement(undefined);
      }),
    [session, diagram],
  );

  function moveCursor(to: LaneStop | undefined): void {
    if (to === undefined || diagram === undefined) return;
    const { playing, pause, seek } = session.getState();
    if (playing) pause();
    seek(to.atMicros);
    diagram.setCursor(to);
    lane.current = to.address;
    cancelLookup.current();
    cancelLookup.current = diagram.loadEntries(
      [to.id],
      ([entry]) => entry && setAnnouncement(describeDiagramEntry(session, world, diagram.getSegments(), entry)),
    );
  }

  /** Steps from the frontier to the next event. */
  function stepPastFrontier(): void {
    const { seek, frontierMicros, stepEvent } = session.getState();
    seek(frontierMicros);
    stepEvent(1);
  }

  function handleKey(event: KeyboardEvent): boolean {
    const lanes = diagram?.lanes();
    if (diagram === undefined || lanes === undefined || event.ctrlKey || event.metaKey || event.altKey) return false;
    // With a card open, these keys step, as they do in the other views.
    if (useSidePanel.getState().card && !event.shiftKey && ['ArrowRight', 'ArrowLeft'].includes(event.key)) {
      void takeStep(session, event.key === 'ArrowRight' ? 1 : -1);
      return true;
    }
    const { viewMicros, untilMicros, frontierMicros } = session.getState();
    const segments = diagram.getSegments();
    // A process that has long been down has a lane, but nothing on it to stop at.
    const addresses = lanes.lanes.map(({ address }) => address).filter((address) => nextStop(segments, address, 0, 1));
    const cursor = diagram.getCursor();
    const isHorizontal = lanes.axis === 'x';
    const last = addresses.find((candidate) => candidate === lane.current) ?? addresses[0]!;
    const current = cursor ?? nearestStop(segments, last, viewMicros);
    switch (event.key) {
      case isHorizontal ? 'ArrowRight' : 'ArrowDown':
      case isHorizontal ? 'ArrowLeft' : 'ArrowUp': {
        if (event.shiftKey) return false;
        const isForward = event.key === 'ArrowRight' || event.key === 'ArrowDown';
        const next = cursor === undefined ? current : nextStop(segments, cursor.address, cursor.id, isForward ? 1 : -1);
        const isLatest =
          cursor === undefined
            ? viewMicros >= frontierMicros
            : next === undefined && frontierMicros <= diagram.window().toMicros;
        if (isForward && isLatest) stepPastFrontier();
        else moveCursor(next);
        return true;
      }
      case isHorizontal ? 'ArrowDown' : 'ArrowRight':
      case isHorizontal ? 'ArrowUp' : 'ArrowLeft': {
        const step = event.key === 'ArrowDown' || event.key === 'ArrowRight' ? 1 : -1;
        const index =
          current === undefined ? 0 : addresses.indexOf(current.address) + (cursor === undefined ? 0 : step);
        const next = addresses[clamp(index, 0, addresses.length - 1)]!;
        moveCursor(nearestStop(segments, next, current?.atMicros ?? viewMicros));
        return true;
      }
      case 'Enter':
        if (cursor !== undefined) moveCursor(findOtherEnd(segments, cursor.id));
        return true;
      case 'w':
      case 'W':
        if (cursor === undefined) return false;
        askWhy(session, { kind: 'entry', id: cursor.id });
        return true;
      case '+':
      case '=':
        diagram.animateTo(zoomWindow(diagram.window(), ZOOM_FACTOR, viewMicros, untilMicros));
        return true;
      case '-':
        diagram.animateTo(zoomWindow(diagram.window(), 1 / ZOOM_FACTOR, viewMicros, untilMicros));
        return true;
      case '0':
        diagram.animateTo({ fromMicros: 0, toMicros: untilMicros });
        return true;
      default:
        return false;
    }
  }

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || !handleKey(event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { announcement, onKeyDown };
}
