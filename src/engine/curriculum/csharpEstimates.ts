import { sum } from '#common/utils/math.ts';
import { stageIds } from './lesson.ts';
import type { Plan } from './plan.ts';
import type { Step } from './step.ts';
import type { CSharpEstimate, WorkshopContent } from './workshop.ts';

/** How notes give a level's duration: “*Poison*, 8 minutes”. */
const LEVEL_MINUTES = /(\*[^*]+\*), [\d.]+ minutes/g;

function withEstimate(step: Step, { minutes, note, suppliedLevel }: CSharpEstimate): Step {
  const byLevel = [minutes].flat();
  let index = 0;
  const notes = step.notes?.replace(LEVEL_MINUTES, (_, title) => `${title}, ${byLevel[index++]} minutes`);
  const paragraphs = [note, notes].filter((text) => text !== undefined);
  return {
    ...step,
    minutes: sum(byLevel),
    ...(paragraphs.length > 0 && { notes: paragraphs.join('\n\n') }),
    ...(suppliedLevel !== undefined && { suppliedLevel }),
  };
}

/** The page compares steps by identity. */
const cache = new WeakMap<WorkshopContent, WorkshopContent>();

/** The whole workshop, with the minutes that its steps take in a plan's language. */
export function withEstimates(content: WorkshopContent, language: Plan['language']): WorkshopContent {
  const estimates = language && content[language];
  if (estimates === undefined) return content;
  const adapt = (step: Step): Step => {
    const estimate = estimates[step.id];
    const more = step.more?.map((detour) => ({ ...detour, steps: detour.steps.map(adapt) }));
    return { ...(estimate ? withEstimate(step, estimate) : step), ...(more && { more }) };
  };
  if (!cache.has(content)) {
    const stages = Object.fromEntries(stageIds.map((stage) => [stage, content.stages[stage].map(adapt)]));
    cache.set(content, { ...content, stages: { ...content.stages, ...stages } });
  }
  return cache.get(content)!;
}
