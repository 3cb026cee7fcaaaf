import { useEffect, useLayoutEffect, useState } from 'react';
import { splitBySide } from '#engine/narration/comparison.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { PAUSED_WHILE_AWAY } from '#runs/playback/frameLoop.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { subscribeDeferred } from '../../../state/paintFirst.ts';
import { useWhyQuery } from '../../../state/sidePanel/sidePanel.ts';
import { Button, cx, VisuallyHidden } from '../../../ui/index.ts';
import { Label } from '../../../ui/Label.tsx';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { ensurePlaying } from '../../session/actions.ts';
import { askWhy } from '../../session/askWhy.ts';
import { highlightStore } from '../../session/highlightStore.ts';
import { getSideSession, getSoleSide } from '../../session/sides.ts';
import { useStepStore } from '../../session/steps/stepStore.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import styles from './Caption.module.css';
import { type CaptionLine, createCaptionSelector } from './captionSelector.ts';
import { CaptionTrack } from './captionTrack.ts';
import { PlaygroundCaptionTrack } from './playgroundCaptionTrack.ts';

/** A screen reader queues what it is given, and would fall behind. So captions that follow sooner are only shown. */
const MIN_SPOKEN_INTERVAL_MS = 3_000;
/** On a phone, two lines of the normal font hold this many characters. */
const MAX_LARGE_LENGTH = 80;

export type CaptionProps = {
  /** An instruction, which takes the narration's place. */
  readonly hint?: string | undefined;
  /** False if the page has the scenario's “Watch …” hint elsewhere, or lacks the picture that it is about. */
  readonly showsWatch?: boolean;
  readonly isHidden?: boolean;
  /** No primary button resumes a run that has stopped by itself, so the caption offers that. */
  readonly canResume?: boolean;
  /** A playground's status line is on the page. It has the only *Why?*, and no caption talks over the answer. */
  readonly hasScoreboard?: boolean;
};

/** The run's narration, one sentence at a time. */
export function Caption(props: CaptionProps) {
  const { hint, showsWatch = true, isHidden = false, canResume = false, hasScoreboard = false } = props;
  const session = useSessionStore();
  const soleSide = useSession(getSoleSide);
  const narrated = useCaptionLine(!isHidden && hint === undefined, soleSide);
  const stepText = useStepStore(({ shown }) => shown?.text);
  const hasRemark = useSession((state) => Boolean(state.stoppedBecause ?? state.notice));
  const showsStep = stepText !== undefined && !hasRemark;
  // `StepAnnouncer` speaks the steps, because not every layout has a caption.
  const latest: typeof narrated = showsStep ? { id: 'step', text: stepText, atMicros: 0, isSpoken: false } : narrated;
  const watch = useSession(({ scenario }) => scenario.watch);
  // An announcement about the run replaces any earlier notice.
  useEffect(() => {
    if (latest?.isAnnouncement) session.setState({ notice: undefined });
  }, [session, latest]);
  const isPlayground = useSession((state) => state.isPlayground);
  // A playground's instruction can last, so it gives way to what the user has asked for.
  const showsHint = hint !== undefined && !showsStep && !(isPlayground && latest?.isAnnouncement);
  const isOverAnswer = useWhyQuery() !== undefined && hasScoreboard && !latest?.isAnnouncement;
  const isOnCard = useStepStore((state) => state.isOnCard) && showsStep;
  const line =
    isHidden || isOnCard || showsHint || isOverAnswer || (!showsWatch && latest?.text === watch) ? undefined : latest;
  const { isFollowing } = useFollowing();
  const hasEnded = useSession((state) => !state.playing && state.viewMicros >= state.untilMicros) && !isPlayground;
  const canContinue = useSession(hasStoppedByItself) && !isPlayground && !isFollowing && (canResume || hasEnded);
  const text = showsHint ? hint : (line?.text ?? (hasEnded ? 'The run ends here.' : undefined));
  const world = useSession((state) => state.world);
  const names = line?.highlightedAddresses?.map((address) => withDisplayNames(world, address)) ?? [];
  const hasLinks = !useIsPlainProjector() && !hasScoreboard;
  const authoredText = useAuthoredText(line?.id === 'stop' ? 'stops' : 'watch');
  const isAuthored = line?.id === 'stop' || text === watch;
  useHighlight(isPlayground ? undefined : line?.text);
  if (isHidden) return null;
  return (
    <div className={styles.caption} role="status" aria-live={line?.isSpoken ? 'polite' : 'off'} data-caption="">
      {text !== undefined && (
        <p
          key={line?.id}
          className={cx(
            styles.text,
            showsHint && styles.muted,
            showsStep && styles.step,
            text.length > MAX_LARGE_LENGTH && styles.long,
          )}
        >
          {names.length > 0 && <VisuallyHidden>{`About ${names.join(' and ')}: `}</VisuallyHidden>}
          {isAuthored ? (
            <span {...authoredText}>
              <CaptionText text={text} />
            </span>
          ) : (
            <CaptionText text={text} />
          )}
        </p>
      )}
      {/* With both sides shown, *Why?* is offered only for the first. */}
      {hasLinks && line?.about && <WhyButton about={line.about} side={soleSide ?? 'first'} />}
      {canContinue && !showsHint && (
        <Button kind="plain" data-continue="" onClick={() => ensurePlaying(session)}>
          {hasEnded ? 'Run longer' : 'Continue'}
        </Button>
      )}
    </div>
  );
}

function CaptionText({ text }: { readonly text: string }) {
  const sides = useSession(({ scenario }) => scenario.compare);
  if (sides === undefined) return withNonBreakingHyphens(text);
  return splitBySide(text, sides).map((part, index) => (
    <span key={index}>
      {part.label && (
        <>
          <Label>{part.label}</Label>{' '}
        </>
      )}
      {withNonBreakingHyphens(part.text)}
    </span>
  ));
}

/** It acts on the press, because the next caption could take the button away before the click. */
function WhyButton({ about, side }: { readonly about: WhySubject; readonly side: SideName }) {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const { isPlayground, autoPause } = session.getState();
  const ask = () => askWhy(getSideSession(session, side), about);
  // A playground must not pause for anything less than the question.
  const hold = () => isFollowing || isPlayground || autoPause();
  return (
    <Button
      kind="plain"
      onFocus={hold}
      onPointerDown={({ currentTarget, pointerId }) => {
        // Pausing may move the button.
        currentTarget.setPointerCapture?.(pointerId);
        if (isPlayground) ask();
        else hold();
      }}
      onClick={({ detail }) => (detail === 0 || !isPlayground) && ask()}
    >
      Why?
    </Button>
  );
}

/** Has the stage highlight what a caption mentions. A layout effect, so that both are painted in the same frame. */
function useHighlight(caption: string | undefined): void {
  useLayoutEffect(() => highlightStore.setState({ caption }), [caption]);
  useLayoutEffect(() => () => highlightStore.setState({ caption: undefined }), []);
}

/** Uses a non-breaking hyphen in file names. */
const withNonBreakingHyphens = (text: string): string => text.replace(/\b-(?=\d+\.)/g, '\u2011');

/** The sentence for the moment in view. It isn't throttled, so that it changes in the same frame as the picture. */
function useCaptionLine(
  showsNarration: boolean,
  soleSide: SideName | undefined,
): (CaptionLine & { readonly isSpoken: boolean }) | undefined {
  const session = useSessionStore();
  const [line, setLine] = useState<CaptionLine & { readonly isSpoken: boolean }>();
  // A playground has no slowdowns, so it is narrated only for captions that are shown.
  const needsNarration = useSession(({ isPlayground }) => showsNarration || !isPlayground);
  useEffect(() => {
    const track = new CaptionTrack(session, soleSide);
    const playgroundTrack = needsNarration
      ? new PlaygroundCaptionTrack(session.getState().scenario, () => update())
      : undefined;
    const select = createCaptionSelector(getNarratedState(session, soleSide));
    let shown: CaptionLine | undefined;
    let spokenAtMs = Number.NEGATIVE_INFINITY;
    const update = () => {
      const caption = (session.getState().isPlayground ? playgroundTrack : track)?.at(session.getState());
      const state = getNarratedState(session, soleSide);
      const next = select(state, caption);
      if (next?.id === shown?.id && next?.text === shown?.text) return;
      shown = next;
      if (next === undefined) return setLine(undefined);
      const nowMs = performance.now();
      const isDue = state.playing && nowMs - spokenAtMs >= MIN_SPOKEN_INTERVAL_MS;
      // `Announcer` speaks the violations.
      const isSpoken = next.isAnnouncement || (isDue && next.about?.kind !== 'promise');
      if (isSpoken) spokenAtMs = nowMs;
      setLine({ ...next, isSpoken });
    };
    setLine(undefined);
    update();
    // Unlike the session, it also reports when the second side of a comparison has caught up.
    const unsubscribe = subscribeDeferred(session, update, getComparison(session).playable);
    return () => {
      unsubscribe();
      track.close();
      playgroundTrack?.close();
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
