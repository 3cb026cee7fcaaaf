/** What stands between backquotes is code. */
export const inCode = (hint: string) =>
  hint.split('`').map((part, place) => (place % 2 === 1 ? <code key={place}>{part}</code> : part));
