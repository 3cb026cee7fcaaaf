import type { Micros } from '../../kernel/types.ts';
import type { Scenario } from '../../scenarios/types.ts';
import type { HindsightQuery } from './hindsightStore.ts';
import { Saved } from './Saved.tsx';
import { Weak } from './Weak.tsx';

export type HindsightProps = {
  readonly isSheet: boolean;
  /** Opens another run, at a moment; *Back* leads to this one. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros) => void;
};

/** The answer to what was asked about the whole run. */
export default function Hindsight({ asked, ...props }: HindsightProps & { readonly asked: HindsightQuery }) {
  return asked.question === 'saved' ? <Saved asked={asked} {...props} /> : <Weak asked={asked} {...props} />;
}
