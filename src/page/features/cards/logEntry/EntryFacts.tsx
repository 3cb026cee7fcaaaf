import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { contentInWords } from '#worlds/raft/model/protocol/index.ts';
import { type EntryFate, type EntryId, getEntryFate } from '#worlds/raft/picture/entryFate.ts';
import { buildLogGrid, type LogRow, planLogGrid } from '#worlds/raft/picture/logGrid.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { cx } from '../../../ui/index.ts';
import { useFrame, useSession, useSessionStore } from '../../session/useSession.ts';
import styles from '../Cards.module.css';
import { usePictureHighlight } from '../usePictureHighlight.ts';
import { formatServerRole } from './descriptions.ts';
import { findFirstCommit } from './firstCommit.ts';

const NO_DISCARDS = { discards: [], atMicros: 0, forMicros: 0 };
const STATUS_LABELS = {
  applied: 'committed, applied',
  committed: 'committed',
  uncommitted: 'on disk',
  kept: 'on disk',
};
const NOT_COMMITTED = 'Not committed yet.';

/** Whether a log entry is committed, and which servers have it. */
export function EntryFacts({ index, term, showsContent = false }: EntryId & { readonly showsContent?: boolean }) {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const view = getRaftView(world, useFrame(100).view)!;
  usePictureHighlight(`entry ${index}`);
  const first = findFirstCommit(session, index);
  const fate = getEntryFate(view, { index, term }, first);
  const { rows } = buildLogGrid(planLogGrid(view, NO_DISCARDS), { from: index, to: index }, NO_DISCARDS);
  const copies = rows.flatMap(({ cells }) => cells.filter((cell) => cell.term === term));
  const content = first?.entry.term === term ? contentInWords(first.entry) : copies[0]?.words;
  const [status, reason] = describeFate(fate);
  return (
    <>
      <div className={styles.fields}>{showsContent && content && <b>{content}</b>}</div>
      <p data-fate={fate.kind}>
        <strong>{status}</strong> {withDisplayNamesCapitalised(world, reason)}
        {copies.length > 0 && ` The entry is in ${copies.length} of ${rows.length} logs.`}
      </p>
      <dl className={styles.facts}>
        {rows.map((row) => (
          <div key={row.address} className={cx(row.cells[0]?.term === term && styles.changed)}>
            <dt>{`${withDisplayNamesCapitalised(world, row.address)}, ${formatServerRole(row)}`}</dt>
            <dd>{describeCopy(row, { index, term })}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function describeCopy({ cells: [cell], snapshot }: LogRow, { index, term }: EntryId): string {
  if (cell === undefined) return index <= (snapshot?.lastIndex ?? 0) ? 'compacted' : 'missing';
  if (cell.term !== term) return `has one of term ${cell.term}`;
  return cell.isOnDisk ? STATUS_LABELS[cell.status] : 'in memory only';
}

function describeFate(fate: EntryFate): readonly [status: string, reason: string] {
  switch (fate.kind) {
    case 'committed':
      return ['Committed.', fate.knownBy.length === 1 ? `Only ${fate.knownBy[0]} knows that.` : ''];
    case 'forgotten':
      return ['Committed.', `${fate.by} committed it before crashing, and the others don’t know yet.`];
    case 'replaced': {
      const replacement = `an entry of term ${fate.byTerm} was committed at this index.`;
      if (fate.committedBy === undefined) return ['Never committed.', `Instead, ${replacement}`];
      return ['Overwritten.', `${fate.committedBy} committed it, but later ${replacement}`];
    }
    case 'absent':
      return ['Not in any log.', 'No server has this entry at this point in the run.'];
    case 'noLeader':
      return [NOT_COMMITTED, 'Only a leader can commit it, and there is none right now.'];
    case 'leaderLacksIt':
      return ['Not committed.', `The latest leader, ${fate.leader}, doesn’t have it.`];
    case 'tooFewCopies':
      return [NOT_COMMITTED, `${fate.leader} needs a majority of the voters to store it.`];
    case 'olderTerm':
      return [
        NOT_COMMITTED,
        `It’s from an earlier term, so ${fate.leader} can only commit it along with an entry of its own term.`,
      ];
    case 'awaitsReplies':
      return [NOT_COMMITTED, `${fate.leader} commits it once a majority has confirmed storing it.`];
  }
}
