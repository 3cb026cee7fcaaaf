import type { CardRun } from '../../curriculum/lesson.ts';
import type { ScoreboardEntry, TextAnswers } from '../../live-protocol/messages.ts';
import type { CardPosition } from './place.ts';

/* What the projected page and its notes say to one another. */

/** The run beside the lesson, and what its question is about. */
export type Run = {
  readonly title: string;
  readonly isPlaying: boolean;
  readonly question?: string | undefined;
  readonly answers: readonly string[];
  readonly answer?: string | undefined;
  readonly because?: string | undefined;
};

/** Of a live workshop. */
export type RoomNews = {
  readonly here: number;
  /** How many bet on each answer. */
  readonly bets: readonly number[];
  /** Whether everybody sees on the wall how many bet on what. */
  readonly areBetsShown: boolean;
  /** Whether phones may act on the wall's run. */
  readonly isOpen: boolean;
  /** What people wrote, and which of it stands on the wall. */
  readonly sentences: TextAnswers;
  readonly shown: readonly string[];
  readonly board: readonly ScoreboardEntry[];
  /** Lessons of one's own that lie in the wall's browser. */
  readonly lessons: readonly { readonly id: string; readonly title: string }[];
  /** The address by which the trainer's own phone steers the wall. */
  readonly address: string;
};

/** What the trainer wants of the room. */
export type RoomWish =
  /** `keep`: the wall's computer saves a page with all that was played, bet and written. `vote`: people are the servers of a cluster. */
  | { readonly do: 'showBets' | 'keep' | 'vote' }
  | { readonly do: 'letAct'; readonly isOpen: boolean }
  | { readonly do: 'goTo'; readonly lesson: string }
  | { readonly do: 'showSentence'; readonly text: string; readonly isShown: boolean }
  /** Sets up somebody's run on the wall. */
  | { readonly do: 'watch'; readonly link: string };

/** What the notes are told. */
export type Told =
  | {
      readonly do: 'follow';
      /** Undefined where no lesson is projected. */
      readonly place?: CardPosition | undefined;
      /** The link of the lesson, where it is somebody's own. */
      readonly own?: string | undefined;
      readonly run?: Run | undefined;
      readonly room?: RoomNews | undefined;
    }
  | { readonly do: 'leave' };

export type Step = 1 | -1;

/** What the notes ask for; at first, to be told. */
export type Command =
  | { readonly do: 'tell' | 'playOrPause' }
  | { readonly do: 'step'; readonly by: Step }
  | { readonly do: 'open'; readonly what: CardRun }
  | { readonly do: 'room'; readonly wish: RoomWish };

/** Notes that follow a projected page. */
export type Following = { readonly ask: (command: Command) => void; readonly stop: () => void };
export type Follow = (onTold: (told: Told) => void) => Following;
