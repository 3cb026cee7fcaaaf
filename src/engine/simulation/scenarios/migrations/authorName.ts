/** Released links and lessons are by “somebody” if their author gave no name. */
export const findAuthorName = (by: string | undefined): string | undefined => (by === 'somebody' ? undefined : by);
