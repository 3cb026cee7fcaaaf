import { useState } from 'react';
import { Panel, Select } from '../../../ui/index.ts';
import { useFrame, useSessionStore } from '../../session/useSession.ts';
import { EventList, toEventListItem } from '../parts/EventList.tsx';

type Level = 'worth' | 'trouble' | 'action' | 'all';

const LEVELS: readonly { readonly value: Level; readonly label: string }[] = [
  { value: 'worth', label: 'Highlights' },
  { value: 'trouble', label: 'Problems' },
  { value: 'action', label: 'Actions' },
  { value: 'all', label: 'Everything' },
];

const MAX_ROWS = 300;

/** The Log panel: the run's events in plain sentences, latest first. */
export function Log() {
  const session = useSessionStore();
  const { eventCount } = useFrame(250);
  const [level, setLevel] = useState<Level>('worth');
  const { queryEventLog, viewMicros } = session.getState();
  const rows = queryEventLog({ last: MAX_ROWS, untilMicros: viewMicros })
    .filter(
      ({ sentence: { level: rowLevel } }) =>
        level === 'all' || rowLevel === level || (level === 'worth' && rowLevel !== 'detail'),
    )
    .reverse();
  return (
    <Panel
      question="What happened?"
      actions={<Select label="Show" hideLabel value={level} options={LEVELS} onChange={setLevel} />}
      empty={rows.length === 0 && (eventCount === 0 ? 'Nothing yet. Press Play.' : 'Nothing of this kind so far.')}
    >
      {/* Not a live region: during playback, every row would be announced. */}
      <div role="log" aria-live="off" aria-label="What happened, latest first">
        <EventList moments={rows.map(toEventListItem)} />
      </div>
    </Panel>
  );
}
