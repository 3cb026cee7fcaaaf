import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Button, type ButtonStyleProps } from './Button.tsx';
import { cx } from './cx.ts';
import floating from './floating.module.css';
import styles from './Popover.module.css';
import type { Anchor } from './placement.ts';
import { DROPDOWN_SIDES, topLayer, useFloating } from './useFloating.ts';

export type PopoverProps = {
  readonly label: string;
  readonly anchor: Anchor;
  readonly onClose: () => void;
  readonly children: ReactNode;
};

/** A small panel next to its anchor. It takes the focus, closes on Esc or an outside click, and restores the focus. */
export function Popover({ label, anchor, onClose, children }: PopoverProps) {
  const panel = useRef<HTMLDivElement>(null);
  useFloating(panel, anchor, DROPDOWN_SIDES, onClose);
  useEffect(() => panel.current?.focus(), []);
  return (
    <div
      ref={panel}
      className={cx(floating.floating, styles.popover)}
      popover={topLayer}
      role="dialog"
      aria-label={label}
      tabIndex={-1}
    >
      {children}
    </div>
  );
}

/** A button that opens a popover below itself. `children` receives a function that closes it. */
export function PopoverButton({
  label,
  title,
  children,
  hideLabel,
  ...buttonProps
}: ButtonStyleProps & {
  readonly label: string;
  /** The popover's accessible name. Defaults to the label. */
  readonly title?: string;
  readonly hideLabel?: boolean;
  readonly children: (close: () => void) => ReactNode;
}) {
  const [anchor, setAnchor] = useState<HTMLButtonElement>();
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    setAnchor(undefined);
    button.current?.focus();
  };
  return (
    <>
      <Button
        {...buttonProps}
        ref={button}
        aria-label={hideLabel ? label : undefined}
        title={hideLabel ? label : undefined}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={() => setAnchor(anchor ? undefined : (button.current ?? undefined))}
      >
        {hideLabel ? undefined : label}
      </Button>
      {anchor && (
        <Popover label={title ?? label} anchor={anchor} onClose={() => setAnchor(undefined)}>
          {children(close)}
        </Popover>
      )}
    </>
  );
}
