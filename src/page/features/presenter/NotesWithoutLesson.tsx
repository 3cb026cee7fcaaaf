import { lessons } from '#worlds/registry/lessons.ts';
import { Button } from '../../ui/index.ts';
import { LiveControls } from './LiveControls.tsx';
import styles from './NotesPage.module.css';
import type { LiveSessionStatus, NotesCommand, NotesRun, PanelButtons } from './notesProtocol.ts';
import { Remote } from './Remote.tsx';

/** The notes page of a live session while no lesson is projected. */
export function NotesWithoutLesson({
  run,
  liveStatus,
  buttons,
  sendCommand,
}: {
  readonly run: NotesRun | undefined;
  readonly liveStatus: LiveSessionStatus | undefined;
  readonly buttons: PanelButtons | undefined;
  readonly sendCommand: (command: NotesCommand) => void;
}) {
  if (liveStatus === undefined)
    return (
      <p role="status" className={styles.page}>
        Looking for the screen …
      </p>
    );
  return (
    <div className={styles.page}>
      <header className={styles.head}>
        <h1>{run?.title ?? 'Your screen'}</h1>
      </header>
      <LiveControls liveStatus={liveStatus} run={run} sendCommand={sendCommand} />
      <section className={styles.card} aria-label="Workshops">
        <h2>Begin a workshop on the screen</h2>
        {lessons.map(({ id, number, title }) => (
          <Button key={id} onClick={() => sendCommand({ do: 'room', wish: { do: 'goTo', lesson: id } })}>
            {`${number}. ${title}`}
          </Button>
        ))}
        {liveStatus.lessons.length > 0 && <h2>Or a lesson of your own</h2>}
        {liveStatus.lessons.map(({ id, title }) => (
          <Button key={id} onClick={() => sendCommand({ do: 'room', wish: { do: 'goTo', lesson: id } })}>
            {title}
          </Button>
        ))}
        <h2>Or an election</h2>
        <Button
          title="Each server asks one of the phones for its vote."
          onClick={() => sendCommand({ do: 'room', wish: { do: 'vote' } })}
        >
          You are the servers
        </Button>
      </section>
      {run && <Remote buttons={buttons} onPress={(button) => sendCommand({ do: 'press', button })} />}
    </div>
  );
}
