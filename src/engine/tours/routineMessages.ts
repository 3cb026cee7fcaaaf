import type { SceneDescription } from '../scene/sceneDescription.ts';

/** In a still picture, routine messages would hang in the air for no reason that the reader can see. */
export const withoutRoutineMessages = (picture: SceneDescription): SceneDescription => ({
  ...picture,
  getMessageAppearance(...args) {
    const appearance = picture.getMessageAppearance(...args);
    return appearance?.form === 'dot' || appearance?.isMinor === true ? undefined : appearance;
  },
});
