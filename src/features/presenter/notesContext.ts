import { createContext } from 'react';
import type { Follow, RoomNews, RoomWish } from './notes.ts';

/** The presenter's live session, as the speaker notes see and control it. */
export type LiveNotes = {
  readonly getState: () => RoomNews;
  readonly subscribe: (listener: () => void) => () => void;
  readonly execute: (command: RoomWish) => void;
  /** Sends the current notes to the presenter's phone if they have changed. */
  readonly publish: () => void;
};

/** Provided on the presenter's page of a live session. */
export const LiveNotesContext = createContext<LiveNotes | undefined>(undefined);

/** Provided on the presenter's phone: connects its notes to the projected page through the live server. */
export const RemoteNotesContext = createContext<Follow | undefined>(undefined);
