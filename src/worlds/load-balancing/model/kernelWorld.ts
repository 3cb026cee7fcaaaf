import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type {
  Address,
  CommandOf,
  CommandOutcome,
  KernelWorld,
  LinkConditions,
  ProcessOf,
} from '#engine/simulation/kernel/types.ts';
import { createProcessResolver } from '#engine/simulation/scenarios/processes.ts';
import { distributionParameters, getDispatchPolicy, type Params } from './parameters.ts';
import { processes } from './processes.ts';
import { CLIENTS, DISPATCHER, getWorkerNumber, isDeregistered } from './protocol/index.ts';
import { getHeldJobs } from './protocol/worker.ts';
import { router } from './router.ts';
import type { Distribution, View } from './types.ts';

const HOLDER_ROLE_PREFIX = 'holder-of:';

const subscribersByParameter = new Map(
  distributionParameters.map((parameter) => [parameter.name, parameter.hearers ?? []]),
);

/** The distribution world's interface to the kernel. */
export const distributionKernelWorld: KernelWorld<Distribution> = {
  id: 'distribution',
  processes: createProcessResolver(processes),
  link,
  diskSyncMicros: () => 0,
  pool: { kind: 'worker', gracePeriodMicros: ({ gracePeriodMs }) => msToMicros(gracePeriodMs), router },
  parameterSubscribers: (name) => subscribersByParameter.get(name) ?? [],
  resolveRole,
  perform,
};

function link(from: Address, to: Address, parameters: Params): LinkConditions {
  const ms = from === CLIENTS || to === CLIENTS ? parameters.submitLinkMs : parameters.linkMs;
  return {
    latency: { kind: 'constant', micros: msToMicros(ms) },
    lossProbability: 0,
    duplicationProbability: 0,
  };
}

type Worker = ProcessOf<Distribution, 'worker'>;

const countJobs = ({ data }: Worker): number => getHeldJobs(data).length;

const hasJob = ({ data }: Worker, jobId: number): boolean => getHeldJobs(data).some(({ id }) => id === jobId);

/** Resolves a role to an address. Ties go to the first worker. */
function resolveRole(role: string, view: View, random: () => number): Address | undefined {
  const workers = getProcesses(view, 'worker').filter(({ status }) => status !== 'crashed');
  if (role.startsWith(HOLDER_ROLE_PREFIX)) {
    const itemId = Number(role.slice(HOLDER_ROLE_PREFIX.length));
    return workers.find((worker) => hasJob(worker, itemId))?.address;
  }
  switch (role) {
    case 'busy-worker':
      return workers.find((process) => countJobs(process) > 0)?.address;
    case 'idle-worker':
      return workers.find((process) => countJobs(process) === 0)?.address;
    case 'longest-queue':
      return workers.toSorted((a, b) => countJobs(b) - countJobs(a))[0]?.address;
    case 'any-worker':
      return workers[Math.floor(random() * workers.length)]?.address;
    default:
      return undefined;
  }
}

function perform(command: CommandOf<Distribution>, view: View): CommandOutcome {
  switch (command.do) {
    case 'submit':
      return { deliver: [{ to: CLIENTS, command }] };
    case 'assign': {
      if (getDispatchPolicy(view.parameters) !== 'byHand')
        return { missed: 'the load balancer picks the workers itself: its policy is not "By hand"' };
      const target = getProcess(view, 'worker', command.target);
      if (target === undefined) return { missed: `${command.target} is no worker` };
      if (getWorkerNumber(target.address) > view.parameters.workers) return { missed: `${target.address} is leaving` };
      const dispatcher = getProcess(view, DISPATCHER)?.data;
      if (dispatcher !== undefined && isDeregistered(dispatcher, getWorkerNumber(target.address)))
        return { missed: `${target.address} was told to stop` };
      return { deliver: [{ to: DISPATCHER, command }] };
    }
    default:
      return { missed: `this world has no command ${command.do}` };
  }
}
