import { PLAN_LENGTHS, type Plan, type PlanLength } from '#engine/curriculum/plan.ts';
import { shortPlans } from '#worlds/registry/workshops/shortPlans.prepared.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { to } from './route.ts';

/* The standard plans have addresses that people can type: `#/workshop/3/45`, and `#/workshop/3/45/csharp`. */

export type PlannedLesson = { readonly id: string; readonly plan: Plan };

/** The first part of an address that names nothing. */
export type WrongPart = { readonly kind: 'workshop' | 'length' | 'language'; readonly text: string };

/** The steps that fill a slot. Undefined for the whole main path. */
export const getStandardSteps = (lessonId: string, length: PlanLength): Plan['steps'] =>
  length === 90 ? undefined : shortPlans[lessonId]?.[length];

/** Undefined for steps that a trainer has ticked. */
export const findStandardLength = ({ id, plan }: PlannedLesson): PlanLength | undefined =>
  PLAN_LENGTHS.find((length) => getStandardSteps(id, length)?.join() === plan.steps?.join());

const toSlug = (name: string): string => name.toLowerCase().replaceAll(' ', '-');

/** Parses what follows `#/workshop/`. A workshop may also go by its title or its id. */
export function parseWorkshopAddress(path: string): PlannedLesson | WrongPart {
  const [name = '', minutes = '90', ...rest] = path.toLowerCase().split('/').filter(Boolean);
  const id = workshops.find(
    ({ number, title, lesson }) => number === Number(name) || toSlug(title) === name || lesson === name,
  )?.lesson;
  const length = PLAN_LENGTHS.find((candidate) => String(candidate) === minutes);
  const language = rest.join('/');
  if (id === undefined) return { kind: 'workshop', text: name };
  if (length === undefined) return { kind: 'length', text: minutes };
  if (!['', 'csharp', 'typescript'].includes(language)) return { kind: 'language', text: language };
  return { id, plan: { steps: getStandardSteps(id, length), ...(language === 'csharp' && { language }) } };
}

/** The shortest link to a plan, or to one of its steps. */
export function getPlanLink({ id, plan }: PlannedLesson, stage = '', step = ''): string {
  const number = workshops.find(({ lesson }) => lesson === id)?.number;
  const length = findStandardLength({ id, plan });
  if (number === undefined || length === undefined) return to.lesson(id, stage, step, plan);
  return `#/workshop/${number}/${length}${plan.language ? `/${plan.language}` : ''}${step && `?step=${step}`}`;
}
