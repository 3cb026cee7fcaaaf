import { type ComponentType, memo, useReducer } from 'react';
import { type Arrival, arrival } from '../../ui/index.ts';
import { stageLoaders } from '../../worlds/parts.ts';
import { worldIndex } from '../../worlds/worldIndex.ts';
import { useSession } from '../useSession.ts';
import { type StageProps, stageOf } from './StageOf.tsx';

/** The stage of each world comes with its world. */
export const stages: { readonly [world: string]: Arrival<ComponentType<StageProps>> } = Object.fromEntries(
  worldIndex.map(({ world, title }) => [world, arrival(`the stage of “${title}”`, stageLoaders[world]!, stageOf)]),
);

/** *Who is doing what?* The system, large, each node a button with its menu. It fills its parent. */
export const Stage = memo(function Stage(props: StageProps) {
  const [, lookAgain] = useReducer((count: number) => count + 1, 0);
  const stage = stages[useSession((state) => state.world.id)];
  if (stage === undefined) return null;
  const StageHere = stage.here();
  return StageHere === undefined ? <stage.Waiting onHere={lookAgain} /> : <StageHere {...props} />;
});
