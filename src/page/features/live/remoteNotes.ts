import type { ConnectNotes, LiveSessionStatus, NotesCommand, NotesUpdate } from '../presenter/notesProtocol.ts';
import { isUnanswered, openLiveConnection } from './connection.ts';

/** Connects the notes on the presenter's phone to the projected page, through the live server. */
export function createRemoteNotes(name: string, key: string): ConnectNotes {
  let latest: NotesUpdate | undefined;
  let longFields: Pick<LiveSessionStatus, 'sentences' | 'board' | 'programBoard'> = {
    sentences: {},
    board: [],
    programBoard: [],
  };
  let listener = (_: NotesUpdate) => {};
  const emit = () => {
    if (latest === undefined) return;
    listener(latest.do === 'follow' && latest.room ? { ...latest, room: { ...latest.room, ...longFields } } : latest);
  };
  const connection = openLiveConnection(
    { name, key },
    ({ notes, sentences = longFields.sentences, board = longFields.board, programBoard = longFields.programBoard }) => {
      longFields = { sentences, board, programBoard };
      latest = (notes as NotesUpdate | undefined) ?? latest;
      emit();
    },
    (isConnected) => (isConnected ? emit() : listener({ do: 'leave' })),
  );
  return (next, onCommandResult) => {
    listener = next;
    emit();
    return {
      async sendCommand(command: NotesCommand) {
        // Not retried, because a command that did arrive would skip a step.
        const result = await connection.post('steer', command);
        onCommandResult?.(!isUnanswered(result));
      },
      stop() {
        listener = () => {};
      },
    };
  };
}
