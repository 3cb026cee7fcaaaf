export { Stage } from './Stage.tsx';
export type { SceneController } from './sceneController.ts';
