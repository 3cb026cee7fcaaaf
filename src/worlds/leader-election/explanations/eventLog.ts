import { formatExactMs } from '#common/format/duration.ts';
import { createKernelEntryFormatter, createSentence, type DroppedMessage } from '#engine/narration/kernelSentences.ts';
import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import { createNamer } from '#engine/simulation/scenarios/names.ts';
import type { Sentence } from '#engine/simulation/scenarios/types.ts';
import { leaderElectionParameters } from '../model/parameters.ts';
import { processes } from '../model/processes.ts';
import type { ElectionMessage } from '../model/protocol/messages.ts';
import type { EndOfLeadership } from '../model/protocol/types.ts';
import type { Entry, LeaderElection } from '../model/types.ts';

const getDisplayName = createNamer(processes);

const describeKernelEntry = createKernelEntryFormatter<LeaderElection>({
  processes,
  parameters: leaderElectionParameters,
  describeMessage: describeDroppedMessage,
});

/** How the event log names each message kind. */
const MESSAGE_NAMES: { readonly [kind in ElectionMessage['kind']]?: string } = {
  submit: 'a new job',
  submitted: 'confirmation of a job',
  jobAdded: 'notice of a new job',
  jobGone: 'notice that a job is assigned',
  list: 'request for the job list',
  listed: 'the job list',
  observe: 'read of the lease',
  record: 'state of the lease',
  acquire: 'request for the lease',
  granted: 'grant of the lease',
  denied: 'refusal of the lease',
  renew: 'renewal',
  renewed: 'answer to a renewal',
  lost: 'notice that the lease is lost',
  release: 'release of the lease',
  check: 'lease check',
  checked: 'answer to a lease check',
  join: 'request for a sequence number',
  look: 'read of its sequence number',
  standing: 'sequence number of a coordinator',
  ping: 'keep-alive',
  pong: 'answer to a keep-alive',
  leave: 'end of a session',
  watchFired: 'notice that the predecessor is gone',
  heartbeat: 'heartbeat',
  election: 'call for an election',
  answer: 'answer from a higher number',
  victory: 'announcement of the winner',
  write: 'write',
  written: 'answer to a write',
  grantAnnounced: 'notice of the latest grant',
  assignment: 'assignment',
  assigned: 'notice that a job is assigned',
  noted: 'confirmation',
  finished: 'report that a job is done',
  store: 'result',
  stored: 'confirmation of a result',
};

/**
 * Dropping one of these is logged as a warning, as is any message that the user drops. Elections send many other
 * messages, and losing one of those rarely matters.
 */
const IMPORTANT_MESSAGE_KINDS: readonly ElectionMessage['kind'][] = [
  'submit',
  'write',
  'assignment',
  'store',
  'renewed',
  'granted',
];

function getJobId(message: ElectionMessage): number | undefined {
  if (message.kind === 'submit') return message.item.id;
  if ('jobId' in message) return message.jobId;
  return 'itemId' in message ? message.itemId : undefined;
}

function describeDroppedMessage(message: ElectionMessage, reason: DropReason): DroppedMessage {
  const { kind } = message;
  const id = getJobId(message);
  const level = reason === 'byHand' || IMPORTANT_MESSAGE_KINDS.includes(kind) ? 'trouble' : 'detail';
  return {
    level,
    words: MESSAGE_NAMES[kind] ?? kind,
    about: id === undefined ? '' : ` about job ${id}`,
    itemId: id,
  };
}

/** Describes a trace entry for the event log; undefined if it gets no row. */
export function describeLeaderElectionEntry(entry: Entry): Sentence | undefined {
  return describeLeadershipEntry(entry) ?? describeJobEntry(entry) ?? describeKernelEntry(entry);
}

function describeLeadershipEntry(entry: Entry): Sentence | undefined {
  const who = getDisplayName(entry.address);
  const { kind, data } = entry;
  switch (kind) {
    case 'crashed':
      // This entry doesn't distinguish a coordinator's crash from a clean shutdown.
      return entry.address.startsWith('coordinator') ? createSentence('trouble', `${who} stops running`) : undefined;
    case 'campaigned':
      return createSentence('detail', `${who} tries to become the leader`);
    case 'leadershipBegan':
      return createSentence('milestone', `${who} is the leader now, with fencing token ${data.token}`);
    case 'leadershipEnded':
      return createSentence(
        data.because === 'released' ? 'milestone' : 'trouble',
        `${who} no longer leads (fencing token ${data.token}): ${STEP_DOWN_REASONS[data.because]}`,
      );
    case 'leaderSuspected': {
      const phi = data.phi === undefined ? '' : ` (suspicion φ ${data.phi})`;
      return createSentence('trouble', `${who} thinks that ${getDisplayName(data.who)} has crashed${phi}`);
    }
    case 'suspicionWrong':
      return createSentence('milestone', `${who} was wrong: ${getDisplayName(data.who)} has not crashed`);
    case 'leaseGranted':
      return createSentence(
        'milestone',
        `${who} grants the lease to ${getDisplayName(data.holder)}, with fencing token ${data.token}`,
      );
    case 'leaseRenewed':
      return createSentence('detail', `${who} renews the lease of ${getDisplayName(data.holder)}`);
    case 'leaseReleased':
      return createSentence('milestone', `${getDisplayName(data.holder)} has released its lease`);
    case 'leaseExpired':
      return data.judgedBy === 'service'
        ? createSentence(
            'trouble',
            `${who} expires the lease of ${getDisplayName(data.holder)}: it was not renewed in time`,
          )
        : createSentence('detail', `by the clock of ${who}, the lease of ${getDisplayName(data.holder)} has expired`);
    case 'lockDelayBegan':
      return createSentence(
        'trouble',
        `${who} grants nothing for ${formatExactMs(data.forMs)}: the lock delay has begun`,
      );
    case 'lockDelayEnded':
      return createSentence('milestone', `the lock delay is over: ${who} grants the lock again`);
    case 'watchFired':
      return createSentence(
        'detail',
        `${who} notifies ${getDisplayName(data.to)} that the coordinator it watched is gone`,
      );
    default:
      return undefined;
  }
}

const STEP_DOWN_REASONS: { readonly [because in EndOfLeadership]: string } = {
  deadline: 'its renewals were not answered in time',
  rule: 'the rule says that it may no longer act',
  lost: 'it has heard that it no longer holds the lease',
  released: 'it was shut down cleanly',
  higherToken: 'it has seen a higher fencing token',
  learned: 'it has heard of another leader',
};

function describeJobEntry(entry: Entry): Sentence | undefined {
  const who = getDisplayName(entry.address);
  const { kind, data } = entry;
  switch (kind) {
    case 'itemCreated':
      return createSentence('detail', `${who} submits job ${data.itemId} (${data.imageName})`, data.itemId);
    case 'submissionFailed':
      return createSentence('trouble', `${who} gives up submitting job ${data.itemId}: ${data.reason}`, data.itemId);
    case 'jobAdded':
      return createSentence('detail', `job ${data.jobId} is on the job board`, data.jobId);
    case 'jobAssigned':
      return createSentence('detail', `job ${data.jobId} is assigned, and leaves the job board`, data.jobId);
    case 'assignmentPrepared':
      return createSentence('detail', `${who} assigns job ${data.jobId}, with fencing token ${data.token}`, data.jobId);
    case 'writeAccepted':
      return createSentence(
        'detail',
        `${who} accepts job ${data.jobId} from ${getDisplayName(data.from)} with fencing token ${data.token}, for ${getDisplayName(data.worker)}`,
        data.jobId,
      );
    case 'writeRefused': {
      const why = data.byRule
        ? 'the rule says no'
        : data.token < data.highestToken
          ? `it has already seen token ${data.highestToken}`
          : 'it was not made under the latest grant';
      return createSentence(
        'trouble',
        `${who} refuses job ${data.jobId} from ${getDisplayName(data.from)} with fencing token ${data.token}: ${why}`,
        data.jobId,
      );
    }
    case 'workStarted':
      return createSentence('detail', `${who} starts job ${data.jobId}`, data.jobId);
    case 'workSucceeded':
      return createSentence('detail', `${who} has finished job ${data.jobId}`, data.jobId);
    case 'effectApplied':
      return data.times > 1
        ? createSentence(
            'trouble',
            `${getDisplayName(data.by)} stores a duplicate result for job ${data.itemId}`,
            data.itemId,
          )
        : createSentence('milestone', `job ${data.itemId} is done: its result is stored`, data.itemId);
    case 'duplicateRecognised':
      return createSentence(
        'milestone',
        `the album already has job ${data.itemId}, and ignores the second result`,
        data.itemId,
      );
    default:
      return undefined;
  }
}
