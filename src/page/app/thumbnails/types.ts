import type { Box } from '#engine/scene/parts/box.ts';
import type { MarkId, StoredMark } from '../markTable.ts';

/** Pictures of presets, as plain data. Their colours are design tokens, so one picture serves every theme. */
export type Thumbnails = {
  readonly table: readonly StoredMark[];
  readonly byPreset: { readonly [preset: string]: { readonly crop: Box; readonly marks: readonly MarkId[] } };
};
