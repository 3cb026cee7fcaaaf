import { ABBREVIATION_RANK } from '#engine/scene/legend.ts';
import type { LegendEntry, MessageAppearance } from '#engine/scene/scene.ts';
import { getJobDotEntry, REPLY } from '../../common/picture/jobLegend.ts';
import { usesLeases } from '../model/parameters.ts';
import { getGroup } from '../model/queries.ts';
import { MAX_PARTITION_ROWS } from './arrangement.ts';
import type { Context } from './consumerProps.ts';

const COMMITTED_OFFSET: LegendEntry = {
  label: 'committed offset',
  symbol: { kind: 'path', d: 'M6 -7V6H-5M6 4H-3M6 2H-5', colour: 'var(--text)' },
  rank: 0,
};
const LEASE: LegendEntry = {
  label: 'time left on a lease',
  symbol: { kind: 'ring', colour: 'var(--text-muted)' },
  rank: 0,
};
const COMMITTED: LegendEntry = { label: 'faded: committed', rank: 2, markKey: 'faded' };
const PROCESSED: LegendEntry = {
  label: 'processed',
  symbol: { kind: 'path', d: 'M-5 0L-1 4L5 -4', colour: 'var(--state-working)' },
  rank: 2,
  markKey: 'tick',
};

/** A narrow partition abbreviates its owner whenever its offsets need the room. */
const CONSUMER: LegendEntry = { label: 'C: consumer', rank: ABBREVIATION_RANK, isTightOnly: true };

const nameMessage = (label: string, form: MessageAppearance['form'], rank = 1): LegendEntry => ({
  label,
  symbol: { kind: 'message', appearance: { form } },
  rank,
});

export function getLegend({ view, isPlayground }: Context): readonly LegendEntry[] {
  const { parameters } = view;
  const hasLeases = usesLeases(parameters);
  // In a tight layout, all requests are dots.
  const request = nameMessage(`${hasLeases ? 'renewal' : 'heartbeat'} or other request`, 'dot');
  const entries = [request, nameMessage('commit', 'ballot'), REPLY, getJobDotEntry('record')];
  const showsRecords = parameters.partitions <= MAX_PARTITION_ROWS;
  if (showsRecords) entries.push(COMMITTED, ...(hasLeases ? [LEASE] : [COMMITTED_OFFSET, PROCESSED]));
  if (isPlayground) entries.push(CONSUMER);
  if (getGroup(view).isRebalancing) entries.push(nameMessage('join or leave', 'diamond', 3));
  return entries;
}
