import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import type { VulnerabilityStrip } from './strips.ts';

/** A period in which a fault violates an invariant, as plain data for `postMessage`. */
export type VulnerablePeriodView = {
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  /** The title of the violated invariant. */
  readonly title: string;
  /** The scenario with the fault, which is injected at `faultMicros`. */
  readonly scenario: Scenario;
  readonly faultMicros: Micros;
};

/** The vulnerable periods of one process. */
export type VulnerabilityStripView = { readonly name: string; readonly periods: readonly VulnerablePeriodView[] };

export function toStripViews(strips: readonly VulnerabilityStrip[], world: World): readonly VulnerabilityStripView[] {
  return strips.map(({ address, periods }) => ({
    name: withDisplayNamesCapitalised(world, address),
    periods: periods.map(({ fromMicros, toMicros, invariantId, injectedMicros, scenario }) => ({
      fromMicros,
      toMicros,
      scenario,
      faultMicros: injectedMicros,
      title: describeCheckers(world, scenario.parameters).find(({ id }) => id === invariantId)!.title,
    })),
  }));
}
