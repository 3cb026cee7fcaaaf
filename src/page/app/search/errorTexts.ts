import type { Phrases, Span } from './phrases.ts';
import { tokenize } from './query.ts';

/* Finds an error text of the catalogue in a query. */

/** How many characters an ellipsis stands for at most: enough for a URL and an address. */
const MAX_GAP_LENGTH = 150;
const ALPHANUMERIC = /[\p{L}\d]/u;

export type Occurrence = Span & {
  /** It has the same words. `JsonSerializationException` only resembles `SerializationException`. */
  readonly isVerbatim: boolean;
};

/** An ellipsis stands for a part that varies. The parts around it must follow each other closely. */
export function findErrorText(errorText: string, query: Phrases): readonly Occurrence[] {
  const parts = errorText.split('…').filter((part) => ALPHANUMERIC.test(part));
  return parts.map((part) => findPart(part, query)).reduce(joinNeighbours);
}

function findPart(part: string, query: Phrases): readonly Occurrence[] {
  const { text } = query;
  return query.findAll(part).flatMap(({ start, end }) => {
    const words = tokenize(part);
    const typed = tokenize(text.slice(start, end));
    // "Does not exist" in a sentence is not the class `DoesNotExist`.
    if (words.length === 1 && typed.length > 1) return [];
    const isInsideWord = ALPHANUMERIC.test(text.charAt(start - 1) + text.charAt(end));
    return { start, end, isVerbatim: !isInsideWord && typed.join(' ') === words.join(' ') };
  });
}

/** Extends each head to the next tail, if that is near. Both lists are in the text's order. */
function joinNeighbours(heads: readonly Occurrence[], tails: readonly Occurrence[]): readonly Occurrence[] {
  let next = 0;
  return heads.flatMap((head) => {
    while (next < tails.length && tails[next]!.start < head.end) next += 1;
    const tail = tails[next];
    if (tail === undefined || tail.start - head.end > MAX_GAP_LENGTH) return [];
    return { start: head.start, end: tail.end, isVerbatim: head.isVerbatim && tail.isVerbatim };
  });
}
