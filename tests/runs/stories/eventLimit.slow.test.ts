import { expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { answerRequest, type StoryMessage } from '#runs/stories/browserWorker.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import { catalogue } from '#worlds/registry/library.ts';

test('the worker answers a run that has too many events with the limit', () => {
  const messages: StoryMessage[] = [];
  const opened = readLink('#/play?s=sandbox-raft', catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  answerRequest(toStoryRequest(opened.value.scenario, 9_000_000), (message) => messages.push(message));
  expect(messages.at(-1)).toEqual({ limit: { maxEvents: 1_000_000, atMicros: expect.any(Number) } });
  expect(messages[0]).toHaveProperty('percent');
});
