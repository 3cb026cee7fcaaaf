import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import { createKernelEntryFormatter, createSentence, type DroppedMessage } from '#engine/narration/kernelSentences.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { createNamer } from '#engine/simulation/scenarios/names.ts';
import type { Sentence } from '#engine/simulation/scenarios/types.ts';
import { distributionParameters } from '../model/parameters.ts';
import { processes } from '../model/processes.ts';
import type { ClientAttemptOutcome, ConnectionFailed } from '../model/protocol/facts.ts';
import type { DistributionMessage } from '../model/protocol/index.ts';
import { CHOOSE_WORKER } from '../model/protocol/rules.ts';
import { getPlatform } from '../model/services.ts';
import type { AnyEntry, Distribution, Entry } from '../model/types.ts';

const kernelSentence = createKernelEntryFormatter<Distribution>({
  processes,
  parameters: distributionParameters,
  describeMessage: ofMessage,
  settings: {
    brokenWorkers: describeBrokenWorkers,
    bigJobEvery: (count) => (count === 0 ? 'no more videos arrive' : `one job in ${count} is a video now`),
    processingMs: (ms) => `each job now takes ${formatExactMs(ms)}`,
    arrivalRatePerSecond: (rate) =>
      rate === 0
        ? 'no new jobs arrive now'
        : `${formatNumber(rate)} ${rate === 1 ? 'job arrives' : 'jobs arrive'} each second now`,
  },
});

function ofMessage(message: DistributionMessage): DroppedMessage {
  if (message.kind === 'checkHealth') return { level: 'detail', words: 'health check', about: '' };
  const id = 'job' in message ? message.job.id : 'itemId' in message ? message.itemId : undefined;
  return { level: 'trouble', words: message.kind, about: id === undefined ? '' : ` about job ${id}`, itemId: id };
}

const name = createNamer(processes);

/** Describes a trace entry for the event log; undefined if it gets no row. */
export function describeDistributionEntry(
  entry: AnyEntry,
  view?: WorldView,
  parameters = view?.parameters,
): Sentence | undefined {
  const address = name(entry.address);
  const { kind, data } = entry;
  const { replace, routing, followsKubernetes, namesPhotos } = getPlatform(
    (parameters ?? { service: 'none' }) as Distribution['params'],
  );
  switch (kind) {
    case 'podPending':
      return createSentence(
        'trouble',
        `pod ${data.itemId} is Pending: no node has ${formatCounted(data.cpus, 'CPU')} free`,
        data.itemId,
      );
    case 'connectionOpened':
      return createSentence('detail', `connection ${data.connection} is opened to ${name(data.worker)}`);
    case 'workerReplaced':
      return createSentence(
        'trouble',
        `${name(data.worker)} has failed its health checks and is ${replace.participle}`,
      );
    case 'itemCreated':
      if (data.cpus !== undefined)
        return createSentence(
          'detail',
          `pod ${data.itemId} is created, and requests ${formatCounted(data.cpus, 'CPU')}`,
          data.itemId,
        );
      if (!namesPhotos && !data.isVideo)
        return createSentence('detail', `a client sends job ${data.itemId}`, data.itemId);
      return createSentence(
        'detail',
        `a client uploads job ${data.itemId}, ${data.isVideo === true ? 'a video' : 'a photo'} (${data.name})`,
        data.itemId,
      );
    case 'jobDispatched':
      return createSentence(
        'detail',
        `job ${data.itemId} goes to ${name(data.to)}: ${describeDispatch(data)}`,
        data.itemId,
      );
    case 'jobRefused':
      if (data.hasNoWorker)
        return createSentence('trouble', `no worker is ready: job ${data.itemId} is rejected`, data.itemId);
      return createSentence('trouble', `${data.open} jobs are unfinished: job ${data.itemId} is rejected`, data.itemId);
    case 'jobHeldBack':
      return createSentence(
        'detail',
        `${data.open} jobs are unfinished: job ${data.itemId} has to wait outside`,
        data.itemId,
      );
    case 'jobStolen':
      return createSentence(
        'milestone',
        `${address} has nothing to do and steals job ${data.itemId} from ${name(data.from)}`,
        data.itemId,
      );
    case 'workStarted':
      return createSentence('detail', `${address} starts on job ${data.itemId}`, data.itemId);
    case 'workFailed':
      return createSentence('trouble', `${address} fails job ${data.itemId}`, data.itemId);
    case 'connectionFailed':
      return createSentence(
        'trouble',
        `job ${data.itemId} fails: ${name(data.worker)} ${data.isUnhealthy ? `was ${replace.participle}` : CONNECTION_FAILURES[data.reason]}`,
        data.itemId,
      );
    case 'slotFreed':
      return createSentence(
        'milestone',
        `the load balancer stops counting job ${data.itemId}: its connection to ${name(data.worker)} ${data.reason === 'reset' ? 'was reset' : 'timed out'}`,
        data.itemId,
      );
    case 'workerDeregistered':
      return createSentence(
        'milestone',
        routing === 'dns'
          ? `the load balancer drops the cached address of ${name(data.worker)}, and sends it no more jobs`
          : `the load balancer deregisters ${name(data.worker)}, and sends it no more jobs`,
      );
    case 'workerRegistered':
      return createSentence('detail', `the load balancer learns that ${name(data.worker)} is back`);
    case 'terminated':
      return followsKubernetes || data.reason !== 'unhealthy'
        ? kernelSentence(entry, view)
        : createSentence('milestone', `${address} is shut down for its ${replace.noun}`);
    case 'crashed':
      if (data.stop !== undefined || !entry.address.startsWith('worker-')) return kernelSentence(entry, view);
      return createSentence(
        'trouble',
        `${address} crashes: its machine ${data.isProcessOnly ? 'is up, and refuses connections' : 'is down, and silent'}`,
      );
    case 'restarted':
      // A service starts a new instance, which keeps nothing of the old one.
      return followsKubernetes
        ? kernelSentence(entry, view)
        : createSentence('milestone', `${address} starts from scratch`);
    case 'timerFired':
      if (data.name !== 'preStop') return kernelSentence(entry, view);
      return createSentence(
        'milestone',
        `${address} ${followsKubernetes ? 'is sent SIGTERM' : 'begins to shut down'}, now that its preStop hook is over`,
      );
    case 'stateEntered':
      return data.state === 'preStop'
        ? createSentence('milestone', `${address} begins its preStop hook, and keeps taking jobs`)
        : data.state === 'refusing'
          ? createSentence('milestone', `${address} refuses new jobs from now on`)
          : undefined;
    case 'effectApplied':
      return createSentence('detail', `job ${data.itemId} is done`, data.itemId);
    case 'retryPlanned': {
      const after = data.afterMicros / 1_000;
      return createSentence(
        'detail',
        `${RETRY_CAUSES[data.after]} job ${data.itemId}: its client retries ${after === 0 ? 'immediately' : `in ${formatMs(after)}`}`,
        data.itemId,
      );
    }
    case 'clientRefused':
      return data.isOverBudget === true
        ? createSentence('trouble', describeOverBudget(data.itemId), data.itemId)
        : undefined;
    case 'clientGaveUp':
      if (data.isOverBudget === true) return createSentence('trouble', describeOverBudget(data.itemId), data.itemId);
      return createSentence(
        'trouble',
        `the client of job ${data.itemId} gives up; nobody tells the workers`,
        data.itemId,
      );
    case 'replyTimedOut':
      return createSentence(
        'detail',
        `${name(data.worker)} has not answered job ${data.itemId} within the breaker timeout`,
        data.itemId,
      );
    case 'breakerOpened':
      return createSentence('milestone', `the circuit breaker of ${name(data.worker)} opens: no more jobs go there`);
    case 'breakerTested':
      return createSentence(
        'detail',
        `the circuit breaker of ${name(data.worker)} lets job ${data.itemId} through, as a test`,
        data.itemId,
      );
    case 'breakerClosed':
      return createSentence('milestone', `the circuit breaker of ${name(data.worker)} closes: it gets jobs again`);
    case 'checkFailed':
      return createSentence(
        'detail',
        `${name(data.worker)} ${data.isRefused ? 'refuses a health check' : 'has not answered a health check in time'} (${data.inARow} in a row)`,
      );
    case 'workerTakenOut':
      return createSentence('milestone', `${name(data.worker)} has failed its health checks and gets no more jobs`);
    case 'workerTakenBack':
      return createSentence('milestone', `${name(data.worker)} has passed its health checks and gets jobs again`);
    case 'scaled':
      return createSentence(
        'milestone',
        `the autoscaler counts ${formatCounted(data.unfinished, 'unfinished job')}, and goes from ${formatCounted(data.from, 'worker')} to ${data.to}`,
      );
    case 'workerReady':
      return createSentence('milestone', `${address} is ready`);
    case 'parameterChanged':
      return entry.address === 'script' ? kernelSentence(entry) : undefined;
    default:
      return kernelSentence(entry, view);
  }
}

/** Why a job's connection failed, to follow the worker's name. */
export const CONNECTION_FAILURES: Readonly<Record<ConnectionFailed['reason'], string>> = {
  refusing: 'had stopped accepting jobs',
  down: 'had already stopped',
  killed: 'was killed at the end of its grace period',
  reset: 'crashed, which reset the connection',
  refused: 'refused the connection',
};

const RETRY_CAUSES: Readonly<Record<ClientAttemptOutcome, string>> = {
  clientGaveUp: 'no answer in time for',
  clientRefused: 'the load balancer has rejected',
  clientAnswered: 'a worker has failed',
};
const describeOverBudget = (jobId: number): string => `the retry budget is used up: job ${jobId} is not retried`;

function describeBrokenWorkers(numbers: readonly number[]): string {
  if (numbers.length === 0) return 'no worker fails every job any more';
  if (numbers.length === 1) return `worker ${numbers[0]} is broken: it fails every job`;
  return `workers ${formatList(numbers)} are broken: they fail every job`;
}

/** Explains why the policy chose this worker. */
function describeDispatch({ policy, to, had, looked, connection }: Entry<'jobDispatched'>['data']): string {
  const jobs = had === 0 ? 'nothing to do' : had === 1 ? '1 unfinished job' : `${had} unfinished jobs`;
  switch (policy) {
    case 'leastBusy':
    case 'sharedQueue':
      return `it has ${jobs}`;
    case 'twoChoices':
      if (looked === undefined) return 'no other worker can get jobs';
      return `of two random picks, ${looked.map((candidate) => `worker ${candidate.worker} has ${candidate.unfinished}`).join(' and ')}`;
    case 'leastAllocated':
    case 'mostAllocated':
      return `of the nodes with room, it has the ${policy === 'leastAllocated' ? 'most' : 'fewest'} free CPUs`;
    case 'connection':
      return `connection ${connection} leads there`;
    case 'random':
      return 'picked at random';
    case 'byHand':
      return 'you picked it';
    case CHOOSE_WORKER.name:
      return 'the rule of this run picked it';
    case 'roundRobin':
    case 'workStealing':
      return `it is the turn of ${name(to)}`;
  }
}
