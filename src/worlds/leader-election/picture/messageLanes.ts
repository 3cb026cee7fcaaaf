import { getTermHue } from '#engine/scene/parts/hue.ts';
import type { LaneDescription } from '#engine/scene/spaceTime/laneWorld.ts';
import { abbreviateAddress, getWorkingStatus, JOB_LEGEND_ENTRY, shortName } from '../../common/picture/laneHelpers.ts';
import type { LeaderElection } from '../model/types.ts';

/** Labels and legend for the lanes view (the space-time diagram of all messages). */
export const lanes: LaneDescription<LeaderElection> = {
  shortName: (address, view) =>
    address === 'broker' ? 'job board' : (abbreviateAddress('coordinator', address) ?? shortName(address, view)),
  getStatus({ kind, data }) {
    if (kind === 'worker') return getWorkingStatus(data?.task?.jobId);
    if (kind !== 'coordinator' || data === undefined) return undefined;
    const { role, token } = data;
    if (role === 'campaigning') return { labels: ['candidate'], tone: 'suspect' };
    if (role !== 'leading') return undefined;
    if (token === undefined) return { labels: ['leads'], tone: 'active' };
    return {
      labels: [`leads with fencing token ${token}`, `fencing token ${token}`, `token ${token}`],
      hue: getTermHue(token),
    };
  },
  legend: [
    {
      appearance: { form: 'card', job: { id: 1 }, label: '33', hue: getTermHue(33) },
      label: 'a write, with its fencing token',
    },
    JOB_LEGEND_ENTRY,
    { appearance: { form: 'dot', isMinor: true }, label: 'renewal, answer' },
  ],
};
