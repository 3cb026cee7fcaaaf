import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  type CaptionVerifier,
  DURATION,
  hasJobEntry,
  haveEntry,
  isAbout,
  isLatest,
  parseNumbers,
  parseOrdinal,
  parseProcess,
  parseProcesses,
  verifier,
} from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';

const workers = (truth: GroundTruth): readonly Address[] =>
  truth.processesOfKind('worker').map(({ address }) => address);
const getQueue = (worker: Address, truth: GroundTruth): readonly { id: number }[] => [
  ...((truth.process(worker).data as { queue?: Iterable<{ id: number }> } | undefined)?.queue ?? []),
];
const toWorkerNumber = (worker: Address): number => Number(worker.split('-').at(-1));
const isOut = (worker: Address, truth: GroundTruth): boolean =>
  truth.memoryOrDisk('dispatcher')?.health.get(toWorkerNumber(worker))?.isOut === true;
const isHealthy = (worker: Address, truth: GroundTruth) =>
  truth.isUp(worker) && truth.areConnected('dispatcher', worker);
const getRouting = (who: string, truth: GroundTruth): string | undefined =>
  truth.memoryOrDisk('dispatcher')?.stopping.get(toWorkerNumber(parseProcess(who)));
/** Whether a planned stop has failed "jobs 2 and 3" or "7 jobs" at a worker. */
function haveFailed(jobs: string, who: string, reason: string, truth: GroundTruth): boolean {
  const failed = truth.jobs('connectionFailed', { worker: parseProcess(who), reason });
  const numbers = parseNumbers(jobs);
  return /^\d/.test(jobs) ? failed.size >= numbers[0]! : numbers.every((job) => failed.has(job));
}
const JOBS = String.raw`(jobs? \d+(?:(?:, | and )\d+)*|\d+ jobs)`;
const isNth = (kind: string) => (truth: GroundTruth, job: string, ordinal: string) =>
  truth.findEntries(kind)[parseOrdinal(ordinal) - 1]?.data.itemId === Number(job);

/** The time that all workers together have spent on jobs since `fromMicros`. */
function getBusyMicros(truth: GroundTruth, fromMicros: number): number {
  const ends = ['workFinished', 'workFailed', 'crashed']
    .flatMap((kind) => truth.findEntries(kind))
    .toSorted((a, b) => a.id - b.id);
  return truth.findEntries('workStarted').reduce((sum, start) => {
    const end = ends.find(({ id, address }) => id > start.id && address === start.address);
    return sum + Math.max(0, (end?.atMicros ?? truth.view.nowMicros) - Math.max(start.atMicros, fromMicros));
  }, 0);
}

export const distributionVerifiers: readonly CaptionVerifier[] = [
  verifier(
    'At least # jobs wait for @',
    (truth, count, who) => getQueue(parseProcess(who), truth).length >= Number(count),
  ),
  verifier(
    '# jobs had piled up at @',
    (truth, count, who) => truth.findEntries('jobDispatched', { to: parseProcess(who) }).length >= Number(count),
  ),
  verifier(
    'At least # jobs wait outside',
    (truth, count) => truth.memoryOrDisk('dispatcher').outside.size >= Number(count),
  ),
  verifier('# jobs had piled up outside', (truth, count) => truth.findEntries('jobHeldBack').length >= Number(count)),
  verifier('Pod # is Pending', (truth, pod) =>
    [...truth.memoryOrDisk('dispatcher').waiting].some(({ id }) => id === Number(pod)),
  ),
  verifier(
    String.raw`Pod # (?:is Pending\. It requests|was Pending, because the scheduler found no node with) # CPU`,
    (truth, pod, cpus) => truth.has('podPending', { itemId: Number(pod), cpus: Number(cpus) }),
  ),
  verifier('Pod # is smaller, so it overtook pod #', (truth, small, large) => {
    const getCpus = (pod: string) => Number(truth.findEntries('itemCreated', { itemId: Number(pod) })[0]!.data.cpus);
    return (
      getCpus(small) < getCpus(large) &&
      truth.has('podPending', { itemId: Number(large) }) &&
      truth.has('jobDispatched', { itemId: Number(small) })
    );
  }),
  verifier('@ (?:has|have) no connection', (truth, who) =>
    [...truth.memoryOrDisk('dispatcher').connections.values()].every(
      ({ worker }) => !parseProcesses(who).includes(`worker-${worker}`),
    ),
  ),
  verifier('Connection # was opened again, this time to @', (truth, number, who) =>
    truth
      .findEntries('connectionOpened', { connection: Number(number) })
      .slice(1)
      .some(({ data }) => data.worker === parseProcess(who)),
  ),
  verifier(
    '@ missed (a|#) health checks?, so it was (?:restarted|replaced|recreated)',
    (truth, who, _, count = '1') =>
      truth.has('workerReplaced', { worker: parseProcess(who) }) &&
      truth.has('checkFailed', { worker: parseProcess(who), inARow: Number(count) }),
  ),
  verifier('Job # is rejected: no worker was ready', (truth, job) =>
    truth.has('jobRefused', { itemId: Number(job), hasNoWorker: true }),
  ),
  verifier('Job # had to wait outside', hasJobEntry('jobHeldBack')),
  verifier(`Job # had to wait for ${DURATION}`, (truth, job, duration) => {
    const [created] = truth.findEntries('itemCreated', { itemId: Number(job) });
    return truth
      .findEntries('workStarted', { itemId: Number(job) })
      .some(({ atMicros }) => isAbout(duration, (atMicros - created!.atMicros) / 1_000));
  }),
  verifier('@ had nothing to do', haveEntry('jobStolen')),
  verifier('@ failed job #', (truth, who, job) =>
    truth.has('workFailed', { address: parseProcess(who), itemId: Number(job) }),
  ),
  verifier(String.raw`job #\. That was the (\w+) failure`, isNth('workFailed')),
  verifier(`${JOBS} failed: @ (had stopped accepting|had already stopped)`, (truth, jobs, who, reason) =>
    haveFailed(jobs, who, reason.endsWith('stopped') ? 'down' : 'refusing', truth),
  ),
  verifier(`${JOBS} failed: @ refused the connection`, (truth, jobs, who) => haveFailed(jobs, who, 'refused', truth)),
  verifier(
    String.raw`@ crashes\. Its machine is (up|down)`,
    (truth, who, state) => truth.view.process(parseProcess(who))?.refusesConnections === (state === 'up'),
  ),
  verifier(`@ could not finish ${JOBS} in time`, (truth, who, jobs) => haveFailed(jobs, who, 'killed', truth)),
  verifier(String.raw`@ is killed\. Its jobs fail`, (truth, who) =>
    truth.has('connectionFailed', { worker: parseProcess(who) }),
  ),
  verifier(
    String.raw`failed: @ [^.]*\. (?:The load balancer doesn’t know yet|Its address is still cached)`,
    (truth, who) => getRouting(who, truth) === 'routed',
  ),
  verifier('the load balancer stop sending jobs to @', (truth, who) => getRouting(who, truth) === 'deregistered'),
  verifier(
    '(?:The load balancer learned late that|The cached address of|The DNS TTL is over.* jobs to) @',
    (truth, who) =>
      truth.has('workerDeregistered', { worker: parseProcess(who) }) &&
      truth.has('timerFired', { name: `routing:${toWorkerNumber(parseProcess(who))}` }),
  ),
  verifier(
    '@ is in its preStop hook',
    (truth, who) => truth.isUp(parseProcess(who)) && truth.process(parseProcess(who)).state === 'preStop',
  ),
  verifier('@ started job # during its preStop hook', (truth, who, job) => {
    const address = parseProcess(who);
    return (
      truth.has('stateEntered', { address, state: 'preStop' }) &&
      truth.has('workStarted', { address, itemId: Number(job) })
    );
  }),
  verifier('@ has to go, in the middle of job #', (truth, who, job) => {
    const address = parseProcess(who);
    return truth.process(address).termination !== undefined && truth.memoryOrDisk(address).working?.id === Number(job);
  }),
  verifier('Job # is rejected', hasJobEntry('jobRefused')),
  verifier(String.raw`Job # is rejected\. That was the (\w+)`, isNth('jobRefused')),
  verifier('job # gives up', hasJobEntry('clientGaveUp')),
  verifier(String.raw`job # gives up\. It is the (\w+)`, isNth('clientGaveUp')),
  verifier('finished job # too late', hasJobEntry('workFinished')),
  verifier('The client of job # got no', hasJobEntry('retryPlanned')),
  verifier(String.raw`The client of job # got no \w+, and retries`, (truth, job) =>
    isLatest(truth, job, 'retryPlanned', ['jobRetried']),
  ),
  verifier(String.raw`Job # (?:is|was) sent to a worker again: its (\w+)`, (truth, job, ordinal) =>
    truth.has('jobDispatched', { itemId: Number(job), attempt: parseOrdinal(ordinal) }),
  ),
  verifier('The workers could handle the new jobs, but the retries overload them', (truth) => {
    const windowMicros = Math.max(2_000, 4 * Number(truth.view.parameters.processingMs)) * 1_000;
    const fromMicros = truth.view.nowMicros - windowMicros;
    const count = (kind: string) => truth.findEntries(kind).filter(({ atMicros }) => atMicros > fromMicros).length;
    const running = truth.processesOfKind('worker').filter(({ status }) => status !== 'crashed');
    return (
      getBusyMicros(truth, fromMicros) >= 0.9 * running.length * windowMicros &&
      count('itemCreated') < count('workFinished') &&
      count('workFinished') < count('itemCreated') + count('jobRetried')
    );
  }),
  verifier('job # is not retried', (truth, job) => !truth.memoryOrDisk('clients')?.waiting.has(Number(job))),
  verifier('Job # was sent to .*, and is lost', hasJobEntry('jobLost')),
  verifier(
    '(?:@ failed .* Its circuit breaker opens|The circuit breaker of @ (open|close))',
    (truth, failed, named, verb = 'open') =>
      truth.has(verb === 'open' ? 'breakerOpened' : 'breakerClosed', { worker: parseProcess(failed ?? named) }),
  ),
  verifier(
    '(?:@ failed .* Its circuit breaker opens|The circuit breaker of @ opens again)',
    (truth, failed, named) =>
      truth.memoryOrDisk('dispatcher').breakers.get(toWorkerNumber(parseProcess(failed ?? named)))?.is === 'open',
  ),
  verifier('have taken every worker out of rotation', (truth) =>
    workers(truth).every((worker) => isOut(worker, truth) && isHealthy(worker, truth)),
  ),
  verifier(String.raw`@ (is busy|missed)[^.]*\. The load balancer takes it out of rotation`, (truth, who, reason) => {
    const worker = parseProcess(who);
    return (
      isOut(worker, truth) && (reason === 'missed' || (isHealthy(worker, truth) && getQueue(worker, truth).length > 0))
    );
  }),
  verifier('The health checks took [^.]+ out of rotation', (truth) => truth.has('workerTakenOut')),
  verifier(
    '@ gets jobs again',
    (truth, who) => !isOut(parseProcess(who), truth) && isHealthy(parseProcess(who), truth),
  ),
  verifier('The autoscaler (add|remove)(s|d|ed) #', (truth, verb, ending, count) =>
    truth
      .findEntries('scaled')
      .slice(ending === 's' ? -1 : 0)
      .some(({ data }) => Number(data.to) - Number(data.from) === Number(count) * (verb === 'add' ? 1 : -1)),
  ),
  verifier('@ (?:is|are) ready', (truth, who) => parseProcesses(who).every(truth.isUp)),
  verifier('the autoscaler scales to zero', (truth) => truth.view.parameters.workers === 0),
  verifier('the autoscaler scale[sd] to zero', (truth) => truth.has('scaled', { to: 0, unfinished: 0 })),
  verifier('Job # found no worker running', (truth, job) => {
    const [created] = truth.findEntries('itemCreated', { itemId: Number(job) });
    return truth.findEntries('scaled', { from: 0 }).some(({ id }) => id > created!.id);
  }),
  verifier('Job # found .* It waits for a cold start', (truth, job) =>
    [...truth.memoryOrDisk('dispatcher').waiting].some(({ id }) => id === Number(job)),
  ),
  verifier(`after a cold start of ${DURATION}`, (truth, duration) =>
    truth.findEntries('scaled', { from: 0 }).some((step) => {
      const ready = truth.findEntries('workerReady').find(({ id }) => id > step.id);
      return ready !== undefined && isAbout(duration, (ready.atMicros - step.atMicros) / 1_000);
    }),
  ),
  verifier('@ (?:is|are) ready, before any health check counted', (truth, who) => {
    const address = parseProcess(who);
    const readyId = truth.findEntries('workerReady', { address }).at(-1)!.id;
    const launch = truth
      .findEntries('stateEntered', { address, state: 'starting' })
      .findLast(({ id }) => id < readyId)!;
    return !truth.findEntries('checkFailed', { worker: address }).some(({ id }) => id > launch.id && id < readyId);
  }),
  verifier(
    '@ is still starting, and has already failed a health check',
    (truth, who) =>
      truth.process(parseProcess(who)).state === 'starting' && truth.has('checkFailed', { worker: parseProcess(who) }),
  ),
  verifier(
    '@ (?:failed its health checks, and )?was (?:restarted|replaced|recreated)( again)? before it could take a job',
    (truth, who, again) =>
      truth.findEntries('workerReplaced', { worker: parseProcess(who), wasStarting: true }).length >= (again ? 2 : 1),
  ),
  verifier(
    '@ is busy, so the autoscaler can’t remove it',
    (truth, who) =>
      truth.view.parameters.scaleInProtection === true && truth.memoryOrDisk(parseProcess(who)).working !== undefined,
  ),
  verifier('older jobs still wait', (truth) => workers(truth).some((worker) => getQueue(worker, truth).length > 1)),
  verifier('@ became ready', haveEntry('workerReady')),
];
