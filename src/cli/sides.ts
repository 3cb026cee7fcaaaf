import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Checked, Scenario, SideName } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import type { CommandContext } from './context.ts';
import { indent } from './output.ts';

/** One run that a command answers for. Only a side of a comparison has a name and a label. */
export type SelectedSide = { readonly scenario: Scenario; readonly name?: SideName; readonly label?: string };

/** Both sides of a comparison, or the one that `--side` names. Any other scenario has one side. */
export function selectSides({ args }: CommandContext, scenario: Scenario): Checked<readonly SelectedSide[]> {
  const wanted = args.values.get('--side');
  const sides = SIDES.filter((side) => wanted === undefined || side === wanted);
  if (sides.length === 0)
    return refuse('--side', `--side is ${describeValue(wanted)}: expected ${formatAlternatives(SIDES)}`);
  const { compare } = scenario;
  if (compare !== undefined)
    return accept(
      sides.map((side) => ({ scenario: getSideScenario(scenario, side), name: side, label: compare[side].label })),
    );
  return sides.includes('first')
    ? accept([{ scenario }])
    : refuse('--side', '--side is "second", but the scenario has one side only: expected a comparison');
}

/** The one selected side as a scenario of its own, or else the whole comparison. */
export const narrowToSides = (scenario: Scenario, sides: readonly SelectedSide[]): Scenario =>
  sides.length === 1 ? sides[0]!.scenario : scenario;

export const withSideLabel = ({ label }: SelectedSide, text: string): string =>
  label === undefined ? text : `${label}: ${text}`;

/** The notice of a command that stops at its first result. Empty if no side follows `stoppedAt`. */
export function describeUntriedSide(sides: readonly SelectedSide[], stoppedAt: SelectedSide): string {
  const next = sides[sides.indexOf(stoppedAt) + 1];
  return next === undefined ? '' : `The side “${next.label}” was not tried. To try it, add --side ${next.name}.\n`;
}

/** A side's lines, below its label if it has one. A blank line separates it from the side before it. */
export function formatSide({ label }: SelectedSide, index: number, lines: readonly string[]): string {
  const all = label === undefined ? lines : [...(index === 0 ? [] : ['']), `${label}:`, ...indent(lines)];
  return all.map((line) => `${line}\n`).join('');
}
