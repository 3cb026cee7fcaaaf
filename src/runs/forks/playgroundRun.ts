import type { World } from '#engine/simulation/scenarios/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import type { EditableScenario } from '../playback/editableScenario.ts';
import type { History } from '../playback/history.ts';
import type { Session } from '../playback/session.ts';

/** A playground's run, as of its latest edit. */
export type PlaygroundRun = EditableScenario & {
  readonly world: World;
  readonly playground: Playground;
  readonly history: History;
};

export const toPlaygroundRun = (session: Session, playground: Playground): PlaygroundRun => ({
  ...session.getEditableScenario(),
  world: session.getState().world,
  playground,
  history: session.history(),
});
