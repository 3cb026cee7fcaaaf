import type { JobTrace } from '#engine/scene/jobTrace.ts';
import { findSubmission } from '#worlds/raft/picture/entryFate.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { Button } from '../../../ui/index.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useSessionStore } from '../../session/useSession.ts';
import styles from '../Cards.module.css';
import { EntryFacts } from './EntryFacts.tsx';

/** The log entry that submits a Raft job. A job that was sent again can have several, and this shows the latest. */
export default function JobLogEntry({ job, trace }: { readonly job: number; readonly trace: JobTrace }) {
  const session = useSessionStore();
  const { world, frame } = session.getState();
  const appended = trace.rows.findLast(({ logEntry }) => logEntry)?.logEntry;
  const entry = appended ?? findSubmission(getRaftView(world, frame.view)!, job);
  if (entry === undefined)
    return (
      <p>
        {trace.ending
          ? 'No server’s log has an entry for it.'
          : 'It has no log entry yet, because no leader has appended it.'}
      </p>
    );
  const { index, term } = entry;
  return (
    <>
      <div className={styles.links}>
        <Button kind="plain" onClick={() => openCard(session, { kind: 'logEntry', index, term })}>
          {`Log entry ${index}, term ${term}`}
        </Button>
      </div>
      <EntryFacts index={index} term={term} />
    </>
  );
}
