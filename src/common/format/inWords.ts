/* Spells out numbers, so that a scenario's title, question and answers can be generated from its data. */

const NUMBER_WORDS =
  'no one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen'.split(' ');

/** Spells out 0 ("no") to 15, and 20. Other numbers stay in digits. */
export function inWords(count: number): string {
  return count === 20 ? 'twenty' : (NUMBER_WORDS[count] ?? String(count));
}

/** "once", "twice", "5 times". */
export function formatTimes(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`;
}

/** A factor, to stand before "as long": "twice", "1.5 times". */
export const formatFactor = (factor: number): string => (factor === 2 ? 'twice' : `${factor} times`);

/** How many times, as a word: "once", "twice", "five times". */
export function timesInWords(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : `${inWords(count)} times`;
}
