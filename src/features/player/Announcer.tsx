import { useEffect, useState } from 'react';
import type { SessionState } from '../../playback/types.ts';
import { formatDuration, VisuallyHidden } from '../../ui/index.ts';
import { StepAnnouncer } from '../panels/Cards/StepAnnouncer.tsx';
import { useStepStore } from '../panels/Cards/stepStore.ts';
import { scrubbing } from '../panels/scrubbing.ts';
import { isMoving, subscribeThrottled } from '../panels/sessionThrottle.ts';
import { useSelectedSession } from '../panels/useSecondSession.ts';
import { useSessionStore } from '../panels/useSession.ts';

/** Minimum interval between announcements during playback. */
const MIN_INTERVAL_MS = 2_000;
/** Debounce for announcements after a pause or a step. */
const DEBOUNCE_MS = 300;

/**
 * Live region for screen readers: at most one sentence every two seconds, and none while the user scrubs the timeline.
 * Every step is announced immediately. In a comparison, it follows the selected side.
 */
export function Announcer() {
  const session = useSelectedSession(useSessionStore());
  const [text, setText] = useState('');
  useEffect(() => {
    let announcedAtMs = Number.NEGATIVE_INFINITY;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const scheduleAnnouncement = (afterMs: number, getText: () => string | undefined) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        const next = scrubbing.isOn() ? undefined : getText();
        if (next === undefined) return;
        announcedAtMs = performance.now();
        setText(next);
      }, afterMs);
    };
    let last = session.getState();
    let violated = getViolatedTitles(last);
    const unsubscribe = subscribeThrottled(session, () => {
      const [before, violatedBefore, state] = [last, violated, session.getState()];
      last = state;
      violated = getViolatedTitles(state);
      const broken = state.playing ? violated.find((title) => !violatedBefore.includes(title)) : undefined;
      if (broken !== undefined) {
        scheduleAnnouncement(Math.max(0, announcedAtMs + MIN_INTERVAL_MS - performance.now()), () =>
          withSideLabel(state, `Violated: ${broken}.`),
        );
      } else if (!isMoving(state) && (isMoving(before) || state.viewMicros !== before.viewMicros)) {
        scheduleAnnouncement(DEBOUNCE_MS, () => summarize(session.getState()));
      }
    });
    return () => {
      clearTimeout(timer);
      setText('');
      unsubscribe();
    };
  }, [session]);
  return (
    <VisuallyHidden>
      <span aria-live="polite">{text}</span>
      <StepAnnouncer />
    </VisuallyHidden>
  );
}

/** Returns the titles of the invariants violated so far. */
const getViolatedTitles = ({ frame }: SessionState): readonly string[] =>
  frame.invariants.filter(({ verdict }) => verdict.kind === 'broken').map(({ title }) => title);

/** Summarizes the paused run. */
function summarize(state: SessionState): string | undefined {
  if (isMoving(state) || useStepStore.getState().shown) return undefined;
  const headline = state.world.headline(state.scenario.headline ?? '', state.frame.metrics);
  const broken = getViolatedTitles(state);
  const ends = state.viewMicros >= state.untilMicros && !state.isPlayground ? ' The run ends here.' : '';
  const violationText = broken.length === 0 ? '' : ` Violated: ${broken.join(', ')}.`;
  return withSideLabel(
    state,
    `At ${formatDuration(state.viewMicros)}: ${headline.replaceAll(' · ', ', ')}.${violationText}${ends}`,
  );
}

const withSideLabel = ({ scenario: { compare }, side }: SessionState, text: string): string =>
  compare === undefined ? text : `${compare[side].label}: ${text}`;
