import { concepts } from '../curriculum/reference/concepts.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { library } from '../worlds/released.ts';
import { isListed, worldIndex } from '../worlds/worldIndex.ts';

/*
 * All scenarios as one looks for them. The build runs this file, so that the page gets neither the library nor its worlds
 * (`scripts/prepared.ts`).
 */

/** A scenario, or several that ask the same question. */
export type Entry = {
  readonly question: string;
  readonly scenarios: readonly { readonly preset: string; readonly title: string }[];
  /** What people look for besides the words that stand there. */
  readonly words: string;
};

export type EntriesOfWorld = { readonly title: string; readonly entries: readonly Entry[] };

const wordsOf = (text: string) => text.toLowerCase().match(/[\p{L}\d][\p{L}\d-]+/gu) ?? [];

function entryOf(scenarios: readonly Scenario[]): Entry {
  const { question = '' } = scenarios[0]!;
  const shown = new Set(wordsOf([question, ...scenarios.map(({ title }) => title)].join(' ')));
  const of = concepts.filter(({ scenario }) => scenarios.some(({ preset }) => preset === scenario));
  const texts = [
    ...scenarios.flatMap(({ preset, answers = [] }) => [
      preset,
      ...answers.flatMap(({ text, because }) => [text, because]),
    ]),
    ...of.flatMap(({ name, what }) => [name, what]),
  ];
  const words = new Set(wordsOf(texts.filter((text) => text !== undefined).join(' ')));
  return {
    question,
    scenarios: scenarios.map(({ preset = '', title }) => ({ preset, title })),
    words: [...words].filter((word) => word.length > 2 && !shown.has(word)).join(' '),
  };
}

/** Twins and all that ask the same are one entry, where the first of them stands. */
function entriesOf(world: string): readonly Entry[] {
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
  return groups.map(entryOf);
}

export const allScenarios: readonly EntriesOfWorld[] = worldIndex.map(({ world, title }) => ({
  title,
  entries: entriesOf(world),
}));
