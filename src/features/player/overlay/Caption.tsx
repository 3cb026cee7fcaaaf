import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { getComparison } from '../../../playback/comparison.ts';
import { PAUSED_WHILE_AWAY } from '../../../playback/player.ts';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import { DAY_MS } from '../../../simulation/scenarios/commands.ts';
import type { OpenedLink } from '../../../simulation/scenarios/linkFormat.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import type { SideName } from '../../../simulation/scenarios/types.ts';
import { describeUnusedSettings } from '../../../simulation/scenarios/unusedSettings.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { CloseIcon, cx, VisuallyHidden } from '../../../ui/index.ts';
import { useIsPlainWall } from '../../lessons/wallContext.ts';
import { ensurePlaying } from '../../panels/actions.ts';
import { highlightStore } from '../../panels/highlightStore.ts';
import { getSideSession, getSoleSide } from '../../panels/sides.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';
import { askWhy } from '../../panels/whyStore.ts';
import styles from './Caption.module.css';
import { type CaptionLine, createCaptionSelector } from './captionSelector.ts';
import { CaptionTrack } from './captionTrack.ts';
import { DeskCaptionTrack } from './deskCaptionTrack.ts';

/** A screen reader queues what it is given, and would fall behind. So captions that follow sooner are only shown. */
const MIN_SPOKEN_INTERVAL_MS = 3_000;

export type CaptionProps = {
  readonly link?: OpenedLink | undefined;
  /** A lesson may pick a setting because it has no effect, and then explains that itself. */
  readonly isInLesson?: boolean;
  /** The stage shows the picture view. */
  readonly hasPicture?: boolean;
  /** Hides the caption while the remark editor takes its place. */
  readonly isHidden?: boolean;
  /** False while the layout has room for notices only. */
  readonly showsNarration?: boolean;
  /** False if the page's primary button resumes a run that has stopped by itself. */
  readonly canResume?: boolean;
};

/**
 * Shows one sentence at a time at the bottom of the stage: a notice if there is one (an edit in the past, an automatic
 * pause, a link from another engine version), or else the run's narration.
 */
export function Caption({
  link,
  isInLesson = false,
  hasPicture = true,
  isHidden = false,
  showsNarration = true,
  canResume = true,
}: CaptionProps) {
  const session = useSessionStore();
  const isPlaying = useSession((state) => state.playing);
  const hasPreviousRun = useSession((state) => state.previousRun !== undefined);
  const notice = useNotice(link, isInLesson);
  const soleSide = useSession(getSoleSide);
  // With both sides shown, *Why?* is offered only for the first.
  const narrated = getSideSession(session, soleSide ?? 'first');
  const latest = useCaptionLine(showsNarration, soleSide);
  const watch = useSession(({ scenario }) => scenario.watch);
  // The `watch` hint refers to the picture view, so hide it in the others.
  const line = !hasPicture && latest?.text === watch ? undefined : latest;
  // An announcement about the run replaces any earlier notice.
  useEffect(() => {
    if (line?.isAnnouncement) session.setState({ notice: undefined });
  }, [session, line]);
  const { isFollowing } = useFollowing();
  const hasDesk = useSession((state) => state.hasDesk);
  const hasEnded = useSession((state) => !state.playing && state.viewMicros >= state.untilMicros) && !hasDesk;
  const canContinue = useSession(hasStoppedByItself) && !hasDesk && !isFollowing && (canResume || hasEnded);
  const text = notice?.text ?? line?.text ?? (hasEnded ? 'The run ends here.' : undefined);
  const world = useSession((state) => state.world);
  const { pause, swapRunA } = session.getState();
  const pauseUnlessFollowing = () => isFollowing || pause();
  const isEarlier = notice === undefined && line?.isEarlier;
  const hasLinks = !useIsPlainWall();
  const about = hasLinks && notice === undefined ? line?.about : undefined;
  const isCompared = useSession(({ scenario }) => scenario.compare !== undefined);
  const canSwapRuns = hasLinks && hasPreviousRun && (notice !== undefined || (!isPlaying && !hasDesk));
  useHighlight(showsNarration && !isHidden && !hasDesk && notice === undefined ? line?.text : undefined);
  if (isHidden) return null;
  return (
    <div className={styles.container} role="status" aria-live={notice || line?.isSpoken ? 'polite' : 'off'}>
      {(text !== undefined || canSwapRuns) && (
        <div
          key={notice?.text ?? line?.id}
          className={cx(styles.caption, notice && styles.notice)}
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
          {about !== undefined && hasDesk && (
            // It asks on the press: the run must not pause for anything less than the question.
            <button
              type="button"
              className={styles.linkButton}
              onPointerDown={() => askWhy(narrated, about)}
              onClick={({ detail }) => detail === 0 && askWhy(narrated, about)}
            >
              Why?
            </button>
          )}
          {about !== undefined && !hasDesk && (
            <button
              type="button"
              className={styles.linkButton}
              // Pause first, or the next caption could take the button away before it is clicked.
              onPointerDown={({ currentTarget, pointerId }) => {
                // Pausing may move the button.
                currentTarget.setPointerCapture?.(pointerId);
                pauseUnlessFollowing();
              }}
              onFocus={pauseUnlessFollowing}
              onClick={() => askWhy(narrated, about)}
            >
              Why?
            </button>
          )}
          {canContinue && (
            <button type="button" className={styles.continue} onClick={() => ensurePlaying(session)}>
              {hasEnded ? 'Run longer' : 'Continue'}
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

/** Has the stage highlight what a caption mentions. A layout effect, so that both are painted in the same frame. */
function useHighlight(caption: string | undefined): void {
  useLayoutEffect(() => highlightStore.setState({ caption }), [caption]);
  useLayoutEffect(() => () => highlightStore.setState({ caption: undefined }), []);
}

/** Uses a non-breaking hyphen in file names. */
const withNonBreakingHyphens = (text: string): string => text.replace(/\b-(?=\d+\.)/g, '\u2011');

/** Opens run A next to the run that replaced it, at the same time. */
function openBesideRunA(session: Session): void {
  const { previousRun, scenario, viewMicros, open } = session.getState();
  if (previousRun !== undefined)
    open(sideBySide(previousRun.scenario, scenario, { first: 'Before', second: 'Now' }), {
      viewMicros,
      selectedSide: 'second',
      showsBoth: true,
    });
}

/** The sentence for the moment in view. It isn't throttled, so that it changes in the same frame as the picture. */
function useCaptionLine(
  showsNarration: boolean,
  soleSide: SideName | undefined,
): (CaptionLine & { readonly isSpoken: boolean }) | undefined {
  const session = useSessionStore();
  const [line, setLine] = useState<CaptionLine & { readonly isSpoken: boolean }>();
  // A run under the desk has no slowdowns, so it is narrated only for captions that are shown.
  const needsNarration = useSession(({ hasDesk }) => showsNarration || !hasDesk);
  useEffect(() => {
    const track = new CaptionTrack(session, soleSide);
    const deskTrack = needsNarration ? new DeskCaptionTrack(session.getState().scenario, () => update()) : undefined;
    const select = createCaptionSelector(getNarratedState(session, soleSide));
    let shown: CaptionLine | undefined;
    let spokenAtMs = Number.NEGATIVE_INFINITY;
    const update = () => {
      const caption = (session.getState().hasDesk ? deskTrack : track)?.at(session.getState());
      const state = getNarratedState(session, soleSide);
      const next = select(state, caption);
      if (next?.id === shown?.id && next?.text === shown?.text) return;
      shown = next;
      if (next === undefined) return setLine(undefined);
      const nowMs = performance.now();
      const isSpoken = next.isAnnouncement || (state.playing && nowMs - spokenAtMs >= MIN_SPOKEN_INTERVAL_MS);
      if (isSpoken) spokenAtMs = nowMs;
      setLine({ ...next, isSpoken });
    };
    setLine(undefined);
    update();
    // Unlike the session, it also reports when the second side of a comparison has caught up.
    const unsubscribe = getComparison(session).playable.subscribe(update);
    return () => {
      unsubscribe();
      track.close();
      deskTrack?.close();
    };
  }, [session, needsNarration, soleSide]);
  return line;
}

/** The page's playback state, with the events of the side that the captions are about. */
function getNarratedState(session: Session, soleSide: SideName | undefined) {
  if (soleSide !== 'second') return session.getState();
  const { side, frame, frontier, marks, queryEventLog } = getSideSession(session, soleSide).getState();
  return { ...session.getState(), side, frame, frontier, marks, queryEventLog };
}

/** Whether playback stands still at a stop, after an absence, or at the end of a run that can be extended. */
function hasStoppedByItself({ playing, stoppedBecause, notice, scenario, viewMicros, untilMicros }: SessionState) {
  if (playing) return false;
  if (viewMicros >= untilMicros) return scenario.untilMs < DAY_MS;
  return stoppedBecause !== undefined || notice === PAUSED_WHILE_AWAY;
}

/** During playback, a notice is dismissed after this time to make way for captions. */
const NOTICE_TIMEOUT_MS = 6_000;

/** Returns the session's notice or else the link's, until it is closed or the user acts. */
function useNotice(link: OpenedLink | undefined, isInLesson: boolean) {
  const session = useSessionStore();
  const notice = useSession((state) => state.notice);
  const isPlaying = useSession((state) => state.playing);
  const isAsOpened = useSession((state) => state.scenario === state.opened);
  const world = useSession((state) => state.world);
  const unused = useMemo(
    () => (!isInLesson && link?.scenario.world === world.id ? describeUnusedSettings(link.scenario, world) : undefined),
    [isInLesson, link, world],
  );
  const [dismissedLink, setDismissedLink] = useState<OpenedLink>();
  useEffect(() => {
    if (!isPlaying) return;
    const dismiss = () => (notice === undefined ? setDismissedLink(link) : session.setState({ notice: undefined }));
    const timer = setTimeout(dismiss, NOTICE_TIMEOUT_MS);
    return () => clearTimeout(timer);
  }, [session, isPlaying, notice, link]);
  if (notice !== undefined) return { text: notice, close: () => session.setState({ notice: undefined }) };
  const text = dismissedLink === link || !isAsOpened ? undefined : (link?.notice ?? unused);
  return text === undefined ? undefined : { text, close: () => setDismissedLink(link) };
}
