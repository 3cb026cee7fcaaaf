import textFontUrl from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import monoFontUrl from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url';
import { createCanvasRenderer, type RendererCommand, type RendererEvent } from './drawing.ts';

/* Runs the canvas renderer off the main thread. The first message is the `OffscreenCanvas`. */

let render = (_: RendererCommand) => {};
let pendingFrame: RendererCommand | undefined;

/** Coalesces frames: if they arrive faster than the worker can draw, only the latest is drawn. */
function enqueue(message: RendererCommand): void {
  if (message.type !== 'frame') return render(message);
  if (pendingFrame === undefined)
    setTimeout(() => {
      const last = pendingFrame!;
      pendingFrame = undefined;
      render(last);
    });
  pendingFrame = message;
}

/**
 * A worker does not inherit the page's fonts. Until it has loaded them, the SVG shows the shapes. `tnum` selects
 * tabular digits.
 */
async function loadFonts(): Promise<void> {
  const { fonts } = self as unknown as { readonly fonts: FontFaceSet };
  const faces = [
    new FontFace('Inter Variable', `url(${textFontUrl})`, { weight: '100 900', featureSettings: '"tnum"' }),
    new FontFace('JetBrains Mono Variable', `url(${monoFontUrl})`, { weight: '100 800' }),
  ];
  for (const font of faces) fonts.add(font);
  await Promise.all(faces.map((font) => font.load()));
}

/** The page gets a drawing only with the worker's next animation frame, so an event about it must not arrive earlier. */
function emit(event: RendererEvent): void {
  requestAnimationFrame(() => setTimeout(() => self.postMessage(event)));
}

self.addEventListener('message', ({ data }: MessageEvent<OffscreenCanvas | readonly RendererCommand[]>) => {
  if (!(data instanceof OffscreenCanvas)) return data.forEach(enqueue);
  render = createCanvasRenderer(data, { emit });
  loadFonts().then(
    () => render({ type: 'fontsChanged' }),
    () => {},
  );
});
