import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getReplacedRuns, getTextFields, isPlayed, type Step } from '#engine/curriculum/step.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getAnswerKey } from '../../../state/answerKeys.ts';
import { getBetKey } from '../../../state/bets.ts';
import { getLessonPlaceKey } from '../../../state/customLessonPlace.ts';
import { findTextKey, getCodeKey, getGuessKey, getLessonTextKey, getRuleKey } from '../../../state/texts/textKeys.ts';
import type { Entry } from '../../work/entries.ts';
import { findRun, listSteps } from './collect.ts';

function listStepKeys(step: Step): readonly string[] {
  const ownRun = step.own && findRun(step);
  if (isPlayed(step))
    return [ownRun ? getBetKey(ownRun) : getAnswerKey('bet', step.preset), getAnswerKey('choice', step.preset)];
  return step.kind === 'code' ? [getRuleKey(step.exercise)] : [];
}

/** The entries that the steps of `content` can have stored. A custom lesson has no `workshop`, but a `lessonKey`, and comes along. */
export function selectWorkshopWork(
  entries: readonly Entry[],
  content: WorkshopContent,
  workshop: Lesson | undefined,
  lessonKey?: string,
): readonly Entry[] {
  const steps = listSteps(content).flatMap((step) => [...getReplacedRuns(step), step]);
  const keys = new Set([
    ...steps.flatMap(listStepKeys),
    ...steps.flatMap((step) => Object.keys(getTextFields(step)).map(getGuessKey)),
    ...(workshop ? ['place', 'progress', 'chosen'].map((kind) => `lockstep.${kind}.${workshop.id}`) : []),
    ...(lessonKey === undefined ? [] : [getLessonPlaceKey(lessonKey), getCodeKey(getLessonTextKey(lessonKey))]),
  ]);
  const programPrefixes = steps.flatMap((step) => (step.kind === 'program' ? `lockstep.build.${step.program}.` : []));
  const setups = workshop ? getForWorld(PLAYGROUNDS, workshop.world).setups : [];
  const isOwnKey = (key: string) =>
    keys.has(key) || keys.has(findTextKey(key) ?? key) || programPrefixes.some((prefix) => key.startsWith(prefix));
  const isOwnDare = (id: string) => setups.some(({ preset }) => id.startsWith(`${preset}/`));
  return entries.flatMap((entry): Entry | readonly Entry[] => {
    if (entry.kind === 'lessons') {
      const value = entry.value.filter(({ key }) => key === lessonKey);
      return value.length === 0 ? [] : { ...entry, value };
    }
    if (entry.kind !== 'dares' && entry.kind !== 'outsideWorkshops') return isOwnKey(entry.key) ? entry : [];
    // All workshops share these two lists.
    const value = entry.value.filter(entry.kind === 'dares' ? isOwnDare : isOwnKey);
    return value.length === 0 ? [] : { ...entry, value };
  });
}
