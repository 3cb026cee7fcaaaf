import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { editRule } from '#page/features/exercises/savedRule.ts';
import { createSharedLink, getPreviewPageUrl } from '#page/features/share/sharedLink.ts';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { openLink } from '#page/state/openLink.ts';
import type { LessonPlace } from '#page/state/positionStore.ts';
import { getServiceHref, SERVICE_IDS } from '#page/state/serviceLinks.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { followPreviewUrl } from '../../../support/previewUrl.ts';

const SITE = 'https://example.org/lockstep/';
const STEP: LessonPlace = { lesson: '04-consensus', stage: 'observe', step: 'elect', phase: 'read' };
const CRASHES = [1, 2, 3, 4].map((server) => ({ atMs: 100 * server, do: 'crash', target: `server-${server}` }));

beforeAll(() => Promise.all(WORLD_IDS.flatMap((id) => [loadCatalogue(id), getWorldModule(id).load()])));

const change = (preset: string, changes: Partial<Scenario>): Scenario => ({ ...getLoadedPreset(preset)!, ...changes });

/** Shares a run, and checks that its preview page forwards to its direct link. */
function share(
  scenario: Scenario,
  { isPlayground = false, place }: { isPlayground?: boolean; place?: LessonPlace } = {},
) {
  const run = { scenario, opened: getLoadedPreset(scenario.preset)!, isPlayground, edited: true };
  const { link, previewPath } = createSharedLink(run, { viewMs: 500 }, place)!;
  expect(followPreviewUrl(`${SITE}s/${previewPath}`)).toBe(SITE + link);
  return { page: previewPath.split('/')[0], link };
}

test.each(catalogue.presets.filter(isPlaygroundPreset))('$preset keeps its page after a change', (base) => {
  expect(share({ ...base, seed: 99 }, { isPlayground: true }).page).toBe(base.preset);
});

test('a packed link keeps its playground’s page and its actions', () => {
  const script = [...CRASHES, { atMs: 450, do: 'set', parameter: 'linkMs', value: 11 }];
  const { page, link } = share(change('sandbox-raft', { script }), { isPlayground: true });
  expect(page).toBe('sandbox-raft');
  expect(link).toContain('&d=');
  expect(openLink(link)).toMatchObject({ value: { scenario: { script }, view: { viewMs: 500 } } });
});

test('after Keep playing, a scenario has the page of the playground whose controls it shows', () => {
  expect(share(getLoadedPreset('elect')!, { isPlayground: true }).page).toBe('sandbox-raft');
});

test('a changed or unlisted scenario has its world’s page', () => {
  expect(share(change('elect', { script: CRASHES })).page).toBe('world-replicated-queue');
  expect(share(getLoadedPreset('kill-the-leader-scripted')!).page).toBe('world-replicated-queue');
});

test.each(SERVICE_IDS.map(getServiceHref).filter((href) => href.includes('service:')))(
  '%s has its world’s page, and not another vendor’s',
  (href) => {
    const opened = openLink(href);
    if (!opened.ok) throw new Error(`${href} doesn't open.`);
    const { scenario } = opened.value;
    expect(share(scenario).page).toBe(`world-${scenario.world}`);
  },
);

test('a run in a workshop has the workshop’s page, and opens its step', () => {
  const { page, link } = share(change('elect', { script: CRASHES }), { place: STEP });
  expect(page).toBe('workshop-04-consensus');
  expect(link).toMatch('#/learn/04-consensus?stage=observe&step=elect&s=elect&');
});

test('a run with the sender’s own text opens without its step', () => {
  const { page, link } = share(change('elect', { title: 'Our outage' }), { place: STEP });
  expect(page).toBe('workshop-04-consensus');
  expect(link).toMatch(/^#\/play\?/);
});

test('an exercise opens at its step, until the run has code that the learner wrote', () => {
  onTestFinished(() => localStorage.clear());
  const exercise = exercises.find(({ id }) => id === 'grant-vote')!;
  const code = 'export const grantVote = () => true;';
  const scenario = change('elect', { rule: { name: exercise.rule, decisions: [] }, code });
  expect(share(scenario, { place: STEP }).link).toMatch('#/learn/');
  editRule(exercise, code);
  expect(share(scenario, { place: STEP }).link).toMatch('#/play?');
});

test('a custom lesson, which the recipient lacks, is left out', () => {
  const { page, link } = share(change('elect', { seed: 99 }), { place: { ...STEP, lesson: 'own-1' } });
  expect(page).toBe('world-replicated-queue');
  expect(link).toMatch(/^#\/play\?/);
});

test('preview pages are offered only if the site has them, and not from a live server', () => {
  const mark = Object.assign(document.createElement('meta'), { name: 'scenario-pages', content: 's/' });
  onTestFinished(() => {
    mark.remove();
    document.documentElement.removeAttribute('data-live');
  });
  expect(getPreviewPageUrl('naive/')).toBeUndefined();
  document.head.append(mark);
  expect(getPreviewPageUrl('naive/')).toBe(`${location.origin}/s/naive/`);
  document.documentElement.dataset.live = '';
  expect(getPreviewPageUrl('naive/')).toBeUndefined();
});
