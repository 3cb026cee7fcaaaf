import type { Parameters, TraceEntry } from '../simulation/kernel/types.ts';
import type { ExplanationSentence, RunHistory } from './runHistory.ts';

/** A parameter that decided what a step tells, and all the settings of that time. A playground names its control. */
export type DecidingSetting = { readonly parameter: string; readonly parameters: Parameters };

/**
 * Marks the parameters that decided what a sentence tells. They are read during `period`, which by default is that of the
 * sentence's evidence. Without any entries, they are read now.
 */
export const decidedBy = (
  sentence: ExplanationSentence,
  parameters: readonly (string | false)[],
  period: readonly (TraceEntry | undefined)[] = sentence.evidence,
): ExplanationSentence => ({
  ...sentence,
  parts: undefined,
  decisions: parameters.flatMap((parameter) =>
    parameter ? [{ parameter, entryIds: period.flatMap((entry) => entry?.id ?? []) }] : [],
  ),
});

/** A step's share of its sentence's decisions. It leaves out a parameter that changed meanwhile, because either value may have decided. */
export function readSettings(
  { decisions = [] }: Pick<ExplanationSentence, 'decisions'>,
  run: RunHistory,
): { readonly settings?: readonly DecidingSetting[] } {
  const settings = decisions.flatMap(({ parameter, entryIds }) => {
    const firstId = Math.min(...entryIds);
    const lastId = entryIds.length > 0 ? Math.max(...entryIds) : Number.POSITIVE_INFINITY;
    const changes = run.all('parameterChanged', ({ id }) => id <= lastId);
    if (changes.some(({ id, data }) => id > firstId && data.name === parameter)) return [];
    const changed = Object.fromEntries(changes.map(({ data }) => [data.name, data.value]));
    return [{ parameter, parameters: { ...run.recorded.scenario.parameters, ...changed } }];
  });
  return settings.length > 0 ? { settings } : {};
}
