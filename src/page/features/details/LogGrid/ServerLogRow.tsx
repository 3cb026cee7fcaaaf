import { type CSSProperties, memo } from 'react';
import { getTermHue } from '#engine/scene/parts/hue.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { DiscardedCell, LogCell, LogColumnRange, LogPlan, LogRow } from '#worlds/raft/picture/logGrid.ts';
import { VisuallyHidden } from '../../../ui/index.ts';
import { describeLogCell, describeReplicationProgress, formatServerRole } from '../../cards/logEntry/descriptions.ts';
import { AddressChip } from '../../session/parts/ItemChip.tsx';
import { COLUMN_REM, getColumnOffsetRem } from './columns.ts';
import styles from './LogGrid.module.css';

/** A position in the grid. */
export type Cell = { readonly row: number; readonly index: number };

type RowProps = {
  readonly world: World;
  readonly plan: LogPlan;
  readonly row: LogRow;
  /** The index of the row in the grid. */
  readonly at: number;
  readonly columns: LogColumnRange;
  readonly isLeader: boolean;
  /** The hovered or focused entry. It is highlighted on every server that has it. */
  readonly activeEntry: { readonly index: number; readonly term: number | undefined } | undefined;
  /** The index of the tab stop, if it is in this row. */
  readonly tabStop: number | undefined;
};

/**
 * One server's row: its name, snapshot, entries and commit index, with the leader's `matchIndex` and `nextIndex` below.
 */
export function ServerLogRow({ world, plan, row, at: rowIndex, columns, isLeader, activeEntry, tabStop }: RowProps) {
  const name = withDisplayNamesCapitalised(world, row.address);
  const left = (index: number) => `${getColumnOffsetRem(index, plan)}rem`;
  const { snapshot, commitIndex, marks } = row;
  const isShown = (index: number) => index >= columns.from - 1 && index <= columns.to + 1;
  const indexes = Array.from({ length: Math.max(0, columns.to - columns.from + 1) }, (_, k) => columns.from + k);
  const cells = new Map(row.cells.map((cell) => [cell.index, cell]));
  const struck = new Map(row.struck.map((cell) => [cell.index, cell]));
  return (
    // biome-ignore lint/a11y/useSemanticElements: a table cannot leave out the columns that are out of sight
    // biome-ignore lint/a11y/useFocusableInteractive: its cells have the focus
    <div role="row" aria-rowindex={rowIndex + 2} className={styles.row} data-status={row.status} data-leader={isLeader}>
      {/* biome-ignore lint/a11y/useSemanticElements: as above */}
      {/* biome-ignore lint/a11y/useFocusableInteractive: its button has the focus */}
      <div role="rowheader" className={styles.head}>
        <AddressChip address={row.address} />
        <span className={styles.role}>
          {isLeader && <span aria-hidden="true">♛ </span>}
          {formatServerRole(row)},{' '}
          <span className={styles.term} style={getHueStyle(row.term)}>{`term ${row.term}`}</span>
        </span>
        {marks !== undefined && <VisuallyHidden>{describeReplicationProgress(row)}</VisuallyHidden>}
      </div>
      <div className={styles.track}>
        {snapshot !== undefined && (
          <div
            aria-hidden="true"
            className={styles.snapshot}
            style={{ ...getHueStyle(snapshot.lastTerm), width: `calc(${left(snapshot.lastIndex + 1)} - 4px)` }}
          >
            <span>{`▣ ${snapshot.lastIndex}`}</span>
          </div>
        )}
        {getTermSpans(row.cells).map(({ term, firstIndex, length }) => (
          <div
            key={term}
            aria-hidden="true"
            className={styles.termSpan}
            style={{ ...getHueStyle(term), left: left(firstIndex), width: `${length * COLUMN_REM}rem` }}
          >
            <span>{`term ${term}`}</span>
          </div>
        ))}
        {indexes.map((index) => {
          const cell = cells.get(index);
          return (
            <Cell
              key={index}
              at={rowIndex}
              index={index}
              left={left(index)}
              cell={cell}
              struck={struck.get(index)}
              description={describeLogCell(row, index, name)}
              isActive={
                activeEntry !== undefined &&
                activeEntry.index === index &&
                cell !== undefined &&
                cell.term === activeEntry.term
              }
              isTabStop={tabStop === index}
            />
          );
        })}
        {commitIndex !== undefined && isShown(commitIndex) && (
          <span className={styles.edge} style={{ left: left(commitIndex + 1) }} aria-hidden="true" />
        )}
        {marks !== undefined && marks.matchIndex >= plan.firstIndex && isShown(marks.matchIndex) && (
          <span className={styles.match} style={{ left: left(marks.matchIndex) }} aria-hidden="true">
            ▲
          </span>
        )}
        {marks !== undefined && isShown(marks.nextIndex) && (
          <span className={styles.next} style={{ left: left(marks.nextIndex) }} aria-hidden="true">
            {marks.mode === 'sendingSnapshot' ? '▣' : marks.mode === 'probing' ? '△?' : '△'}
          </span>
        )}
      </div>
    </div>
  );
}

/** Terms never decrease along a log, so the cells of a term are adjacent. */
const getTermSpans = (cells: readonly LogCell[]) =>
  cells
    .filter(({ term }, i) => term !== cells[i - 1]?.term)
    .map(({ term, index }) => ({ term, firstIndex: index, length: cells.filter((cell) => cell.term === term).length }));

type CellProps = {
  readonly at: number;
  readonly index: number;
  readonly left: string;
  readonly cell: LogCell | undefined;
  /** A discarded entry at this index, shown crossed out. */
  readonly struck: DiscardedCell | undefined;
  readonly description: string;
  readonly isActive: boolean;
  readonly isTabStop: boolean;
};

const Cell = memo(
  function Cell({ at: rowIndex, index, left, cell, struck, description, isActive, isTabStop }: CellProps) {
    return (
      // biome-ignore lint/a11y/useSemanticElements: a table cannot leave out the columns that are out of sight
      <div
        role="gridcell"
        aria-colindex={index + 1}
        aria-label={description}
        tabIndex={isTabStop ? 0 : -1}
        data-row={rowIndex}
        data-index={index}
        data-entry-status={cell?.status}
        data-disk={cell?.isOnDisk}
        data-read={isActive}
        className={styles.cell}
        style={{ left, width: `${COLUMN_REM}rem`, ...(cell === undefined ? {} : getHueStyle(cell.term)) }}
      >
        {cell !== undefined && <span className={styles.entry}>{cell.label}</span>}
        {struck !== undefined && (
          <span
            className={cell === undefined ? styles.struck : styles.struckBehind}
            // Rendered by CSS: the cell's label already includes it, and as text it would merge with the adjacent
            // number.
            data-label={struck.label}
            style={struck.term === undefined ? undefined : getHueStyle(struck.term)}
          />
        )}
      </div>
    );
  },
  // The label covers everything that the cell shows, except its position and focus state.
  (a, b) =>
    a.description === b.description &&
    a.left === b.left &&
    a.isActive === b.isActive &&
    a.isTabStop === b.isTabStop &&
    a.at === b.at,
);

function getHueStyle(term: number): CSSProperties {
  return { '--hue': getTermHue(term) } as CSSProperties;
}
