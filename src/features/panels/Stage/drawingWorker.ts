import wordsFont from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import numbersFont from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url';
import { createDrawing, type ToDrawing } from './drawing.ts';

/* Draws the stage's canvas beside the page's own thread. The first message is the canvas. */

let hear = (_: ToDrawing) => {};
let frame: ToDrawing | undefined;

/** If frames come faster than the worker can draw them, it draws only the last one. */
function hearSoon(message: ToDrawing): void {
  if (message.is !== 'frame') return hear(message);
  if (frame === undefined)
    setTimeout(() => {
      const last = frame!;
      frame = undefined;
      hear(last);
    });
  frame = message;
}

/** A worker has none of the page's fonts. Until it has loaded them, the elements show the figures. `tnum` makes digits equally wide. */
async function loadFonts(): Promise<void> {
  const { fonts } = self as unknown as { readonly fonts: FontFaceSet };
  const all = [
    new FontFace('Inter Variable', `url(${wordsFont})`, { weight: '100 900', featureSettings: '"tnum"' }),
    new FontFace('JetBrains Mono Variable', `url(${numbersFont})`, { weight: '100 800' }),
  ];
  for (const font of all) fonts.add(font);
  await Promise.all(all.map((font) => font.load()));
}

self.addEventListener('message', ({ data }: MessageEvent<OffscreenCanvas | readonly ToDrawing[]>) => {
  if (!(data instanceof OffscreenCanvas)) return data.forEach(hearSoon);
  hear = createDrawing(data, { say: (message) => self.postMessage(message) });
  loadFonts().then(
    () => hear({ is: 'newFonts' }),
    () => {},
  );
});
