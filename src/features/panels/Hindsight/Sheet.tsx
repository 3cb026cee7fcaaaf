import { type CSSProperties, type ReactNode, useLayoutEffect, useRef } from 'react';
import { CloseIcon, cx, IconButton, useEscape } from '../../../ui/index.ts';
import { closeAsked } from './asking.ts';
import styles from './Hindsight.module.css';

export type SheetProps = {
  readonly question: string;
  /** What is known so far, in a sentence. */
  readonly status: string;
  readonly isBusy: boolean;
  /** On a phone the rows stand below one another, with their words above the bands. */
  readonly isSheet: boolean;
  readonly controls?: ReactNode;
  readonly className?: string | false;
  readonly style?: CSSProperties;
  readonly children: ReactNode;
};

/** An answer about the whole run, above the timeline and on its scale. */
export function Sheet({ question, status, isBusy, isSheet, controls, className, style, children }: SheetProps) {
  const sheet = useRef<HTMLElement>(null);
  useEscape(closeAsked);
  useLayoutEffect(() => sheet.current!.focus({ preventScroll: true }), []);
  useTrack(sheet, isSheet);
  return (
    <section
      ref={sheet}
      className={cx(styles.hindsight, isSheet && styles.sheet, className)}
      style={style}
      aria-label={question}
      aria-busy={isBusy}
      tabIndex={-1}
    >
      <header>
        <h2>{question}</h2>
        <p role="status">{status}</p>
        {controls}
        <IconButton label="Close" size="small" icon={<CloseIcon />} onClick={closeAsked} />
      </header>
      {children}
    </section>
  );
}

/** The bands lie above the timeline, moment above moment. */
function useTrack(sheet: { readonly current: HTMLElement | null }, isSheet: boolean): void {
  useLayoutEffect(() => {
    const timeline = document.querySelector('[data-timeline]');
    if (isSheet || timeline === null || typeof ResizeObserver === 'undefined') return;
    const look = () => {
      const [room, track] = [sheet.current!.getBoundingClientRect(), timeline.getBoundingClientRect()];
      sheet.current!.style.setProperty('--track-start', `${track.left - room.left}px`);
      sheet.current!.style.setProperty('--track-width', `${track.width}px`);
    };
    look();
    const observer = new ResizeObserver(look);
    observer.observe(timeline);
    return () => observer.disconnect();
  }, [sheet, isSheet]);
}
