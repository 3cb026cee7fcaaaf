import { type MouseEvent, type PointerEvent, type RefObject, useCallback, useRef, useState } from 'react';
import type { Session } from '../../../playback/session.ts';
import { type HitTarget, hitTest, nodeAt } from '../../../scene/hitTest.ts';
import { getSpritePosition } from '../../../scene/traffic.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import type { Rect } from '../../../ui/index.ts';
import { canTap, tap } from '../actions.ts';
import { isEditingRemark, toggleRemarkTarget } from '../remarkStore.ts';
import { deferPanelUpdates } from '../sessionThrottle.ts';
import { askWhy, isJobLost } from '../whyStore.ts';
import type { Show } from './show.ts';

/** What a menu is open for: a node, its links, one of them, or a message at its place in the window. */
export type WhyQuery =
  | { readonly kind: 'node'; readonly address: Address }
  | { readonly kind: 'links'; readonly address: Address }
  | { readonly kind: 'link'; readonly address: Address; readonly to: Address }
  | { readonly kind: 'message'; readonly id: number; readonly jobId: number | undefined; readonly at: Rect };

/** Half a finger's width, in pixels. */
const REACH_PX = 22;
/** So long a finger rests before it means the menu; browsers for phones do alike. */
const LONG_PRESS_MS = 500;
/** A tap by hand is felt, where the device can. */
const TAP_FELT_MS = 15;
/** A finger that moves further than this scrolls. */
const STILL_PX = 10;

/** Presses on the stage: by mouse, by finger, by a screen reader. */
export function usePressing(session: Session, show: Show, svg: RefObject<SVGSVGElement | null>) {
  const [asked, setAsked] = useState<WhyQuery>();
  const goesOn = useRef(false);
  const isTap = useRef(false);
  const finger = useRef<{ timer: ReturnType<typeof setTimeout>; x: number; y: number; isDone: boolean }>(undefined);

  /** One can only choose from what stands still; afterwards the run goes on. */
  const ask = useCallback(
    (next: WhyQuery) => {
      const { playing, pause } = session.getState();
      if (playing) {
        goesOn.current = true;
        deferPanelUpdates(pause);
      }
      setAsked(next);
    },
    [session],
  );
  const close = useCallback(() => {
    setAsked(undefined);
    if (goesOn.current) session.getState().play();
    goesOn.current = false;
  }, [session]);
  const askNode = useCallback(
    (address: Address) => {
      if (isEditingRemark()) toggleRemarkTarget(address);
      else if (!tap(session, address)) ask({ kind: 'node', address });
    },
    [ask, session],
  );

  const pickedAt = ({ clientX, clientY }: { readonly clientX: number; readonly clientY: number }) => {
    const { left, top } = svg.current!.getBoundingClientRect();
    const at = { x: clientX - left, y: clientY - top };
    return hitTest(show.picture(), session.getState().viewMicros, at, REACH_PX);
  };
  const openFor = (picked: HitTarget | undefined) => {
    if (picked?.kind === 'address') {
      svg.current!.querySelector<SVGGElement>(`[data-address="${picked.id}"]`)?.focus({ preventScroll: true });
      askNode(picked.id);
    } else if (isEditingRemark()) {
      // Nothing else has a name in a remark.
    } else if (picked?.kind === 'message') {
      const traveller = show.picture().travellers.find(({ messageId }) => messageId === picked.id)!;
      const { left, top } = svg.current!.getBoundingClientRect();
      const { x, y } = getSpritePosition(traveller, session.getState().viewMicros)!;
      const at = { left: left + x - REACH_PX / 2, top: top + y - REACH_PX / 2, width: REACH_PX, height: REACH_PX };
      ask({ kind: 'message', id: picked.id, jobId: traveller.jobId, at });
    } else {
      session.getState().select(picked);
      if (picked?.kind === 'item' && isJobLost(session, picked.id)) askWhy(session, { kind: 'job', id: picked.id });
    }
  };
  /** While a person steers the run by hand, the whole stage is theirs: a press means the nearest that can be pressed. */
  const tapAt = ({ clientX, clientY }: PointerEvent): boolean => {
    const nodes = show.picture().nodes.filter(({ address }) => canTap(session, address));
    if (nodes.length === 0) return false;
    const { left, top } = svg.current!.getBoundingClientRect();
    const address = nodeAt(nodes, { x: clientX - left, y: clientY - top }, REACH_PX);
    if (address !== undefined) {
      navigator.vibrate?.(TAP_FELT_MS);
      tap(session, address);
    }
    return true;
  };
  const lift = () => clearTimeout(finger.current?.timer);

  const handlers = {
    onClick(event: MouseEvent) {
      // Keys and screen readers press a node, not a place.
      if (event.detail === 0 || finger.current?.isDone || isTap.current) return;
      const picked = pickedAt(event);
      const isOpen = asked?.kind === 'node' && picked?.kind === 'address' && asked.address === picked.id;
      if (isOpen) close();
      else openFor(picked);
    },
    onContextMenu(event: MouseEvent) {
      if (isTap.current) return event.preventDefault();
      const picked = pickedAt(event);
      if (picked === undefined) return;
      event.preventDefault();
      if (!finger.current?.isDone) openFor(picked);
    },
    onPointerDown(event: PointerEvent) {
      lift();
      finger.current = undefined;
      isTap.current = tapAt(event);
      if (isTap.current) return;
      if (event.pointerType === 'mouse') return;
      const { clientX, clientY } = event;
      const here = {
        x: clientX,
        y: clientY,
        isDone: false,
        timer: setTimeout(() => {
          here.isDone = true;
          openFor(pickedAt({ clientX, clientY }));
        }, LONG_PRESS_MS),
      };
      finger.current = here;
    },
    onPointerMove({ clientX, clientY }: PointerEvent) {
      const { x, y } = finger.current ?? { x: clientX, y: clientY };
      if (Math.abs(clientX - x) + Math.abs(clientY - y) > STILL_PX) lift();
    },
    onPointerUp: lift,
    onPointerCancel: lift,
  };
  return { asked, ask, askNode, close, handlers };
}
