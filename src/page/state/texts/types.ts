/** An earlier text. The stored fields are called `code` for every kind of text, and a lesson's is its JSON. */
export type Version = {
  readonly code: string;
  /** 0 if it isn't known. */
  readonly savedAtMs: number;
  readonly wasRun?: true;
  /** Saved in the middle of typing. These have their own limit, so that they never push out the others. */
  readonly isMinor?: true | undefined;
  /** Set for the edits to a link's code: the history entry in which they were made. */
  readonly linkEntry?: string;
  /** Set if it stays until the user deletes it: it came in a work file, made way for a link's code, or was a rule's one backup. */
  readonly keptFrom?: 'file' | 'adoption' | 'backup';
};

/** The newest version is first, except that a work file's come last. `code` is undefined until the first edit, and after a removal. */
export type SavedText = { readonly code: string | undefined; readonly versions: readonly Version[] };
