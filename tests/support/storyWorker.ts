import { setStoryWorkerFactory } from '#page/features/session/analysis/useStory.ts';
import { answerRequest, type StoryMessage } from '#runs/stories/browserWorker.ts';

/** Drafts stories on the main thread. Like a Web Worker, it answers later, with a copy, and not after `stop`. */
export function useInlineStoryWorker(): void {
  setStoryWorkerFactory(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let listeners: { onMessage(message: StoryMessage): void; onError(because: string): void };
    return {
      listen(onMessage, onError) {
        listeners = { onMessage, onError };
      },
      post(request) {
        timer = setTimeout(() => {
          const messages: StoryMessage[] = [];
          try {
            answerRequest(structuredClone(request), (message) => messages.push(structuredClone(message)));
          } catch (error) {
            return listeners.onError(String(error));
          }
          for (const message of messages) listeners.onMessage(message);
        });
      },
      stop: () => clearTimeout(timer),
    };
  });
}
