/** "iOS" and "SQS" keep their case wherever they stand. */
const hasFixedCase = (text: string): boolean => /^\u2068?[A-Za-z][A-Z]/.test(text);

const INITIAL = /^\u2068?./;

export const capitalize = (text: string): string =>
  hasFixedCase(text) ? text : text.replace(INITIAL, (initial) => initial.toUpperCase());

export const uncapitalize = (text: string): string =>
  hasFixedCase(text) ? text : text.replace(INITIAL, (initial) => initial.toLowerCase());

/** `requestVote` → "Request vote". */
export const toSentenceCase = (camelCase: string): string =>
  capitalize(camelCase.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`));

/** "2, 3 and 5". Deterministic code may not use `Intl.ListFormat`, whose output depends on the engine. */
export const formatList = (items: readonly (string | number)[], conjunction: 'and' | 'or' = 'and'): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;

/** Escapes text for an element's content, or for an attribute in double quotes. */
export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** By the sound: "a user", "an hour", "an SQS queue", "a URL". */
export function getArticle(noun: string): 'a' | 'an' {
  const word = noun.replace(/^[^\p{L}\d]+/u, '');
  if (/^[A-Z](?![a-z])/.test(word)) return 'AEFHILMNORSX'.includes(word[0]!) ? 'an' : 'a';
  return /^(?!uni[^mn]|u[rst][aeiou]|eu|onc?e\b)([aeiou]|hour|hon[eo]|8|1[18]\b)/i.test(word) ? 'an' : 'a';
}

/** "a worker", "an app". */
export const withArticle = (noun: string): string => `${getArticle(noun)} ${noun}`;

/** 2 → "2nd". */
export function withOrdinalSuffix(count: number): string {
  const suffix = count % 100 > 10 && count % 100 < 14 ? 'th' : (['th', 'st', 'nd', 'rd'][count % 10] ?? 'th');
  return `${count}${suffix}`;
}

/** For plain text, where a label can't have its own element. It uses a dash if either part already has a colon. */
export const joinLabel = (label: string, sentence: string): string =>
  [label, sentence].some((part) => part.includes(': ')) ? `${label} — ${sentence}` : `${label}: ${sentence}`;

export const getFirstSentence = (text: string): string => text.split(/(?<=\.) (?=[A-Z])/)[0]!;
