import { type KeyboardEvent, type SyntheticEvent, useLayoutEffect, useRef, useState } from 'react';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { type Discard, recentDiscards } from '#worlds/raft/model/metrics/discards.ts';
import {
  buildLogGrid,
  type LogGrid as Grid,
  type LogColumnRange,
  type LogPlan,
  planLogGrid,
} from '#worlds/raft/picture/logGrid.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { Panel } from '../../../ui/index.ts';
import { describeLogCell, describeReplicationProgress } from '../../cards/logEntry/descriptions.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useElementSize } from '../../session/parts/useElementSize.ts';
import { useFrame, useSession, useSessionStore } from '../../session/useSession.ts';
import { COLUMN_REM, getColumnOffsetRem, getVisibleColumns } from './columns.ts';
import { LogLegend } from './Legend.tsx';
import styles from './LogGrid.module.css';
import { type Cell, ServerLogRow } from './ServerLogRow.tsx';

const QUESTION = 'What do the servers agree on?';

/** How long discarded entries stay visible, in wall-clock time at the current speed. */
const DISCARD_VISIBLE_PROJECTOR_MICROS = 1_000_000;
/** Bounds on that duration, in simulated time. */
const MIN_DISCARD_VISIBLE_MICROS = 10_000;
const MAX_DISCARD_VISIBLE_MICROS = 1_000_000;

/** The "Servers’ logs" panel: each server's log entries, and how far they are committed. */
export function LogGrid() {
  const frame = useFrame();
  const world = useSession((state) => state.world);
  const speed = useSession((state) => state.speed);
  const [box, { width, fontSize: text }] = useElementSize();
  const discarded = {
    discards: frame.fold<readonly Discard[] | undefined>(recentDiscards.id) ?? [],
    atMicros: frame.atMicros,
    forMicros: Math.min(
      MAX_DISCARD_VISIBLE_MICROS,
      Math.max(MIN_DISCARD_VISIBLE_MICROS, speed * DISCARD_VISIBLE_PROJECTOR_MICROS),
    ),
  };
  const plan = planLogGrid(getRaftView(world, frame.view), discarded);
  const isEmpty = plan.lastIndex < plan.firstIndex && !plan.hasSnapshot;
  const emptyMessage =
    plan.servers.length === 0
      ? 'There are no servers in this scenario.'
      : isEmpty && 'All logs are empty until a leader writes the first entry. Press Play.';
  const leader =
    plan.leader === undefined ? 'Nobody leads.' : `${withDisplayNamesCapitalised(world, plan.leader)} leads.`;
  return (
    <Panel question={QUESTION} empty={emptyMessage} actions={<span className={styles.leader}>{leader}</span>}>
      <div ref={box}>
        <Rows plan={plan} widthPx={width} remPx={text} gridOf={(columns) => buildLogGrid(plan, columns, discarded)} />
        <LogLegend />
      </div>
    </Panel>
  );
}

function Rows({
  plan,
  widthPx,
  remPx,
  gridOf,
}: {
  readonly plan: LogPlan;
  readonly widthPx: number;
  readonly remPx: number;
  readonly gridOf: (columns: LogColumnRange) => Grid;
}) {
  const world = useSession((state) => state.world);
  const session = useSessionStore();
  const scroller = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  const [scrollPx, setScrollPx] = useState(0);
  const [selected, setSelected] = useState<Cell>();
  const [hovered, setHovered] = useState<Cell>();
  const [pendingFocus, setPendingFocus] = useState<Cell>();
  const { firstIndex, lastIndex, leader } = plan;
  const columns = getVisibleColumns(plan, { widthPx, scrollPx, remPx, isAtEnd: isAtEnd.current });
  const { rows } = gridOf(columns);
  const widthRem = getColumnOffsetRem(lastIndex + 1, plan) + COLUMN_REM;

  // Follow the newest entries until the user scrolls back.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element !== null && isAtEnd.current && widthRem > 0 && widthPx > 0) element.scrollLeft = element.scrollWidth;
  }, [widthRem, widthPx]);

  useLayoutEffect(() => {
    if (pendingFocus === undefined) return;
    const cell = scroller.current?.querySelector<HTMLElement>(
      `[data-row="${pendingFocus.row}"][data-index="${pendingFocus.index}"]`,
    );
    cell?.focus({ preventScroll: true });
    setPendingFocus(undefined);
  }, [pendingFocus]);

  const onScroll = () => {
    const element = scroller.current;
    if (element === null) return;
    const columnPx = COLUMN_REM * remPx;
    isAtEnd.current = element.scrollLeft + element.clientWidth >= element.scrollWidth - columnPx;
    setScrollPx(Math.floor(element.scrollLeft / columnPx) * columnPx);
  };

  const moveFocus = (position: Cell) => {
    const element = scroller.current;
    isAtEnd.current = position.index === lastIndex;
    if (element !== null && element.clientWidth > 0) {
      const from = getColumnOffsetRem(position.index, plan) * remPx;
      const visibleWidth = element.clientWidth;
      if (from < element.scrollLeft) element.scrollLeft = from;
      else if (from + COLUMN_REM * remPx > element.scrollLeft + visibleWidth)
        element.scrollLeft = from + COLUMN_REM * remPx - visibleWidth;
      onScroll();
    }
    setSelected(position);
    setPendingFocus(position);
  };

  const openEntry = (event: SyntheticEvent) => {
    const position = getEventCell(event);
    const row = position && rows[position.row];
    const cell = row && [...row.cells, ...row.struck].find(({ index }) => index === position.index);
    if (cell?.term === undefined) return;
    event.preventDefault();
    openCard(session, { kind: 'logEntry', index: cell.index, term: cell.term });
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const current = getEventCell(event);
    if (current === undefined) return;
    if (event.key === 'Enter') return openEntry(event);
    const page = Math.max(1, columns.to - columns.from - 2);
    const to = { ...current, ...KEY_MOVES[event.key]?.(current, page, firstIndex, lastIndex) };
    if (KEY_MOVES[event.key] === undefined) return;
    event.preventDefault();
    moveFocus({
      row: Math.min(rows.length - 1, Math.max(0, to.row)),
      index: Math.min(lastIndex, Math.max(firstIndex, to.index)),
    });
  };

  const active = hovered ?? selected;
  const activeRow = active === undefined ? undefined : rows[active.row];
  const activeTerm = activeRow?.cells.find(({ index }) => index === active?.index)?.term;
  const isSelectedVisible = selected !== undefined && selected.index >= columns.from && selected.index <= columns.to;
  const tabStop = isSelectedVisible && rows[selected.row] !== undefined ? selected : { row: 0, index: columns.to };
  return (
    <>
      <p className={styles.axis}>Columns are numbered by log entry, not by job. Colours show the term.</p>
      <div ref={scroller} className={styles.scroller} onScroll={onScroll}>
        {/* biome-ignore lint/a11y/useSemanticElements: a table cannot leave out the columns that are out of sight */}
        <div
          role="grid"
          tabIndex={-1}
          aria-label="The servers’ logs: one row per server, one column per index"
          aria-rowcount={rows.length + 1}
          aria-colcount={lastIndex + 1}
          className={styles.grid}
          style={{ width: `${widthRem}rem` }}
          onKeyDown={onKeyDown}
          onClick={openEntry}
          onPointerOver={(event) => setHovered(getEventCell(event))}
          onPointerLeave={() => setHovered(undefined)}
          onFocus={(event) => {
            const position = getEventCell(event);
            if (position === undefined) return;
            isAtEnd.current = position.index === lastIndex;
            setSelected(position);
          }}
        >
          <IndexRow plan={plan} columns={columns} />
          {rows.map((row, at) => (
            <ServerLogRow
              key={row.address}
              world={world}
              plan={plan}
              row={row}
              at={at}
              columns={columns}
              isLeader={row.address === leader}
              activeEntry={active === undefined ? undefined : { index: active.index, term: activeTerm }}
              tabStop={tabStop.row === at ? tabStop.index : undefined}
            />
          ))}
        </div>
      </div>
      <p className={styles.readout}>
        {active === undefined || activeRow === undefined
          ? 'Press an entry to open it, or move to it with the arrow keys and press Enter.'
          : [
              describeLogCell(activeRow, active.index, withDisplayNamesCapitalised(world, activeRow.address)),
              describeReplicationProgress(activeRow) &&
                withDisplayNames(world, describeReplicationProgress(activeRow)!),
            ]
              .filter(Boolean)
              .join(' ')}
      </p>
    </>
  );
}

type KeyMove = (current: Cell, page: number, first: number, last: number) => Partial<Cell>;

const KEY_MOVES: { readonly [key: string]: KeyMove } = {
  ArrowLeft: ({ index }) => ({ index: index - 1 }),
  ArrowRight: ({ index }) => ({ index: index + 1 }),
  ArrowUp: ({ row }) => ({ row: row - 1 }),
  ArrowDown: ({ row }) => ({ row: row + 1 }),
  PageUp: ({ index }, page) => ({ index: index - page }),
  PageDown: ({ index }, page) => ({ index: index + page }),
  Home: (_, _page, first) => ({ index: first }),
  End: (_, _page, _first, last) => ({ index: last }),
};

function IndexRow({ plan, columns }: { readonly plan: LogPlan; readonly columns: LogColumnRange }) {
  const indexes = Array.from({ length: Math.max(0, columns.to - columns.from + 1) }, (_, k) => columns.from + k);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a table cannot leave out the columns that are out of sight
    // biome-ignore lint/a11y/useFocusableInteractive: nothing in it is to be pressed
    <div role="row" aria-rowindex={1} className={styles.indices}>
      {indexes.map((index) => (
        // biome-ignore lint/a11y/useSemanticElements: as above
        // biome-ignore lint/a11y/useFocusableInteractive: as above
        <div
          key={index}
          role="columnheader"
          aria-colindex={index + 1}
          className={styles.index}
          style={{ left: `${getColumnOffsetRem(index, plan)}rem`, width: `${COLUMN_REM}rem` }}
        >
          {index}
        </div>
      ))}
    </div>
  );
}

function getEventCell({ target }: SyntheticEvent): Cell | undefined {
  const cell = (target as Element).closest<HTMLElement>('[data-index]');
  return cell === null ? undefined : { row: Number(cell.dataset.row), index: Number(cell.dataset.index) };
}
