import type { Plan } from '#engine/curriculum/plan.ts';

export const LANGUAGE_OPTIONS = [
  { value: 'typescript', label: 'TypeScript' },
  { value: 'csharp', label: 'C#' },
] as const;

export const toPlanLanguage = (value: string): Plan['language'] => (value === 'csharp' ? value : undefined);
