import type { ReactNode } from 'react';
import { formatMoment } from '#common/format/clock.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { describeMissedStep } from '#runs/dares/missedSteps.ts';
import { afterSeek } from '#runs/playback/session.ts';
import type { Row, RowRun } from '#runs/stories/table/fixTable.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import { useSessionStore } from '../session/useSession.ts';
import { FixTableView, TableStatus } from '../story/FixTableView.tsx';
import { createVariantLink } from '../story/variantLink.ts';
import { useUndoneStep } from './useWhatHelps.ts';
import styles from './WhatHelps.module.css';
import { returnToControls } from './WhatHelps.tsx';

/** The story's table of fixes, over the run up to the question. */
export function RunSoFar({ table, tableProgress }: Pick<StoryDraft, 'table' | 'tableProgress'>) {
  // A following phone can't change the room's past.
  const { isFollowing } = useFollowing();
  if (table === undefined) return <TableStatus tableProgress={tableProgress} />;
  const { rows, skipped, endMicros } = table;
  if (rows.length + skipped.length < 2) return null;
  const isWatchable = ({ kind }: Row) => !isFollowing && kind !== 'actual';
  return (
    <div className={styles.help} data-run-so-far="">
      <h3>
        {`Replays of the first ${formatMoment(endMicros)} `}
        <span
          className={styles.muted}
        >{`(each fix from the start${isFollowing ? '' : '; press a row to watch it'})`}</span>
      </h3>
      <FixTableView
        table={table}
        renderLabel={(row, label) => (isWatchable(row) ? <WatchRow run={row.run}>{label}</WatchRow> : label)}
        renderBelow={(row) => isWatchable(row) && <UndoneStep run={row.run} nowMicros={endMicros} />}
      />
    </div>
  );
}

/** Edits the run's past, which *Undo* reverts. A run with another start opens by its link instead. */
function WatchRow({ run, children }: { readonly run: RowRun; readonly children: ReactNode }) {
  const session = useSessionStore();
  if (run.parameters) {
    const href = createVariantLink(session.getState().scenario, { panel: PLAYGROUND_PANEL_ID }, run);
    if (href === undefined) return children;
    return (
      <a href={href} onClick={autoplayRequest.ask} data-watch="">
        {children}
      </a>
    );
  }
  return (
    <button
      type="button"
      data-watch=""
      onClick={({ detail, currentTarget }) => {
        session.getState().tryScript(run.script, run.fixMicros, run.watchMicros);
        afterSeek(session, session.getState().play);
        // A press that the row has forwarded has no `detail` either, but it leaves the focus elsewhere.
        returnToControls(run.controlId, detail === 0 && currentTarget === document.activeElement);
      }}
    >
      {children}
    </button>
  );
}

function UndoneStep({ run, nowMicros }: { readonly run: RowRun; readonly nowMicros: Micros }) {
  const undone = useUndoneStep(run, nowMicros);
  return undone && <p data-missed-step={undone.kind}>{describeMissedStep(undone)}</p>;
}
