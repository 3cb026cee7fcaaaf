import { capitalize } from '#common/utils/text.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { explainSkew, findSlowDisk } from '#engine/narration/impediments.ts';
import { explainLostContact, explainSlowMessage, unknownCause } from '#engine/narration/lostContact.ts';
import { cite } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { getJobId, isAboutJob } from '../entries.ts';
import { findLeadershipStart } from './leadershipHistory.ts';
import { describeTakeover, explainUnawareLeader } from './twoLeaders.ts';
import { explainLateWrite, findSuccessor, type WriteEntry } from './writes.ts';

/** Why a job took effect more than once. */
export function explainDuplicate(effect: Entry<'effectApplied'>, run: ElectionHistory): Reason<LeaderElection> {
  const jobId = getJobId(effect);
  const writes = run.all('writeAccepted', ({ id, data }) => data.jobId === jobId && id < effect.id);
  const writers = [...new Set(writes.map(({ data }) => data.from))];
  const question = `Why was job ${jobId} done ${effect.data.times === 2 ? 'twice' : 'again'}?`;
  const toReason = (sentences: Reason['sentences']): Reason<LeaderElection> => ({
    kind: 'trouble',
    question,
    sentences,
  });
  const [first, second] = writes;
  if (first === undefined || second === undefined) return toReason(explainRepeatedWork(effect, run));
  if (writers.length === 1) return toReason(explainRepeatedWrite(first, second, run));
  const names = capitalize(formatProcesses(writers, run.name));
  const assigned = decidedBy(
    cite(`${names} ${writers.length === 2 ? 'both' : 'all'} assigned job ${jobId}.`, ...writes),
    [!run.setting('storageChecksTokens', second.id) && 'storageChecksTokens'],
  );
  for (const write of writes) {
    const successor = findSuccessor(write, run);
    if (successor === undefined) continue;
    const { from } = write.data;
    return toReason([explainLateWrite(write, successor, run), describeTakeover(from, successor, run), assigned]);
  }
  const text = `${run.capitalisedName(writers[1])} didn’t know that the job was already assigned.`;
  // The first writer may have been replaced before the job board heard of its write.
  const takeover = findLeadershipStart(second.data.from, run, second.id);
  const isOverlap = takeover !== undefined && findLeadershipStart(first.data.from, run, takeover.id) !== undefined;
  const cause = isOverlap
    ? explainUnawareLeader(first.data.from, takeover, run)
    : explainLostContact(first.data.from, STORAGE, { sinceMicros: first.atMicros, untilMicros: second.atMicros }, run);
  const replaced = takeover && describeTakeover(first.data.from, takeover, run);
  return toReason([cause ?? replaced, assigned, cite(text, writes.at(-1))]);
}

function explainRepeatedWrite(first: WriteEntry, second: WriteEntry, run: ElectionHistory): Reason['sentences'] {
  const { from, jobId } = first.data;
  const assigned = `${run.capitalisedName(from)} assigned job ${jobId} twice`;
  const crash = run.last('crashed', ({ id, address }) => address === from && id > first.id && id < second.id);
  if (crash !== undefined)
    return [run.explainFault(crash), cite(`${assigned}, because it had forgotten its first write.`, first, second)];
  const getSentMicros = (write: WriteEntry) =>
    (run.getCausalChain(write).find(({ kind }) => kind === 'messageSent') ?? write).atMicros;
  const sentMicros = [first, second].map(getSentMicros);
  const period = { sinceMicros: Math.min(...sentMicros), untilMicros: Math.max(...sentMicros) };
  const writeMs = run.setting('storageDiskSyncMs', first.id);
  const cause =
    explainLostContact(from, STORAGE, period, run, [
      ...findSlowDisk(STORAGE, writeMs, period, run),
      explainSkew(from, 'fast', 'it retried early', period, run),
    ]) ??
    explainSlowMessage(from, STORAGE, period, run) ??
    explainSlowMessage(STORAGE, from, period, run);
  const outcome = cite(`${assigned}, because it had no answer to its first write.`, first, second);
  return cause ? [cause, outcome] : [outcome, unknownCause('no answer came in time')];
}

/** The job was assigned once, but its worker ran it, or stored its result, again. */
function explainRepeatedWork(effect: Entry<'effectApplied'>, run: ElectionHistory): Reason['sentences'] {
  const jobId = getJobId(effect);
  const [first, second] = run.all('workStarted', ({ id, data }) => data.jobId === jobId && id < effect.id);
  if (first === undefined || second === undefined) {
    const { by } = effect.data;
    const done = run.first('workSucceeded', isAboutJob(jobId)) ?? effect;
    const period = { sinceMicros: done.atMicros, untilMicros: effect.atMicros };
    return [
      explainLostContact(by, RESULT_STORE, period, run, [explainSkew(by, 'fast', 'it retried early', period, run)]),
      cite(`${run.capitalisedName(by)} stored the result of job ${jobId} again, because no confirmation came.`, effect),
    ];
  }
  const crash = run.last('crashed', ({ address, id }) => address === first.address && id > first.id && id < second.id);
  const text = `Storage had no report that job ${jobId} was done, and sent it to ${run.name(second.address)} again.`;
  const period = { sinceMicros: first.atMicros, untilMicros: second.atMicros };
  const slowDisk = findSlowDisk(STORAGE, run.setting('storageDiskSyncMs', first.id), period, run);
  const cause = explainLostContact(first.address, STORAGE, period, run, [
    crash && run.explainFault(crash),
    ...slowDisk,
  ]);
  return [cause, cite(text, second, effect)];
}
