import { concepts } from '#engine/curriculum/reference/concepts.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { library } from '../library.ts';
import { isListed, worldIndex } from '../worldIndex.ts';
import { HEADLINES } from './everydayQuestions.ts';

/*
 * The scenario search index. Evaluated at build time (`scripts/site/prepared.ts`), so that the Scenarios page bundles neither
 * the scenario library nor the worlds.
 */

/** A scenario, or several that ask the same question. */
export type ScenarioIndexEntry = {
  /** The question in everyday words, if it has one. It is search text, and never shown. */
  readonly headline: string | undefined;
  readonly question: string;
  readonly scenarios: readonly { readonly preset: string; readonly title: string; readonly question: string }[];
  /** Search keywords that don't already appear in the question or the titles. */
  readonly keywords: string;
};

export type WorldScenarioIndex = {
  readonly world: string;
  readonly title: string;
  readonly entries: readonly ScenarioIndexEntry[];
};

const tokenize = (text: string) => text.toLowerCase().match(/[\p{L}\d][\p{L}\d-]+/gu) ?? [];

function createEntry(scenarios: readonly Scenario[]): ScenarioIndexEntry {
  const { question = '', preset: firstPreset = '' } = scenarios[0]!;
  const visibleWords = new Set(tokenize([question, ...scenarios.map(({ title }) => title)].join(' ')));
  const relatedConcepts = concepts.filter(({ scenario }) => scenarios.some(({ preset }) => preset === scenario));
  const texts = [
    ...scenarios.flatMap(({ preset, answers = [] }) => [
      preset,
      ...answers.flatMap(({ text, because }) => [text, because]),
    ]),
    ...relatedConcepts.flatMap(({ name, what }) => [name, what]),
  ];
  const words = new Set(tokenize(texts.filter((text) => text !== undefined).join(' ')));
  return {
    headline: HEADLINES[firstPreset],
    question,
    scenarios: scenarios.map(({ preset = '', title, question = '' }) => ({ preset, title, question })),
    keywords: [...words].filter((word) => word.length > 2 && !visibleWords.has(word)).join(' '),
  };
}

/** Groups paired scenarios, and those with the same question, into one entry at the position of the first. */
function createWorldEntries(world: string): readonly ScenarioIndexEntry[] {
  const listed = library.filter((scenario) => scenario.world === world && isListed(scenario.preset));
  const groups: Scenario[][] = [];
  for (const scenario of listed) {
    const group = groups.find((others) =>
      others.some(
        ({ preset = '', pair = [], question }) =>
          question === scenario.question || pair.includes(scenario.preset ?? '') || scenario.pair?.includes(preset),
      ),
    );
    if (group) group.push(scenario);
    else groups.push([scenario]);
  }
  return groups.map(createEntry);
}

export const allScenarios: readonly WorldScenarioIndex[] = worldIndex.map(({ world, title }) => ({
  world,
  title,
  entries: createWorldEntries(world),
}));
