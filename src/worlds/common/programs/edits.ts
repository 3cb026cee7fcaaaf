/** Throws if the code doesn't have the text, so that no edit silently does nothing. */
export function edit(code: string, ...changes: readonly (readonly [before: string, after: string])[]): string {
  return changes.reduce((edited, [before, after]) => {
    if (!edited.includes(before)) throw new Error(`The program has no "${before}".`);
    return edited.replace(before, after);
  }, code);
}

export type Answers = { readonly solution: string; readonly wrongEdits: readonly [string, string] };
