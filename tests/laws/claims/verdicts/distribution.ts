import type { Address } from '#engine/simulation/kernel/types.ts';
import type { GroundTruth } from '../groundTruth.ts';
import type { InvariantOracles } from './oracle.ts';

type Job = { readonly id: number; readonly attempt?: number };
type Worker = { readonly queue: Iterable<Job>; readonly working: Job | undefined; readonly pods?: readonly Job[] };

const LONG_MICROS = 3_000_000;

const workers = (truth: GroundTruth) =>
  truth.processesOfKind('worker').map(({ address, status, state, data, termination }) => {
    const { queue, working, pods = [] } = (data ?? { queue: [] }) as Worker;
    const running = working === undefined ? pods : [working];
    return { address, number: Number(address.split('-')[1]), status, state, queue: [...queue], running, termination };
  });

const getCopyKey = ({ id, attempt = 1 }: Job): string => `${id}, attempt ${attempt}`;

const carriedBy = (message: object): readonly Job[] => {
  const { job, jobs = [] } = message as { readonly job?: Job; readonly jobs?: readonly Job[] };
  return job === undefined ? jobs : [job];
};

/** Every copy of every job that is held by a process or carried by a message. */
function copies(truth: GroundTruth): readonly Job[] {
  const dispatcher = truth.process('dispatcher').data as Record<'waiting' | 'outside', Iterable<Job>> | undefined;
  return [
    ...(dispatcher === undefined ? [] : [...dispatcher.waiting, ...dispatcher.outside]),
    ...workers(truth).flatMap(({ queue, running }) => [...queue, ...running]),
    ...truth.view.inFlight().flatMap(({ message }) => carriedBy(message)),
  ];
}

/** The jobs whose result is in flight. */
const getResultsInFlight = (truth: GroundTruth): readonly number[] =>
  truth.view.inFlight().flatMap(({ message }) => (message.kind === 'result' ? [message.itemId as number] : []));

/** Whether the job's client has retried it, or will after a timeout. */
function willBeRetried({ id, attempt = 1 }: Job, truth: GroundTruth): boolean {
  const { maxAttempts, clientTimeoutMs } = truth.view.parameters as { readonly [name: string]: number };
  const waits: Job | undefined = truth.memoryOrDisk('clients')?.waiting.get(id);
  return (waits?.attempt ?? 1) > attempt || (clientTimeoutMs! > 0 && attempt < maxAttempts!);
}

const isBarred = (worker: number, truth: GroundTruth): boolean => {
  const { health, breakers } = truth.memoryOrDisk('dispatcher') ?? {};
  const breaker = breakers?.get(worker);
  return (
    health?.get(worker)?.isOut === true ||
    breaker?.is === 'open' ||
    (breaker?.is === 'halfOpen' && breaker.test !== undefined)
  );
};

export const distributionOracles: InvariantOracles = {
  /**
   * Violated if a job's last copy vanishes without being finished, failed or refused, or its result is never stored,
   * and no retry will follow.
   */
  noJobLost() {
    let before: readonly Job[] = [];
    // Copies that a planned stop has cut off. A paused dispatcher answers for them when it resumes.
    let cutOff: readonly Job[] = [];
    const ended = new Set<string>();
    const done = new Set<number>();
    const finished = new Set<number>();
    const answered = new Set<number>();
    return (truth, newEntries) => {
      const sent: Job[] = [];
      for (const { kind, data } of newEntries) {
        if (kind === 'messageSent') sent.push(...carriedBy(data.message as object));
        const job = { id: data.itemId as number, attempt: data.attempt as number | undefined } as Job;
        if (['workFinished', 'workFailed', 'connectionFailed', 'jobRefused'].includes(kind)) ended.add(getCopyKey(job));
        if (kind === 'effectApplied') done.add(job.id);
        if (kind === 'workFinished') finished.add(job.id);
        if (kind === 'clientAnswered' && data.isDone) answered.add(job.id);
      }
      const held = copies(truth);
      const isCutOff = newEntries.some(({ data }) => data.stop === 'killed' || data.isRefused === true);
      if (truth.process('dispatcher').status !== 'paused') cutOff = [];
      else if (isCutOff) cutOff = before.filter((job) => !held.some((other) => getCopyKey(other) === getCopyKey(job)));
      const now = [...held, ...cutOff];
      const existing = new Set(now.map(getCopyKey));
      const gone = [...before, ...sent].filter((job) => !existing.has(getCopyKey(job)) && !ended.has(getCopyKey(job)));
      before = now;
      const isSingleAttempt = truth.view.parameters.maxAttempts === 1;
      const coming = new Set([...now.map(({ id }) => id), ...getResultsInFlight(truth)]);
      const isUnsaved = [...finished].some(
        (id) =>
          !done.has(id) &&
          !coming.has(id) &&
          (isSingleAttempt || answered.has(id) || !truth.memoryOrDisk('clients')?.waiting.has(id)),
      );
      if (isUnsaved) return true;
      if (isSingleAttempt) return gone.length > 0;
      const isWanted = ({ id }: Job) => truth.memoryOrDisk('clients')?.waiting.has(id) === true && !done.has(id);
      return gone.some((job) => isWanted(job) && !willBeRetried(job, truth) && !now.some(({ id }) => id === job.id));
    };
  },

  noIdleBesideQueue() {
    let sinceMicros: number | undefined;
    return (truth) => {
      const { nowMicros } = truth.view;
      const isLong = sinceMicros !== undefined && nowMicros - sinceMicros >= LONG_MICROS;
      const all = workers(truth);
      const starting: readonly number[] = truth.memoryOrDisk('dispatcher')?.starting ?? [];
      const isIdle = all.some(
        ({ number, status, state, queue, running, termination }) =>
          status === 'up' &&
          termination === undefined &&
          state !== 'preStop' &&
          state !== 'starting' &&
          queue.length === 0 &&
          running.length === 0 &&
          number <= (truth.view.parameters.workers as number) &&
          !(starting.includes(number) && state !== 'idle') &&
          !isBarred(number, truth),
      );
      const isUneven = isIdle && all.some(({ queue }) => queue.length > 0);
      sinceMicros = isUneven ? (sinceMicros ?? nowMicros) : undefined;
      return isLong;
    };
  },

  /** Violated if a client times out and doesn't retry. */
  answeredInTime: () => (truth, newEntries) =>
    newEntries.some(({ kind, address, data }) => {
      const [what, job] = kind === 'timerFired' && address === 'clients' ? String(data.name).split(':') : [];
      return what === 'wait' && !truth.memoryOrDisk('clients').waiting.has(Number(job));
    }),

  /** Violated if a client is sent an error that no attempt at the job has caused. */
  stopFailsNoJob: () => (_, newEntries) => {
    const errors = newEntries.filter(({ kind, data }) => {
      const message = data.message as { readonly kind: string; readonly isDone?: boolean };
      return kind === 'messageSent' && message.kind === 'answered' && !message.isDone;
    });
    const isExplained = ({ kind, data }: (typeof newEntries)[number]) =>
      kind === 'workFailed' || (kind === 'connectionFailed' && data.isUnhealthy);
    return errors.length > newEntries.filter(isExplained).length;
  },

  openJobsBounded() {
    let before = 0;
    return (truth) => {
      const limit = truth.view.parameters.openJobsLimit as number;
      const open = truth.memoryOrDisk('dispatcher')?.open.size ?? 0;
      const isBroken = limit > 0 && open > limit && open > before;
      before = open;
      return isBroken;
    };
  },

  takenOutGetsNothing: () => (truth, newEntries) =>
    truth.view.parameters.dispatchPolicy !== 'byHand' &&
    newEntries.some(({ kind, address, data }) => {
      const isJob = kind === 'messageSent' && address === 'dispatcher' && 'job' in (data.message as object);
      const to = data.to as Address;
      return isJob && truth.memoryOrDisk('dispatcher')?.health.get(Number(to.split('-')[1]))?.isOut === true;
    }),
};
