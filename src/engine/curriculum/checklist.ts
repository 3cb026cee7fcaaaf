import type { Check, ReadStep } from './step.ts';

/** A recap's `say`, which has only the questions, so that it fits a projector. */
export const formatChecklist = (checks: readonly Check[]): string => checks.map(({ text }) => `- ${text}`).join('\n');

/** The checklist for someone's own device, and for their take-home. */
export const formatFullChecklist = ({ checks = [] }: ReadStep): string =>
  checks.map(({ text, whereToLook }) => `- ${text} ${whereToLook}`).join('\n');
