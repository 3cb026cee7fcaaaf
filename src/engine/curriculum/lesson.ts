import type { AboutSteps } from './plan.ts';

/** The six stages of every workshop, in their order. */
export const stageIds = ['context', 'observe', 'discuss', 'implement', 'test', 'reflect'] as const;

export type StageId = (typeof stageIds)[number];

/** A workshop. Its `id` appears in links. */
export type Lesson = {
  readonly id: string;
  /** Id of its world. A playground showing that world offers this lesson. */
  readonly world: string;
  /** One-based. */
  readonly number: number;
  /** For example "Work queues: what happens to a failed job?". The home page shows the part before the colon. */
  readonly title: string;
  /** A sentence or two for the page *Workshops*. */
  readonly about: string;
  /**
   * Only for a custom lesson: its author, its language, its link (if it fits in a URL), and the facilitator's link, which includes
   * the notes.
   */
  readonly own?: {
    readonly by: string | undefined;
    readonly lang: string | undefined;
    readonly link: string | undefined;
    readonly notesLink: string | undefined;
  };
};

/** Something that can happen in a workshop, and how to respond. */
export type Contingency = AboutSteps & { readonly when: string; readonly then: string };

/** One of our terms and its equivalent elsewhere: in the C# workshop series, the Raft paper or a product. */
export type NamePair = {
  readonly ours: string;
  readonly theirs: string;
  /** A one-sentence definition. */
  readonly is: string;
};

/** The optional step at the end of every workshop. The page must recognise it before the steps have loaded, because it opens the playground. */
export const PLAYGROUND_STEP_ID = 'sandbox';
