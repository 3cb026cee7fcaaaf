import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createCustomCard } from '#page/features/authoring/lessons/customCards.ts';
import { createSharedLink } from '#page/features/share/sharedLink.ts';
import { listOwnStops, openStory } from '#page/features/story/openedStory.ts';
import type { TimedStop } from '#page/features/story/steps.ts';
import { tellStory } from '#page/features/story/telling.ts';
import { getCatalogue, getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { createAddress, createPublicLink, openTabLink } from '#page/state/links.ts';
import { type OpenLinkResult, openLink } from '#page/state/openLink.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import type { Story } from '#runs/stories/story.ts';

beforeAll(() => Promise.all([loadCatalogue('work-queue'), getWorldModule('work-queue').load()]));
afterEach(() => {
  vi.restoreAllMocks();
  sessionStorage.clear();
});

const DRAFT = { steps: [{ kind: 'ending', atMicros: 900_000, subject: '', text: 'Done.' }] } as unknown as Story;
const ALL = ['headline', 'name', 'why', 'help', 'step', 'question', 'answer', 'reason'];

/** A story in which each of the author's texts is `SECRET-` and its kind. */
function write(confirmed: readonly string[], preset = 'sandbox-retries'): Scenario {
  const mark = (kind: string) => !confirmed.includes(kind) && { stale: true as const };
  return {
    ...getLoadedPreset(preset)!,
    title: 'SECRET-headline',
    by: 'SECRET-name',
    story: {
      endMs: 1_000,
      ...mark('headline'),
      why: { text: 'SECRET-why', ...mark('why') },
      help: { text: 'SECRET-help', ...mark('help') },
    },
    stops: [{ when: { atMs: 500 }, why: 'SECRET-step', ...mark('step') }],
    question: 'SECRET-question',
    answers: [{ text: 'SECRET-answer', right: true, because: 'SECRET-reason', ...mark('answer') }, { text: 'No' }],
  };
}

const listSecrets = (value: unknown) => ALL.filter((kind) => JSON.stringify(value).includes(`SECRET-${kind}`));

function getScenario(result: OpenLinkResult): Scenario {
  if (!result.ok) throw new Error(JSON.stringify(result));
  return result.value.scenario;
}

function tell(scenario: Scenario) {
  const opened = openStory({ scenario, view: { viewMs: 1_000 } });
  const { staleCount: _, ...told } = tellStory(opened, listOwnStops(opened) as readonly TimedStop[], DRAFT);
  return told;
}

const CASES = [
  { confirmed: [], shared: [] },
  { confirmed: ['headline'], shared: ['headline', 'name'] },
  { confirmed: ['why', 'step'], shared: ['name', 'why', 'step'] },
  { confirmed: ['answer'], shared: ['name', 'question', 'answer', 'reason'] },
  { confirmed: ALL, shared: ALL },
].flatMap((texts) => ['sandbox-retries', 'worker-dies'].map((preset) => ({ ...texts, preset })));

test.each(CASES)('with $confirmed confirmed, $preset passes on only $shared', ({ confirmed, shared, preset }) => {
  const scenario = write(confirmed, preset);
  const run = { scenario, opened: scenario, isPlayground: true, edited: true };
  const lesson = toReadersLesson({ format: 2, title: 'Ours', cards: [createCustomCard(scenario)] });
  const card = checkScenario({ format: 1, ...(lesson.cards[0] as { run: object }).run }, getCatalogue(scenario.world));
  expect(card).toMatchObject({ ok: true });
  expect(listSecrets(lesson)).toEqual(shared);
  for (const link of [createSharedLink(run, {}, undefined)!.link, createAddress(scenario)!])
    expect(listSecrets(getScenario(openLink(link)))).toEqual(shared);
  expect(tell(getScenario(openLink(createPublicLink(scenario)!)))).toEqual(tell(scenario));
  expect(listSecrets(getScenario(openTabLink(createAddress(scenario)!)))).toEqual(ALL);
});

test('the address keeps the words if the tab’s storage refuses them', () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('Full', 'QuotaExceededError');
  });
  expect(listSecrets(getScenario(openTabLink(createAddress(write([]))!)))).toEqual(ALL);
});
