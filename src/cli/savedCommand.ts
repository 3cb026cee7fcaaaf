import { findFixes } from '../analysis/fixes/findFixes.ts';
import { findWorstHarm, summarizeRun } from '../analysis/fixes/summary.ts';
import { getEventLimit } from '../analysis/getEventLimit.ts';
import { type InvariantResult, runScenario } from '../analysis/run.ts';
import { formatDuration } from '../format/format.ts';
import { type Fix, type FixReport, SHOWN_FIXES } from '../narration/fix.ts';
import { describeCheckers } from '../simulation/invariants/checker.ts';
import { msToMicros } from '../simulation/kernel/time.ts';
import type { Scenario, World } from '../simulation/scenarios/types.ts';
import { accept, refuse } from '../simulation/scenarios/validation.ts';
import {
  type CliCommand,
  loadScenarioOperand,
  parseInvariantOption,
  RECORDED_RULE_MESSAGE,
  SCENARIO_OPTIONS,
} from './context.ts';
import { getFixLines } from './fixLines.ts';
import { formatItem, indent, write } from './output.ts';
import { formatSide, selectSides } from './sides.ts';

/** Prints a run's worst harm and its fixes. */
export const savedCommand: CliCommand = {
  name: 'saved',
  usage: 'saved SCENARIO [--guarantee ID] [--all] [--side first|second] [--seed N] [--set name=value …]',
  description:
    'the run’s worst harm and the best three fixes, each with its effect, price and deadline; status 1 if no guarantee is violated',
  options: [...SCENARIO_OPTIONS, '--guarantee', '--all', '--side'],
  async run(context) {
    const loaded = await loadScenarioOperand(context);
    if (!loaded.ok) return loaded;
    const { world } = loaded.value;
    const invariantOption = parseInvariantOption(context, world);
    if (!invariantOption.ok) return invariantOption;
    const sides = selectSides(context, loaded.value.scenario);
    if (!sides.ok) return sides;
    if (loaded.value.scenario.rule !== undefined) return refuse('SCENARIO', RECORDED_RULE_MESSAGE);
    const invariantId = invariantOption.value;
    const showsAll = context.args.flags.has('--all');
    let status: number | undefined;
    for (const [index, side] of sides.value.entries()) {
      const { scenario, label } = side;
      const violations = findViolations(scenario, world).filter(({ id }) => id === (invariantId ?? id));
      status ??= violations.length > 0 ? 0 : 1;
      const lines: string[] = [];
      if (violations.length > 0) lines.push(...describeViolations(violations, scenario, world, showsAll));
      else {
        const verdict = `This run ${invariantId === undefined ? 'violates no guarantee' : `does not violate ${invariantId}`}.`;
        if (label === undefined) context.stderr.write(`${verdict}\n`);
        else lines.push(verdict);
        if (invariantId === undefined) lines.push(...describeReport(getFinalReport(scenario, world), showsAll));
      }
      await write(context.stdout, formatSide(side, index, lines));
    }
    return accept(status!);
  },
};

const findViolations = (scenario: Scenario, world: World): readonly InvariantResult[] =>
  runScenario(scenario, world, { maxEvents: getEventLimit(scenario, 'analysis') }).promises.filter(
    ({ kept }) => kept === false,
  );

const getFinalReport = (...args: Parameters<typeof findFixes>): FixReport => [...findFixes(...args)].at(-1)!;

/** A section for the worst harm, and one for each other harm whose invariant the best fixes so far leave violated. */
function describeViolations(
  violations: readonly InvariantResult[],
  scenario: Scenario,
  world: World,
  showsAll: boolean,
): readonly string[] {
  const summary = summarizeRun(scenario, world);
  const checkers = describeCheckers(world, scenario.parameters);
  const describeViolation = ({ id, brokenAtMs }: InvariantResult) =>
    `${checkers.find((checker) => checker.id === id)!.title}: violated at ${formatDuration(msToMicros(brokenAtMs!))}`;
  const lines: string[] = [];
  for (let open = violations; open.length > 0; ) {
    const violatedIds = open.map(({ id }) => id);
    const worstIds = findWorstHarm({ ...summary, violatedIds }, world)?.invariantIds;
    const ofWorst = open.filter(({ id }) => worstIds?.includes(id));
    const named = ofWorst.length > 0 ? ofWorst : open.slice(0, 1);
    const report = getFinalReport(scenario, world, named[0]!.id);
    if (lines.length > 0) lines.push('');
    lines.push(...named.map(describeViolation), ...describeReport(report, showsAll));
    const [best] = [...report.fixes, ...report.actions];
    const remainingIds = best === undefined ? violatedIds : summarizeRun(best.scenario, world).violatedIds;
    open = open.filter((violation) => !named.includes(violation) && remainingIds.includes(violation.id));
  }
  return lines;
}

function describeReport({ harm, fixes, actions, caveat }: FixReport, showsAll: boolean): readonly string[] {
  if (harm === undefined) return [];
  const getLines = (fix: Fix) => [
    ...getFixLines(fix),
    ...(showsAll ? (fix.deadline?.late ?? []).map(({ text }) => text) : []),
  ];
  const shownFixes = showsAll ? fixes : fixes.slice(0, SHOWN_FIXES);
  const shownActions = showsAll || fixes.length === 0 ? actions : [];
  const foldedCount = fixes.length - shownFixes.length + actions.length - shownActions.length;
  const lines = shownFixes.flatMap((fix, index) => formatItem(`${index + 1}.`, getLines(fix)));
  if (shownActions.length > 0)
    lines.push('What an operator could have done:', ...shownActions.flatMap((fix) => formatItem('-', getLines(fix))));
  if (foldedCount > 0) lines.push(`--all shows ${foldedCount} more ${foldedCount === 1 ? 'fix' : 'fixes'}.`);
  if (caveat !== undefined) lines.push(caveat);
  return [harm, ...indent(lines.length > 0 ? lines : ['None of the changes that we tried would have saved it.'])];
}
