import { beforeAll, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { openLink } from '#page/state/openLink.ts';

beforeAll(() => Promise.all(['leader-election', 'replicated-queue'].map(loadCatalogue)));

it.each([
  ['s=two-leaders&p=leadership', { panel: 'charts' }],
  ['s=stale-read&p=leadership&t=900', { panel: 'charts', viewMs: 900 }],
  ['s=stale-read&p=operations', { stageView: 'result' }],
  ['s=stale-read&p=operations&view=messages', { stageView: 'messages' }],
  ['s=stale-read&p=operations&ui=stage', { ui: 'stage' }],
])('%s, which names a removed panel, opens %o', (query, view) => {
  const opened = openLink(`#/play?${query}`);
  expect(opened.ok && opened.value.view).toEqual(view);
});
