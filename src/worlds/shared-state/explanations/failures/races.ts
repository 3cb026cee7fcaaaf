import { capitalize } from '#common/utils/text.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { isLostUpdate } from '../../model/likeTracker.ts';
import { hasRestartPolicy } from '../../model/parameters.ts';
import { ATOMIC_UPDATE, CONDITIONAL_CLAIM, fitsIntoTransaction, skipLocked } from './fixes.ts';
import { groupByJob } from './jobs.ts';
import type { SharedStateFailure } from './types.ts';

/* Two apps act on the same read. No fix here touches the idle timeout, because a timer only moves a race. */

export const lostUpdate: SharedStateFailure = {
  id: 'lost-update',
  harms: ['lostUpdates'],
  detect(run) {
    const commit = run.first('rowCommitted', isLostUpdate);
    const replaced = commit && run.last('rowCommitted', ({ id, data }) => id < commit.id && data.table === 'counters');
    if (commit === undefined || replaced === undefined) return undefined;
    const { by, row } = commit.data;
    return {
      cause:
        `${run.capitalisedName(by)} read the count before ${run.name(replaced.data.by)} committed ${replaced.data.row?.likes} likes, ` +
        `and overwrote them with its own sum, ${row?.likes}, ${timeLink(commit)}. ` +
        'With “Read, then write” in read committed, nothing checks that the row is unchanged.',
      explanation:
        'An app reads the count, adds 1 and writes the sum back. Another app added a like between that read and that write. The write replaced the newer count, so that like vanished.',
      fixes: [
        ATOMIC_UPDATE,
        { id: 'version-check', changes: { counting: 'version' }, trades: ['stuckLikes'] },
        { id: 'repeatable-read', changes: { isolation: 'repeatableRead' }, trades: ['stuckLikes'] },
      ],
    };
  },
};

export const doubleClaim: SharedStateFailure = {
  id: 'double-claim',
  harms: ['duplicates', 'duplicatesIgnored'],
  detect(run) {
    const second = run.first(
      'rowCommitted',
      ({ data }) => data.row?.status === 'taken' && data.before?.status !== 'new',
    );
    if (second === undefined) return undefined;
    const { by, itemId } = second.data;
    const first = run.last('rowCommitted', ({ id, data }) => id < second.id && data.itemId === itemId)!;
    const canLock = fitsIntoTransaction(run);
    return {
      cause:
        `${capitalize(formatProcesses([first.data.by, by], run.name))} both read job ${itemId} as new, and both marked it as taken, ` +
        `${run.name(by)} ${timeLink(second)}. With “Read, then write”, the update doesn’t check that the job is still new.`,
      explanation:
        'An app first looks for a free job, and then marks it as taken. Two apps looked before either had marked it, so both saw the same job as free, and both did it.',
      fixes: [canLock && skipLocked(run), { ...CONDITIONAL_CLAIM, trades: canLock ? [] : ['forgotten'] }],
    };
  },
};

export const cronOnEveryReplica: SharedStateFailure = {
  id: 'cron-on-every-replica',
  harms: ['duplicates', 'duplicatesIgnored'],
  detect(run) {
    // Under a restart policy, a second row comes from the same app.
    if (hasRestartPolicy(run.parameters)) return undefined;
    const inserts = run.all('rowCommitted', ({ data }) => data.table === 'runs');
    // After a wipe, the table no longer has the first row.
    const race = groupByJob(inserts).find(
      ([first, second]) => second && !run.first('diskWiped', ({ id }) => id > first!.id && id < second.id),
    );
    if (race === undefined) return undefined;
    const apps = race.map(({ data }) => data.by);
    return {
      cause:
        `${capitalize(formatProcesses(apps, run.name))} each found no row for time slot ${race[0]!.data.itemId}, and each inserted one. ` +
        `With “Check, then insert”, no unique key refused the second row ${timeLink(race[1]!)}.`,
      explanation:
        'Each app checks whether a scheduled job has begun, and starts it if not. Several checked before any had started it, so each of them did the job.',
      fixes: [{ id: 'unique-key', changes: { scheduling: 'uniqueKey' }, trades: ['forgotten'] }],
    };
  },
};
