import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { closeRunAnalysis } from '../../../state/sidePanel/sidePanel.ts';
import { CloseIcon, cx, IconButton, useEscape } from '../../../ui/index.ts';
import styles from './FaultSweep.module.css';

export type FaultSweepContainerProps = {
  /** The results so far. Screen readers announce it, which they wouldn't inside an `aria-busy` region. */
  readonly status: string;
  /** The phone layout: a bottom sheet, with each label above its band. */
  readonly isSheet: boolean;
  readonly controls: ReactNode;
  readonly children: ReactNode;
};

/** The fault sweep's frame. It is above the timeline and uses the same scale. */
export function FaultSweepContainer({ status, isSheet, controls, children }: FaultSweepContainerProps) {
  const sheet = useRef<HTMLElement>(null);
  useEscape(closeRunAnalysis);
  useLayoutEffect(() => sheet.current!.focus({ preventScroll: true }), []);
  useTimelineAlignment(sheet, isSheet);
  return (
    <section ref={sheet} className={cx(styles.sweep, isSheet && styles.sheet)} aria-label="Fault sweep" tabIndex={-1}>
      <header>
        <h2>Fault sweep</h2>
        <p role="status">{status}</p>
        {controls}
        <IconButton label="Close" size="small" icon={<CloseIcon />} onClick={closeRunAnalysis} />
      </header>
      {children}
    </section>
  );
}

/** Aligns the bands horizontally with the timeline. */
function useTimelineAlignment(sheet: { readonly current: HTMLElement | null }, isSheet: boolean): void {
  useLayoutEffect(() => {
    const timeline = document.querySelector('[data-timeline]');
    if (isSheet || timeline === null || typeof ResizeObserver === 'undefined') return;
    const align = () => {
      const [bounds, track] = [sheet.current!.getBoundingClientRect(), timeline.getBoundingClientRect()];
      sheet.current!.style.setProperty('--track-start', `${track.left - bounds.left}px`);
      sheet.current!.style.setProperty('--track-width', `${track.width}px`);
    };
    align();
    const observer = new ResizeObserver(align);
    observer.observe(timeline);
    return () => observer.disconnect();
  }, [sheet, isSheet]);
}
