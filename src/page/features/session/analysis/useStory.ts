import { useEffect, useMemo, useState } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { StoryMessage } from '#runs/stories/browserWorker.ts';
import type { Story } from '#runs/stories/story.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import type { FixTable } from '#runs/stories/table/fixTable.ts';
import type { WorkerConnection } from '../../../ui/workerClient.ts';
import { startWorker } from '../../../workers/startWorker.ts';

export type StoryDraft = {
  readonly story?: Story;
  readonly hasFailed?: true;
  /** The draft has failed because its run has too many events. */
  readonly limit?: EventLimit;
  /** While the story is being drafted, in percent. It's a store, so that only its bar renders again. */
  readonly progress?: StoreApi<number> | undefined;
  /** It follows the story. */
  readonly table?: FixTable | undefined;
  /** Like `progress`, from the story until its table is there or has failed. */
  readonly tableProgress?: StoreApi<number> | undefined;
};

let startStoryWorker = (): WorkerConnection<StoryRequest, StoryMessage> => startWorker('story');

/** For tests, which supply a worker that runs on the main thread. */
export function setStoryWorkerFactory(factory: typeof startStoryWorker): void {
  startStoryWorker = factory;
}

/** Drafts a story in a worker of its own, and then its table. Memoise the request. */
export function useStory(request: StoryRequest | undefined, needsTable = true): StoryDraft {
  const [result, setResult] = useState<StoryDraft & { readonly request: StoryRequest }>();
  const pending = useMemo<StoryDraft>(() => (request ? { progress: createStore(() => 0) } : {}), [request]);
  useEffect(() => {
    if (request === undefined) return;
    try {
      const worker = startStoryWorker();
      const progress = { story: pending.progress!, table: createStore(() => 0) };
      let story: Story | undefined;
      const finish = (draft: StoryDraft) => {
        worker.stop();
        setResult({ ...(story ? { story } : { hasFailed: true }), ...draft, request });
      };
      worker.listen(
        (message) => {
          if ('percent' in message) return progress[message.of].setState(message.percent);
          if (!('story' in message)) return finish(message);
          story = message.story;
          if (needsTable) setResult({ story, tableProgress: progress.table, request });
          else finish({});
        },
        () => finish({}),
      );
      worker.post(request);
      return worker.stop;
    } catch {
      // The browser refused to start a worker.
      setResult({ hasFailed: true, request });
    }
  }, [request, pending, needsTable]);
  return request !== undefined && result?.request === request ? result : pending;
}
