import { useEffect, useState } from 'react';
import { formatSpokenTime } from '#common/format/spoken.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { VisuallyHidden } from '../../ui/index.ts';
import { StepAnnouncer } from '../cards/StepAnnouncer.tsx';
import { isMoving, subscribeThrottled } from '../session/sessionThrottle.ts';
import { useStepStore } from '../session/steps/stepStore.ts';
import { useSelectedSession } from '../session/useSecondSession.ts';
import { useSessionStore } from '../session/useSession.ts';
import { scrubbing } from '../timeline/scrubbing.ts';
import { getViolations } from './caption/captionSelector.ts';

/** Minimum interval between announcements during playback. */
const MIN_INTERVAL_MS = 2_000;
/** Debounce for announcements after a pause or a step. */
const DEBOUNCE_MS = 300;

/**
 * Live region for screen readers: at most one announcement every two seconds, and none while the user scrubs the timeline.
 * No other region names a violated guarantee, and this one names each once. In a comparison, it follows the selected side.
 */
export function Announcer() {
  const session = useSelectedSession(useSessionStore());
  const [text, setText] = useState('');
  useEffect(() => {
    let announcedAtMs = Number.NEGATIVE_INFINITY;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let last = session.getState();
    let announced = getViolatedTitles(last);

    function announce(): void {
      const state = session.getState();
      if (scrubbing.isOn()) return;
      const violated = getViolatedTitles(state);
      const news = violated.filter((title) => !announced.includes(title));
      const sentences = [...describePosition(state), ...news.map((title) => `The guarantee “${title}” was violated.`)];
      if (sentences.length === 0) return;
      announced = violated;
      announcedAtMs = performance.now();
      const side = state.scenario.compare?.[state.side].label;
      setText([...(side ? [`This is the run “${side}”.`] : []), ...sentences].join(' '));
    }
    function announceAfter(delayMs: number): void {
      clearTimeout(timer);
      timer = setTimeout(announce, delayMs);
    }

    const unsubscribe = subscribeThrottled(session, () => {
      const [before, state] = [last, session.getState()];
      last = state;
      const violated = getViolatedTitles(state);
      // After a rewind, a violation is news again.
      announced = announced.filter((title) => violated.includes(title));
      // Opening another run moves the playhead too, but isn't a pause.
      if (state.opened !== before.opened) return clearTimeout(timer);
      // While a playground plays, its status line announces what goes wrong.
      if (state.playing && !state.isPlayground && violated.length > announced.length)
        announceAfter(announcedAtMs + MIN_INTERVAL_MS - performance.now());
      else if (!isMoving(state) && (isMoving(before) || state.viewMicros !== before.viewMicros))
        announceAfter(DEBOUNCE_MS);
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

const getViolatedTitles = ({ frame }: SessionState) => getViolations(frame).map(({ title }) => title);

/** Says where a paused run stands, unless a step has said so. */
function describePosition(state: SessionState): readonly string[] {
  if (isMoving(state) || useStepStore.getState().shown) return [];
  const hasEnded = state.viewMicros >= state.untilMicros && !state.isPlayground;
  return [`The run ${hasEnded ? 'ended' : 'is paused'} at ${formatSpokenTime(state.viewMicros)}.`];
}
