import { setStoryWorkerFactory } from '#page/features/session/analysis/useStory.ts';
import { draftStory } from '#runs/stories/draftStory.ts';
import type { Story } from '#runs/stories/story.ts';

/** Drafts stories on the main thread. Like a Web Worker, it answers later, with a copy, and not after `stop`. */
export function useInlineStoryWorker(): void {
  setStoryWorkerFactory(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let listeners: { onMessage(story: Story): void; onError(because: string): void };
    return {
      listen(onMessage, onError) {
        listeners = { onMessage, onError };
      },
      post(request) {
        timer = setTimeout(() => {
          let story: Story;
          try {
            story = structuredClone(draftStory(structuredClone(request)));
          } catch (error) {
            return listeners.onError(String(error));
          }
          listeners.onMessage(story);
        });
      },
      stop: () => clearTimeout(timer),
    };
  });
}
