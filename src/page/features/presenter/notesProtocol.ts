import type { Plan } from '#engine/curriculum/plan.ts';
import type {
  Poll,
  ProgramBoardEntry,
  ScoreboardEntry,
  SubmittedProgram,
  TextAnswers,
} from '#runs/live-protocol/messages.ts';
import type { LessonPlace } from '../../state/positionStore.ts';
import type { LessonClock } from './lessonClock.ts';

/* Messages between the projected page and its notes. */

/** A run's question and its correct answer. */
export type NotesBet = {
  readonly question?: string | undefined;
  readonly answers: readonly string[];
  readonly answer?: string | undefined;
  /** The explanation of the correct answer. */
  readonly because?: string | undefined;
};

/** The projector's run. */
export type NotesRun = NotesBet & {
  readonly title: string;
  readonly isPlaying: boolean;
  /** Set if the question is a goal or a choice, and not a bet. */
  readonly poll?: Poll['kind'];
};

/** The program of the participant with this `id`. */
export type ProgramInNotes = Pick<SubmittedProgram, 'program' | 'code' | 'failure'> & { readonly id: string };

/** The state of a live session, as the notes show it. */
export type LiveSessionStatus = {
  /** The number of connected participants. */
  readonly here: number;
  /** The number of bets on each answer. */
  readonly bets: readonly number[];
  /** Whether the bet counts are projected. */
  readonly areBetsShown: boolean;
  /** Whether participants may act on the presenter's run. */
  readonly isOpen: boolean;
  /** Why they can't act now, although they may. */
  readonly actionObstacle?: string | undefined;
  /** The participants' free-text answers. */
  readonly sentences: TextAnswers;
  /** The free-text answers that are projected. */
  readonly shown: readonly string[];
  /** The scoreboard of the participants' exercise results. */
  readonly board: readonly ScoreboardEntry[];
  /** The participants' progress with their programs. */
  readonly programBoard: readonly ProgramBoardEntry[];
  /** The one program that the trainer is reading. */
  readonly programInNotes?: ProgramInNotes | undefined;
  /** The custom lessons saved in the presenter's browser. */
  readonly lessons: readonly { readonly id: string; readonly title: string }[];
  /** The URL that opens these notes on the presenter's phone. */
  readonly address: string;
};

/** A command from the notes to the live session. */
export type LiveSessionCommand =
  /**
   * `keep` downloads the session summary on the presenter's computer. `vote` starts an election with participants as
   * the servers.
   */
  | { readonly do: 'showBets' | 'keep' | 'vote' }
  | { readonly do: 'letAct'; readonly isOpen: boolean }
  | { readonly do: 'goTo'; readonly lesson: string; readonly plan?: Plan }
  | { readonly do: 'showSentence'; readonly text: string; readonly isShown: boolean }
  /** Projects the code of the participant with this `id`, without running it. */
  | { readonly do: 'showProgram'; readonly id: string; readonly program: string }
  /** Opens a participant's code in the notes only. Without `entry`, closes it. */
  | { readonly do: 'readProgram'; readonly entry?: Pick<ProgramBoardEntry, 'id' | 'program'> | undefined }
  /** Projects a participant's run. */
  | { readonly do: 'watch'; readonly link: string };

/** A run that interrupts the lesson's steps: people vote as the servers, or a participant's rule or program is shown. */
export type Interlude = 'vote' | 'rule' | 'program';

/** The labels of the panel's buttons that can be pressed now. During a run, `run` replaces `primary`. */
export type PanelButtons = { readonly [button in 'primary' | 'run' | 'back']?: string | undefined };

/** A message from the projected page to its notes. */
export type NotesUpdate =
  | {
      readonly do: 'follow';
      /** Undefined if no lesson is projected. */
      readonly place?: LessonPlace | undefined;
      readonly clock?: LessonClock | undefined;
      readonly buttons?: PanelButtons | undefined;
      /** The lesson's link, if it is a custom lesson. */
      readonly own?: string | undefined;
      readonly run?: NotesRun | undefined;
      /** Set while it replaces the current step. */
      readonly interlude?: Interlude | undefined;
      /** The live session's status. Undefined outside a live session. */
      readonly room?: LiveSessionStatus | undefined;
    }
  | {
      readonly do: 'leave';
      /** The page is being reloaded or closed. */
      readonly isUnloading?: boolean;
    };

export type ProjectorState = Extract<NotesUpdate, { do: 'follow' }>;

/** A message from the notes to the projected page. `tell` requests the current state. */
export type NotesCommand =
  | { readonly do: 'tell' | 'playOrPause' }
  | { readonly do: 'press'; readonly button: keyof PanelButtons }
  | { readonly do: 'goTo'; readonly step: string }
  /** Forwards the command `wish` to the live session. */
  | { readonly do: 'room'; readonly wish: LiveSessionCommand };

/** The notes' connection to a projected page. */
export type NotesConnection = {
  readonly sendCommand: (command: NotesCommand) => void;
  /** If the page is reloading, it opens this step once it is back. */
  readonly goToAfterReload?: (step: string) => void;
  readonly stop: () => void;
};
export type ConnectNotes = (
  onUpdate: (update: NotesUpdate) => void,
  /** Called for each command that goes over a network. */
  onCommandResult?: (isDelivered: boolean) => void,
) => NotesConnection;
