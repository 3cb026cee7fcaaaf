import { createContext } from 'react';
import type { ConnectNotes, LiveSessionCommand, LiveSessionStatus } from './notesProtocol.ts';

/** The presenter's live session, as the speaker notes see and control it. */
export type LiveNotes = {
  readonly getState: () => LiveSessionStatus;
  readonly subscribe: (listener: () => void) => () => void;
  readonly execute: (command: LiveSessionCommand) => void;
};

/** Provided on the presenter's page of a live session. */
export const LiveNotesContext = createContext<LiveNotes | undefined>(undefined);

/** Provided on the presenter's phone: connects its notes to the projected page through the live server. */
export const RemoteNotesContext = createContext<ConnectNotes | undefined>(undefined);
