import { type KeyboardEvent, type RefObject, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { isOwnLessonKey, useLessonPosition } from '../../../state/lessonPosition.ts';
import type { DetailsTabId, OpenDetails } from '../../../state/sidePanel/sidePanel.machine.ts';
import { closeDetails, openDetails } from '../../../state/sidePanel/sidePanel.ts';
import { useAfterPaint } from '../../../ui/afterPaint.ts';
import {
  CloseIcon,
  cx,
  IconButton,
  isTyping,
  isUnhandledEscape,
  useIsPhone,
  VisuallyHidden,
} from '../../../ui/index.ts';
import { TabList } from '../../../ui/TabList.tsx';
import { type DetailsTab, EDITOR_TAB, getDetailsTabs } from '../../details/detailsTabs.ts';
import { leaveDetails, leaveDetailsOnClick } from '../../details/leaveDetails.ts';
import { PanelBoundary } from '../../session/PanelBoundary.tsx';
import { SideSwitch } from '../../session/parts/SideSwitch.tsx';
import { useSelectedSession } from '../../session/useSecondSession.ts';
import { SessionContext, useSession, useSessionStore } from '../../session/useSession.ts';
import { LessonEditor } from '../lazyLesson.ts';
import styles from './Details.module.css';
import { useIsViolated } from './useDetails.ts';

/** They outlast *Details*, which unmounts when it closes. */
const scrollPositions = new WeakMap<Session, { readonly [tab in DetailsTabId]?: number }>();

function closeOnEscape(event: KeyboardEvent): void {
  // In a text field, Esc closes the suggestions instead.
  if (!isUnhandledEscape(event) || isTyping(event.target)) return;
  event.preventDefault();
  leaveDetails();
}

/** On a phone, *Details* is a bottom sheet that can be dragged. */
export default function Details({ opened, isHidden }: { readonly opened: OpenDetails; readonly isHidden?: boolean }) {
  const panelId = useId();
  const session = useSessionStore();
  const selected = useSelectedSession(session);
  const world = useSession((state) => state.world);
  const isPhone = useIsPhone();
  const isViolated = useIsViolated();
  const lessonKey = useLessonPosition()?.key;
  const isAuthor = opened.tab === 'editor' || (lessonKey !== undefined && isOwnLessonKey(lessonKey));
  const hasJobs = useSession((state) =>
    state.world.metrics.every((metric) => metric.hasJobs?.(state.frame.view) ?? true),
  );
  const offered = [
    ...getDetailsTabs(world).filter(({ id }) => hasJobs || id !== 'jobs'),
    ...(isAuthor ? [EDITOR_TAB] : []),
  ];
  const current = offered.find(({ id }) => id === opened.tab) ?? offered.find(({ id }) => id === 'story')!;

  const sheet = useRef<HTMLElement>(null);
  const head = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  // The tabs answer the tap, and the panels follow.
  const isPainted = useAfterPaint();
  useLayoutEffect(() => {
    if (isPainted) content.current!.scrollTop = scrollPositions.get(session)?.[current.id] ?? 0;
  }, [session, current.id, isPainted]);
  const takesFocus = isPhone || opened.takesFocus;
  useEffect(() => {
    if (takesFocus) head.current!.querySelector<HTMLElement>('[aria-selected="true"]')?.focus({ preventScroll: true });
  }, [takesFocus]);
  const [isExpanded, setExpanded] = useState(false);
  useSheetDrag(isPhone, head, sheet, (share, isUp) => {
    setExpanded(isUp && share > 0.5);
    if (!isUp && share < 0.35) closeDetails();
  });

  const tabs = offered.map(({ id, label }) => ({
    id,
    label:
      id === 'promises' && isViolated ? (
        <span className={styles.violated}>
          {label}
          <VisuallyHidden>: at least one is violated</VisuallyHidden>
        </span>
      ) : (
        label
      ),
  }));
  const { side, selectSide } = selected.getState();
  return (
    <aside
      ref={sheet}
      className={cx(styles.details, isPhone && styles.sheet, isExpanded && styles.expanded)}
      aria-label={current.label}
      hidden={isHidden}
      data-details=""
      onKeyDown={closeOnEscape}
    >
      <div ref={head} className={styles.head} data-controls="">
        <TabList
          label="Details"
          panelId={panelId}
          tabs={tabs}
          current={current.id}
          onSelect={(tab) => openDetails({ tab })}
        />
        <IconButton label="Close the details" size="small" icon={<CloseIcon />} onClick={leaveDetailsOnClick} />
      </div>
      <div
        key={current.id}
        ref={content}
        id={panelId}
        role="tabpanel"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll a panel without buttons.
        tabIndex={0}
        aria-labelledby={`${panelId}-${current.id}`}
        className={styles.tab}
        onScroll={({ currentTarget }) =>
          scrollPositions.set(session, { ...scrollPositions.get(session), [current.id]: currentTarget.scrollTop })
        }
      >
        {current === EDITOR_TAB ? (
          <LessonEditor />
        ) : (
          <SessionContext value={selected}>
            <SideSwitch session={session} value={side} onChange={selectSide} />
            {isPainted && <Panels tab={current} requestedPanelId={opened.panel} />}
          </SessionContext>
        )}
      </div>
    </aside>
  );
}

/** The requested panel goes first, so that panels that load later can't push it out of view. */
function Panels({
  tab,
  requestedPanelId,
}: {
  readonly tab: DetailsTab;
  readonly requestedPanelId: string | undefined;
}) {
  const requestedPanel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (requestedPanelId !== undefined) requestedPanel.current?.scrollIntoView?.({ block: 'start' });
  }, [requestedPanelId]);
  const panels = tab.panels.toSorted((a, b) => Number(b.id === requestedPanelId) - Number(a.id === requestedPanelId));
  return panels.map(({ id, label, Panel }) => (
    <div key={id} ref={id === requestedPanelId ? requestedPanel : undefined}>
      <PanelBoundary name={`the panel “${label}”`}>
        <Panel />
      </PanelBoundary>
    </div>
  ));
}

/** Pointer movement below this distance counts as a tap. */
const DRAG_THRESHOLD_PX = 10;

/**
 * Lets the user drag the sheet by its head. `onEnd` gets the sheet's share of the layout's height, and the direction.
 */
function useSheetDrag(
  isEnabled: boolean,
  head: RefObject<HTMLElement | null>,
  sheet: RefObject<HTMLElement | null>,
  onEnd: (share: number, isUp: boolean) => void,
): void {
  const onEndRef = useRef(onEnd);
  onEndRef.current = onEnd;
  useEffect(() => {
    const [handle, element] = [head.current, sheet.current];
    if (!isEnabled || handle === null || element === null) return;
    let from: { readonly y: number; readonly heightPx: number } | undefined;
    const controller = new AbortController();
    const on = (type: string, listener: (event: PointerEvent) => void) =>
      handle.addEventListener(type, listener as (event: Event) => void, { signal: controller.signal });
    on('pointerdown', (event) => {
      // Touch captures implicitly. Do the same for a mouse, so that the drag continues outside the head.
      (event.target as Element).setPointerCapture?.(event.pointerId);
      from = { y: event.clientY, heightPx: element.offsetHeight };
    });
    on('pointermove', (event) => {
      if (from === undefined) return;
      const upPx = from.y - event.clientY;
      if (Math.abs(upPx) < DRAG_THRESHOLD_PX && element.style.height === '') return;
      // This is now a drag: capturing on the head prevents a click on its button.
      handle.setPointerCapture(event.pointerId);
      element.style.height = `${from.heightPx + upPx}px`;
    });
    const onRelease = (event: PointerEvent) => {
      const start = from;
      from = undefined;
      if (start === undefined || element.style.height === '') return;
      // Use the pointer's position, because the sheet's height may lag behind it.
      const share = (start.heightPx + start.y - event.clientY) / (element.offsetParent?.clientHeight || 1);
      element.style.height = '';
      if (event.type === 'pointerup') onEndRef.current(share, event.clientY < start.y);
    };
    on('pointerup', onRelease);
    on('pointercancel', onRelease);
    return () => controller.abort();
  }, [isEnabled, head, sheet]);
}
