import type { HindsightQuery } from './hindsightStore.ts';
import { Saved } from './Saved.tsx';
import type { HindsightProps } from './types.ts';
import { Weak } from './Weak.tsx';

/** The answer to what was asked about the whole run. */
export default function Hindsight({ asked, ...props }: HindsightProps & { readonly asked: HindsightQuery }) {
  return asked.question === 'saved' ? <Saved asked={asked} {...props} /> : <Weak asked={asked} {...props} />;
}
