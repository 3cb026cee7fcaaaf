import type { CSSProperties, ReactNode, Ref } from 'react';
import styles from './PlayerLayout.module.css';
import { useFontScale } from './useFontScale.ts';

type Slot = 'bar' | 'tools' | 'stage' | 'readout' | 'time' | 'panel';

type PlayerLayoutProps = { readonly [slot in Slot]: ReactNode } & {
  readonly ref?: Ref<HTMLDivElement>;
  /** The style sheets size the slots by these. */
  readonly attributes: { readonly [name: `data-${string}`]: string | undefined };
  /** Dialogs and sheets, which must be inside the element that goes full screen. */
  readonly children?: ReactNode;
};

/** The one frame of every run. The slots never unmount, so the stage keeps its state when the mode changes. */
export function PlayerLayout({
  ref,
  attributes,
  bar,
  tools,
  stage,
  readout,
  time,
  panel,
  children,
}: PlayerLayoutProps) {
  return (
    <div ref={ref} className={styles.layout} style={{ '--unit': useFontScale() } as CSSProperties} {...attributes}>
      <header className={styles.bar}>{bar}</header>
      <div className={styles.run}>
        <div className={styles.tools}>{tools}</div>
        <div className={styles.stage}>{stage}</div>
      </div>
      <div className={styles.side}>
        <div className={styles.readout}>{readout}</div>
        <div className={styles.time} data-time-row="">
          {time}
        </div>
        <div className={styles.panel}>{panel}</div>
      </div>
      {children}
    </div>
  );
}
