import { type CSSProperties, type ReactNode, type Ref, useImperativeHandle, useRef } from 'react';
import { SkipLink } from '../../../ui/SkipLink.tsx';
import { useOverflowMark } from './MoreBelow.tsx';
import styles from './PlayerLayout.module.css';
import { useFontScale } from './useFontScale.ts';

type Slot = 'bar' | 'tools' | 'stage' | 'readout' | 'time' | 'panel';

type PlayerLayoutProps = { readonly [slot in Slot]: ReactNode } & {
  /** A phone's last row. */
  readonly dock?: ReactNode;
  readonly ref?: Ref<HTMLDivElement>;
  /** The style sheets size the slots by these. */
  readonly attributes: { readonly [name: `data-${string}`]: string | undefined };
  /** Dialogs and sheets, which must be inside the element that goes full screen. */
  readonly children?: ReactNode;
};

/** A playground's first fault button, or else the panel's first control. */
function findFirstControl(panel: HTMLElement): HTMLElement | undefined {
  const controls = panel.querySelectorAll<HTMLElement>('button:enabled, input:enabled, a[href]');
  const shown = [...controls].filter((control) => control.offsetParent !== null && !control.closest('[inert]'));
  return shown.find((control) => control.matches('[data-mode="playground"] [data-controls] button')) ?? shown[0];
}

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
  dock,
  children,
}: PlayerLayoutProps) {
  const root = useRef<HTMLDivElement>(null);
  useImperativeHandle(ref, () => root.current!, []);
  useOverflowMark(root, attributes['data-screen'] === 'phone' && attributes['data-mode'] === 'build');
  const panelSlot = useRef<HTMLDivElement>(null);
  return (
    <div ref={root} className={styles.layout} style={{ '--unit': useFontScale() } as CSSProperties} {...attributes}>
      <SkipLink findTarget={() => findFirstControl(panelSlot.current!)}>Skip to the controls</SkipLink>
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
        <div ref={panelSlot} className={styles.panel}>
          {panel}
        </div>
        {dock}
      </div>
      {children}
    </div>
  );
}
