import { formatCounted } from '#common/format/format.ts';
import { valueDisc } from '#engine/scene/shapes/disc.ts';
import { type OutcomeRow, requestList, selectRows } from '#engine/scene/shapes/requestList.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getAddressesOfKind } from '../../../common/picture/sceneHelpers.ts';
import { findClientSubject } from '../../explanations/clientSubject.ts';
import type { RaftView } from '../../model/types.ts';
import { getAlbumProps, getQueueProps, getWorkerProps } from './jobProps.ts';
import { arrangeJobs } from './jobsPicture.ts';
import { arrangeReads, findServerValue } from './readsPicture.ts';
import { type Context, getRequestRows } from './requestRows.ts';

/* The two pictures of runs that are about what clients see. There, their requests take the place of the logs. */

const MAX_DESCRIBED_ROWS = 3;

export function findClientPicture({ parameters }: RaftView, preset: string | undefined) {
  const subject = findClientSubject(parameters, preset);
  return subject && { jobs: arrangeJobs, reads: arrangeReads }[subject];
}

const describeRows = (rows: readonly OutcomeRow[]): string[] =>
  selectRows(rows, MAX_DESCRIBED_ROWS).map(({ jobs, title, detail }) =>
    [jobs && `job ${jobs[0]!.id}`, title[0], detail?.[0]].filter(Boolean).join(', '),
  );

/** What a client picture shows of a process, for screen readers. The album is no process, so the first worker has it. */
export function findListedContents(address: Address, context: Context): string | undefined {
  const { view, isPlaced } = context;
  if (!isPlaced?.(requestList)) return undefined;
  const { kind } = view.process(address)!;
  if (kind === 'client') return describeRows(getRequestRows(address, context)).join('; ');
  if (kind === 'worker') {
    const { job } = getWorkerProps(address, context);
    const held = job ? [`job ${job.id}`] : [];
    if (address !== getAddressesOfKind(view, 'worker')[0]) return held.join();
    const { count, rows } = getAlbumProps(context);
    const queued = formatCounted(getQueueProps(context).count, 'job');
    return [...held, `queue: ${queued}`, `album: ${formatCounted(count, 'job')}`, ...describeRows(rows)].join('; ');
  }
  const stored = isPlaced(valueDisc) ? findServerValue(address, context) : undefined;
  return stored && `${stored.key} = ${stored.value ?? 'nothing'}${stored.isOld ? ', an old value' : ''}`;
}
