import { formatMs } from '#common/format/duration.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { describeEventLimit, getShorterMs } from '#engine/simulation/scenarios/eventLimit.ts';
import type { WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { Button } from '../../ui/index.ts';
import { askWhy } from '../session/askWhy.ts';
import { getSideSession } from '../session/sides.ts';
import { useSessionStore } from '../session/useSession.ts';
import { describeError } from './analysis/describeError.ts';

/** Says why there is no answer. If the run has too many events, it offers to ask about the part that fits. */
export function WhyFailure({ query }: { readonly query: WhyQuery }) {
  const session = useSessionStore();
  const { limit, side } = query;
  if (limit === undefined) return <p>{describeError(query)}</p>;
  const shorterMs = getShorterMs(limit.atMicros);
  const askAboutStart = () => askWhy(getSideSession(session, side), { kind: 'run' }, msToMicros(shorterMs));
  return (
    <>
      <p>{describeEventLimit(limit, () => 'You can ask what went wrong before then.')}</p>
      <Button size="small" onClick={askAboutStart}>{`Ask about the first ${formatMs(shorterMs)}`}</Button>
    </>
  );
}
