import type { DateOrder } from '../values/dates.ts';
import type { DurationUnit } from '../values/durations.ts';
import type { JobEventType } from '../values/eventTypes.ts';

/** An ambiguity that only the user can resolve. The answer goes into the `ImportChoices` for parsing the file again. */
export type ImportQuestion =
  | { readonly about: 'dateOrder'; readonly answers: readonly DateOrder[] }
  | { readonly about: 'durationUnit'; readonly answers: readonly DurationUnit[] }
  | { readonly about: 'word'; readonly word: string; readonly answers: readonly JobEventType[] };

/** Internal to this folder: `readLog` converts it to a failure result. */
export class LogParseError extends Error {
  readonly where: string;
  readonly question: ImportQuestion | undefined;

  constructor(where: string, sentence: string, question?: ImportQuestion) {
    super(sentence);
    this.where = where;
    this.question = question;
  }
}

/** The file is in none of the formats. */
export class UnknownFormatError extends LogParseError {}
