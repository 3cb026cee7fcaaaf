import type { Command, Follow, RoomNews, Told } from '../presenter/notes.ts';
import { openLine } from './line.ts';

/** Connects the notes on the presenter's phone to the projected page, through the live server. */
export function followNotes(name: string, key: string): Follow {
  let latest: Told | undefined;
  let longFields: Pick<RoomNews, 'sentences' | 'board'> = { sentences: {}, board: [] };
  let listener = (_: Told) => {};
  const emit = () => {
    if (latest === undefined) return;
    listener(latest.do === 'follow' && latest.room ? { ...latest, room: { ...latest.room, ...longFields } } : latest);
  };
  const connection = openLine(
    { name, key },
    ({ notes, sentences = longFields.sentences, board = longFields.board }) => {
      longFields = { sentences, board };
      latest = (notes as Told | undefined) ?? latest;
      emit();
    },
    (isConnected) => (isConnected ? emit() : listener({ do: 'leave' })),
  );
  return (next) => {
    listener = next;
    emit();
    return {
      ask: (command: Command) => void connection.post('steer', command),
      stop() {
        listener = () => {};
      },
    };
  };
}
