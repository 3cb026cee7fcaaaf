import type { ReactNode } from 'react';
import styles from './Dock.module.css';
import { StepButtons } from './StepButtons.tsx';
import { PlayButton, UndoButton } from './Transport.tsx';

type DockProps = {
  /** Keeps its room, but shows nothing. */
  readonly isEmpty?: boolean;
  readonly children?: ReactNode;
};

/** A phone's last row, with `children` before *Undo*. Its own buttons have the same places on every page. */
export function Dock({ isEmpty, children }: DockProps) {
  if (isEmpty) return <div className={styles.dock} />;
  return (
    <section className={styles.dock} aria-label="Playback" data-time-row="">
      <PlayButton kind="plain" showsLabel />
      <StepButtons showsLabel />
      <div className={styles.extras}>{children}</div>
      <UndoButton showsLabel />
    </section>
  );
}
