import type { Poll, Submission } from '#runs/live-protocol/messages.ts';

/* What a live room's phones report besides their bets: a game's scores, and the values tried at a goal. */

/** A game that the projector has shown. Each round's `key` names the participants' scores. */
export type ShownGame = {
  readonly title: string;
  readonly rounds: readonly { readonly key: string; readonly label: string }[];
  readonly policies: readonly { readonly label: string; readonly seconds: number }[];
};

/** A goal's setting that the projector has shown. */
export type ShownSetting = {
  readonly key: string;
  readonly goal: string;
  readonly label: string;
  readonly values: readonly { readonly value: number; readonly text: string }[];
};

export type RoomTallies = {
  readonly submissions: readonly Submission[];
  /** The participants who are connected, or have handed something in. */
  readonly totalCount: number;
  /** These two add to the workshop's record. */
  readonly recordGame: (game: ShownGame) => void;
  readonly recordSetting: (setting: ShownSetting) => void;
  /** A shift's results close once its answers are shown. */
  readonly recordShiftReveal: (shift: string, isRevealed: boolean) => void;
};

export const getSettingKey = (goal: Poll, actionId: string): string => `${goal.key} ${actionId}`;
