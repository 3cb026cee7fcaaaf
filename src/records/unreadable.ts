import type { DateOrder } from './dates.ts';
import type { DurationUnit } from './durations.ts';
import type { Happening } from './eventWords.ts';

/** An ambiguity that only the user can resolve. The answer goes into the `ImportChoices` for parsing the file again. */
export type Question =
  | { readonly about: 'dateOrder'; readonly answers: readonly DateOrder[] }
  | { readonly about: 'durationUnit'; readonly answers: readonly DurationUnit[] }
  | { readonly about: 'word'; readonly word: string; readonly answers: readonly Happening[] };

/** Internal to this folder: `readLog` converts it to a failure result. */
export class Unreadable extends Error {
  readonly where: string;
  readonly question: Question | undefined;

  constructor(where: string, sentence: string, question?: Question) {
    super(sentence);
    this.where = where;
    this.question = question;
  }
}
