import { formatMs } from '../format/duration.ts';
import type { WorldView } from '../simulation/kernel/types.ts';
import { type FixOption, type FixRow, isSwitch, readOption } from '../simulation/scenarios/fixRows.ts';
import type { PlaygroundSlider } from '../simulation/scenarios/sliders.ts';
import type { Dare, DareCondition, Setup } from '../worlds/shared/picture/setup.ts';

/** A control whose position keeps a stage from being met. */
type Need =
  | { readonly slider: PlaygroundSlider; readonly bound: 'min' | 'max' | 'exact'; readonly value: number }
  | { readonly row: FixRow; readonly options: readonly FixOption[] };

/** A stage's first need. After the first stage, naming a row's option would give away the fix. */
export function findNeed({ sliders, fixes }: Setup, dare: Dare, stageIndex: number, view: WorldView): Need | undefined {
  const needs = dare.stages[stageIndex]?.when.map((condition) => {
    if (!('control' in condition)) return undefined;
    const slider = sliders.find(({ id }) => id === condition.control);
    if (slider !== undefined) return findSliderNeed(slider, condition, view);
    const row = fixes.find(({ id }) => id === condition.control);
    if (row === undefined || stageIndex > 0) return undefined;
    const allowed = row.options.filter(({ id }) => condition.is?.includes(id));
    const isMet = allowed.some((option) => option === readOption(row, view.parameters));
    return isMet ? undefined : { row, options: allowed.filter(({ isUnlisted }) => !isUnlisted) };
  });
  return needs?.find((need) => need !== undefined);
}

function findSliderNeed(
  slider: PlaygroundSlider,
  { min = -Infinity, max = Infinity }: DareCondition,
  view: WorldView,
): Need | undefined {
  const state = slider.read(view);
  if (state === undefined || (state.value >= min && state.value <= max)) return undefined;
  const [bound, value] = state.value < min ? (['min', min] as const) : (['max', max] as const);
  const hasOnePosition = Math.max(min, state.min) === Math.min(max, state.max);
  return { slider, bound: hasOnePosition ? 'exact' : bound, value };
}

const BOUND_WORDS = { min: 'of at least', max: 'of at most', exact: 'set to' };

export function describeNeed(need: Need, view: WorldView): string {
  if ('slider' in need)
    return `Needs ${need.slider.label} ${BOUND_WORDS[need.bound]} ${need.slider.format(need.value, view)}`;
  const { row, options } = need;
  if (isSwitch(row)) return `Needs “${row.label}” switched ${options[0]!.id}`;
  return `Needs “${row.label}”: ${options.map(({ label }) => label).join(' or ')}`;
}

/** A stage counts seconds of viewing, which differ from the clock's in a run that plays slowly. */
export function describeWindow({ forSeconds }: Dare['stages'][number], speed: number): string | undefined {
  if (forSeconds === undefined || speed === 1) return undefined;
  return `${forSeconds} s to watch, ${formatMs(1_000 * forSeconds * speed)} on the clock`;
}
