import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import { examine, type ProgressListener, tellStory } from './draftStory.ts';
import { EVENT_BUDGET } from './replays.ts';
import type { Story } from './story.ts';
import type { StoryRequest } from './storyRequest.ts';
import type { FixTable } from './table/fixTable.ts';
import { tabulate } from './table/tabulate.ts';

/** A `story` and then its `table`, or else a `limit`. Before each come any number of messages with its `percent`. */
export type StoryMessage =
  | { readonly percent: number; readonly of: 'story' | 'table' }
  | { readonly story: Story }
  | { readonly table: FixTable }
  | { readonly limit: EventLimit };

export function answerRequest(request: StoryRequest, post: (message: StoryMessage) => void): void {
  function reportProgress(of: 'story' | 'table'): ProgressListener {
    let lastPercent = 0;
    return (share) => {
      const percent = Math.floor(100 * share);
      if (percent <= lastPercent) return;
      lastPercent = percent;
      post({ percent, of });
    };
  }
  try {
    const { replays, findings } = examine(request, reportProgress('story'));
    post({ story: tellStory(replays, findings) });
    // The offers of *Why?* wait for its table.
    const budget = request.isOngoing ? EVENT_BUDGET : undefined;
    post({ table: tabulate(replays, findings, { budget, onProgress: reportProgress('table') }) });
  } catch (error) {
    if (!(error instanceof EventLimitError)) throw error;
    post({ limit: { maxEvents: error.maxEvents, atMicros: error.atMicros } });
  }
}

/** Handles the one message of a story's Web Worker. */
export const handleMessage = (request: StoryRequest): void =>
  answerRequest(request, (message) => self.postMessage(message));
