import type { FromDrawing, ToDrawing } from './drawing.ts';

export type Drawing = {
  readonly tell: (message: ToDrawing) => void;
  /** Whether it can paint figures. */
  readonly isReady: () => boolean;
  readonly end: () => void;
};

const FIRST_WAIT_MS = 1_000;
const LONGEST_WAIT_MS = 10_000;

/**
 * A canvas at the end of `host`, and who draws on it: a worker, or this thread where the browser has none for that. If the code of
 * neither can be fetched, it tries again until the network is back.
 * `onAnew`: another one draws now, who knows nothing yet.
 */
export function startDrawing(host: HTMLElement, onAnew: () => void, onSaid: (message: FromDrawing) => void): Drawing {
  let canvas = document.createElement('canvas');
  host.append(canvas);
  let isOver = false;
  let hear: ((messages: readonly ToDrawing[]) => void) | undefined;
  let stop = () => {};
  let isReady = false;
  const say = (message: FromDrawing) => {
    if (message.is === 'ready') isReady = true;
    onSaid(message);
  };
  const drawHere = async () => {
    const module = await import('./drawing.ts').catch(() => undefined);
    if (isOver) return;
    if (module === undefined) return startLater();
    const draw = module.createDrawing(canvas, { say });
    // In this thread, the page's fonts are there already.
    draw({ is: 'newFonts' });
    hear = (messages) => messages.forEach(draw);
    onAnew();
  };
  const start = () => {
    if (typeof Worker === 'undefined' || canvas.transferControlToOffscreen === undefined) return void drawHere();
    const worker = new Worker(new URL('./drawingWorker.ts', import.meta.url), { type: 'module' });
    const far = canvas.transferControlToOffscreen();
    worker.postMessage(far, [far]);
    hear = (messages) => worker.postMessage(messages);
    stop = () => worker.terminate();
    worker.addEventListener('message', ({ data }) => say(data));
    worker.addEventListener('error', () => {
      stop();
      isReady = false;
      hear = undefined;
      const other = document.createElement('canvas');
      canvas.replaceWith(other);
      canvas = other;
      drawHere();
    });
  };
  let failures = 0;
  const startLater = () => {
    const timer = setTimeout(
      () => {
        start();
        onAnew();
      },
      Math.min(LONGEST_WAIT_MS, FIRST_WAIT_MS * 2 ** failures++),
    );
    stop = () => clearTimeout(timer);
  };
  start();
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
      isOver = true;
      stop();
      canvas.remove();
    },
  };
}
