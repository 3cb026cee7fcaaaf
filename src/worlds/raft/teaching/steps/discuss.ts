import { formatMsInWords } from '#common/format/duration.ts';
import { withoutLineBreak } from '#engine/curriculum/scenarioValue.ts';
import type { Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { INTERCONTINENTAL_LATENCY_MS } from '../../model/geography.ts';
import { operations } from './detours.ts';

const formatRoundTrip = (pair: string): string =>
  withoutLineBreak(formatMsInWords(2 * INTERCONTINENTAL_LATENCY_MS[pair]!));

const threeContinents: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'three-continents',
  title: 'What consensus costs',
  preset: 'three-continents',
  minutes: 5,
  say: `The client and servers 1 and 2 are in Europe, servers 3 and 4 in America, and server 5 in Asia. Server 5 replaces server 1 as leader.

Round trips: Europe–America ${formatRoundTrip('america europe')}, America–Asia ${formatRoundTrip('america asia')}, Europe–Asia ${formatRoundTrip('asia europe')}. A commit needs three servers.`,
  notes:
    'Let pairs work it out before the bet: the client’s round trip to the leader, plus the leader’s to the second nearest server. Most of the time there is no network partition, and the cost of consistency is latency instead. You can’t fix distance. The first request after the move takes longer still, because it has to find the new leader. Then ask which of their own writes could afford this wait.',
  more: [operations],
  sections: ['three-continents'],
};

export const discuss: readonly Step<ReplicatedQueuePresetId>[] = [threeContinents];
