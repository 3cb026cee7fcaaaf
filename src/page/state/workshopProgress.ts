import { useMemo } from 'react';
import { isObject } from '#common/utils/values.ts';
import { type StageId, stageIds } from '#engine/curriculum/lesson.ts';
import type { Plan } from '#engine/curriculum/plan.ts';
import { workshops as allWorkshops, type Workshop } from '#worlds/registry/workshops/workshops.prepared.ts';
import { getResumeStep, inferPlace } from './migrations/workshopPlace.ts';
import { to } from './route.ts';
import { isString, readStored, useStored, writeStored } from './storage.ts';

/** Where the learner left a workshop. */
export type WorkshopPlace = {
  readonly stage: StageId;
  /** Undefined for the start of the stage. */
  readonly step?: string;
  /** Undefined for the whole workshop in TypeScript. */
  readonly plan?: Plan | undefined;
  /** The keys of a link to the step's run and its moment, if the learner left it under way. */
  readonly run?: string | undefined;
  /** The learner has reached the last page at some time. Paging back doesn't undo that. */
  readonly isFinished: boolean;
  readonly savedAtMs: number;
};

const getStorageKey = (lesson: string) => `lockstep.place.${lesson}`;

const isStageId = (value: unknown): value is StageId => stageIds.some((id) => id === value);
const isPlan = (value: unknown): value is Plan =>
  isObject(value) &&
  (value.steps === undefined || (Array.isArray(value.steps) && value.steps.every(isString))) &&
  (value.language === undefined || value.language === 'csharp');
export const isPlace = (value: unknown): value is WorkshopPlace =>
  isObject(value) &&
  isStageId(value.stage) &&
  typeof value.step === 'string' &&
  (value.plan === undefined || isPlan(value.plan)) &&
  (value.run === undefined || isString(value.run)) &&
  typeof value.isFinished === 'boolean' &&
  typeof value.savedAtMs === 'number';

const getWorkshop = (lesson: string): Workshop => allWorkshops.find((candidate) => candidate.lesson === lesson)!;

export function saveWorkshopPlace(
  lesson: string,
  { plan, ...place }: Omit<WorkshopPlace, 'savedAtMs'> & { readonly step: string },
): void {
  const isFinished = place.isFinished || readPlace(getWorkshop(lesson))?.isFinished === true;
  const hasPlan = (plan?.steps ?? plan?.language) !== undefined;
  writeStored(getStorageKey(lesson), { ...place, ...(hasPlan && { plan }), isFinished, savedAtMs: Date.now() });
}

export const readPlace = (workshop: Workshop): WorkshopPlace | undefined =>
  readStored(getStorageKey(workshop.lesson), isPlace) ?? inferPlace(workshop);

/** The places by lesson id. A workshop that the learner has not begun has none. */
export function useWorkshopPlaces(workshops: readonly Workshop[]): { readonly [lesson: string]: WorkshopPlace } {
  // A string, because the snapshot is compared by identity.
  const json = useStored(() =>
    JSON.stringify(Object.fromEntries(workshops.map((workshop) => [workshop.lesson, readPlace(workshop)]))),
  );
  return useMemo(() => JSON.parse(json), [json]);
}

/** The link that continues a workshop in the plan that the learner left, or else begins it. */
export function getResumeLink(workshop: Workshop, place: WorkshopPlace | undefined): string {
  const step = getResumeStep(workshop, place);
  const link = to.lesson(workshop.lesson, place?.stage, step, place?.plan);
  return step && place?.run ? `${link}&${place.run}` : link;
}

/** Where a plan's own link continues. Undefined if the learner last worked in another plan, or the link says where to begin. */
export function findPlaceInPlan(
  lesson: string,
  { steps }: Plan,
  query: URLSearchParams,
): Pick<WorkshopPlace, 'stage' | 'step'> | undefined {
  if (['stage', 'step', 's', 'join'].some((key) => query.has(key))) return undefined;
  const workshop = getWorkshop(lesson);
  const place = readPlace(workshop);
  if (place === undefined || place.plan?.steps?.join() !== steps?.join()) return undefined;
  return { stage: place.stage, step: getResumeStep(workshop, place) };
}
