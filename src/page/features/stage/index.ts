export type { SceneController } from './sceneController.ts';
export { Stage } from './WorldStage.tsx';
