import { useEffect, useState } from 'react';
import { subscribeThrottled } from '../../../features/panels/sessionThrottle.ts';
import { useSession, useTheSession } from '../../../features/panels/useSession.ts';
import { askWhy } from '../../../features/panels/whyStore.ts';
import { PAUSED_WHILE_AWAY } from '../../../playback/player.ts';
import type { Session } from '../../../playback/session.ts';
import type { OpenedLink } from '../../../simulation/scenarios/linkFormat.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import { CloseIcon, cx, VisuallyHidden } from '../../../ui/index.ts';
import styles from './Caption.module.css';
import { Narrator } from './narrator.ts';
import type { Line } from './nextCaption.ts';

export type CaptionProps = {
  readonly link?: OpenedLink | undefined;
  /** The stage shows the system, not all messages. */
  readonly hasPicture?: boolean;
  /** Somebody writes in its place. */
  readonly isAway?: boolean;
};

/**
 * One sentence at a time, in a place of its own at the lower edge of the stage: what just became true of the page (a changed
 * past, a pause while away, a link of another engine), else what happened in the run.
 */
export function Caption({ link, hasPicture = true, isAway = false }: CaptionProps) {
  const session = useTheSession();
  const isPlaying = useSession((state) => state.playing);
  const hasRunA = useSession((state) => state.runA !== undefined);
  const notice = useNotice(link);
  const latest = useLine();
  const watch = useSession(({ scenario }) => scenario.watch);
  // It says what to look at in the picture of the system.
  const line = !hasPicture && latest?.text === watch ? undefined : latest;
  // What came of the run takes the place of what was said before.
  useEffect(() => {
    if (line?.isNews) session.setState({ notice: undefined });
  }, [session, line]);
  const text = notice?.text ?? line?.text;
  const world = useSession((state) => state.world);
  const { play, swapRunA } = session.getState();
  const isEarlier = notice === undefined && line?.isEarlier;
  const about = notice === undefined ? line?.about : undefined;
  const isCompared = useSession(({ scenario }) => scenario.compare !== undefined);
  const hasWayBack = hasRunA && (notice !== undefined || !isPlaying);
  if (isAway) return null;
  return (
    // Whoever looks from moment to moment has not asked to hear each of them.
    <div className={styles.place} role="status" aria-live={notice || isPlaying || line?.isNews ? 'polite' : 'off'}>
      {(text !== undefined || hasWayBack) && (
        <div
          key={notice?.text ?? line?.id}
          className={cx(styles.caption, notice && styles.notice, !isPlaying && styles.still)}
          data-notice={notice && ''}
        >
          {text !== undefined && (
            <p className={styles.text}>
              {notice === undefined && line?.meant && line.meant.length > 0 && (
                <VisuallyHidden>{`About ${line.meant.map((one) => withDisplayNames(world, one)).join(' and ')}: `}</VisuallyHidden>
              )}
              {isEarlier && <span className={styles.earlier}>Earlier: </span>}
              {unbroken(text)}
            </p>
          )}
          {about !== undefined && (
            <button type="button" className={styles.see} onClick={() => askWhy(session, about)}>
              Why?
            </button>
          )}
          {notice?.text === PAUSED_WHILE_AWAY && (
            <button type="button" className={styles.see} onClick={play}>
              Continue
            </button>
          )}
          {hasWayBack && (
            <button type="button" className={styles.see} onClick={swapRunA} title="Press it again to come back">
              The other run
            </button>
          )}
          {hasWayBack && !isCompared && (
            <button type="button" className={styles.see} onClick={() => openBesideRunA(session)}>
              Side by side
            </button>
          )}
          {notice && (
            <button type="button" className={styles.see} aria-label="Close this notice" onClick={notice.close}>
              <CloseIcon />
            </button>
          )}
        </div>
      )}
    </div>
  );
}

/** The name of a file stays on one line. */
const unbroken = (text: string): string => text.replace(/\b-(?=\d+\.)/g, '\u2011');

/** Run A beside the run that took its place, at the same moment. */
function openBesideRunA(session: Session): void {
  const { runA, scenario, viewMicros, open } = session.getState();
  if (runA !== undefined) open(sideBySide(runA.scenario, scenario, { first: 'Before', second: 'Now' }), { viewMicros });
}

function useLine(): Line | undefined {
  const session = useTheSession();
  const [line, setLine] = useState<Line>();
  useEffect(() => {
    const look = () => setLine(narrator.look());
    const narrator = new Narrator(session, look);
    look();
    const leave = subscribeThrottled(session, look);
    return () => {
      leave();
      narrator.close();
    };
  }, [session]);
  return line;
}

/** While the run plays, the sentences of the run need the place again as soon as a notice could be read. */
const READ_MS = 6_000;

/** What the session has to say, else what the link's reader had: until it is closed, or the next action. */
function useNotice(link: OpenedLink | undefined) {
  const session = useTheSession();
  const notice = useSession((state) => state.notice);
  const isPlaying = useSession((state) => state.playing);
  const isAsOpened = useSession((state) => state.scenario === state.opened);
  const [read, setRead] = useState<OpenedLink>();
  useEffect(() => {
    if (!isPlaying || notice === undefined) return;
    const timer = setTimeout(() => session.setState({ notice: undefined }), READ_MS);
    return () => clearTimeout(timer);
  }, [session, isPlaying, notice]);
  if (notice !== undefined) return { text: notice, close: () => session.setState({ notice: undefined }) };
  const text = read === link || !isAsOpened ? undefined : link?.notice;
  return text === undefined ? undefined : { text, close: () => setRead(link) };
}
