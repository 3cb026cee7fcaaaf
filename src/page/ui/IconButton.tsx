import type { ComponentProps, ReactNode } from 'react';
import styles from './Button.module.css';
import type { ButtonStyleProps } from './Button.tsx';
import { cx } from './cx.ts';

type IconButtonProps = Omit<ComponentProps<'button'>, 'children'> &
  ButtonStyleProps & {
    /** Its accessible name and tooltip. */
    readonly label: string;
    readonly icon: ReactNode;
    /** Its shortcut, if any. */
    readonly keys?: string;
    readonly showsLabel?: boolean | undefined;
  };

export function IconButton({
  label,
  icon,
  keys,
  showsLabel,
  kind = 'plain',
  size = 'normal',
  pressed,
  className,
  ...rest
}: IconButtonProps) {
  return (
    <button
      type="button"
      aria-label={label}
      aria-pressed={pressed}
      aria-keyshortcuts={keys}
      title={keys ? `${label} (${keys})` : label}
      {...rest}
      className={cx(styles.button, styles.icon, styles[kind], styles[size], className)}
    >
      {icon}
      {showsLabel && label}
    </button>
  );
}
