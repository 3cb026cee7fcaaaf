export { Stage } from './Stage.tsx';
export type { SceneController } from './show.ts';
