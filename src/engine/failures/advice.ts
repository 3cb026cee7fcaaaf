import type { FixText } from './failureTexts.ts';

/** A procedure as a detector's advice. On a page, the name is the heading of the steps, so they don't repeat it. */
export const formatProcedure = ({ name, steps }: FixText): string => (steps ? `${name}. ${steps}` : `${name}.`);
