import { withEstimates } from './csharpEstimates.ts';
import { stageIds } from './lesson.ts';
import { findStep, getLessonPath, type PlacedStep } from './lessonPath.ts';
import { type AboutSteps, PLAN_LENGTHS, type Plan, type PlanLength } from './plan.ts';
import { isShift, toShiftDetour } from './shiftStep.ts';
import type { Detour, Step } from './step.ts';
import { findEarlierBuild, getNeeds, listPlannableSteps } from './stepNeeds.ts';
import { isRecap } from './takeHome.ts';
import type { WorkshopContent } from './workshop.ts';

/** A step that the plan didn't name, and the one that brought it along. */
export type Addition = { readonly step: Step; readonly neededBy: Step };

export type ResolvedPlan = {
  /** Its main path is the plan's steps. */
  readonly content: WorkshopContent;
  /** With the additions and without the unknown ids, in the workshop's order. */
  readonly plan: Plan;
  readonly unknownIds: readonly string[];
  readonly additions: readonly Addition[];
};

/** A plan that names no known step is the whole workshop. */
export function resolvePlan(whole: WorkshopContent, { steps: ids = [], language }: Plan): ResolvedPlan {
  const content = withEstimates(whole, language);
  const path = getLessonPath(content);
  const unknownIds = [...new Set(ids.filter((id) => findStep(path, id) === undefined))];
  const chosen = new Set(ids.flatMap((id) => findStep(path, id) ?? []));
  const additions: Addition[] = [];
  // The loop also visits the steps that it adds.
  for (const placed of chosen)
    for (const needed of getNeeds(path, placed).map((id) => path.all.get(id)!)) {
      if (!chosen.has(needed)) additions.push({ step: needed.step, neededBy: placed.step });
      chosen.add(needed);
    }
  const isMainPath = chosen.size === path.main.length && path.main.every((placed) => chosen.has(placed));
  const rest = language && { language };
  if (chosen.size === 0 || isMainPath) return { content, plan: { ...rest }, unknownIds, additions };
  const planned = listPlannableSteps(content).filter((placed) => chosen.has(placed));
  const steps = planned.map(({ step }) => step.id);
  return { content: getPlannedContent(content, planned), plan: { steps, ...rest }, unknownIds, additions };
}

/** The steps that fill a slot. Undefined for the whole main path. */
export const getPlanSteps = ({ shortPlans }: WorkshopContent, length: PlanLength): Plan['steps'] =>
  length === 90 ? undefined : shortPlans?.[length];

/** The slot whose steps a resolved plan has, if any. */
export const findPlanLength = (content: WorkshopContent, { steps }: Plan): PlanLength | undefined =>
  PLAN_LENGTHS.find((length) => getPlanSteps(content, length)?.join() === steps?.join());

/** The page compares steps by identity, so a plan's content must outlast the link that named it. */
const cache = new WeakMap<WorkshopContent, Map<string, WorkshopContent>>();

function getPlannedContent(content: WorkshopContent, planned: readonly PlacedStep[]): WorkshopContent {
  const known = cache.get(content) ?? new Map<string, WorkshopContent>();
  const key = planned.map(({ step }) => step.id).join();
  if (!known.has(key)) cache.set(content, known.set(key, createPlannedContent(content, planned)));
  return known.get(key)!;
}

const TEXT_FIELDS = ['title', 'say', 'question', 'answer', 'after', 'misconception', 'notes', 'ifRunningLate'];

function createPlannedContent(content: WorkshopContent, planned: readonly PlacedStep[]): WorkshopContent {
  const ids = new Set(planned.map(({ step }) => step.id));
  const isKept = ({ of }: AboutSteps) => of === undefined || of.some((id) => ids.has(id));

  function skipsLevel({ id }: Step): boolean {
    const path = getLessonPath(content);
    const earlierBuild = findEarlierBuild(path, path.all.get(id)!);
    return earlierBuild !== undefined && !ids.has(earlierBuild.step.id);
  }

  /** `offered` has the steps that a learner has passed on the way to this detour. */
  function adaptDetour(detour: Detour, offered: readonly string[]): readonly Detour[] {
    const { steps } = detour;
    const reachable = [...offered, ...steps.map(({ id }) => id)];
    const isAvailable = (id: string) => ids.has(id) || reachable.includes(id);
    const kept = steps.filter(({ id, needs = [] }) => !ids.has(id) && needs.every(isAvailable));
    // The label announces the first step.
    if (kept[0] !== steps[0]) return [];
    return [{ ...detour, steps: kept.map((step) => adapt(step, reachable)) }];
  }

  function adapt(step: Step, offered: readonly string[]): Step {
    const more = step.more?.flatMap((detour) => adaptDetour(detour, offered));
    const stale = [
      ...(step.mentions ?? []).filter((mention) => !isKept(mention) && !mention.of.some((id) => offered.includes(id))),
      ...findStaleLinkAdvice(step.notes ?? '', listRemovedLinks(step, more)),
    ];
    const texts = Object.entries(step).flatMap(([field, value]) => {
      if (!TEXT_FIELDS.includes(field) || typeof value !== 'string') return [];
      const edited = stale.reduce(
        (text, { text: passage, otherwise = '' }) => text.replace(passage, () => otherwise),
        value,
      );
      return edited === value ? [] : [[field, tidy(edited)]];
    });
    return {
      ...step,
      ...Object.fromEntries(texts),
      ...(more && { more }),
      ...(step.kind === 'read' && step.checks && { checks: step.checks.filter(isKept) }),
      ...(step.kind === 'program' && skipsLevel(step) && { isEarly: true }),
      ...(step.kind === 'read' && step.moreFixes && { moreFixes: step.moreFixes.filter(isKept) }),
    };
  }

  const shiftDetours = getLessonPath(content).main.flatMap(({ step }) => (isShift(step) ? toShiftDetour(step) : []));
  const withShiftOffer = (step: Step): Step =>
    isRecap(step) ? { ...step, more: [...(step.more ?? []), ...shiftDetours] } : step;

  const adapted = planned.map(({ stage, step }) => ({ stage, original: step, step: adapt(withShiftOffer(step), []) }));
  const getSteps = (stage: string) => adapted.filter((placed) => placed.stage === stage).map(({ step }) => step);
  const stages = Object.fromEntries(stageIds.map((stage) => [stage, getSteps(stage)]));
  const removedLinks = adapted.flatMap(({ original, step }) => listRemovedLinks(original, step.more));
  const contingencies = content.contingencies.filter((tip) => isKept(tip) && !saysToOpen(tip.then, removedLinks));
  return { ...content, stages: { ...content.stages, ...stages }, contingencies };
}

/** The labels of a step's links that the plan no longer has. */
const listRemovedLinks = ({ more = [] }: Step, kept: readonly Detour[] = []): readonly string[] =>
  more.map(({ label }) => label).filter((label) => !kept.some((detour) => detour.label === label));

const saysToOpen = (text: string, labels: readonly string[]): boolean =>
  labels.some((label) => text.includes(`open “${label}”`));

/** The sentences of a step's notes that say to open one of these links. */
const findStaleLinkAdvice = (notes: string, labels: readonly string[]): NonNullable<Step['mentions']> =>
  notes
    .split(/(?<=\.)\s+/)
    .filter((sentence) => saysToOpen(sentence, labels))
    .map((text) => ({ of: [], text }));

/** Removes what a deleted passage leaves behind: an empty list item or paragraph, and spare spaces. */
const tidy = (text: string): string =>
  text
    .replace(/^- *(\n|$)/gm, '')
    .replace(/ {2,}/g, ' ')
    .replace(/^ | $/gm, '')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
