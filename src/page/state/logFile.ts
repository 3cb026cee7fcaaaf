/** A queue log that the user dropped, picked or pasted. It never leaves the browser. */
export type LogFile = {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The names of the files that came with it, and aren't read. */
  readonly leftOut?: readonly string[];
};
