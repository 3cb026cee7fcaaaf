import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import { draftStory } from './draftStory.ts';
import type { Story } from './story.ts';
import type { StoryRequest } from './storyRequest.ts';

/** Any number of messages with `percent`, and then one of the others. */
export type StoryMessage = { readonly percent: number } | { readonly story: Story } | { readonly limit: EventLimit };

export function answerRequest(request: StoryRequest, post: (message: StoryMessage) => void): void {
  let lastPercent = 0;
  function report(share: number): void {
    const percent = Math.floor(100 * share);
    if (percent <= lastPercent) return;
    lastPercent = percent;
    post({ percent });
  }
  try {
    post({ story: draftStory(request, report) });
  } catch (error) {
    if (!(error instanceof EventLimitError)) throw error;
    post({ limit: { maxEvents: error.maxEvents, atMicros: error.atMicros } });
  }
}

/** Handles the one message of a story's Web Worker. */
export const handleMessage = (request: StoryRequest): void =>
  answerRequest(request, (message) => self.postMessage(message));
