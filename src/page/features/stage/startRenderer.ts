import { lazyModule } from '../../ui/index.ts';
import { retryWithBackoff } from '../../ui/retryWithBackoff.ts';
import type { RendererCommand, RendererEvent } from './drawing.ts';

export type RendererHandle = {
  /** Sends a command to the renderer. */
  readonly send: (message: RendererCommand) => void;
  /** Whether the renderer has its fonts, and so can paint shapes. */
  readonly isReady: () => boolean;
  readonly end: () => void;
};

/** Only for browsers that can't draw in a worker. */
const fallback = lazyModule(() => import('./drawing.ts'), { preload: false });

/** WebKit on Linux, where drawing in a worker with the GPU can crash the tab. Chromium reports `AppleWebKit/537`. */
const LINUX_WEBKIT = /Linux.*AppleWebKit\/6/;

const canDrawInWorker = (canvas: HTMLCanvasElement): boolean =>
  typeof Worker !== 'undefined' &&
  canvas.transferControlToOffscreen !== undefined &&
  !LINUX_WEBKIT.test(navigator.userAgent);

/**
 * Appends a canvas to `host` and starts its renderer: in a worker, or on the main thread if the browser can't do that.
 * If neither script loads, it retries until the network is back. `onRestart` is called when a new renderer, without any
 * state, takes over.
 */
export function startRenderer(
  host: HTMLElement,
  onRestart: () => void,
  onMessage: (message: RendererEvent) => void,
): RendererHandle {
  let canvas = document.createElement('canvas');
  host.append(canvas);
  let isRetry = false;
  let deliver: ((messages: readonly RendererCommand[]) => void) | undefined;
  let terminateWorker = () => {};
  let isReady = false;
  const emit = (message: RendererEvent) => {
    if (message.type === 'ready') isReady = true;
    onMessage(message);
  };
  /** Resolves only if the worker fails. */
  const drawInWorker = () =>
    new Promise<void>((resolve) => {
      const worker = new Worker(new URL('./drawingWorker.ts', import.meta.url), { type: 'module' });
      const offscreen = canvas.transferControlToOffscreen();
      worker.postMessage(offscreen, [offscreen]);
      deliver = (messages) => worker.postMessage(messages);
      terminateWorker = () => worker.terminate();
      worker.addEventListener('message', ({ data }) => emit(data));
      worker.addEventListener('error', () => {
        terminateWorker();
        isReady = false;
        deliver = undefined;
        const replacement = document.createElement('canvas');
        canvas.replaceWith(replacement);
        canvas = replacement;
        resolve();
      });
      if (isRetry) onRestart();
      isRetry = true;
    });
  const cancelRetries = retryWithBackoff(
    async () => {
      if (canDrawInWorker(canvas)) await drawInWorker().catch(() => {});
      return fallback.load();
    },
    ({ createCanvasRenderer }) => {
      const draw = createCanvasRenderer(canvas, { emit });
      // The main thread already has the page's fonts.
      draw({ type: 'fontsChanged' });
      deliver = (messages) => messages.forEach(draw);
      onRestart();
    },
  );
  // Messages are batched, and sent with the next frame.
  let batch: RendererCommand[] = [];
  return {
    send(message) {
      batch.push(message);
      if (message.type !== 'frame' && message.type !== 'reset' && message.type !== 'clearShapes') return;
      deliver?.(batch);
      batch = [];
    },
    isReady: () => isReady,
    end() {
      cancelRetries();
      terminateWorker();
      canvas.remove();
    },
  };
}
