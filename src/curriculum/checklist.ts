/** A recap's `say`. Its items are also its `mentions`, so that a plan keeps only those that it teaches. */
export const formatChecklist = (items: readonly { readonly text: string }[]): string =>
  items.map(({ text }) => `- ${text}`).join('\n');
