import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '#page/ui/tokens.css';
import type { Size } from '#engine/scene/parts/box.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { createClipRenderer } from '#page/features/share/clip/clipRenderer.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { Preview } from './previews.ts';

/* The page in which `previews.mjs` renders the preview images. */

export type PreviewPage = typeof globalThis & { renderPreviewImage: typeof renderPreviewImage };

const getPreset = (id: string | undefined) => catalogue.presets.find(({ preset }) => preset === id);

/** Renders a preset at a given time as a base64 PNG. */
async function renderPreviewImage(moment: Pick<Preview, 'preset' | 'atMs'> & Size): Promise<string> {
  const { preset, atMs, width, height } = moment;
  const scenario = getPreset(preset)!;
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const film = await createClipRenderer(
    { world, scenario, getPreset, viewMicros: msToMicros(atMs), isPlayground: isPlaygroundPreset(scenario) },
    { width, height },
  );
  film.draw();
  film.end();
  return film.canvas.toDataURL('image/png').replace(/^.*,/, '');
}

Object.assign(globalThis, { renderPreviewImage });
