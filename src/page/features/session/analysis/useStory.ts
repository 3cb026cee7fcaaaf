import { useEffect, useState } from 'react';
import type { Story } from '#runs/stories/story.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import type { WorkerConnection } from '../../../ui/workerClient.ts';
import { startWorker } from '../../../workers/startWorker.ts';

/** Neither field is set while the story is being drafted. */
export type StoryDraft = { readonly story?: Story; readonly hasFailed?: true };

let startStoryWorker = (): WorkerConnection<StoryRequest, Story> => startWorker('story');

/** For tests, which supply a worker that runs on the main thread. */
export function setStoryWorkerFactory(factory: typeof startStoryWorker): void {
  startStoryWorker = factory;
}

const PENDING: StoryDraft = {};

/** Drafts a story in a worker of its own. Memoise the request. */
export function useStory(request: StoryRequest | undefined): StoryDraft {
  const [result, setResult] = useState<StoryDraft & { readonly request: StoryRequest }>();
  useEffect(() => {
    if (request === undefined) return;
    try {
      const worker = startStoryWorker();
      const finish = (draft: StoryDraft) => {
        worker.stop();
        setResult({ ...draft, request });
      };
      worker.listen(
        (story) => finish({ story }),
        () => finish({ hasFailed: true }),
      );
      worker.post(request);
      return worker.stop;
    } catch {
      // The browser refused to start a worker.
      setResult({ hasFailed: true, request });
    }
  }, [request]);
  return request !== undefined && result?.request === request ? result : PENDING;
}
