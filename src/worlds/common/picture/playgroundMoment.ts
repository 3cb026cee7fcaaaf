import type { WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';

/** The run at the playhead. */
export type PlaygroundMoment<W extends WorldTypes = WorldTypes> = {
  readonly view: WorldView<W>;
  /** The state of one of the world's metrics, by its id. */
  fold<S>(id: string): S;
};
