import type { Micros } from '../../kernel/types.ts';
import { spokenFirst } from '../../scenarios/names.ts';
import type { Scenario, World } from '../../scenarios/types.ts';
import type { Strip } from './strips.ts';

/** A period in which a fault violates an invariant, as plain data for `postMessage`. */
export type ShownStretch = {
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  /** The title of the violated invariant. */
  readonly title: string;
  /** The scenario with the fault, which is injected at `hitMicros`. */
  readonly scenario: Scenario;
  readonly hitMicros: Micros;
};

/** The vulnerable periods of one process. */
export type ShownStrip = { readonly name: string; readonly stretches: readonly ShownStretch[] };

export function shownStrips(strips: readonly Strip[], world: World): readonly ShownStrip[] {
  const titles = new Map(world.watchers.map(({ id, title }) => [id, title]));
  return strips.map(({ address, stretches }) => ({
    name: spokenFirst(world, address),
    stretches: stretches.map(({ fromMicros, toMicros, promise, triedMicros, scenario }) => ({
      ...{ fromMicros, toMicros, scenario, hitMicros: triedMicros },
      title: titles.get(promise)!,
    })),
  }));
}
