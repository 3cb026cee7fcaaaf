import { formatList } from '#common/utils/text.ts';
import { type FixRow, getRowParameters, isSwitch, readOption } from '../simulation/scenarios/fixRows.ts';
import type { Answer, WhyStep } from './why.ts';

/** The steps with their background. Each control that decided something is named once, with its value at that time. */
export function listCaseSteps(answer: Answer | undefined, rows: readonly FixRow[]): readonly WhyStep[] {
  const named = new Set<FixRow>();
  return (answer?.steps ?? []).map(({ background = [], settings = [], ...step }) => {
    const clauses = settings.flatMap(({ parameter, parameters }) => {
      const row = rows.find((candidate) => getRowParameters(candidate).includes(parameter));
      const option = row && !named.has(row) ? readOption(row, parameters) : undefined;
      if (row === undefined || option === undefined) return [];
      named.add(row);
      return `“${row.label}” was ${isSwitch(row) && !option.isUnlisted ? option.id : `“${option.label}” at the time`}`;
    });
    const decision = clauses.length > 0 ? [`${formatList(clauses)}.`] : [];
    return { ...step, text: [step.text, ...decision, ...background].join(' ') };
  });
}
