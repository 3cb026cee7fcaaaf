import type {
  ProgramBoardEntry,
  ScoreboardEntry,
  Submission,
  SubmittedProgram,
  TextAnswers,
} from '#runs/live-protocol/messages.ts';

export type PresenterState = {
  readonly participantCount: number;
  /** The connected participants, and those who have handed something in. */
  readonly totalCount: number;
  /** False if the browser refused to store the record. */
  readonly isRecordSaved: boolean;
  readonly participantNames: readonly string[];
  /** The key of the current question, goal or choice. */
  readonly question: string;
  /** The number of bets on each answer to the current question. */
  readonly bets: readonly number[];
  /** The room has seen the answer, so the current question takes no more bets. */
  readonly areBetsFinal: boolean;
  /** The question whose bets the presenter has revealed. */
  readonly revealedQuestion: string | undefined;
  /** What participants wrote, by text field. */
  readonly sentences: TextAnswers;
  /** The free-text answers that the presenter has chosen to project. */
  readonly shownSentences: readonly string[];
  /** The number of participants who have solved each dare, by `preset/dare`. */
  readonly dareCounts: ReadonlyMap<string, number>;
  /** What each participant has handed in, without names. */
  readonly submissions: readonly Submission[];
  readonly board: readonly ScoreboardEntry[];
  /** Everyone's programs, without names. */
  readonly programs: readonly SubmittedProgram[];
  readonly programBoard: readonly ProgramBoardEntry[];
  /** The entry whose code is open in the notes. */
  readonly entryInNotes?: Pick<ProgramBoardEntry, 'id' | 'program'> | undefined;
  /** Participants may act on the presenter's run. */
  readonly areActionsAllowed: boolean;
  /** What the participants were told: actions are allowed, and the open run takes them. */
  readonly isRunOpen: boolean;
  /** Why participants can't act now, although they are allowed to. */
  readonly actionObstacle: string | undefined;
  /** Descriptions of what participants did to the run, newest first. */
  readonly recentActions: readonly string[];
  /** The URLs at which participants can join, best first. */
  readonly joinUrls: readonly string[];
  readonly notesKey: string;
  readonly isConnected: boolean;
  /** Another window with the presenter's secret was opened later. */
  readonly isReplaced: boolean;
};
