export { Stage } from './Stage.tsx';
export type { Show } from './show.ts';
