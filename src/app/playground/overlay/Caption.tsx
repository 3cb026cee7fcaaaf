import { useEffect, useState } from 'react';
import { subscribeThrottled } from '../../../features/panels/sessionThrottle.ts';
import { useSession, useSessionStore } from '../../../features/panels/useSession.ts';
import { askWhy } from '../../../features/panels/whyStore.ts';
import { PAUSED_WHILE_AWAY } from '../../../playback/player.ts';
import type { Session } from '../../../playback/session.ts';
import type { OpenedLink } from '../../../simulation/scenarios/linkFormat.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import { CloseIcon, cx, VisuallyHidden } from '../../../ui/index.ts';
import styles from './Caption.module.css';
import { Narrator } from './narrator.ts';
import type { CaptionLine } from './nextCaption.ts';

export type CaptionProps = {
  readonly link?: OpenedLink | undefined;
  /** The stage shows the picture view. */
  readonly hasPicture?: boolean;
  /** Hides the caption while the remark editor takes its place. */
  readonly isHidden?: boolean;
};

/**
 * Shows one sentence at a time at the bottom of the stage: a notice if there is one (an edit in the past, an automatic
 * pause, a link from another engine version), or else the run's narration.
 */
export function Caption({ link, hasPicture = true, isHidden = false }: CaptionProps) {
  const session = useSessionStore();
  const isPlaying = useSession((state) => state.playing);
  const hasPreviousRun = useSession((state) => state.previousRun !== undefined);
  const notice = useNotice(link);
  const latest = useCaptionLine();
  const watch = useSession(({ scenario }) => scenario.watch);
  // The `watch` hint refers to the picture view, so hide it in the others.
  const line = !hasPicture && latest?.text === watch ? undefined : latest;
  // An announcement about the run replaces any earlier notice.
  useEffect(() => {
    if (line?.isAnnouncement) session.setState({ notice: undefined });
  }, [session, line]);
  const text = notice?.text ?? line?.text;
  const world = useSession((state) => state.world);
  const { play, swapRunA } = session.getState();
  const isEarlier = notice === undefined && line?.isEarlier;
  const about = notice === undefined ? line?.about : undefined;
  const isCompared = useSession(({ scenario }) => scenario.compare !== undefined);
  const canSwapRuns = hasPreviousRun && (notice !== undefined || !isPlaying);
  if (isHidden) return null;
  return (
    // Don't announce every caption while the user steps through a paused run.
    <div
      className={styles.container}
      role="status"
      aria-live={notice || isPlaying || line?.isAnnouncement ? 'polite' : 'off'}
    >
      {(text !== undefined || canSwapRuns) && (
        <div
          key={notice?.text ?? line?.id}
          className={cx(styles.caption, notice && styles.notice, !isPlaying && styles.paused)}
          data-notice={notice && ''}
        >
          {text !== undefined && (
            <p className={styles.text}>
              {notice === undefined && line?.highlightedAddresses && line.highlightedAddresses.length > 0 && (
                <VisuallyHidden>{`About ${line.highlightedAddresses.map((address) => withDisplayNames(world, address)).join(' and ')}: `}</VisuallyHidden>
              )}
              {isEarlier && <span className={styles.earlier}>Earlier: </span>}
              {withNonBreakingHyphens(text)}
            </p>
          )}
          {about !== undefined && (
            <button type="button" className={styles.linkButton} onClick={() => askWhy(session, about)}>
              Why?
            </button>
          )}
          {notice?.text === PAUSED_WHILE_AWAY && (
            <button type="button" className={styles.linkButton} onClick={play}>
              Continue
            </button>
          )}
          {canSwapRuns && (
            <button type="button" className={styles.linkButton} onClick={swapRunA} title="Press it again to come back">
              The other run
            </button>
          )}
          {canSwapRuns && !isCompared && (
            <button type="button" className={styles.linkButton} onClick={() => openBesideRunA(session)}>
              Side by side
            </button>
          )}
          {notice && (
            <button type="button" className={styles.linkButton} aria-label="Close this notice" onClick={notice.close}>
              <CloseIcon />
            </button>
          )}
        </div>
      )}
    </div>
  );
}

/** Uses a non-breaking hyphen in file names. */
const withNonBreakingHyphens = (text: string): string => text.replace(/\b-(?=\d+\.)/g, '\u2011');

/** Opens run A next to the run that replaced it, at the same time. */
function openBesideRunA(session: Session): void {
  const { previousRun, scenario, viewMicros, open } = session.getState();
  if (previousRun !== undefined)
    open(sideBySide(previousRun.scenario, scenario, { first: 'Before', second: 'Now' }), { viewMicros });
}

function useCaptionLine(): CaptionLine | undefined {
  const session = useSessionStore();
  const [line, setLine] = useState<CaptionLine>();
  useEffect(() => {
    const update = () => setLine(narrator.update());
    const narrator = new Narrator(session, update);
    update();
    const unsubscribe = subscribeThrottled(session, update);
    return () => {
      unsubscribe();
      narrator.close();
    };
  }, [session]);
  return line;
}

/** During playback, a notice is dismissed after this time to make way for captions. */
const NOTICE_TIMEOUT_MS = 6_000;

/** Returns the session's notice or else the link's, until it is closed or the user acts. */
function useNotice(link: OpenedLink | undefined) {
  const session = useSessionStore();
  const notice = useSession((state) => state.notice);
  const isPlaying = useSession((state) => state.playing);
  const isAsOpened = useSession((state) => state.scenario === state.opened);
  const [dismissedLink, setDismissedLink] = useState<OpenedLink>();
  useEffect(() => {
    if (!isPlaying || notice === undefined) return;
    const timer = setTimeout(() => session.setState({ notice: undefined }), NOTICE_TIMEOUT_MS);
    return () => clearTimeout(timer);
  }, [session, isPlaying, notice]);
  if (notice !== undefined) return { text: notice, close: () => session.setState({ notice: undefined }) };
  const text = dismissedLink === link || !isAsOpened ? undefined : link?.notice;
  return text === undefined ? undefined : { text, close: () => setDismissedLink(link) };
}
