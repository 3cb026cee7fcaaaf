import type { ReactNode } from 'react';
import styles from './drawIcon.module.css';

export type IconProps = {
  /** Edge length in em-like pixels; 18 unless told. Grows with the theme's type. */
  readonly size?: number;
  /** A name, where the icon stands alone and means something. Without it the icon is silent. */
  readonly label?: string;
};

/** As in the style sheet. */
const SIZE = 18;

/** A line drawing on a field of 20 × 20 that takes the colour of the words beside it. */
export function icon(drawing: ReactNode) {
  return function Icon({ size = SIZE, label }: IconProps) {
    return (
      <svg
        viewBox="0 0 20 20"
        className={styles.icon}
        style={size === SIZE ? undefined : { width: `${size / 16}rem`, height: `${size / 16}rem` }}
        role={label ? 'img' : undefined}
        aria-label={label}
        aria-hidden={label ? undefined : true}
      >
        {drawing}
      </svg>
    );
  };
}

/** For filled parts. */
export const solid = { fill: 'currentColor', stroke: 'none' } as const;
