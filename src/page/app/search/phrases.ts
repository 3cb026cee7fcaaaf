import { normalizeCached, tokenize, toSingular } from './query.ts';

/** A word, or one part of a name in camel case. */
const WORD_PART = /\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{L}+|\d+/gu;
/** How many more letters than its normalized form a phrase can have, as in "retries" and "batches". */
const EXTRA_LETTER_COUNTS = [0, 1, 2];

/** A range of a text. The end is exclusive. */
export type Span = { readonly start: number; readonly end: number };

/**
 * Finds phrases in a text however they are spelt, so that `MaxPollIntervalMs` contains "max.poll.interval.ms" and
 * "poll interval". Each search takes linear time.
 */
export class Phrases {
  readonly text: string;
  /** The text in lower case, without separators. */
  private readonly letters: string = '';
  /** From an offset in `letters` at which a part starts or ends, to that offset in the text. */
  private readonly starts = new Map<number, number>();
  private readonly ends = new Map<number, number>();

  constructor(text: string) {
    this.text = text;
    for (const { 0: part, index } of text.matchAll(WORD_PART)) {
      this.starts.set(this.letters.length, index);
      this.letters += tokenize(part).join('');
      this.ends.set(this.letters.length, index + part.length);
    }
  }

  get partCount(): number {
    return this.starts.size;
  }

  /** Every occurrence of the phrase, in order. */
  findAll(phrase: string): readonly Span[] {
    const wanted = normalizeCached(phrase);
    return this.findStarts(wanted.replace(/y$/, '')).flatMap((start) => {
      const end = EXTRA_LETTER_COUNTS.map((extra) => start + wanted.length + extra).find(
        (offset) => this.ends.has(offset) && toSingular(this.letters.slice(start, offset)) === wanted,
      );
      return end === undefined ? [] : { start: this.starts.get(start)!, end: this.ends.get(end)! };
    });
  }

  /** The phrase as the text spells it, or undefined if the text doesn't contain it. */
  find(phrase: string): string | undefined {
    const [span] = this.findAll(phrase);
    return span && this.text.slice(span.start, span.end);
  }

  /** Whether the other text is a part of this one. Its last word may be incomplete. */
  hasFragment(other: Phrases): boolean {
    return this.findStarts(other.letters).length > 0;
  }

  private findStarts(prefix: string): readonly number[] {
    if (prefix === '') return [];
    const found: number[] = [];
    for (let at = this.letters.indexOf(prefix); at >= 0; at = this.letters.indexOf(prefix, at + 1))
      if (this.starts.has(at)) found.push(at);
    return found;
  }
}
