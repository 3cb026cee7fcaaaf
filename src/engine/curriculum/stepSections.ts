import { stageIds } from './lesson.ts';
import { getReplacedRuns, isPlayed, type Step } from './step.ts';
import type { WorkshopContent } from './workshop.ts';

/** Steps of a workshop that belong together: the unit that custom lessons import. */
export type Section = {
  /** Custom lessons store it, so it must not change. */
  readonly id: string;
  readonly title: string;
  readonly steps: readonly Step[];
  /** None of its steps is on the main path. */
  readonly isOptional: boolean;
};

type Content = Pick<WorkshopContent, 'stages' | 'verdicts'>;

/** A step that names no section is a section of its own. */
const getSectionIds = ({ id, sections }: Step): readonly string[] => sections ?? [id];

/** Puts each step's optional steps after it, but never between a run and its fix. */
function flattenDetours(steps: readonly Step[]): readonly Step[] {
  const all: Step[] = [];
  const pending: Step[] = [];
  for (const step of steps) {
    if (step.kind !== 'fix') all.push(...pending.splice(0));
    all.push(step);
    pending.push(...(step.more ?? []).flatMap((detour) => flattenDetours(detour.steps)));
  }
  return [...all, ...pending];
}

/** Puts each replaced run before the step that plays its fix, or else before the step that has replaced it. */
function withReplacedRuns(steps: readonly Step[], verdicts: Content['verdicts']): readonly Step[] {
  const all = [...steps];
  for (const step of steps)
    for (const run of getReplacedRuns(step)) {
      const fix = steps.find((other) => isPlayed(other) && other.preset === verdicts[run.preset]?.fix?.preset);
      all.splice(all.indexOf(fix ?? step), 0, run);
    }
  return all;
}

/** A workshop's sections by id, in the order of their first steps. Two sections may share steps. */
export function getSections({ stages, verdicts }: Content): ReadonlyMap<string, Section> {
  const main = stageIds.flatMap((stage) => stages[stage]);
  const all = withReplacedRuns(flattenDetours(main), verdicts);
  const toSection = (id: string): Section => {
    const steps = all.filter((step) => getSectionIds(step).includes(id));
    const { title } = steps.find(isPlayed) ?? steps[0]!;
    return { id, title, steps, isOptional: !steps.some((step) => main.includes(step)) };
  };
  return new Map([...new Set(all.flatMap(getSectionIds))].map((id) => [id, toSection(id)]));
}

/** The sections to offer authors. They contain every step, and each has a step that no earlier one has. */
export function listSections(content: Content): readonly Section[] {
  const sections = [...getSections(content).values()];
  const contains = (outer: Section, inner: Section) => inner.steps.every((step) => outer.steps.includes(step));
  const seen = new Set<Step>();
  return sections
    .filter((section) => !sections.some((other) => contains(other, section) && !contains(section, other)))
    .filter(({ steps }) => {
      const hasNewStep = steps.some((step) => !seen.has(step));
      for (const step of steps) seen.add(step);
      return hasNewStep;
    });
}
