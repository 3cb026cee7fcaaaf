import type { HindsightQuery } from './hindsightStore.ts';
import { Saved } from './Saved.tsx';
import type { HindsightProps } from './types.ts';
import { Weak } from './Weak.tsx';

/** Shows the answer to a question about the whole run. */
export default function Hindsight({ asked: query, ...props }: HindsightProps & { readonly asked: HindsightQuery }) {
  return query.question === 'saved' ? <Saved asked={query} {...props} /> : <Weak asked={query} {...props} />;
}
