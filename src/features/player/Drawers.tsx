import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { useStore } from 'zustand';
import type { Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { isOwnLessonKey, useLessonPosition } from '../../state/lessonPosition.ts';
import { createIcon } from '../../ui/createIcon.tsx';
import { Button, CheckIcon, cx, isTyping, isUnhandledEscape } from '../../ui/index.ts';
import { useIsPlainWall } from '../lessons/wallContext.ts';
import type { DrawerId, OpenDrawer } from '../panels/drawerStore.ts';
import { type Drawer, EDITOR_DRAWER, getDrawers } from '../panels/drawers.ts';
import { PanelBoundary } from '../panels/PanelBoundary.tsx';
import { SessionContext, useSession } from '../panels/useSession.ts';
import styles from './Drawers.module.css';
import { LessonEditor } from './lazyLesson.ts';

/* These icons are not in `ui`, to keep them out of the front page's chunk. */

const BookIcon = createIcon(
  <path d="M10 5.4C8.4 4 6 3.6 3 3.8v11.4c3-.2 5.4.2 7 1.6 1.6-1.4 4-1.8 7-1.6V3.8c-3-.2-5.4.2-7 1.6Zm0 0v11.4" />,
);
const SlidersIcon = createIcon(
  <>
    <path d="M3 6.4h3.4M10.4 6.4H17M3 13.6h6.6M13.6 13.6H17" />
    <circle cx="8.4" cy="6.4" r="2" />
    <circle cx="11.6" cy="13.6" r="2" />
  </>,
);
const ListIcon = createIcon(<path d="M7.4 5H17M7.4 10H17M7.4 15H17M3.4 5h.6M3.4 10h.6M3.4 15h.6" />);
const ChartIcon = createIcon(<path d="M3.4 3.4v13.2h13.2M6 12.4l3.4-4.2 2.8 2.4L16.4 5" />);
const StackIcon = createIcon(<path d="m10 3 7 3.6-7 3.6-7-3.6ZM3 10l7 3.6 7-3.6M3 13.4 10 17l7-3.6" />);
const PencilIcon = createIcon(<path d="m3.4 16.6.8-3.8 9.4-9.4 3 3-9.4 9.4ZM11.6 5.4l3 3" />);

const ICONS: { readonly [icon in Drawer['icon']]: ReactNode } = {
  book: <BookIcon size={20} />,
  sliders: <SlidersIcon size={20} />,
  lamp: <CheckIcon size={20} />,
  list: <ListIcon size={20} />,
  chart: <ChartIcon size={20} />,
  stack: <StackIcon size={20} />,
  pencil: <PencilIcon size={20} />,
};

export type DrawersProps = {
  readonly isPhone: boolean;
  readonly opened: OpenDrawer | undefined;
  readonly onOpen: (opened: OpenDrawer | undefined) => void;
  /** The run, or both sides of a comparison. A violation in any of them marks the Guarantees button. */
  readonly sessions: readonly [Session, Session?];
  /** Shown above the panels of every drawer. */
  readonly panelsHeader: ReactNode;
  /** Where the drawer opens on a larger screen: in the lesson's panel. */
  readonly slot: HTMLElement | null;
};

const hasViolation = ({ frontier }: SessionState): boolean =>
  frontier.invariants.some(({ verdict }) => verdict.kind === 'broken');

function useIsViolated([first, second = first]: DrawersProps['sessions']): boolean {
  return [useStore(first, hasViolation), useStore(second, hasViolation)].includes(true);
}

/** Opens a phone's sheet: at the guarantees if one is violated, and otherwise at the settings. */
export function ExploreButton({
  sessions,
  onOpen,
  hideLabel = false,
  kind = 'plain',
}: Pick<DrawersProps, 'sessions' | 'onOpen'> & { readonly hideLabel?: boolean; readonly kind?: 'plain' | 'quiet' }) {
  const isViolated = useIsViolated(sessions);
  return (
    <Button
      kind={kind}
      className={cx(styles.explore, isViolated && styles.violated)}
      icon={ICONS.sliders}
      aria-label={isViolated ? 'Explore: a guarantee is violated' : 'Explore'}
      data-explore=""
      onClick={() => onOpen({ drawer: isViolated ? 'promises' : 'what-if' })}
    >
      {hideLabel ? undefined : 'Explore'}
    </Button>
  );
}

/**
 * A rail of buttons that opens one drawer at a time, and whose first button returns to the lesson. On a phone, rail and
 * drawer form a draggable bottom sheet, which `ExploreButton` opens.
 */
export function Drawers({ isPhone, opened, onOpen, sessions, panelsHeader, slot }: DrawersProps) {
  const world = useSession((state) => state.world);
  const hasDesk = useSession((state) => state.hasDesk);
  const isPlainWall = useIsPlainWall();
  const isViolated = useIsViolated(sessions);
  const sheet = useRef<HTMLDivElement>(null);
  const [isExpanded, setExpanded] = useState(false);
  const lessonKey = useLessonPosition()?.key;
  const isAuthor = opened?.drawer === 'editor' || (lessonKey !== undefined && isOwnLessonKey(lessonKey));
  const drawers = [...getDrawers(world), ...(isAuthor ? [EDITOR_DRAWER] : [])];
  const current = drawers.find(({ id }) => id === opened?.drawer);
  const drawer = useRef<HTMLElement>(null);
  const openedByKeyboard = useRef(false);
  const scrollPositions = useRef(new Map<DrawerId, number>());
  const currentId = current?.id;
  useLayoutEffect(() => {
    if (drawer.current && currentId) drawer.current.scrollTop = scrollPositions.current.get(currentId) ?? 0;
  }, [currentId]);
  // A drawer opened with the keyboard takes the focus, and so does the sheet, which covers its button.
  useEffect(() => {
    const isFocusOutside = isPhone && !sheet.current?.contains(document.activeElement);
    if (currentId && (openedByKeyboard.current || isFocusOutside)) drawer.current?.focus({ preventScroll: true });
  }, [currentId, isPhone]);
  const rail = useRef<HTMLElement>(null);
  useSheetDrag(isPhone, rail, sheet, (share, isUp) => {
    setExpanded(isUp && share > 0.6);
    if (!isUp && share < 0.45) onOpen(undefined);
  });
  const content = current && (
    <aside
      key={current.id}
      ref={drawer}
      tabIndex={-1}
      className={styles.drawer}
      aria-label={current.label}
      onScroll={({ currentTarget }) => scrollPositions.current.set(current.id, currentTarget.scrollTop)}
      onKeyDown={(event) => {
        // In a text field, Esc closes the suggestions instead.
        if (!isUnhandledEscape(event) || isTyping(event.target)) return;
        event.preventDefault();
        const entry = rail.current?.querySelector<HTMLElement>('[aria-expanded="true"]');
        flushSync(() => onOpen(undefined));
        (isPhone ? document.querySelector<HTMLElement>('[data-explore]') : entry)?.focus();
      }}
    >
      {current === EDITOR_DRAWER ? (
        // It adds the whole run, whichever side of a comparison is selected.
        <SessionContext value={sessions[0]}>
          <LessonEditor />
        </SessionContext>
      ) : (
        <>
          {panelsHeader}
          <Panels drawer={current} requestedPanelId={opened?.panel} />
        </>
      )}
    </aside>
  );
  return (
    <div
      ref={sheet}
      className={isPhone ? cx(styles.sheet, isExpanded && styles.expanded) : styles.sidebar}
      hidden={(isPhone || hasDesk || isPlainWall) && !current}
    >
      <nav ref={rail} className={styles.rail} aria-label="Drawers">
        {drawers.map(({ id, label, icon }) => {
          const isMarked = id === 'promises' && isViolated;
          return (
            <button
              key={id}
              type="button"
              className={cx(styles.entry, isMarked && styles.violated)}
              aria-expanded={id === (currentId ?? 'lesson')}
              aria-label={isMarked ? `${label}: one is violated` : undefined}
              onClick={({ detail }) => {
                openedByKeyboard.current = detail === 0;
                onOpen(id === currentId || id === 'lesson' ? undefined : { drawer: id });
              }}
            >
              {ICONS[icon]}
              {id === 'lesson' && hasDesk ? 'Controls' : label}
            </button>
          );
        })}
      </nav>
      {isPhone ? content : slot && createPortal(content, slot)}
    </div>
  );
}

/** The requested panel goes first, so that panels that load later can't push it out of view. */
function Panels({
  drawer,
  requestedPanelId,
}: {
  readonly drawer: Drawer;
  readonly requestedPanelId: string | undefined;
}) {
  const requestedPanel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (requestedPanelId !== undefined) requestedPanel.current?.scrollIntoView?.({ block: 'start' });
  }, [requestedPanelId]);
  const panels = drawer.panels.toSorted(
    (a, b) => Number(b.id === requestedPanelId) - Number(a.id === requestedPanelId),
  );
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
 * Lets the user drag the sheet by its rail. `onEnd` gets the sheet's share of the layout's height, and the direction.
 */
function useSheetDrag(
  isEnabled: boolean,
  rail: RefObject<HTMLElement | null>,
  sheet: RefObject<HTMLElement | null>,
  onEnd: (share: number, isUp: boolean) => void,
): void {
  const onEndRef = useRef(onEnd);
  onEndRef.current = onEnd;
  useEffect(() => {
    const [handle, element] = [rail.current, sheet.current];
    if (!isEnabled || handle === null || element === null) return;
    let from: { readonly y: number; readonly heightPx: number } | undefined;
    const controller = new AbortController();
    const on = (type: string, listener: (event: PointerEvent) => void) =>
      handle.addEventListener(type, listener as (event: Event) => void, { signal: controller.signal });
    on('pointerdown', (event) => {
      // Touch captures implicitly. Do the same for a mouse, so that the drag continues outside the rail.
      (event.target as Element).setPointerCapture?.(event.pointerId);
      from = { y: event.clientY, heightPx: element.offsetHeight };
    });
    on('pointermove', (event) => {
      if (from === undefined) return;
      const upPx = from.y - event.clientY;
      if (Math.abs(upPx) < DRAG_THRESHOLD_PX && element.style.height === '') return;
      // This is now a drag: capturing on the rail prevents a click on its button.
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
  }, [isEnabled, rail, sheet]);
}
