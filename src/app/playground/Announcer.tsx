import { useEffect, useState } from 'react';
import { scrubbing } from '../../features/panels/scrubbing.ts';
import { isMoving, subscribeThrottled } from '../../features/panels/sessionThrottle.ts';
import { useTheSession } from '../../features/panels/useSession.ts';
import type { SessionState } from '../../playback/types.ts';
import { formatDuration, VisuallyHidden } from '../../ui/index.ts';

/** At most one announcement in this time while it plays. */
const EVERY_MS = 2_000;
/** A pause, a step: said once it is clear that nothing follows at once. */
const SETTLED_MS = 300;

/** Tells screen readers what happens: at most one sentence in two seconds, and nothing while someone drags the timeline. */
export function Announcer() {
  const session = useTheSession();
  const [text, setText] = useState('');
  useEffect(() => {
    let saidAtMs = Number.NEGATIVE_INFINITY;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const sayLater = (afterMs: number, make: () => string | undefined) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        const next = scrubbing.isOn() ? undefined : make();
        if (next === undefined) return;
        saidAtMs = performance.now();
        setText(next);
      }, afterMs);
    };
    let last = session.getState();
    let known = brokenIn(last);
    const stop = subscribeThrottled(session, () => {
      const [before, knownBefore, state] = [last, known, session.getState()];
      last = state;
      known = brokenIn(state);
      const broken = state.playing ? known.find((title) => !knownBefore.includes(title)) : undefined;
      if (broken !== undefined) {
        sayLater(Math.max(0, saidAtMs + EVERY_MS - performance.now()), () => `Broken: ${broken}.`);
      } else if (!isMoving(state) && (isMoving(before) || state.viewMicros !== before.viewMicros)) {
        sayLater(SETTLED_MS, () => summaryOf(session.getState()));
      }
    });
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [session]);
  return (
    <VisuallyHidden>
      <span aria-live="polite">{text}</span>
    </VisuallyHidden>
  );
}

/** The titles of the promises that are broken by now. */
const brokenIn = ({ frame }: SessionState): readonly string[] =>
  frame.promises.filter(({ verdict }) => verdict.kind === 'broken').map(({ title }) => title);

/** Where the run stands, in one sentence. */
function summaryOf(state: SessionState): string | undefined {
  if (isMoving(state)) return undefined;
  const headline = state.world.headline(state.scenario.headline ?? '', state.frame.figures);
  const broken = brokenIn(state);
  const ends = state.viewMicros >= state.untilMicros ? ' The run ends here.' : '';
  const brokenWords = broken.length === 0 ? '' : ` Broken: ${broken.join(', ')}.`;
  return `At ${formatDuration(state.viewMicros)}: ${headline.replaceAll(' · ', ', ')}.${brokenWords}${ends}`;
}
