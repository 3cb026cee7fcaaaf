import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { layoutTimelineBands, type PlacedBand } from '../../../scene/charts/timelineBands.ts';
import { getTermHue } from '../../../scene/parts/hue.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { cx, formatDuration, VisuallyHidden } from '../../../ui/index.ts';
import { bandsOf, bandWords } from '../bandWords.ts';
import { useSession, useTheSession } from '../useSession.ts';
import { askWhy } from '../whyStore.ts';
import styles from './Bands.module.css';

/** A letter of a band's words takes so much of the page's type at most. */
const LETTER_REM = 0.5;
const PADDING_PX = 12;

/** The run on one line: who led when, what was wrong when, and what was lost. A press on a band tells how it began. */
export function Bands() {
  const session = useTheSession();
  const world = useSession((state) => state.world);
  const frontier = useSession((state) => state.frontier);
  // The last band grows with the run.
  const frontierMicros = useSession((state) => state.frontierMicros);
  const untilMicros = useSession((state) => state.untilMicros);
  const bar = useRef<HTMLDivElement>(null);
  const { widthPx, letterPx } = useMeasures(bar);
  const { leaders, troubles, marks } = layoutTimelineBands(bandsOf(world, frontier), frontierMicros, untilMicros);
  const all = [...leaders, ...troubles, ...marks];
  const sentence = ({ band }: PlacedBand) => bandWords(world, band, frontierMicros);

  usePress(bar, (index) => {
    const placed = all[index]!;
    const { kind, fromMicros, jobId } = placed.band;
    if (kind === 'nobody') askWhy(session, { kind: 'noLeader' }, fromMicros);
    else if (jobId !== undefined) askWhy(session, { kind: 'job', id: jobId });
    else session.getState().lookAt(fromMicros, sentence(placed));
  });

  /** Words stand in a band whole, or not at all. */
  const wordsIn = ({ band, from, freeTo }: PlacedBand) => {
    const room = (freeTo - from) * widthPx - PADDING_PX;
    const texts = band.kind === 'nobody' ? withWhy(band.short) : band.short;
    const words = texts.map((one) => withDisplayNames(world, one)).find((one) => one.length * letterPx <= room);
    return words && <span>{words}</span>;
  };
  const laneCount = Math.max(1, ...troubles.map(({ lane }) => lane + 1));
  const isAlone = leaders.length === 0;
  return (
    <div className={styles.bands}>
      <div ref={bar} className={styles.bar} aria-hidden="true">
        {all.map((placed, k) => {
          const { band, from, to, lane } = placed;
          const isTrouble = troubles.includes(placed);
          const height = isAlone ? 100 / laneCount : 12;
          return (
            <span
              key={`${band.kind} ${band.fromMicros} ${band.words}`}
              data-index={k}
              className={cx(isTrouble && !isAlone ? styles.edge : styles.band, styles[band.kind])}
              style={
                {
                  insetInlineStart: `${(100 * from).toFixed(3)}%`,
                  width: `${(100 * (to - from)).toFixed(3)}%`,
                  ...(isTrouble && { top: 'auto', bottom: `${lane * height}%`, height: `${height}%` }),
                  '--hue': getTermHue(band.term ?? 0),
                } as React.CSSProperties
              }
            >
              {(!isTrouble || (isAlone && laneCount === 1)) && wordsIn(placed)}
            </span>
          );
        })}
      </div>
      <VisuallyHidden>
        <h3>What happened until {formatDuration(Math.round(frontierMicros / 1_000) * 1_000)}</h3>
        <ul>
          {all.map((placed) => (
            <li key={`${placed.band.fromMicros} ${placed.band.words}`}>{sentence(placed)}</li>
          ))}
        </ul>
      </VisuallyHidden>
    </div>
  );
}

/** A stretch without a leader invites the question. */
const withWhy = (short: readonly string[]): readonly string[] => [
  ...short.map((words) => `${words} · why?`),
  'why?',
  '?',
];

/** Further than this between down and up, in pixels, it was a drag. */
const PRESS_PX = 4;
/** A mark is thinner than a finger. */
const NEAR_PX = 6;
const FINGER_PX = 12;
const NARROW = [styles.lost, styles.nobody];

/**
 * The range lies over the bands and takes every press, so that one can drag from anywhere. What is pressed without a drag is
 * looked for below it: the band on top. Where a leader leads for long, only its words are pressed; beside them one goes to the
 * moment that one pressed.
 */
function usePress(bar: React.RefObject<HTMLElement | null>, onPress: (index: number) => void): void {
  const latest = useRef(onPress);
  useEffect(() => {
    latest.current = onPress;
  });
  useEffect(() => {
    const timeline = bar.current?.parentElement?.parentElement;
    if (!timeline) return;
    let downPx = 0;
    const onDown = (event: PointerEvent) => {
      downPx = event.clientX;
    };
    // A finger on a range makes no click.
    const onUp = ({ target, clientX, clientY, pointerType }: PointerEvent) => {
      const nearPx = pointerType === 'touch' ? FINGER_PX : NEAR_PX;
      if (!(target instanceof HTMLInputElement) || Math.abs(clientX - downPx) > PRESS_PX) return;
      const isIn = (element: Element, byPx: number) => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        return clientX >= left - byPx && clientX <= right + byPx && clientY >= top && clientY <= bottom;
      };
      const pressed = [...(bar.current?.children ?? [])].findLast((band) =>
        band.classList.contains(styles.leader!)
          ? isIn(band.firstElementChild ?? band, nearPx) && isIn(band, 0)
          : isIn(band, NARROW.some((name) => band.classList.contains(name!)) ? nearPx : 0),
      );
      // The range's own look at the pressed moment waits for the next picture, too, and comes first.
      if (pressed) requestAnimationFrame(() => latest.current(Number((pressed as HTMLElement).dataset.index)));
    };
    timeline.addEventListener('pointerdown', onDown);
    timeline.addEventListener('pointerup', onUp);
    return () => {
      timeline.removeEventListener('pointerdown', onDown);
      timeline.removeEventListener('pointerup', onUp);
    };
  }, [bar]);
}

/** A projector's larger letters find less room in the same bar. */
function useMeasures(element: React.RefObject<HTMLElement | null>) {
  const [measures, setMeasures] = useState({ widthPx: 900, letterPx: 16 * LETTER_REM });
  useLayoutEffect(() => {
    const measure = () => {
      const widthPx = element.current?.clientWidth ?? 0;
      const remPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) || 16;
      if (widthPx > 0) setMeasures({ widthPx, letterPx: remPx * LETTER_REM });
    };
    measure();
    if (element.current === null || typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(measure);
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return measures;
}
