import type { Command, Follow, RoomNews, Told } from '../presenter/notes.ts';
import { openLine } from './line.ts';

/** Lets the trainer's own phone follow the wall, and steer it. */
export function followNotes(name: string, key: string): Follow {
  let told: Told | undefined;
  let rest: Pick<RoomNews, 'sentences' | 'board'> = { sentences: {}, board: [] };
  let onTold = (_: Told) => {};
  const tell = () => {
    if (told === undefined) return;
    onTold(told.do === 'follow' && told.room ? { ...told, room: { ...told.room, ...rest } } : told);
  };
  const line = openLine(
    { name, key },
    ({ notes, sentences = rest.sentences, board = rest.board }) => {
      rest = { sentences, board };
      told = (notes as Told | undefined) ?? told;
      tell();
    },
    (isUp) => (isUp ? tell() : onTold({ do: 'leave' })),
  );
  return (next) => {
    onTold = next;
    tell();
    return {
      ask: (command: Command) => void line.post('steer', command),
      stop() {
        onTold = () => {};
      },
    };
  };
}
