import { useEffect, useMemo, useReducer, useRef } from 'react';
import { beginWork } from '#common/utils/pendingWork.ts';
import { MICROS_PER_MS } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { createDecisionReader, type Decision } from '#runs/playback/lastDecision.ts';
import { formatDuration } from '../../ui/index.ts';
import { getStepRules } from '../session/steps/stepActions.ts';
import { useStepOnCard, useStepStore } from '../session/steps/stepStore.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import styles from './ProcessCard.module.css';

/** A batch has a sentence for each of its jobs. */
const MAX_SENTENCES = 2;
/** Leaves a frame between two slices of a long search. */
const SEARCH_GAP_MS = 20;
/** Fast playback can outrun a search, which must then stay a small share of the CPU time. */
const PLAYING_SEARCH_GAP_MS = 120;

function describeAge(micros: Micros): string {
  return micros < MICROS_PER_MS ? 'just now' : `${formatDuration(micros - (micros % MICROS_PER_MS))} ago`;
}

/** The process's latest decision up to the playhead. */
export function LastDecision({ address, nowMicros }: { readonly address: Address; readonly nowMicros: Micros }) {
  const session = useSessionStore();
  const read = useMemo(() => createDecisionReader(session, getStepRules(session), address), [session, address]);
  const [, searchOn] = useReducer((count: number) => count + 1, 0);
  const result = read();
  const isSearching = result === 'searching';
  const isPlaying = useSession(({ playing }) => playing);
  const gapMs = isPlaying ? PLAYING_SEARCH_GAP_MS : SEARCH_GAP_MS;
  // During playback, the search may never end.
  useEffect(() => (isSearching && !isPlaying ? beginWork('replay') : undefined), [isSearching, isPlaying]);
  useEffect(() => {
    if (!isSearching) return;
    const timer = setInterval(searchOn, gapMs);
    return () => clearInterval(timer);
  }, [isSearching, gapMs]);

  // A slow device needs several slices to catch up with playback, and the text must not flicker meanwhile.
  const latest = useRef<Decision>(undefined);
  const isCatchingUp = session.getState().playing && (latest.current?.atMicros ?? 0) <= nowMicros;
  if (!isSearching) latest.current = result;
  else if (!isCatchingUp) latest.current = undefined;
  const decision = latest.current;
  const text = decision?.sentences.slice(0, MAX_SENTENCES).join(' ');
  const rest = decision?.sentences.slice(MAX_SENTENCES) ?? [];
  const step = useStepStore(({ shown }) => (text && shown?.text.includes(text) ? shown : undefined));
  useStepOnCard(step !== undefined);
  // A phone's card may end above this section.
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (step) section.current?.scrollIntoView({ block: 'nearest' });
  }, [step]);
  return (
    <section ref={section} className={styles.line} aria-busy={isSearching}>
      <h3>Last decision{decision && <small>{` ${describeAge(nowMicros - decision.atMicros)}`}</small>}</h3>{' '}
      <p>{text ?? (isSearching ? 'Searching the run …' : 'It hasn’t decided anything yet.')}</p>
      {rest.length > 0 && (
        <details>
          <summary>{`And ${rest.length} more`}</summary>
          {rest.join(' ')}
        </details>
      )}
    </section>
  );
}
