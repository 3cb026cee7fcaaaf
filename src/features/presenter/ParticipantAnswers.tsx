import { createContext, useContext } from 'react';
import { Button } from '../../ui/index.ts';
import type { TextFieldProps } from '../lessons/lessonContext.ts';
import styles from './LiveControls.module.css';
import type { LiveSessionStatus, NotesCommand } from './notesProtocol.ts';

/** The live session that these notes control, if any. */
export const LiveControlContext = createContext<
  { readonly liveStatus: LiveSessionStatus; readonly sendCommand: (command: NotesCommand) => void } | undefined
>(undefined);

/**
 * Replaces a text field in the notes: lists the participants' answers, and lets the presenter choose which to project.
 */
export function ParticipantAnswers({ id, children }: TextFieldProps) {
  const live = useContext(LiveControlContext);
  const answers = [...new Set(live?.liveStatus.sentences[id])];
  return (
    <>
      <p>{children}</p>
      {live && answers.length === 0 && <p className={styles.muted}>Nobody has sent an answer yet.</p>}
      {live && answers.length > 0 && (
        <ul className={styles.textAnswers}>
          {answers.map((text) => {
            const isShown = live.liveStatus.shown.includes(text);
            const toggle = () =>
              live.sendCommand({ do: 'room', wish: { do: 'showSentence', text, isShown: !isShown } });
            return (
              <li key={text}>
                <span>{text}</span>
                <Button size="small" pressed={isShown} onClick={toggle}>
                  {isShown ? 'On the wall' : 'Show'}
                </Button>
              </li>
            );
          })}
        </ul>
      )}
    </>
  );
}
