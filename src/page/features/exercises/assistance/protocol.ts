/** A call such as `queue.delete(job)`, or a value such as `job.id`. */
export type ApiEntry = {
  readonly signature: string;
  readonly sentence: string;
  /** Of a rule's field, unless it is a number. */
  readonly type?: string | undefined;
};

/** What a learner's code can use. */
export type CodeApi = {
  readonly kind: 'program' | 'rule';
  /** The name of the function that the code exports. */
  readonly entry: string;
  readonly entries: readonly ApiEntry[];
  readonly starter: string;
};

/** Offsets in the code. */
type Span = { readonly from: number; readonly to: number };

export type Problem = Span & {
  readonly kind: 'syntax' | 'unknown-name' | 'unknown-member' | 'missing-await' | 'maybe-null' | 'type';
  readonly sentence: string;
};

type Suggestion = { readonly label: string; readonly boost: number; readonly detail?: string; readonly info?: string };

export type Help = Span & { readonly signature: string; readonly sentence: string };

/** What the language service answers, by the kind of question. */
export type Answers = {
  readonly check: readonly Problem[];
  /** A short list has an object's members or a type's values, and any other has all names in scope. */
  readonly complete:
    | { readonly from: number; readonly options: readonly Suggestion[]; readonly isShortList: boolean }
    | undefined;
  readonly hover: Help | undefined;
  /** For the call of our API whose arguments are being written. */
  readonly signature: Help | undefined;
};

export type Question = { readonly api: CodeApi; readonly code: string; readonly at: number };
