import { Button } from '../../ui/index.ts';
import styles from './LiveControls.module.css';
import type { LiveSessionStatus, NotesCommand } from './notesProtocol.ts';

type ParticipantAnswersProps = {
  readonly field: string;
  readonly liveStatus: LiveSessionStatus;
  readonly sendCommand: (command: NotesCommand) => void;
};

/** Lists the participants' answers in a text field, and lets the presenter choose which to project. */
export function ParticipantAnswers({ field, liveStatus: { sentences, shown }, sendCommand }: ParticipantAnswersProps) {
  const answers = [...new Set(sentences[field])];
  if (answers.length === 0) return <p className={styles.muted}>Nobody has sent an answer yet.</p>;
  return (
    <ul className={styles.textAnswers}>
      {answers.map((text) => {
        const isShown = shown.includes(text);
        const toggle = () => sendCommand({ do: 'room', wish: { do: 'showSentence', text, isShown: !isShown } });
        return (
          <li key={text}>
            <span>{text}</span>
            <Button size="small" pressed={isShown} onClick={toggle}>
              {isShown ? 'On the screen' : 'Show'}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}
