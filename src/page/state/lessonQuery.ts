import { type StageId, stageIds } from '#engine/curriculum/lesson.ts';
import { findUnknownLanguage, type Plan, parsePlan } from '#engine/curriculum/plan.ts';
import type { Problem } from '#engine/simulation/scenarios/types.ts';
import { describeValue, formatAlternatives } from '#engine/simulation/scenarios/validation.ts';
import { lessonDefaults } from '#worlds/registry/workshops/lessonDefaults.prepared.ts';

export type OpenLesson = {
  readonly id: string;
  readonly stage: StageId;
  /** Not validated here, because the lesson's steps load later. */
  readonly step: string | undefined;
  readonly plan: Plan;
  readonly unknownLanguage: string | undefined;
  /** The preset that the URL names. */
  readonly preset: string | undefined;
  /** The preset to open if the URL names no scenario: the step's, or else the stage's. */
  readonly defaultPreset: string;
  /** The URL says nothing about the run, so the step chooses it. */
  readonly isBare: boolean;
  /** A projector begins with the joining screen. */
  readonly isJoining?: boolean;
};

const BARE_KEYS: readonly string[] = ['lesson', 'stage', 'step', 'steps', 'lang', 'join', 'theme', 'panel'];

/** Parses the lesson, stage and step from a query. Undefined if it names no available lesson. */
export function parseLessonQuery(query: URLSearchParams): OpenLesson | undefined {
  const lesson = lessonDefaults.find(({ id }) => id === query.get('lesson'));
  if (lesson === undefined) return undefined;
  const stage = stageIds.find((id) => id === query.get('stage')) ?? stageIds[0];
  const step = query.get('step') ?? undefined;
  const preset = query.get('s') ?? undefined;
  const plan = parsePlan(query);
  return {
    id: lesson.id,
    stage,
    // The player adds the run to the URL. Without a step, that URL would open whichever step plays the run.
    // A plan's first step is known only once the steps have loaded.
    step: step ?? (preset === undefined && plan.steps === undefined ? lesson.firstSteps[stage] : undefined),
    plan,
    unknownLanguage: findUnknownLanguage(query),
    preset,
    defaultPreset: lesson.stepPresets.find(([id]) => id === step)?.[1] ?? lesson.opens[stage],
    isBare: [...query.keys()].every((key) => BARE_KEYS.includes(key)),
    ...(query.has('join') && { isJoining: true }),
  };
}

/** Returns the problem with the query's lesson or stage, if any. */
export function validateLessonQuery(query: URLSearchParams): Problem | undefined {
  const lessonId = query.get('lesson');
  if (lessonId === null) return undefined;
  if (!lessonDefaults.some(({ id }) => id === lessonId)) {
    const sentence = `there is no open workshop ${describeValue(lessonId)}: expected ${formatAlternatives(lessonDefaults.map(({ id }) => id))}`;
    return { where: 'lesson', sentence };
  }
  const stage = query.get('stage');
  if (stage === null || stageIds.some((id) => id === stage)) return undefined;
  return {
    where: 'stage',
    sentence: `a workshop has no stage ${describeValue(stage)}: expected ${formatAlternatives(stageIds)}`,
  };
}
