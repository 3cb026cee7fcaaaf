import { type MouseEvent, type ReactNode, useState } from 'react';
import { formatCounted } from '#common/format/format.ts';
import type { Cell, Column, FixTable, Row } from '#runs/stories/table/fixTable.ts';
import { describeSkipped } from '#runs/stories/table/tableText.ts';
import { Button, VisuallyHidden } from '../../ui/index.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { DraftProgress } from '../session/analysis/DraftProgress.tsx';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import styles from './FixTableView.module.css';

type Props = {
  readonly table: FixTable;
  /** Wraps a row's label. A press anywhere in the row goes to an element in it that has `data-watch`. */
  renderLabel(row: Row, label: ReactNode): ReactNode;
  /** Below a row's figures and its note. */
  renderBelow?(row: Row): ReactNode;
};

const SIGNS = { better: '✓', worse: '✗' } as const;

function forwardPress({ currentTarget, target }: MouseEvent): void {
  const isHandled = (target as Element).closest('a, button') !== null || !getSelection()?.isCollapsed;
  if (!isHandled) currentTarget.querySelector<HTMLElement>('[data-watch]')?.click();
}

/** The table of fixes. Where it's narrow, it has only its main columns until the reader asks for the rest. */
export function FixTableView({ table: { columns, rows, skipped }, renderLabel, renderBelow }: Props) {
  const [isExpanded, setExpanded] = useState(false);
  const extraCount = columns.filter(({ isMain }) => !isMain).length;
  const hasMarks = rows.some(({ cells }) => cells.some(({ mark }) => mark));
  return (
    <div className={styles.frame} data-expanded={isExpanded || undefined} data-fix-table="">
      <div className={styles.scroller}>
        <table>
          <thead>
            <tr>
              <th scope="col">
                <VisuallyHidden>Replay</VisuallyHidden>
              </th>
              {columns.map(({ outcomeId, label, isMain }) => (
                <th key={outcomeId} scope="col" data-extra={!isMain || undefined}>
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          {rows.map((row) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the row's label is the control that a keyboard reaches.
            <tbody key={row.id} data-row={row.kind} data-fix-id={row.fixId} onClick={forwardPress}>
              <tr>
                <th scope="row">{renderLabel(row, keepNumbersAttached(row.label))}</th>
                {row.cells.map((cell, index) => (
                  <Figure key={columns[index]!.outcomeId} cell={cell} column={columns[index]!} />
                ))}
              </tr>
              <tr>
                <td colSpan={1 + columns.length} className={styles.note}>
                  {row.note && <p>{keepNumbersAttached(row.note)}</p>}
                  {renderBelow?.(row)}
                </td>
              </tr>
            </tbody>
          ))}
        </table>
      </div>
      {extraCount > 0 && (
        <Button kind="plain" size="small" className={styles.more} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? 'Show fewer columns' : `Show ${formatCounted(extraCount, 'more column')}`}
        </Button>
      )}
      {hasMarks && (
        <p
          className={styles.note}
        >{`${SIGNS.better} is clearly better than what happened, and ${SIGNS.worse} is clearly worse.`}</p>
      )}
      {skipped.map((row) => (
        <p key={row.id} className={styles.note} data-skipped-row="">
          {keepNumbersAttached(describeSkipped(row))}
        </p>
      ))}
    </div>
  );
}

function Figure({ cell: { figure, mark }, column }: { readonly cell: Cell; readonly column: Column }) {
  return (
    <td data-mark={mark} data-extra={!column.isMain || undefined}>
      {mark && <span role="img" aria-label={`${mark}:`}>{`${SIGNS[mark]} `}</span>}
      <span data-figure="">{keepNumbersAttached(figure)}</span>
    </td>
  );
}

/** Stands in for a table that isn't there yet, or that has failed. */
export function TableStatus({ tableProgress }: Pick<StoryDraft, 'tableProgress'>) {
  return (
    <p className={styles.note}>
      {tableProgress ? 'Replaying the run with each fix …' : 'We couldn’t work out the table of fixes for this run.'}
      {tableProgress && <DraftProgress progress={tableProgress} />}
    </p>
  );
}
