import type { CSSProperties } from 'react';
import type { FixView, PartialFixView } from '../../../analysis/hindsight/fixView.ts';
import { applyInterventionAt } from '../../../analysis/hindsight/intervention.ts';
import { msToMicros } from '../../../simulation/kernel/time.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { formatDuration } from '../../../ui/index.ts';
import { besideIt } from './besideIt.ts';
import styles from './Hindsight.module.css';
import type { HindsightProps } from './types.ts';

export type LateChangesProps = Pick<HindsightProps, 'onOpen'> & {
  readonly row: FixView;
  readonly late: PartialFixView;
  readonly run: Scenario;
  /** Of the timeline. */
  readonly share: (micros: Micros) => number;
};

/** The fading end of a band. A press shows both runs at their end, with the change at the nearest moment that was tried. */
export function LateChanges({ row, late: { changes }, run, share, onOpen }: LateChangesProps) {
  const from = share(row.untilMicros);
  const until = share(changes.at(-1)!.atMicros);
  const shades = changes.map(({ atMicros, share: saved }) => {
    const place = (share(atMicros) - from) / (until - from);
    return `color-mix(in srgb, var(--shade) ${(100 * saved).toFixed()}%, transparent) ${(100 * place).toFixed(1)}%`;
  });
  const fade = {
    '--from': from,
    '--until': until,
    backgroundImage: `linear-gradient(to right, var(--shade), ${shades.join(', ')})`,
  } as CSSProperties;
  /** Half of the way to the next moment belongs to this one. */
  const endOf = (place: number) =>
    place < 0 ? row.untilMicros : (changes[place]!.atMicros + (changes[place + 1] ?? changes[place]!).atMicros) / 2;
  return (
    <span className={styles.fade} style={fade}>
      {changes.map(({ atMicros, words }, place) => (
        <button
          key={atMicros}
          type="button"
          style={{ flexGrow: endOf(place) - endOf(place - 1) }}
          title={words}
          aria-label={`${row.words}. ${words}`}
          onClick={() => {
            const name = `${row.words}, at ${formatDuration(atMicros)}`;
            const scenario = applyInterventionAt(run, row.change, atMicros);
            onOpen(besideIt(run, { words: name, scenario }), msToMicros(run.untilMs));
          }}
        />
      ))}
    </span>
  );
}
