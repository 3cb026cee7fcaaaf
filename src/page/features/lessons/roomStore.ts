import { type ComponentType, useLayoutEffect } from 'react';
import { create } from 'zustand';
import type { AnswerOption, Scenario } from '#engine/simulation/scenarios/types.ts';
import type { RoomTallies } from './tallies.ts';

export type RoomAnswersProps = {
  /** A bet's answers, or a choice's options. */
  readonly answers: readonly AnswerOption[];
  readonly counts: readonly number[];
};

export type RoomResultProps = RoomAnswersProps & {
  /** At the verdict of a choice's wrong option, which must not give the right one away. */
  readonly wrongOption?: number | undefined;
};

/** The people in front of a projector. The components are passed in, so that a learner's page never loads their code. */
export type Room = {
  /** The number of people who gave each answer to the open bet or choice. Empty if nobody has answered. */
  readonly counts: readonly number[];
  /** The numbers may be shown before the run starts. */
  readonly areRevealed: boolean;
  /** Records that the projector has asked this run's question. It keeps its identity. */
  readonly recordQuestion: (opened: Scenario) => void;
  /** Downloads the record of the workshop. */
  readonly keep: () => void;
  /** “14 of 20 were right”, for a verdict. */
  readonly Result: ComponentType<RoomResultProps>;
  /** Set with a live server. */
  readonly tallies?: RoomTallies;
  /** Set without a live server, where the trainer enters the numbers. */
  readonly byHand?: {
    readonly Bars: ComponentType<RoomAnswersProps>;
    readonly Fields: ComponentType<{ readonly answerCount: number }>;
    readonly setCounts: (counts: readonly number[]) => void;
    /** What the trainer has typed for the room, by text field. */
    readonly texts: { readonly [field: string]: string };
    readonly setText: (field: string, text: string) => void;
    /** Where the browser stores the numbers and the texts. */
    readonly storageKey: string;
    readonly offerNewWorkshop: () => void;
  };
};

const useRoomStore = create<{ readonly room?: Room | undefined }>(() => ({}));

/** Undefined unless this page leads a live session, or projects a lesson. */
export const useRoom = (): Room | undefined => useRoomStore(({ room }) => room);

/** Provides the room while the calling component is mounted. It must keep its identity between renders. */
export function useProvidedRoom(room: Room): void {
  useLayoutEffect(() => useRoomStore.setState({ room }), [room]);
  useLayoutEffect(() => () => useRoomStore.setState({ room: undefined }), []);
}
