import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { Button, type ButtonLook } from './Button.tsx';
import { cx } from './cx.ts';
import styles from './Menu.module.css';
import type { Side } from './placement.ts';
import { type Anchor, topLayer, useFloating } from './useFloating.ts';
import { useIsPhone } from './useMediaQuery.ts';
import { VisuallyHidden } from './VisuallyHidden.tsx';

export type MenuItem = {
  readonly id: string;
  readonly label: string;
  readonly icon?: ReactNode;
  /** One short sentence below the label. */
  readonly sentence?: string;
  readonly danger?: boolean;
  /** Why it can't be chosen now. It stays in the list, so that one learns that it exists. */
  readonly disabledBecause?: string;
  /** One of several is on: shown with a mark. */
  readonly checked?: boolean;
  readonly onSelect: () => void;
};

export type MenuProps = {
  /** What the menu is about: "Worker 2". */
  readonly label: string;
  /** Shown above the items as well. */
  readonly showLabel?: boolean;
  readonly items: readonly (MenuItem | 'line')[];
  /** What it must not cover: an element, or a rectangle in the window (a point has no size). */
  readonly anchor: Anchor;
  /** The sides to try, in order; right, left, below, above unless told, and on a phone at the thumb. */
  readonly sides?: readonly Side[];
  /** Called on Esc, on an outside press, and before the chosen item's `onSelect`. */
  readonly onClose: () => void;
};

const BESIDE: readonly Side[] = ['right', 'left', 'below', 'above'];
const UNDER: readonly Side[] = ['below', 'above', 'right', 'left'];

const getRows = (list: HTMLElement | null): HTMLElement[] => [
  ...(list?.querySelectorAll<HTMLElement>('[role^="menuitem"]') ?? []),
];

/** A menu after the ARIA pattern, also as a context menu. It stands beside what it is about; the focus returns when it closes. */
export function Menu({ label, showLabel, items, anchor, sides, onClose }: MenuProps) {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const isAtThumb = useIsPhone() && sides === undefined;
  const giveBackFocus = useFloating(list, anchor, isAtThumb ? 'at the thumb' : (sides ?? BESIDE), onClose);
  const typed = useRef({ text: '', at: 0 });

  useEffect(() => {
    const rows = getRows(list.current);
    const checked = rows.findIndex((row) => row.getAttribute('aria-checked') === 'true');
    // The first row is always visible, so focusing it needs no scrolling (and no layout).
    if (checked > 0) rows[checked]?.focus();
    else rows[0]?.focus({ preventScroll: true });
  }, []);

  const onKeyDown = (event: KeyboardEvent) => {
    const all = getRows(list.current);
    const at = all.indexOf(document.activeElement as HTMLElement);
    const target = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 }[event.key];
    if (target !== undefined) {
      event.preventDefault();
      all[(target + all.length) % all.length]?.focus();
    } else if (event.key === 'Tab') {
      event.preventDefault();
      onClose();
      giveBackFocus();
    } else if (event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey) {
      const fresh = event.timeStamp - typed.current.at > 700;
      typed.current = { text: (fresh ? '' : typed.current.text) + event.key.toLowerCase(), at: event.timeStamp };
      const found = all.find((row) => row.textContent?.trim().toLowerCase().startsWith(typed.current.text));
      found?.focus();
    }
  };

  const choose = (item: MenuItem) => {
    if (item.disabledBecause !== undefined) return;
    onClose();
    giveBackFocus();
    item.onSelect();
  };

  return (
    <div
      ref={list}
      className={cx(styles.menu, isAtThumb && styles.atThumb)}
      popover={topLayer}
      role="menu"
      aria-label={label}
      onKeyDown={onKeyDown}
      onContextMenu={(event) => event.preventDefault()}
    >
      {showLabel && (
        <div className={styles.title} role="presentation">
          {label}
        </div>
      )}
      {items.map((item, index) =>
        item === 'line' ? (
          <hr key={`line-${index}`} className={styles.line} />
        ) : (
          // biome-ignore lint/a11y/useAriaPropsSupportedByRole: aria-checked is set only where the role is menuitemradio
          <button
            key={item.id}
            type="button"
            role={item.checked === undefined ? 'menuitem' : 'menuitemradio'}
            aria-checked={item.checked}
            aria-labelledby={`${id}-${item.id}`}
            aria-describedby={(item.disabledBecause ?? item.sentence) ? `${id}-${item.id}-about` : undefined}
            aria-disabled={item.disabledBecause !== undefined || undefined}
            tabIndex={-1}
            className={cx(styles.item, item.danger && styles.danger)}
            onClick={() => choose(item)}
          >
            <span className={styles.icon}>{item.icon}</span>
            <span className={styles.words}>
              <span id={`${id}-${item.id}`}>{item.label}</span>
              {(item.disabledBecause ?? item.sentence) && (
                <span id={`${id}-${item.id}-about`} className={styles.sentence}>
                  {item.disabledBecause ?? item.sentence}
                </span>
              )}
            </span>
            {item.checked && (
              <span className={styles.mark} aria-hidden="true">
                ●
              </span>
            )}
          </button>
        ),
      )}
    </div>
  );
}

/** A button that opens a menu below itself: one of these items, or one that is made when somebody asks for it. */
export function MenuButton({
  label,
  items = [],
  menu = (given) => <Menu {...given} items={items} />,
  children,
  hideLabel,
  ...look
}: ButtonLook & {
  /** The name of the button and of its menu. */
  readonly label: string;
  readonly items?: MenuProps['items'];
  readonly menu?: (given: Omit<MenuProps, 'items'>) => ReactNode;
  /** What the button shows, and says after the label; the label alone unless told. */
  readonly children?: ReactNode;
  /** Only the icon shows. */
  readonly hideLabel?: boolean;
  readonly className?: string;
}) {
  const [anchor, setAnchor] = useState<HTMLButtonElement>();
  const button = useRef<HTMLButtonElement>(null);
  const open = () => setAnchor(button.current ?? undefined);
  return (
    <>
      <Button
        {...look}
        ref={button}
        aria-label={hideLabel ? label : undefined}
        title={hideLabel ? label : undefined}
        aria-haspopup="menu"
        aria-expanded={anchor !== undefined}
        onClick={() => (anchor ? setAnchor(undefined) : open())}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
          event.preventDefault();
          open();
        }}
      >
        {hideLabel ? undefined : children === undefined ? (
          label
        ) : (
          <>
            <VisuallyHidden>{label}: </VisuallyHidden>
            {children}
          </>
        )}
      </Button>
      {anchor && menu({ label, anchor, sides: UNDER, onClose: () => setAnchor(undefined) })}
    </>
  );
}
