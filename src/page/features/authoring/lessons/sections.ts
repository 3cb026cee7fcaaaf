import { formatScenarioValue, parseValueReference } from '#engine/curriculum/scenarioValue.ts';
import { isPlayed, type Step } from '#engine/curriculum/step.ts';
import { getSections, type Section } from '#engine/curriculum/stepSections.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { CustomCard } from '#engine/simulation/scenarios/customLesson.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { getLessonSteps } from '../../lessons/lessonSteps.ts';

/** A section with the workshop that it belongs to. */
export type ImportedSection = Section & { readonly workshop: number; readonly content: WorkshopContent };

/**
 * Loads the section that a reference such as `04-consensus/partition-3-2` names. Returns undefined if there is none.
 */
export async function loadSection(reference: string): Promise<ImportedSection | undefined> {
  const [id, name] = reference.split('/');
  const lesson = lessons.find((candidate) => candidate.id === id);
  if (lesson === undefined) return undefined;
  const content = await getLessonSteps(lesson).load();
  const section = getSections(content).get(name!);
  return section && { ...section, workshop: lesson.number, content };
}

const LINK_PATTERN = /\[([^[\]]+)\]\([^\s()]+\)/g;
const VALUE_REFERENCE_PATTERN = /\{([\w.-]+(?: as \w+)?)\}/g;

/**
 * Converts a step's markup for editing. Links become their text. Placeholders become their values, unless they refer to
 * a run that the step plays.
 */
function toEditableMarkup(text: string, step: Step): string {
  return text.replace(LINK_PATTERN, '$1').replace(VALUE_REFERENCE_PATTERN, (match, reference) => {
    const { preset = step.preset, of, as } = parseValueReference(reference);
    if (isPlayed(step) && preset === step.preset) return `{${of.replace(/^parameters\./, '')}${as ? ` as ${as}` : ''}}`;
    const scenario = getLoadedPreset(preset);
    return (scenario && formatScenarioValue(scenario, of, as)) ?? match;
  });
}

/** Undefined if the step uses something that only workshops have: an exercise, a figure, a text field or a view. */
function toCards(step: Step): readonly CustomCard[] | undefined {
  const text = (key: 'say' | 'after' | 'notes', ...parts: readonly (string | undefined)[]) => {
    const markup = parts.filter(Boolean).join('\n\n');
    return markup === '' ? {} : { [key]: toEditableMarkup(markup, step) };
  };
  const notes = text('notes', step.notes);
  // A card has no goal or choice, so the preset plays as a bet. A goal's text and view are about its controls.
  if (step.kind === 'run' && step.goal) return [{ run: { preset: step.preset, title: step.title }, ...notes }];
  if (step.view !== undefined) return undefined;
  switch (step.kind) {
    case 'run':
    case 'fix': {
      const { preset, title, rule } = step;
      const run = { preset, title, ...(rule && { rule: { name: rule, decisions: [] } }) };
      return [{ run, ...(step.kind === 'run' && text('say', step.say)), ...text('after', step.after), ...notes }];
    }
    case 'read':
      return step.part ? undefined : [{ ...text('say', `**${step.title}**`, step.say), ...notes }];
    case 'ask':
      if (step.field || step.recalls) return undefined;
      return [
        { ...text('say', step.say, step.question), ...notes },
        ...(step.answer ? [text('say', step.answer)] : []),
      ];
    case 'code':
    case 'program':
      return undefined;
  }
}

/** Converts a section to cards that the author can edit, or returns undefined if one of its steps can't be. */
export function toCustomCards({ steps }: Section): readonly CustomCard[] | undefined {
  const cards = steps.map(toCards);
  return cards.every((some) => some !== undefined) ? cards.flat() : undefined;
}
