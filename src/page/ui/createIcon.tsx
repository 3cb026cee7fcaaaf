import type { ReactNode } from 'react';
import styles from './createIcon.module.css';

export type IconProps = {
  /** The size in pixels at a 16 px root font, so it scales with the theme. Defaults to 18. */
  readonly size?: number;
  /** The accessible name of a standalone icon. Without it, the icon is hidden from screen readers. */
  readonly label?: string;
};

/** Must match the style sheet. */
const DEFAULT_SIZE = 18;

/** Creates an icon component from a line drawing in a 20 × 20 view box, in the current text colour. */
export function createIcon(drawing: ReactNode) {
  return function Icon({ size = DEFAULT_SIZE, label }: IconProps) {
    return (
      <svg
        viewBox="0 0 20 20"
        className={styles.icon}
        style={size === DEFAULT_SIZE ? undefined : { width: `${size / 16}rem`, height: `${size / 16}rem` }}
        role={label ? 'img' : undefined}
        aria-label={label}
        aria-hidden={label ? undefined : true}
      >
        {drawing}
      </svg>
    );
  };
}

/** SVG attributes for filled shapes. */
export const solid = { fill: 'currentColor', stroke: 'none' } as const;
