import { getTermHue } from '#engine/scene/parts/hue.ts';
import type { LaneDescription } from '#engine/scene/spaceTime/laneWorld.ts';
import { abbreviateAddress, shortName } from '../../common/picture/laneHelpers.ts';
import type { ReplicatedQueue } from '../model/types.ts';

/** Labels and legend for the lanes view (the space-time diagram of all messages). */
export const lanes: LaneDescription<ReplicatedQueue> = {
  shortName: (address) => abbreviateAddress('server', address) ?? shortName(address),
  getStatus({ kind, state, data }) {
    if (kind !== 'server') return undefined;
    const term = data!.disk.currentTerm;
    if (state === 'leader') return { labels: [`leads term ${term}`, `term ${term}`], hue: getTermHue(term) };
    if (state === 'preCandidate') return { labels: ['timed out, polls the others', 'timed out'], tone: 'suspect' };
    if (state !== 'candidate') return undefined;
    return { labels: [`asks for votes in term ${term}`, 'asks for votes', 'asks'], tone: 'suspect' };
  },
  legend: [
    { appearance: { form: 'dot', hue: getTermHue(1), isMinor: true }, label: 'heartbeat' },
    { appearance: { form: 'capsule', label: '+1', hue: getTermHue(1) }, label: 'new entries' },
    { appearance: { form: 'diamond', isHollow: true, isMinor: true }, label: 'poll before an election' },
    { appearance: { form: 'diamond', hue: getTermHue(2) }, label: 'vote request' },
    { appearance: { form: 'ballot', hue: getTermHue(2) }, label: 'vote' },
    {
      appearance: { form: 'cylinder', hue: getTermHue(1) },
      label: 'part of a snapshot',
      isUsed: ({ snapshotEveryEntries }) => snapshotEveryEntries > 0,
    },
  ],
  words: [
    { word: 'term', means: 'begins with each election' },
    { word: 'committed', means: 'a quorum has it' },
  ],
};
