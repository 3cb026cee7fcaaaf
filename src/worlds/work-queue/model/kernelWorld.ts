import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type {
  Address,
  CommandOf,
  CommandOutcome,
  KernelWorld,
  LinkConditions,
  ProcessOf,
  WorldView,
} from '#engine/simulation/kernel/types.ts';
import { createProcessResolver } from '#engine/simulation/scenarios/processes.ts';
import { DEPENDENCY, RESULT_STORE } from '../../common/model/addresses.ts';
import { type Params, workQueueParameters } from './parameters.ts';
import { processes } from './processes.ts';
import { DEAD_LETTER_QUEUE, type LeasedJob } from './protocol/index.ts';
import { createWorkQueueStartDisks } from './start.ts';
import type { WorkQueue } from './types.ts';

const HOLDER_ROLE_PREFIX = 'holder-of:';
const ANY_ROLE_PREFIX = 'any-';

const subscribersByParameter = new Map(
  workQueueParameters.map((parameter) => [parameter.name, parameter.hearers ?? []]),
);

/** The work-queue world's interface to the kernel. */
export const workQueueKernelWorld: KernelWorld<WorkQueue> = {
  id: 'work-queue',
  processes: createProcessResolver(processes),
  link,
  diskSyncMicros: (address, parameters) => (address.startsWith('producer') ? 0 : msToMicros(parameters.diskSyncMs)),
  pool: { kind: 'worker', gracePeriodMicros: ({ gracePeriodMs }) => msToMicros(gracePeriodMs) },
  parameterSubscribers: (name) => subscribersByParameter.get(name) ?? [],
  resolveRole,
  perform,
  startDisks: createWorkQueueStartDisks,
};

function isStore(address: Address): boolean {
  return address === DEPENDENCY || address === RESULT_STORE;
}

/** The times of a replayed log already include the network's latency. */
const INSTANT_LINK: LinkConditions = {
  latency: { kind: 'constant', micros: 0 },
  lossProbability: 0,
  duplicationProbability: 0,
};

function link(from: Address, to: Address, parameters: Params): LinkConditions {
  if (parameters.asRecorded) return INSTANT_LINK;
  const minMs = isStore(from) || isStore(to) ? parameters.storeLinkMs : parameters.linkMs;
  const minMicros = msToMicros(minMs);
  const jitterMicros = msToMicros(parameters.linkJitterMs);
  return {
    latency:
      jitterMicros === 0
        ? { kind: 'constant', micros: minMicros }
        : { kind: 'uniform', minMicros, maxMicros: minMicros + jitterMicros },
    lossProbability: parameters.messageLossProbability,
    duplicationProbability: parameters.messageDuplicationProbability,
  };
}

type Worker = ProcessOf<WorkQueue, 'worker'>;

function getActiveJob({ state, data }: Worker): LeasedJob | undefined {
  return state.startsWith('working') ? data?.holding : undefined;
}

/** Resolves a role to an address. Ties go to the first in natural order. */
function resolveRole(role: string, view: WorldView<WorkQueue>, random: () => number): Address | undefined {
  const workers = getProcesses(view, 'worker').filter(({ status }) => status !== 'crashed');
  const busy = workers.filter((worker) => getActiveJob(worker) !== undefined);
  if (role === 'busy-worker') return busy[0]?.address;
  if (role === 'idle-worker') return workers.find((worker) => getActiveJob(worker) === undefined)?.address;
  if (role === 'oldest-worker') {
    const receivedMicros = (worker: Worker) => getActiveJob(worker)!.receivedMicros;
    return busy.toSorted((a, b) => receivedMicros(a) - receivedMicros(b))[0]?.address;
  }
  if (role.startsWith(HOLDER_ROLE_PREFIX)) {
    const itemId = Number(role.slice(HOLDER_ROLE_PREFIX.length));
    const holdsAside = ({ data }: Worker) =>
      data !== undefined && [...data.fetched, ...data.unacked].some(({ item }) => item.id === itemId);
    return busy.find((worker) => getActiveJob(worker)?.item.id === itemId || holdsAside(worker))?.address;
  }
  if (role.startsWith(ANY_ROLE_PREFIX)) {
    const kind = role.slice(ANY_ROLE_PREFIX.length);
    const all = view.addresses().map((address) => view.process(address)!);
    const candidates = all.filter((process) => process.kind === kind && process.status !== 'crashed');
    return candidates.length === 0 ? undefined : candidates[Math.floor(random() * candidates.length)]!.address;
  }
  return undefined;
}

const pickProducer = (view: WorldView<WorkQueue>): Address =>
  getProcesses(view, 'producer').find(({ status }) => status === 'up')?.address ?? createAddress('producer', 1);

function perform(command: CommandOf<WorkQueue>, view: WorldView<WorkQueue>): CommandOutcome {
  switch (command.do) {
    case 'submit':
      return { deliver: [{ to: pickProducer(view), command }] };
    case 'bulkImport': {
      const delivery = { to: pickProducer(view), command: { do: 'submit', isBulk: true } };
      return { deliver: Array.from({ length: command.count }, () => delivery) };
    }
    case 'redrive': {
      const deadLetterQueue = getProcess(view, DEAD_LETTER_QUEUE)?.data;
      const waiting = deadLetterQueue?.letters.filter((deadLetter) => deadLetter.redriveTries === 0) ?? [];
      const hasMatch = waiting.some((deadLetter) => command.item === undefined || deadLetter.item.id === command.item);
      if (deadLetterQueue !== undefined && !hasMatch) {
        const reason =
          command.item === undefined
            ? 'the dead-letter queue is empty'
            : `job ${command.item} is not in the dead-letter queue`;
        return { missed: reason };
      }
      return { deliver: [{ to: DEAD_LETTER_QUEUE, command }] };
    }
    case 'outage':
    case 'recover': {
      const store = view.process(DEPENDENCY);
      if (store === undefined) return { missed: 'there is no photo store in this run' };
      const isDown = store.state === 'outage';
      if (isDown === (command.do === 'outage'))
        return { missed: isDown ? 'the photo store is down already' : 'the photo store is not down' };
      return { deliver: [{ to: DEPENDENCY, command }] };
    }
    default:
      return { missed: `this world has no command ${command.do}` };
  }
}
