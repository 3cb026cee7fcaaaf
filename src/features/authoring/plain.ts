/**
 * Replaces control characters and lone surrogates with spaces. Pasted text can contain them, and scenario and lesson
 * validation rejects them.
 */
export const visible = (text: string): string => text.replace(/\p{Surrogate}|(?![\n\t])\p{Cc}/gu, ' ');

export const plain = (text: string): string => visible(text).trim();
