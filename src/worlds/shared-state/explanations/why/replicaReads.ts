import { cite } from '#engine/narration/runHistory.ts';
import type { Entry } from '../../model/types.ts';
import type { Explanation, History } from './history.ts';

/** Undefined if the replica's answer was up to date. */
export function explainReplicaRead(read: Entry<'replicaRead'>, run: History): Explanation | undefined {
  const { itemId, outcome } = read.data;
  if (outcome === 'fresh') return undefined;
  if (outcome === 'retried')
    return {
      kind: 'neutral',
      question: 'Why did the replica refuse the read?',
      sentences: [
        cite(`The replica was behind the session token of job ${itemId}.`, read),
        cite('So the primary answered instead.'),
      ],
    };
  const next = run.first(['jobSkipped', 'jobDelivered'], ({ id }) => id > read.id);
  return {
    kind: 'trouble',
    question: `Why did job ${itemId} find no row?`,
    sentences: [
      cite(`The worker read a replica that didn’t have the row of job ${itemId} yet.`, read),
      next?.kind === 'jobSkipped' ? cite('So the worker dropped the job.', next) : undefined,
    ],
  };
}
