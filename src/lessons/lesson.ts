import type { JsonObject } from '../scenarios/json.ts';
import type { StageView } from '../scenarios/stageView.ts';
import type { Parameters } from '../scenarios/types.ts';
import type { Challenge } from './challenge.ts';

/** The six stages of every workshop, in their order. */
export const stageIds = ['context', 'observe', 'discuss', 'implement', 'test', 'reflect'] as const;

export type StageId = (typeof stageIds)[number];

/** One stage of a lesson. */
export type Stage = {
  readonly id: StageId;
  readonly title: string;
  /** One sentence for the rail: what this stage is for. */
  readonly aim: string;
  /** How long it takes in the room, in minutes. */
  readonly minutes: number;
  /** The scenario that stands on the stage when this stage opens and the address names none. */
  readonly opens: string;
};

/** A run that a card sets up: a scenario of the library, and what it has otherwise. */
export type CardRun = {
  /** Empty where somebody's own run is made from none. */
  readonly preset: string;
  /** Somebody's own run, as their lesson holds it, in the place of all that follows. */
  readonly own?: JsonObject;
  readonly parameters?: Parameters;
  readonly seed?: number;
  /** The rule that people decide in this run, question by question. */
  readonly rule?: string;
  /** The view in which it opens; without it, the picture. */
  readonly view?: StageView;
  /** What its button says; without it, the scenario's title. */
  readonly label?: string;
};

/** Asks of a run what would have kept a promise, or where a fault does harm. */
export type CardAsk = CardRun & { readonly promise?: string; readonly fault?: 'crash' | 'pause' | 'cut' };

/** A line in which people write what they think. It is kept on their device under its id, which therefore stays. */
export type TextField = { readonly id: string; readonly ask: string };

/** Cards that stand folded until somebody asks for them. */
export type MoreCards = { readonly title: string; readonly cards: readonly Card[] };

/**
 * One thought of a lesson. The texts of a card (`say`, `notes`) are written as `markup.ts` reads them. What a card has stands in the
 * order of these lines.
 */
export type Card = {
  /** Names it in people's own lessons, where it begins a piece that has no run (`pieces.ts`). It stays. */
  readonly id?: string;
  /** Begins a section. */
  readonly heading?: string;
  /** It comes when the last run before it has shown its answer; a text says so in other words than “After the run”. */
  readonly waits?: true | string;
  readonly say?: string;
  /** The author of somebody's own lesson says it: what looks like a link stays text. */
  readonly isTheirs?: true;
  /** A part that is more than text. `ladder` and `policies` belong to Workshops 1 and 2, `hundred` to the sliders. */
  readonly part?: 'photo' | 'names' | 'ladder' | 'policies' | 'hundred';
  /** The number of a question for the room. */
  readonly question?: number;
  readonly guess?: TextField;
  /** What was written into a field comes back here, with what to think of it now. */
  readonly guessAgain?: TextField;
  /** A rule to write (`exercises/`). With `sliders` there are these words and the lesson's challenge, too. */
  readonly exercise?: { readonly id: string; readonly sliders?: readonly Card[] };
  /** The exercise whose rule is run a hundred times, with faults. */
  readonly attack?: string;
  readonly runs?: readonly CardRun[];
  readonly asks?: readonly CardAsk[];
  readonly more?: readonly MoreCards[];
  /** For whoever leads. They are about the whole section. */
  readonly notes?: string;
};

export type StageWords = {
  readonly cards: readonly Card[];
  /** What leads further than the minutes allow. */
  readonly deeper?: readonly MoreCards[];
};

/** What a lesson says, and the data that its cards name. */
export type LessonWords = {
  readonly stages: { readonly [stage in StageId]: StageWords };
  readonly questions: readonly RoomQuestion[];
  /** What is chosen with sliders. */
  readonly challenge?: Challenge;
  /** Our names beside those that people may know already, and where those come from. */
  readonly names?: { readonly beside: string; readonly pairs: readonly NamePair[] };
  /** In somebody's own lesson: the words of the workshop from which a card was taken. */
  readonly from?: ReadonlyMap<Card, LessonWords>;
};

/** A workshop. Its `id` stands in links. */
export type Lesson = {
  readonly id: string;
  /** Id of the world that it is about: a room with a scenario of that world offers this lesson. */
  readonly world: string;
  /** Counted from 1. */
  readonly number: number;
  /** "Work queues: what happens to a failed job?": the front door shows what stands before the colon. */
  readonly title: string;
  /** One sentence for the front door. */
  readonly about: string;
  readonly stages: readonly Stage[];
  /** Of somebody's own lesson: who wrote it, its link, if one can hold it, and that for whoever leads, with the notes. */
  readonly own?: {
    readonly by: string | undefined;
    readonly link: string | undefined;
    readonly notesLink: string | undefined;
  };
  /** Its words load only when someone reads it. */
  readonly loadWords: () => Promise<{ readonly words: LessonWords }>;
  /** What the facilitator does when; for the notes alone. */
  readonly loadRunSheet: () => Promise<RunSheet>;
};

/** A question for the room, with the wrong idea that it hunts and what the leader needs to know. */
export type RoomQuestion = {
  /** Counted from 1 within the lesson. */
  readonly n: number;
  readonly question: string;
  /** The idea that the question brings to light. It is wrong, and is shown to the leader only. */
  readonly misconception: string;
  /** For who leads: what to listen for, what to say. */
  readonly note: string;
  /** Scenarios of the library that answer it. */
  readonly presets: readonly string[];
  /** Where it stands: in Discuss, right below its run in any stage, or with the folded ones that nobody has to ask. */
  readonly ask: 'in-discuss' | 'after-its-run' | 'to-go-deeper';
};

/** A row of the run sheet. */
export type RunSheetRow = {
  /** Minutes since the start. */
  readonly fromMinute: number;
  readonly minutes: number;
  readonly stage: StageId;
  /** What the facilitator does, in a sentence or two. */
  readonly do: string;
  /** What the facilitator asks or says aloud. */
  readonly say?: string;
  /** Scenarios to put on the wall, in this order; without any it shows the stage. */
  readonly presets: readonly string[];
  /** Numbers of the questions to ask. */
  readonly questions?: readonly number[];
  /** What may be left out when time is short. */
  readonly slack?: string;
};

/** Something that happens in a room, and what helps then. */
export type Happening = { readonly when: string; readonly then: string };

/** What the facilitator needs on paper. */
export type RunSheet = {
  readonly runSheet: readonly RunSheetRow[];
  readonly questions: readonly RoomQuestion[];
  /** What happens in this workshop; `facilitating.ts` has what happens in all of them. */
  readonly happenings: readonly Happening[];
  /** The workshop for a talk or a team meeting. */
  readonly shortSheet?: readonly RunSheetRow[];
};

/** A name of ours beside the name that it has elsewhere: in the C# workshop series, in the Raft paper, in a product. */
export type NamePair = {
  readonly ours: string;
  readonly theirs: string;
  /** One sentence: what it is. */
  readonly is: string;
};
