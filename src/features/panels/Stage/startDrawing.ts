import { lazyModule } from '../../../ui/index.ts';
import { keepTrying } from '../../../ui/keepTrying.ts';
import type { FromDrawing, ToDrawing } from './drawing.ts';

export type Drawing = {
  readonly tell: (message: ToDrawing) => void;
  /** Whether it can paint figures. */
  readonly isReady: () => boolean;
  readonly end: () => void;
};

/** Only for browsers that can't draw in a worker. */
const fallback = lazyModule(() => import('./drawing.ts'), { preload: false });

/**
 * A canvas at the end of `host`, and who draws on it: a worker, or this thread where the browser has none for that. If the page can
 * fetch neither, it tries again until the network is back.
 * `onAnew`: another one draws now, who knows nothing yet.
 */
export function startDrawing(host: HTMLElement, onAnew: () => void, onSaid: (message: FromDrawing) => void): Drawing {
  let canvas = document.createElement('canvas');
  host.append(canvas);
  let isRetry = false;
  let hear: ((messages: readonly ToDrawing[]) => void) | undefined;
  let endWorker = () => {};
  let isReady = false;
  const say = (message: FromDrawing) => {
    if (message.is === 'ready') isReady = true;
    onSaid(message);
  };
  /** Ends only when the worker fails. */
  const drawInWorker = () =>
    new Promise<void>((resolve) => {
      const worker = new Worker(new URL('./drawingWorker.ts', import.meta.url), { type: 'module' });
      const far = canvas.transferControlToOffscreen();
      worker.postMessage(far, [far]);
      hear = (messages) => worker.postMessage(messages);
      endWorker = () => worker.terminate();
      worker.addEventListener('message', ({ data }) => say(data));
      worker.addEventListener('error', () => {
        endWorker();
        isReady = false;
        hear = undefined;
        const other = document.createElement('canvas');
        canvas.replaceWith(other);
        canvas = other;
        resolve();
      });
      if (isRetry) onAnew();
      isRetry = true;
    });
  const stopTrying = keepTrying(
    async () => {
      if (typeof Worker !== 'undefined' && canvas.transferControlToOffscreen !== undefined)
        await drawInWorker().catch(() => {});
      return fallback.load();
    },
    ({ createDrawing }) => {
      const draw = createDrawing(canvas, { say });
      // In this thread, the page's fonts are there already.
      draw({ is: 'newFonts' });
      hear = (messages) => messages.forEach(draw);
      onAnew();
    },
  );
  // What belongs to a frame travels with it.
  let waiting: ToDrawing[] = [];
  return {
    tell(message) {
      waiting.push(message);
      if (message.is !== 'frame' && message.is !== 'cleared' && message.is !== 'noFigures') return;
      hear?.(waiting);
      waiting = [];
    },
    isReady: () => isReady,
    end() {
      stopTrying();
      endWorker();
      canvas.remove();
    },
  };
}
