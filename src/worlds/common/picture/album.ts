import { formatCounted } from '#common/format/format.ts';
import type { PileProps } from '#engine/scene/shapes/pile.ts';
import type { ShelfProps } from '#engine/scene/shapes/shelf.ts';
import type { TallyProps } from '#engine/scene/shapes/tally.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../model/addresses.ts';
import { EMPTY_RESULT_STORE } from '../model/resultStore.ts';
import type { JobsWorld } from '../model/world.ts';
import { getLatestResults } from './sceneHelpers.ts';

/** The result store as a pile. Its other forms take their counts from this one. */
export function getAlbumPile(title: string, view: WorldView<JobsWorld>): PileProps {
  const { ledger, effects, recognised } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;
  const jobs = getLatestResults(view);
  const labels = [recognised === 1 ? 'duplicate ignored' : 'duplicates ignored', 'ignored'];
  return {
    title,
    count: ledger.size,
    top: jobs.at(-1),
    buried: jobs,
    duplicates: effects - ledger.size,
    secondCount: recognised > 0 ? { labels, count: recognised, tone: 'delayed' } : undefined,
  };
}

/** "2 duplicates", or "2 ignored". */
export function toAlbumNote({ duplicates = 0, secondCount }: PileProps): ShelfProps['note'] {
  if (duplicates > 0)
    return { labels: [formatCounted(duplicates, 'duplicate'), `${duplicates} dup.`], tone: 'duplicate' };
  if (secondCount === undefined) return undefined;
  const { labels, count, tone } = secondCount;
  return { labels: labels.map((label) => `${count} ${label}`), tone };
}

/** "album: 22 · 2 duplicates". */
export function toAlbumTally(props: PileProps): TallyProps {
  const { labels = [], tone = 'waiting' } = toAlbumNote(props) ?? {};
  const total = `${props.title}: ${props.count}`;
  return {
    labels: [...labels.map((label) => `${total} · ${label}`), total],
    tone,
    pile: { latestJobId: props.top?.id },
  };
}
