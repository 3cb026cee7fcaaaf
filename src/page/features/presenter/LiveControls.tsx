import type { CSSProperties } from 'react';
import { Button, Switch } from '../../ui/index.ts';
import { GOAL_MET } from '../lessons/polls.ts';
import styles from './LiveControls.module.css';
import type { LiveSessionStatus, NotesCommand, NotesRun } from './notesProtocol.ts';
import { countBets } from './scores.ts';

/** The participants' bets, and the presenter's controls for a live session. */
export function LiveControls({
  liveStatus: { here, bets, areBetsShown, isOpen, actionObstacle },
  run,
  offersVote = false,
  sendCommand,
}: {
  readonly liveStatus: LiveSessionStatus;
  readonly run: NotesRun | undefined;
  /** Adds the button for *You are the servers*. */
  readonly offersVote?: boolean;
  readonly sendCommand: (command: NotesCommand) => void;
}) {
  const totalBets = countBets(bets, run?.answers.length ?? 0);
  const canBet = run !== undefined && run.answers.length > 0;
  const [verb, noun] = run?.poll === 'choice' ? ['voted', 'votes'] : ['bet', 'bets'];
  function getStatus(): string {
    if (run?.poll === 'goal') return `${here} here, ${bets[GOAL_MET] ?? 0} have done it`;
    return canBet ? `${here} here, ${totalBets} have ${verb}` : `${here} here`;
  }
  return (
    <section className={styles.liveSession} aria-label="The room">
      <h2 role="status">{getStatus()}</h2>
      {canBet && (
        <>
          <ol className={styles.bets}>
            {run.answers.map((text, index) => {
              const betCount = bets[index] ?? 0;
              const style = { '--share': `${totalBets === 0 ? 0 : (betCount / totalBets) * 100}%` } as CSSProperties;
              return (
                <li key={text} style={style}>
                  <span>{text}</span> <strong>{betCount}</strong>
                </li>
              );
            })}
          </ol>
          <Button disabled={areBetsShown} onClick={() => sendCommand({ do: 'room', wish: { do: 'showBets' } })}>
            {areBetsShown ? `Everybody sees the ${noun}` : `Show the ${noun}`}
          </Button>
        </>
      )}
      <Switch
        label="Everyone may break it"
        description={actionObstacle ?? 'What people press on their phones affects the run on the screen.'}
        checked={isOpen}
        onChange={(next) => sendCommand({ do: 'room', wish: { do: 'letAct', isOpen: next } })}
      />
      {offersVote && (
        <Button
          title="Each server asks one of the phones for its vote."
          onClick={() => sendCommand({ do: 'room', wish: { do: 'vote' } })}
        >
          You are the servers
        </Button>
      )}
      <Button
        kind="plain"
        title="Saves a page on the computer you’re projecting from, with all runs, bets, votes, written answers and programs, but no names."
        onClick={() => sendCommand({ do: 'room', wish: { do: 'keep' } })}
      >
        Keep this workshop
      </Button>
    </section>
  );
}
