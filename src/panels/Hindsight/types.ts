import type { Micros } from '../../kernel/types.ts';
import type { Scenario } from '../../scenarios/types.ts';

export type HindsightProps = {
  readonly isSheet: boolean;
  /** Opens another run, at a moment; *Back* leads to this one. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros) => void;
};
