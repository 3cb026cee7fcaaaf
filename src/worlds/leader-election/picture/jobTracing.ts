import type { JobTracer, JobTracing } from '#engine/scene/jobTracer.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import {
  beginAttempt,
  beginSave,
  endSavedAttempt,
  requestSpan,
  toLostEnding,
  traceDrop,
  traceSharedFact,
  waitSpan,
} from '../../common/picture/jobSpans.ts';
import { type LeaderElectionTotals, leaderElectionTotals } from '../model/metrics/totals.ts';
import type { Entry, LeaderElection } from '../model/types.ts';

export const jobTracing: JobTracing<LeaderElection> = {
  createReader,
  findEnding(job, fold) {
    const { losses } = fold<LeaderElectionTotals>(leaderElectionTotals.id).stats.work.tracker;
    return toLostEnding(losses.toArray().find(({ jobId }) => jobId === job));
  },
};

const getWaitTrack = (worker: Address) => `wait for ${worker}`;

/** Each coordinator and each worker has a track, because two leaders can assign the same job. */
function createReader(job: number, tracer: JobTracer) {
  let attempts = 0;

  function read(entry: TraceEntry<LeaderElection>): void {
    const { kind, data, address } = entry;
    if (kind === 'leadershipEnded') tracer.end(address, 'stopped leading', 'suspect');
    else if (kind === 'messageDropped') readDrop(entry);
    else if (('jobId' in data && data.jobId === job) || ('itemId' in data && data.itemId === job)) readFact(entry);
  }

  function readDrop(entry: Entry<'messageDropped'>): void {
    const { message, from } = entry.data;
    if (message.kind === 'write' && message.jobId === job) tracer.end(from, 'write lost', 'failed');
    if (message.kind === 'assignment' && message.jobId === job) traceDrop(tracer, entry);
    if (message.kind === 'store' && message.itemId === job) traceDrop(tracer, entry);
    if (message.kind === 'submit' && message.item.id === job) traceDrop(tracer, entry);
  }

  /** A write can arrive after its sender has crashed or stopped leading. */
  function endAssignment(
    { from, token }: { from: Address; token: number },
    outcome: string,
    tone: 'active' | 'failed',
  ) {
    if (!tracer.end(from, outcome, tone)) tracer.addInstant(`Write from ${from} (token ${token}) ${outcome}`, tone);
  }

  function readFact(entry: TraceEntry<LeaderElection>): void {
    const { kind, data, address } = entry;
    switch (kind) {
      case 'itemCreated':
        tracer.setIdle(`Sent to ${BROKER}`);
        break;
      case 'jobAdded':
        tracer.setIdle('Waits for a leader to assign it');
        break;
      case 'assignmentPrepared':
        tracer.begin(address, { ...requestSpan(`Assignment by ${address}, token ${data.token}`), heldBy: address });
        break;
      case 'writeRefused':
        endAssignment(
          data,
          data.byRule ? 'refused by your rule' : `refused: highest token is ${data.highestToken}`,
          'failed',
        );
        break;
      case 'writeAccepted': {
        const label = `Waits for ${data.worker}`;
        endAssignment(data, 'accepted', 'active');
        tracer.begin(getWaitTrack(data.worker), { ...waitSpan(label), dependsOn: data.worker });
        // Storage resends the assignment after the worker's crash.
        tracer.setIdle(label, data.worker);
        break;
      }
      case 'workStarted':
        attempts++;
        tracer.end(getWaitTrack(address));
        beginAttempt(tracer, attempts, address);
        break;
      case 'workSucceeded':
        beginSave(tracer, address);
        break;
      default:
        traceSharedFact(tracer, entry);
        endSavedAttempt(tracer, entry);
    }
  }

  return { read };
}
