import { type EntryId, findNearestEntry } from '#worlds/raft/picture/entryFate.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { Button, ChevronRightIcon, IconButton } from '../../../ui/index.ts';
import { ChevronLeftIcon } from '../../../ui/moreIcons.tsx';
import { openCard } from '../../session/cards/openCard.ts';
import { useFrame, useSession, useSessionStore } from '../../session/useSession.ts';
import { CardHead } from '../CardHead.tsx';
import styles from '../Cards.module.css';
import { EntryFacts } from './EntryFacts.tsx';

const NEIGHBOURS = [
  { label: 'Previous entry', distance: -1, icon: <ChevronLeftIcon /> },
  { label: 'Next entry', distance: 1, icon: <ChevronRightIcon /> },
];

/** One entry of Raft's log, with buttons to its neighbours and its job. */
export default function LogEntryCard({ index, term }: EntryId) {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const view = getRaftView(world, useFrame().view);
  if (view === undefined)
    return (
      <>
        <CardHead title={`Entry ${index}`} note="" />
        <p>Only Raft has log entries.</p>
      </>
    );
  const entry = findNearestEntry(view, { index, term });
  const operation = entry?.term === term && entry.kind === 'command' ? entry.command.operation : undefined;
  const open = ({ index, term }: EntryId) => openCard(session, { kind: 'logEntry', index, term });
  return (
    <>
      <CardHead title={`Entry ${index}`} note={`term ${term}`}>
        {NEIGHBOURS.map(({ label, distance, icon }) => {
          const neighbour = findNearestEntry(view, { index: index + distance, term });
          return (
            <IconButton key={label} label={label} icon={icon} disabled={!neighbour} onClick={() => open(neighbour!)} />
          );
        })}
      </CardHead>
      <EntryFacts index={index} term={term} showsContent />
      {operation?.op === 'submit' && (
        <div className={styles.links}>
          <Button kind="plain" onClick={() => openCard(session, { kind: 'job', id: operation.jobId })}>
            {`Open job ${operation.jobId}’s trace`}
          </Button>
        </div>
      )}
    </>
  );
}
