import { expect, test } from 'vitest';
import { searchSettings } from '#page/features/details/Controls/searchSettings.ts';
import { getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';

await loadCatalogue('distribution');

test.each([
  ['stealing', ['dispatchPolicy']],
  ['make them wait', ['whenFull']],
  ['backpressure', ['openJobsLimit', 'whenFull']],
])('finds the settings with the option “%s”', (query, names) => {
  const { id, parameters } = getLoadedWorld('distribution')!;
  expect(searchSettings(id, parameters, query).map(({ name }) => name)).toEqual(names);
});

test('finds the setting that decides the call timeout, after those that are named so', async () => {
  await loadCatalogue('work-queue');
  const { id, parameters } = getLoadedWorld('work-queue')!;
  const names = searchSettings(id, parameters, 'timeout').map(({ name }) => name);
  expect(names.indexOf('dependencyMs')).toBeGreaterThan(names.indexOf('visibilityTimeoutMs'));
});
