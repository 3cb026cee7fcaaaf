/** Without the control characters that some programs paste, and that no scenario or lesson takes. */
export const visible = (text: string): string => text.replace(/\p{Surrogate}|(?![\n\t])\p{Cc}/gu, ' ');

export const plain = (text: string): string => visible(text).trim();
