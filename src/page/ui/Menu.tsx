import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { Button, type ButtonStyleProps } from './Button.tsx';
import { cx } from './cx.ts';
import floating from './floating.module.css';
import styles from './Menu.module.css';
import type { Anchor, AnchorSide } from './placement.ts';
import { DROPDOWN_SIDES, topLayer, useFloating } from './useFloating.ts';
import { useIsPhone } from './useMediaQuery.ts';
import { VisuallyHidden } from './VisuallyHidden.tsx';

export type MenuItem = {
  readonly id: string;
  readonly label: string;
  readonly icon?: ReactNode;
  /** The label's language, if a user wrote it. */
  readonly lang?: string | undefined;
  /** One short sentence below the label. */
  readonly sentence?: string;
  /** It kills a process. */
  readonly danger?: boolean;
  /** Why the item is disabled. It stays in the list, so that users can discover it. */
  readonly disabledReason?: string;
  /** Makes it a radio item, with a mark when checked. */
  readonly checked?: boolean;
  readonly onSelect: () => void;
};

export type MenuProps = {
  /** The menu's accessible name, such as "Worker 2". */
  readonly label: string;
  /** Also shows the label above the items. */
  readonly showLabel?: boolean;
  readonly items: readonly (MenuItem | 'line')[];
  /** The menu opens next to it, and never covers it. */
  readonly anchor: Anchor;
  /** The sides to try, in order. Defaults to right, left, bottom, top; on a phone, to docking at the screen's edge. */
  readonly sides?: readonly AnchorSide[];
  /** Called on Esc, on an outside click, and before the chosen item's `onSelect`. */
  readonly onClose: () => void;
};

const CONTEXT_MENU_SIDES: readonly AnchorSide[] = ['right', 'left', 'bottom', 'top'];

const getRows = (list: HTMLElement | null): HTMLElement[] => [
  ...(list?.querySelectorAll<HTMLElement>('[role^="menuitem"]') ?? []),
];

/**
 * A menu or context menu that follows the ARIA menu pattern. It opens next to its anchor, and restores the focus on
 * close.
 */
export function Menu({ label, showLabel, items, anchor, sides, onClose }: MenuProps) {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const isDocked = useIsPhone() && sides === undefined;
  const restoreFocus = useFloating(list, anchor, isDocked ? 'docked' : (sides ?? CONTEXT_MENU_SIDES), onClose);
  const typeahead = useRef({ text: '', at: 0 });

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
      restoreFocus();
    } else if (event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey) {
      const isExpired = event.timeStamp - typeahead.current.at > 700;
      typeahead.current = {
        text: (isExpired ? '' : typeahead.current.text) + event.key.toLowerCase(),
        at: event.timeStamp,
      };
      const found = all.find((row) => row.textContent?.trim().toLowerCase().startsWith(typeahead.current.text));
      found?.focus();
    }
  };

  const choose = (item: MenuItem) => {
    if (item.disabledReason !== undefined) return;
    onClose();
    restoreFocus();
    item.onSelect();
  };

  return (
    <div
      ref={list}
      className={cx(floating.floating, styles.menu, isDocked && styles.docked)}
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
          <hr key={`line-${index}`} className={styles.separator} />
        ) : (
          <div key={item.id} className={cx(styles.item, item.danger && styles.danger)}>
            <span className={styles.icon}>{item.icon}</span>
            <span className={styles.text}>
              {/* biome-ignore lint/a11y/useAriaPropsSupportedByRole: aria-checked is set only where the role is menuitemradio */}
              <button
                type="button"
                role={item.checked === undefined ? 'menuitem' : 'menuitemradio'}
                aria-checked={item.checked}
                aria-describedby={(item.disabledReason ?? item.sentence) ? `${id}-${item.id}-about` : undefined}
                aria-disabled={item.disabledReason !== undefined || undefined}
                tabIndex={-1}
                dir="auto"
                lang={item.lang}
                onClick={() => choose(item)}
              >
                {item.label}
              </button>
              {(item.disabledReason ?? item.sentence) && (
                <span id={`${id}-${item.id}-about`} className={styles.description}>
                  {item.disabledReason ?? item.sentence}
                </span>
              )}
            </span>
            {item.checked && (
              <span className={styles.mark} aria-hidden="true">
                ●
              </span>
            )}
          </div>
        ),
      )}
    </div>
  );
}

/** A button that opens a menu below itself, either from `items` or rendered on demand by `menu`. */
export function MenuButton({
  label,
  items = [],
  menu = (menuProps) => <Menu {...menuProps} items={items} />,
  children,
  hideLabel,
  ...buttonProps
}: ButtonStyleProps & {
  /** The name of the button and of its menu. */
  readonly label: string;
  readonly items?: MenuProps['items'];
  readonly menu?: (menuProps: Omit<MenuProps, 'items'>) => ReactNode;
  /** The visible content, which screen readers announce after the label. Defaults to the label. */
  readonly children?: ReactNode;
  /** Replaces the whole name, for content that already includes the label. */
  readonly 'aria-label'?: string;
  /** Shows only the icon. */
  readonly hideLabel?: boolean;
  readonly className?: string;
}) {
  const [anchor, setAnchor] = useState<HTMLButtonElement>();
  const button = useRef<HTMLButtonElement>(null);
  const open = () => setAnchor(button.current ?? undefined);
  return (
    <>
      <Button
        {...buttonProps}
        ref={button}
        aria-label={hideLabel ? label : buttonProps['aria-label']}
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
      {anchor && menu({ label, anchor, sides: DROPDOWN_SIDES, onClose: () => setAnchor(undefined) })}
    </>
  );
}
