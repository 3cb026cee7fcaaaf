import type { CSSProperties } from 'react';
import type { FixView } from '../../../analysis/hindsight/fixView.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { ScenarioEntry } from '../../../simulation/scenarios/types.ts';
import { Button, formatDuration } from '../../../ui/index.ts';
import { useSession } from '../useSession.ts';
import { besideIt } from './besideIt.ts';
import styles from './Hindsight.module.css';
import type { RepairQuery } from './hindsightStore.ts';
import { LateChanges } from './LateChanges.tsx';
import { Sheet } from './Sheet.tsx';
import { actionLike, microsOf, triedWords } from './triedWords.ts';
import type { HindsightProps } from './types.ts';

/** After this share of the run there is no room for words behind a band. */
const LATE = 0.55;

/** A row for each change, with a band for the time in which it helps. A press on a row shows both runs side by side. */
export function Saved({ asked, isSheet, onOpen }: HindsightProps & { readonly asked: RepairQuery }) {
  const { rows, state, run, title, breaksMicros, tried } = asked;
  const world = useSession((session) => session.world);
  const untilMicros = useSession((session) => session.untilMicros);
  const viewMicros = useSession((session) => session.viewMicros);
  const share = (micros: Micros) => Math.min(1, micros / untilMicros);
  const latest = share(Math.max(breaksMicros, ...rows.map((row) => row.untilMicros)));
  const own = tried && triedWords(tried, rows, world);
  return (
    <Sheet
      question={own?.title ?? 'What would have saved it?'}
      status={[own?.sentence, statusWords(asked)].filter(Boolean).join(' ')}
      isBusy={state === 'looking'}
      isSheet={isSheet}
      controls={
        tried && (
          <Button size="small" onClick={tried.again}>
            Try again
          </Button>
        )
      }
      className={latest > LATE && styles.late}
      style={{ '--break': share(breaksMicros), '--latest': latest } as CSSProperties}
    >
      <ul className={styles.broken} aria-label={`${title}, broken at ${formatDuration(breaksMicros)}`}>
        {rows.map((row) => (
          <li key={row.words} className={styles.item}>
            <Row
              row={row}
              share={share}
              own={tried && actionLike(row, tried)}
              onPress={() => onOpen(besideIt(run, row), Math.max(viewMicros, breaksMicros))}
            />
            {row.late && <LateChanges row={row} late={row.late} run={run} share={share} onOpen={onOpen} />}
          </li>
        ))}
      </ul>
    </Sheet>
  );
}

function Row({
  row: { words, when, prices, fromMicros, untilMicros, late },
  share,
  own,
  onPress,
}: {
  readonly row: FixView;
  readonly share: (micros: Micros) => number;
  /** When the person here did the same. */
  readonly own: ScenarioEntry | undefined;
  readonly onPress: () => void;
}) {
  const band = { '--from': share(fromMicros), '--until': share(untilMicros) } as CSSProperties;
  return (
    <button type="button" className={styles.row} title="See both runs side by side" onClick={onPress}>
      <span className={styles.words}>{words}</span>
      <span className={styles.track}>
        <span className={styles.band} style={band} aria-hidden="true" />
        {own && (
          <span className={styles.own} style={{ '--at': share(microsOf(own)) } as CSSProperties}>
            you
          </span>
        )}
        <span className={styles.when}>
          <b>{when}</b>
          {late && <span>{late.when}</span>}
          {prices.length > 0 && <span>{prices.join(' · ')}</span>}
        </span>
      </span>
    </button>
  );
}

function statusWords({ rows, state, title }: RepairQuery): string {
  if (state === 'failed') return 'The search ended with an error. Ask again.';
  if (state === 'looking') return rows.length === 0 ? 'Trying one change after another …' : 'Still trying …';
  if (rows.length === 0) return `None of the changes that we tried would have kept “${title}”.`;
  return `Each of these alone keeps “${title}”. Press one to see both runs.`;
}
