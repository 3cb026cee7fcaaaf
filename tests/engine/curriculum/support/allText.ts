import { cloudFacts, cloudTable, unsimulatedFacts } from '#engine/curriculum/reference/cloud.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { reading } from '#engine/curriculum/reference/reading.ts';
import { SERVICE_FACTS } from '#engine/curriculum/reference/services.ts';
import { ladder } from '#worlds/work-queue/teaching/ladder.ts';
import { getStepTexts, getTaskTexts, getVerdictTexts, render, workshops } from './workshops.ts';

/**
 * All user-facing lesson text, with its location. Questions and misconceptions are excluded, because they are wrong on
 * purpose.
 */
export function collectLessonText(): readonly { readonly where: string; readonly text: string }[] {
  const texts: { where: string; text: string }[] = [];
  const add = (where: string, ...words: (string | undefined)[]) => texts.push({ where, text: words.join('\n') });
  for (const { lesson, content, steps } of workshops) {
    add(lesson.id, lesson.title, lesson.about);
    for (const step of steps) {
      const claims = getStepTexts(step).filter((text) => step.kind !== 'ask' || text !== step.question);
      add(
        `${lesson.id}/${step.id}`,
        ...[...claims, ...getTaskTexts(step), step.notes ?? ''].map((text) => render(text)),
      );
    }
    for (const [preset, verdict] of Object.entries(content.verdicts))
      add(preset, ...getVerdictTexts(verdict).map((text) => render(text)));
    for (const goal of content.challenge?.goals ?? []) add(goal.title, ...goal.checks.map((check) => check.sentence));
    for (const name of content.names?.pairs ?? []) add(name.ours, name.is);
  }
  for (const rung of ladder.rungs) add(rung.id, rung.title, rung.sentence);
  for (const entry of concepts) add(entry.id, entry.what, entry.when, entry.whenNot, entry.costs);
  for (const row of cloudTable) add(row.area, row.ends);
  for (const [id, { fact, difference }] of Object.entries(SERVICE_FACTS)) add(id, `${fact} ${difference}`);
  for (const { name, fact } of unsimulatedFacts) add(name, fact);
  for (const entry of cloudFacts) add(`${entry.service}, ${entry.topic}`, entry.fact);
  for (const entry of reading) add(entry.title, entry.why);
  return texts;
}
