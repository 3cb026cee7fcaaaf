import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import type { NodeDescription } from '#engine/scene/sceneDescription.ts';
import type { Label } from '#engine/scene/shapes/rowParts.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { BROKER, RESULT_STORE } from '../../common/model/addresses.ts';
import {
  describeProcessStatus,
  formatAlbumJobs,
  formatJobIds,
  getAlbumContents,
  getDisplayName,
} from '../../common/picture/sceneHelpers.ts';
import { hasReplica, hasRestartPolicy, sendsEmails } from '../model/parameters.ts';
import { DATABASE } from '../model/protocol/constants.ts';
import { getAppProps } from './appProps.ts';
import { type Context, PRODUCER } from './context.ts';
import { getDatabaseProps } from './databaseProps.ts';
import { getCollageProps, getMailboxProps } from './effectProps.ts';
import { getQueueProps } from './jobProps.ts';
import { getReplicatedCounterProps, getReplicatedTableProps } from './replicaProps.ts';

const MAX_DESCRIBED_ROWS = 4;

const getFullTexts = (labels: readonly (Label | undefined)[]): string[] =>
  labels.flatMap((label) => label?.texts[0] ?? []);

/** "primary: 14 likes; replica: 12 likes, 2 behind". */
function describeCopies(context: Context): string {
  if (context.view.parameters.task === 'count') {
    const { copies } = getReplicatedCounterProps(context);
    return copies.map(({ name, value, notes }) => `${name}: ${getFullTexts([value, ...notes]).join(', ')}`).join('; ');
  }
  const copies = getReplicatedTableProps(context).copies.map(({ name, rows }) => {
    const latest = rows.slice(-MAX_DESCRIBED_ROWS);
    const texts = latest.map((row) => `row ${row.job.id} (${getFullTexts([row, row.badge]).join(', ')})`);
    return `${name}: ${texts.join(', ') || 'empty'}`;
  });
  return copies.join('; ');
}

/** Describes a process for screen readers and the table view, in the picture's own words. */
export function describeNode(address: Address, context: Context): NodeDescription {
  const { parameters } = context.view;
  const describe = (name: string, activity: string, holds = '') => ({
    name,
    state: describeProcessStatus(context.view.process(address)!, activity),
    holds,
  });
  switch (address) {
    case PRODUCER:
      return describe('Producer', 'submitting jobs');
    case DATABASE: {
      const { title, tables, detail, summary } = getDatabaseProps(context);
      const sizes = tables.map(({ name, count }) => formatCounted(count, 'row') + (name ? ` in ${name}` : ''));
      const labels = detail && tables.length === 0 ? [detail.value, ...detail.notes] : [summary];
      const state = hasReplica(parameters) ? describeCopies(context) : [...sizes, ...getFullTexts(labels)].join(', ');
      const accesses = detail && getFullTexts(detail.accesses).join('; ');
      return describe(capitalize(title), state, accesses && `${detail?.name}: ${accesses}`);
    }
    case BROKER: {
      const { rows, count } = getQueueProps(context).tables[0]!;
      const ids = rows.map(({ job }) => job.id);
      return describe('Queue', formatCounted(count, 'job'), formatJobIds(ids, count));
    }
    case RESULT_STORE:
      if (sendsEmails(parameters)) {
        const { summary, emails } = getMailboxProps(context);
        return describe('Mailbox', summary.texts[0]!, getFullTexts(emails).join(', '));
      }
      if (hasRestartPolicy(parameters))
        return describe('Album', getCollageProps(context).summary.texts[0]!, formatAlbumJobs(context));
      return describe('Album', formatCounted(getAlbumContents(context).count, 'result'), formatAlbumJobs(context));
    default: {
      const { status, lines, job, badge } = getAppProps(address, context);
      const current = lines.find(({ state }) => state === 'current');
      const state = `${status.spoken ?? status.texts[0]}${current ? `, at the statement “${current.code[0]}”` : ''}`;
      const holds = job ? `job ${job.id}${badge ? ` with its ${badge.texts[0]}` : ''}` : '';
      return { name: applyTerms(context, getDisplayName(address)), state, holds, jobId: job?.id };
    }
  }
}
