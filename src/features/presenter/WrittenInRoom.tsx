import { createContext, useContext } from 'react';
import { Button } from '../../ui/index.ts';
import type { TextFieldProps } from '../lessons/room.ts';
import styles from './InRoom.module.css';
import type { Command, RoomNews } from './notes.ts';

/** The live workshop that these notes lead, if there is one. */
export const RoomContext = createContext<
  { readonly room: RoomNews; readonly ask: (command: Command) => void } | undefined
>(undefined);

/** In a text field's place in the notes: what people wrote there, and which of it everybody may read. */
export function WrittenInRoom({ id, children }: TextFieldProps) {
  const live = useContext(RoomContext);
  const written = [...new Set(live?.room.sentences[id])];
  return (
    <>
      <p>{children}</p>
      {live && written.length === 0 && <p className={styles.soft}>Nobody has sent an answer yet.</p>}
      {live && written.length > 0 && (
        <ul className={styles.written}>
          {written.map((text) => {
            const isShown = live.room.shown.includes(text);
            const show = () => live.ask({ do: 'room', wish: { do: 'showSentence', text, isShown: !isShown } });
            return (
              <li key={text}>
                <span>{text}</span>
                <Button size="small" pressed={isShown} onClick={show}>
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
