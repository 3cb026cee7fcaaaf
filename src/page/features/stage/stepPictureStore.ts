import { create } from 'zustand';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';

/** The picture that the open lesson step shows instead of its world's own. */
const useStepPictureStore = create<{ readonly picture?: SceneDescription | undefined }>(() => ({}));

export const useStepPicture = (worldId: string): SceneDescription | undefined =>
  useStepPictureStore(({ picture }) => (picture?.id === worldId ? picture : undefined));

export function setStepPicture(picture: SceneDescription | undefined): void {
  useStepPictureStore.setState({ picture });
}
