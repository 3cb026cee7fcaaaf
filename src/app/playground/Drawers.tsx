import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { OpenDrawer } from '../../features/panels/drawerStore.ts';
import { type Drawer, drawersOf } from '../../features/panels/drawers.ts';
import { PanelBoundary } from '../../features/panels/PanelBoundary.tsx';
import type { DrawerId } from '../../features/panels/registry.tsx';
import { useSession } from '../../features/panels/useSession.ts';
import { CheckIcon, cx, isFreeEscape, isTyping } from '../../ui/index.ts';
import styles from './Drawers.module.css';
import { BookIcon, ChartIcon, ListIcon, SlidersIcon, StackIcon } from './drawerIcons.tsx';

const ICONS: { readonly [icon in Drawer['icon']]: ReactNode } = {
  book: <BookIcon size={20} />,
  sliders: <SlidersIcon size={20} />,
  lamp: <CheckIcon size={20} />,
  list: <ListIcon size={20} />,
  chart: <ChartIcon size={20} />,
  stack: <StackIcon size={20} />,
};

export type DrawersProps = {
  readonly isPhone: boolean;
  readonly opened: OpenDrawer | undefined;
  readonly onOpen: (opened: OpenDrawer | undefined) => void;
  readonly lesson: ReactNode;
  /** Hears where on a phone the question has its line: in the row of the sheet, while that is down. */
  readonly onLine: (line: HTMLElement | null) => void;
};

/** All that is asked for: a rail that opens one drawer at a time. On a phone the two are a sheet that one pulls up. */
export function Drawers({ isPhone, opened, onOpen, lesson, onLine }: DrawersProps) {
  const world = useSession((state) => state.world);
  const isBroken = useSession((state) => state.frontier.promises.some(({ verdict }) => verdict.kind === 'broken'));
  const sheet = useRef<HTMLDivElement>(null);
  const [isWhole, setWhole] = useState(false);
  const drawers = drawersOf(world);
  const current = drawers.find(({ id }) => id === opened?.drawer);
  const drawer = useRef<HTMLElement>(null);
  const more = useRef<HTMLButtonElement>(null);
  const isByKey = useRef(false);
  // Where one was reading: on a phone the lesson goes away for each run that it opens.
  const places = useRef(new Map<DrawerId, number>());
  const currentId = current?.id;
  useLayoutEffect(() => {
    if (drawer.current && currentId) drawer.current.scrollTop = places.current.get(currentId) ?? 0;
  }, [currentId]);
  // Opened by a key, it is where the keys go on; Esc closes it and goes back to the rail.
  useEffect(() => {
    if (currentId && isByKey.current) drawer.current?.focus({ preventScroll: true });
  }, [currentId]);
  const rail = useRef<HTMLElement>(null);
  usePull(isPhone, rail, sheet, (share, isUp) => {
    setWhole(isUp && share > 0.6);
    if (!isUp && share < 0.45) onOpen(undefined);
    else if (opened === undefined) onOpen({ drawer: 'lesson' });
  });
  return (
    <div
      ref={sheet}
      className={isPhone ? cx(styles.sheet, current && (isWhole ? styles.whole : styles.half)) : styles.beside}
    >
      <nav ref={rail} className={styles.rail} aria-label="Drawers">
        {isPhone && (
          <>
            {!current && <div ref={onLine} className={styles.line} />}
            <button
              ref={more}
              type="button"
              // Hidden, not removed: removing the focused button would force a layout.
              hidden={current !== undefined}
              className={cx(styles.entry, styles.more, isBroken && styles.red)}
              aria-label={isBroken ? 'More: a promise is broken' : undefined}
              onClick={({ detail }) => {
                isByKey.current = detail === 0;
                onOpen({ drawer: isBroken ? 'promises' : 'lesson' });
              }}
            >
              <ListIcon size={20} />
              More
            </button>
          </>
        )}
        {drawers.map(({ id, label, icon }) => {
          const isRed = id === 'promises' && isBroken;
          return (
            <button
              key={id}
              type="button"
              className={cx(styles.entry, isRed && styles.red)}
              aria-expanded={id === current?.id}
              aria-label={isRed ? `${label}: one is broken` : undefined}
              onClick={({ detail }) => {
                isByKey.current = detail === 0;
                onOpen(id === current?.id ? undefined : { drawer: id });
              }}
            >
              {ICONS[icon]}
              {label}
            </button>
          );
        })}
      </nav>
      {current && (
        <aside
          key={current.id}
          ref={drawer}
          tabIndex={-1}
          className={styles.drawer}
          aria-label={current.label}
          onScroll={({ currentTarget }) => places.current.set(current.id, currentTarget.scrollTop)}
          onKeyDown={(event) => {
            // In a text, Esc closes suggestions.
            if (!isFreeEscape(event) || isTyping(event.target)) return;
            event.preventDefault();
            const entry = sheet.current?.querySelector<HTMLElement>('nav [aria-expanded="true"]');
            flushSync(() => onOpen(undefined));
            // On a phone the entries may be behind *More* again. What is hidden takes no focus.
            more.current?.focus();
            entry?.focus();
          }}
        >
          {current.id === 'lesson' ? lesson : <Panels drawer={current} asked={opened?.panel} />}
        </aside>
      )}
    </div>
  );
}

/** The panel that was asked for stands first: those that are still loading can't push it away. */
function Panels({ drawer, asked }: { readonly drawer: Drawer; readonly asked: string | undefined }) {
  const wanted = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (asked !== undefined) wanted.current?.scrollIntoView?.({ block: 'start' });
  }, [asked]);
  const panels = drawer.panels.toSorted((a, b) => Number(b.id === asked) - Number(a.id === asked));
  return panels.map(({ id, label, Panel }) => (
    <div key={id} ref={id === asked ? wanted : undefined}>
      <PanelBoundary name={`the panel “${label}”`}>
        <Panel />
      </PanelBoundary>
    </div>
  ));
}

/** A finger moves less than this while it taps, in pixels. */
const TAP_PX = 10;

/**
 * Lets a finger pull the sheet by its rail, and says at the end which share of the room it has and which way it went. It listens
 * to the element itself: the question's line stands there too, but is no part of it for React.
 */
function usePull(
  isOn: boolean,
  rail: RefObject<HTMLElement | null>,
  sheet: RefObject<HTMLElement | null>,
  onEnd: (share: number, isUp: boolean) => void,
): void {
  const end = useRef(onEnd);
  end.current = onEnd;
  useEffect(() => {
    const [handle, element] = [rail.current, sheet.current];
    if (!isOn || handle === null || element === null) return;
    let from: { readonly y: number; readonly heightPx: number } | undefined;
    const listening = new AbortController();
    const on = (type: string, hear: (event: PointerEvent) => void) =>
      handle.addEventListener(type, hear as (event: Event) => void, { signal: listening.signal });
    on('pointerdown', (event) => {
      // As a finger is by itself: a mouse that leaves the rail at once still pulls.
      (event.target as Element).setPointerCapture?.(event.pointerId);
      from = { y: event.clientY, heightPx: element.offsetHeight };
    });
    on('pointermove', (event) => {
      if (from === undefined) return;
      const upPx = from.y - event.clientY;
      if (Math.abs(upPx) < TAP_PX && element.style.height === '') return;
      // The press is a pull from here on, and no longer one at an entry of the rail.
      handle.setPointerCapture(event.pointerId);
      element.style.height = `${from.heightPx + upPx}px`;
    });
    const letGo = (event: PointerEvent) => {
      const start = from;
      from = undefined;
      if (start === undefined || element.style.height === '') return;
      // Where the finger left it: the sheet itself may still be on its way there.
      const share = (start.heightPx + start.y - event.clientY) / (element.offsetParent?.clientHeight || 1);
      element.style.height = '';
      if (event.type === 'pointerup') end.current(share, event.clientY < start.y);
    };
    on('pointerup', letGo);
    on('pointercancel', letGo);
    return () => listening.abort();
  }, [isOn, rail, sheet]);
}
