import { type CSSProperties, useState } from 'react';
import { useStore } from 'zustand';
import { countPassed } from '#runs/live-protocol/submissions.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { ProgramScores } from '../presenter/Scoreboard.tsx';
import styles from './LevelCounts.module.css';
import { useClient } from './presenterComponents.tsx';

type LevelCountsProps = { readonly programId: string; readonly reached: readonly string[] };

/** “Poison: 11 of 17”. A level that the workshop hasn't reached appears once somebody has passed it. */
export function LevelCounts({ programId, reached }: LevelCountsProps) {
  const { store, notes } = useClient();
  const { totalCount, programs, programBoard } = useStore(store);
  const [isPicking, setPicking] = useState(false);
  const program = programList.find(({ id }) => id === programId)!;
  const total = Math.max(totalCount, programs.filter((entry) => entry.program === programId).length);
  const getRank = (id: string) => (reached.includes(id) ? reached.indexOf(id) : reached.length);
  const levels = program.levels
    .toSorted((a, b) => getRank(a.id) - getRank(b.id))
    .map((level) => ({ ...level, count: countPassed(programs, programId, level.id) }))
    .filter(({ id, count }) => reached.includes(id) || count > 0);
  return (
    <section className={styles.counts} aria-label="Levels passed in the room">
      <header>
        <h3>Passed in this room</h3>
        <Button size="small" aria-haspopup="dialog" onClick={() => setPicking(true)}>
          Show a program
        </Button>
      </header>
      <ol>
        {levels.map(({ id, title, count }) => (
          <li key={id} style={{ '--share': `${(100 * count) / Math.max(total, 1)}%` } as CSSProperties}>
            <span>{title}</span> <strong>{count}</strong> of&nbsp;{total}
          </li>
        ))}
      </ol>
      {isPicking && (
        <Dialog title="Programs from the room" onClose={() => setPicking(false)}>
          <ProgramScores program={program} board={programBoard} onCommand={notes.execute} />
        </Dialog>
      )}
    </section>
  );
}
