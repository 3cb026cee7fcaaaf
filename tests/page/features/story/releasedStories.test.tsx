import { beforeAll, describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { applyEdits, toEdits } from '#page/features/authoring/story/edits.ts';
import { listOwnStops, type OpenedStory, openStory } from '#page/features/story/openedStory.ts';
import { refreshDraftedSteps, type TimedStop, toDraftedStops } from '#page/features/story/steps.ts';
import { tellStory } from '#page/features/story/telling.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { type OpenLinkResult, openLink } from '#page/state/openLink.ts';
import { openSavedStory } from '#page/state/savedStories.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import { draftStory } from '#runs/stories/draftStory.ts';
import type { Story } from '#runs/stories/story.ts';
import { readReleases } from '../../../support/releasedNames.ts';

type Released = {
  readonly name: string;
  readonly typed: {
    readonly headline?: string;
    readonly steps: readonly string[];
    readonly bet?: object;
    /** Since 1.13.0. */
    readonly story?: Required<Pick<NonNullable<Scenario['story']>, 'outcomeId' | 'why' | 'help'>>;
    /** Since 1.14.0. */
    readonly table?: Pick<NonNullable<Scenario['story']>, 'rows' | 'removedRows'>;
  };
  readonly link: string;
  readonly stored: string;
};

const STORIES = readReleases<readonly Released[]>('released/stories').flatMap(([file, stories]) =>
  stories.map((story) => ({ file, ...story })),
);

const WORLDS = ['work-queue', 'distribution', 'replicated-queue', 'web-app'] as const;

beforeAll(() => Promise.all(WORLDS.flatMap((world) => [loadCatalogue(world), getWorldModule(world).load()])));

function open(result: OpenLinkResult): OpenedStory {
  if (!result.ok) throw new Error(JSON.stringify(result));
  return openStory(result.value);
}

/** What a later release might draft: other words, at other moments. */
const reword = (draft: Story): Story => ({
  ...draft,
  headline: 'Another headline.',
  steps: draft.steps.map((step) => ({ ...step, atMicros: step.atMicros - 1_000, text: 'Another step.' })),
});

describe.each(STORIES)('a story of $file with $name', ({ typed, link, stored }) => {
  it.each([
    ['link', () => openLink(link.replace('#/story', '#/play'))],
    ['saved text', () => openSavedStory(JSON.parse(stored))],
  ])('keeps its author’s words in its %s, whatever we draft', (_, read) => {
    const opened = open(read());
    const stops = listOwnStops(opened) as readonly TimedStop[] | undefined;
    if (typed.table) expect(opened.scenario.story).toMatchObject(typed.table);
    const today = draftStory(opened.request);
    for (const draft of [today, reword(today)]) {
      const told = tellStory(opened, stops, draft);
      expect(told).toMatchObject({ headline: typed.headline, staleCount: 0, hasByline: true });
      expect(told.steps.flatMap(({ kind, text }) => (kind === 'author' ? text : []))).toEqual(typed.steps);
      if (typed.story) {
        expect(opened.scenario.story).toMatchObject(typed.story);
        expect([told.why, told.help]).toEqual(
          [typed.story.why, typed.story.help].map(({ text }) => ({ text, isAuthors: true })),
        );
      }
      expect(told.steps.some(({ kind }) => kind === 'measured')).toBe(true);
      expect(told.screens[0]!.kind).toBe(typed.bet ? 'bet' : 'summary');

      const edits = toEdits(opened, stops && refreshDraftedSteps(stops, toDraftedStops(draft)));
      const { title, question, answers, story, stops: saved = [] } = applyEdits(opened, { stops, unmet: [] }, edits);
      expect({ question, answers }).toEqual(typed.bet ?? {});
      expect([title, story]).toEqual([opened.scenario.title, opened.scenario.story]);
      expect(saved.filter(({ drafted }) => !drafted)).toEqual((stops ?? []).filter(({ drafted }) => !drafted));
    }
  });
});
