import { act, cleanup, renderHook, screen } from '@testing-library/react';
import { beforeAll, describe, expect, it } from 'vitest';
import { editRule, replaceRule } from '#page/features/exercises/savedRule.ts';
import { saveChallengeSetting } from '#page/features/lessons/challengeSettings.ts';
import { createBrowserStore } from '#page/features/programs/browserStore.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useWorkshopPlaces } from '#page/state/workshopProgress.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { challenge } from '#worlds/work-queue/teaching/challenge.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { open, setUpPlayer } from './player.tsx';

/* Build, scenarios and custom lessons share their saved work with the workshops, but not their progress. */

beforeAll(() => Promise.all([loadCatalogue('work-queue'), import('#page/features/player/lessonComponents.ts')]));
setUpPlayer();

const readPlaces = () => renderHook(() => useWorkshopPlaces(workshops)).result.current;

async function openWorkshop(): Promise<void> {
  open('lesson=01-work-queues&step=naive');
  await screen.findByRole('navigation', { name: 'Steps' });
}

describe.each([
  { work: 'a program', save: () => createBrowserStore(findProgram('worker')!, null, undefined).edit('// Mine') },
  { work: 'a rule', save: () => editRule(afterFailure, '// Mine') },
  { work: 'a rule from a link', save: () => replaceRule(afterFailure, '// Theirs') },
  { work: 'a slider', save: () => saveChallengeSetting(challenge, 'maxAttempts', 4) },
])('saving $work', ({ save }) => {
  it('begins no workshop from outside, also after one was only looked at', async () => {
    await openWorkshop();
    cleanup();
    save();
    save();
    expect(readPlaces()).toEqual({});
  });

  it('saves the open step of a workshop that a link has opened', async () => {
    await openWorkshop();
    expect(localStorage.getItem('lockstep.place.01-work-queues')).toBeNull();
    act(save);
    expect(readPlaces()).toEqual({ '01-work-queues': expect.objectContaining({ step: 'naive', isFinished: false }) });
  });

  it('keeps the stage that an earlier release recorded', () => {
    localStorage.setItem('lockstep.progress.01-work-queues', '"observe"');
    save();
    expect(readPlaces()['01-work-queues']).toMatchObject({ stage: 'observe' });
  });
});

it('a rule from an earlier release still shows its stage after an edit from outside', () => {
  localStorage.setItem('lockstep.rule.after-failure', '{"code":"// Old"}');
  replaceRule(afterFailure, '// Theirs');
  expect(readPlaces()['01-work-queues']).toMatchObject({ stage: 'implement' });
});
