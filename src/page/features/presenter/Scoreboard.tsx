import type { ReactNode } from 'react';
import type { ProgramBoardEntry } from '#runs/live-protocol/messages.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import type { ProgramListing } from '#worlds/registry/workshops/programList.prepared.ts';
import { Button } from '../../ui/index.ts';
import styles from './LiveControls.module.css';
import type { LiveSessionCommand, LiveSessionStatus, NotesCommand } from './notesProtocol.ts';
import { ProgramReader } from './ProgramReader.tsx';
import { formatLevels, formatScore, isPossibleScore } from './scores.ts';
import { useNow } from './useNow.ts';

type ScoreboardProps = {
  readonly liveStatus: LiveSessionStatus;
  /** The program that the projector can show now. */
  readonly program: ProgramListing | undefined;
  readonly sendCommand: (command: NotesCommand) => void;
};

/** Each participant's progress with the program and the exercises, for the notes. */
export function Scoreboard({
  liveStatus: { board, programBoard, programInNotes },
  program,
  sendCommand,
}: ScoreboardProps) {
  const nowMs = useNow();
  const onCommand = (wish: LiveSessionCommand) => sendCommand({ do: 'room', wish });
  const rules = board.filter(isPossibleScore).map((entry): Row => {
    const { name, exercise, atMs, link } = entry;
    const minutes = Math.floor((nowMs - atMs) / 60_000);
    const note = `${exercises.find(({ id }) => id === exercise)?.question ?? ''} ${minutes > 0 ? `${minutes} min ago` : 'Just now'}`;
    return { name, note, score: formatScore(entry), command: { do: 'watch', link } };
  });
  function renderReader({ id, name, program: programId }: ProgramBoardEntry): ReactNode {
    const isOpen = programInNotes?.id === id && programInNotes.program === programId;
    const entry = isOpen ? undefined : { id, program: programId };
    return (
      <>
        <Button size="small" aria-expanded={isOpen} onClick={() => onCommand({ do: 'readProgram', entry })}>
          Read here
        </Button>
        {isOpen && program && <ProgramReader author={name} program={program} submitted={programInNotes} />}
      </>
    );
  }
  return (
    <>
      {program && programBoard.some((entry) => entry.program === program.id) && (
        <section className={styles.liveSession} aria-label="Programs">
          <h2>Their programs</h2>
          <ProgramScores program={program} board={programBoard} renderReader={renderReader} onCommand={onCommand} />
        </section>
      )}
      {rules.length > 0 && (
        <section className={styles.liveSession} aria-label="Rules">
          <h2>Their rules</h2>
          <Rows rows={rules} onCommand={onCommand} />
        </section>
      )}
    </>
  );
}

type CommandProps = { readonly onCommand: (command: LiveSessionCommand) => void };

type ProgramScoresProps = CommandProps & {
  readonly program: ProgramListing;
  readonly board: readonly ProgramBoardEntry[];
  /** Only the notes have one. */
  readonly renderReader?: (entry: ProgramBoardEntry) => ReactNode;
};

/** The submitted versions of one program, in the notes and on the projector. */
export function ProgramScores({ program, board, renderReader, onCommand }: ProgramScoresProps) {
  const rows = board
    .filter((entry) => entry.program === program.id)
    .map((entry): Row => {
      const { id, name, passed, hasCode } = entry;
      const reader = renderReader?.(entry);
      const score = formatLevels(program, passed);
      if (!hasCode) return { name, score, reader, note: 'The code was too long to send.' };
      return { name, score, reader, command: { do: 'showProgram', id, program: program.id } };
    });
  return rows.length === 0 ? <p>Nobody has run code of their own yet.</p> : <Rows rows={rows} onCommand={onCommand} />;
}

type Row = {
  readonly name: string;
  readonly note?: string;
  readonly score: string;
  readonly command?: LiveSessionCommand;
  readonly reader?: ReactNode;
};

function Rows({ rows, onCommand }: CommandProps & { readonly rows: readonly Row[] }) {
  return (
    <ul className={styles.board}>
      {rows
        .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
        .map(({ name, note, score, command, reader }) => (
          <li key={name}>
            <div>
              <strong>{name}</strong>
              {note && <span className={styles.muted}>{note}</span>}
              <span>{score}</span>
            </div>
            {command && (
              <Button size="small" onClick={() => onCommand(command)}>
                Put on the screen
              </Button>
            )}
            {reader}
          </li>
        ))}
    </ul>
  );
}
