import { describe, expect, it } from 'vitest';
import { listLinkedTimes } from '#engine/narration/wording.ts';
import { draftStory } from '#runs/stories/draftStory.ts';
import { toWhyRequest } from '#runs/stories/storyRequest.ts';
import { draftWithTable } from '../../support/storyTable.ts';
import { requestLink } from './support.ts';

const slowDown = (factor: number) =>
  requestLink(`#/story?s=sandbox-slow-store&do=slow:photo-store;${factor};forMs=40000@10000`);

describe('a store that is 12 times slower from 10 s, for 40 s', () => {
  const story = draftWithTable(slowDown(12));

  it('causes duplicates, which idempotency would have removed', () => {
    expect(story.outcomeId).toBe('duplicates');
    expect(story.rows.find(({ run }) => run.controlId === 'idempotent')?.amount).toBe(0);
    expect(story.help).toMatch(/idempoten/i);
  });

  it('is told from its start to its end', () => {
    const told = story.steps.slice(0, -1).flatMap(({ text }) => listLinkedTimes(text));
    expect(told).toEqual(expect.arrayContaining([10_000_000, 50_000_000]));
  });
});

it('names the 5 s limit that calls to a store 20 times slower run into', () => {
  const { steps } = draftStory(toWhyRequest(slowDown(20).scenario, 40_000_000, 'open'));
  expect(steps.map(({ text }) => text).join(' ')).toMatch(/5 s call timeout/);
});
