import { renderHook } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import { saveWorkshopPlace, useWorkshopPlaces } from '#page/state/workshopProgress.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';

beforeEach(() => localStorage.clear());

it.each([
  ['place', { stage: 'reflect', step: 'recap', isFinished: true, savedAtMs: 1 }, true],
  ['place', { stage: 'test', step: 'read-index', isFinished: false, savedAtMs: 1 }, false],
  ['progress', 'reflect', true],
  ['progress', 'test', false],
])('after paging back from the stored %s %j, the workshop is finished: %s', (key, stored, isFinished) => {
  localStorage.setItem(`lockstep.${key}.04-consensus`, JSON.stringify(stored));
  saveWorkshopPlace('04-consensus', { stage: 'observe', step: 'quorum', isFinished: false });
  const { result } = renderHook(() => useWorkshopPlaces(workshops));
  expect(result.current['04-consensus']).toMatchObject({ step: 'quorum', isFinished });
});
