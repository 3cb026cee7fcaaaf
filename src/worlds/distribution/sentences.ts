import type { Message, TraceEntry } from '../../kernel/types.ts';
import { spoken } from '../../scenarios/names.ts';
import type { Sentence } from '../../scenarios/types.ts';
import { type DroppedMessage, kernelSentences, say, seconds } from '../../telling/kernelSentences.ts';
import { cast } from './cast.ts';
import { distributionParameters } from './parameters.ts';
import { getPolicy } from './protocol/index.ts';
import { CHOOSE_WORKER } from './protocol/rules.ts';

type Data = { readonly [field: string]: unknown };

const kernelSentence = kernelSentences({
  cast,
  parameters: distributionParameters,
  ofMessage,
  settings: {
    brokenWorkers: (numbers) => brokenOnes(numbers as readonly number[]),
    processingMs: (ms) => `each photo now takes ${seconds(ms)}`,
    arrivalRatePerSecond: (rate) =>
      rate === 0
        ? 'no new jobs arrive now'
        : `${String(rate)} ${rate === 1 ? 'job arrives' : 'jobs arrive'} each second now`,
  },
});

function ofMessage(message: Message): DroppedMessage {
  if (message.kind === 'checkHealth') return { level: 'detail', words: 'health check', about: '' };
  const id = (message.job as { id: number } | undefined)?.id ?? (message.itemId as number | undefined);
  return { level: 'trouble', words: message.kind, about: id === undefined ? '' : ` about job ${id}`, itemId: id };
}

const name = (address: unknown): string => spoken({ cast }, String(address));

/** What an entry of shared work means, in a plain sentence; undefined for what is not worth a row. */
export function tellDistribution(entry: TraceEntry): Sentence | undefined {
  const address = name(entry.address);
  const data = entry.data as Data;
  const { itemId } = data;
  const job = `job ${String(itemId)}`;
  switch (entry.kind) {
    case 'itemCreated':
      return say(
        'detail',
        `a client uploads ${job}, ${data.isVideo === true ? 'a video' : 'a photo'} (${data.name})`,
        itemId,
      );
    case 'jobDispatched':
      return say('detail', `${job} goes to ${name(data.to)}: ${reason(data)}`, itemId);
    case 'jobRefused':
      return say('trouble', `${String(data.open)} jobs are unfinished: ${job} is turned away`, itemId);
    case 'jobHeldBack':
      return say('detail', `${String(data.open)} jobs are unfinished: ${job} has to wait outside`, itemId);
    case 'jobStolen':
      return say('milestone', `${address} has nothing to do and takes ${job} from ${name(data.from)}`, itemId);
    case 'workStarted':
      return say('detail', `${address} starts on ${job}`, itemId);
    case 'workFailed':
      return say('trouble', `${address} fails ${job}`, itemId);
    case 'effectApplied':
      return say('detail', `${job} is done`, itemId);
    case 'retryPlanned': {
      const after = Number(data.afterMicros) / 1_000;
      return say(
        'detail',
        `${WITHOUT[String(data.after)]} ${job}: its client tries again ${after === 0 ? 'at once' : `in ${seconds(after)}`}`,
        itemId,
      );
    }
    case 'clientRefused':
      return data.isOverBudget === true ? say('trouble', OVER_BUDGET(job), itemId) : undefined;
    case 'clientGaveUp':
      if (data.isOverBudget === true) return say('trouble', OVER_BUDGET(job), itemId);
      return say('trouble', `the client of ${job} gives up; nobody tells the workers`, itemId);
    case 'breakerOpened':
      return say('milestone', `the circuit breaker of ${name(data.worker)} opens: no more jobs go there`);
    case 'breakerTested':
      return say('detail', `the circuit breaker of ${name(data.worker)} lets ${job} through, as a test`, itemId);
    case 'breakerClosed':
      return say('milestone', `the circuit breaker of ${name(data.worker)} closes: it gets jobs again`);
    case 'checkFailed':
      return say(
        'detail',
        `${name(data.worker)} has not answered a health check in time (${String(data.inARow)} in a row)`,
      );
    case 'workerTakenOut':
      return say('milestone', `${name(data.worker)} has failed its health checks and gets no more jobs`);
    case 'workerTakenBack':
      return say('milestone', `${name(data.worker)} has passed its health checks and gets jobs again`);
    case 'scaled':
      return say(
        'milestone',
        `the autoscaler wants ${String(data.to)} workers for ${String(data.unfinished)} unfinished jobs, not ${String(data.from)}`,
      );
    case 'workerReady':
      return say('milestone', `${address} is ready`);
    case 'parameterChanged':
      return entry.address === 'script' ? kernelSentence(entry) : undefined;
    default:
      return kernelSentence(entry);
  }
}

const WITHOUT: { readonly [after: string]: string } = {
  clientGaveUp: 'no answer in time about',
  clientRefused: 'the dispatcher has turned away',
  clientAnswered: 'a worker has failed',
};
const OVER_BUDGET = (job: string): string => `the retry budget is used up: nobody asks for ${job} again`;

function brokenOnes(numbers: readonly number[]): string {
  if (numbers.length === 0) return 'no worker fails every job any more';
  if (numbers.length === 1) return `worker ${numbers[0]} is broken: it fails every job`;
  return `workers ${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)} are broken: they fail every job`;
}

type Looked = readonly { readonly worker: number; readonly unfinished: number }[];

/** Why this worker: the rule, and what it saw. */
function reason({ policy, to, had, looked }: Data): string {
  const jobs = had === 0 ? 'nothing to do' : had === 1 ? '1 unfinished job' : `${String(had)} unfinished jobs`;
  switch (policy) {
    case 'leastBusy':
    case 'sharedQueue':
      return `it has ${jobs}`;
    case 'twoChoices':
      return `of two looked at, ${(looked as Looked).map((one) => `worker ${one.worker} has ${one.unfinished}`).join(' and ')}`;
    case 'random':
      return 'picked at random';
    case 'byHand':
      return 'you picked it';
    case CHOOSE_WORKER.name:
      return 'the rule of this run picked it';
    case 'roundRobin':
    case 'workStealing':
      return `it is the turn of ${name(to)}`;
    default:
      return getPolicy(policy).label;
  }
}
