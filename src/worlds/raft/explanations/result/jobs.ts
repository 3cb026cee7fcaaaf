import { capitalize } from '#common/utils/text.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { formatTimesDone, nameOrCount } from '#engine/scene/result/factText.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { Result } from '../../model/protocol/index.ts';
import type { RaftTraceEntry } from '../../model/types.ts';
import { getConfirmation, type Request } from './requests.ts';

type Work = { readonly started: RaftTraceEntry<'workStarted'>; ended?: RaftTraceEntry };
type Job = { readonly id: number; readonly requests: Request[]; readonly works: Work[] };

const hasSucceeded = ({ ended }: Work) => ended?.kind === 'workSucceeded';
const getPosition = (result: Result | undefined) => (result && 'position' in result ? result.position : undefined);

/** The positions in the queue that lost replies to this request named. */
const getLostPositions = ({ drops }: Request) =>
  drops.flatMap(({ data: { message } }) => (message.kind === 'reply' ? (getPosition(message.result) ?? []) : []));

/** Each client that submitted it has given up, and no leader has appended it. */
const isLost = ({ requests, works }: Job) =>
  works.length === 0 &&
  requests.every(
    ({ ended, appends, drops }) =>
      ended && appends.length === 0 && (drops.length > 0 || ended.kind === 'operationReturned'),
  ) &&
  !requests.some(getConfirmation);

export function getJobFacts(
  trace: readonly RaftTraceEntry[],
  requests: readonly Request[],
  untilMicros: Micros,
  { workers }: Params,
): ResultFact[] {
  const jobs = readJobs(trace, requests);
  const lostIds = jobs.filter(isLost).map(({ id }) => id);
  const lostJobs = capitalize(nameOrCount(lostIds));
  return jobs.flatMap((job) => {
    const facts = [
      ...job.requests.flatMap((request) => getSubmissionFacts(job.id, request, untilMicros)),
      ...getWorkFacts(job, untilMicros),
    ];
    const total = { job: job.id, label: 'done', shape: 'total', fromMicros: untilMicros } as const;
    const count = job.works.filter(hasSucceeded).length;
    if (isLost(job)) {
      const sentence = `${lostJobs} never reached the queue.`;
      facts.push({
        ...total,
        kind: 'lostJob',
        result: 'never',
        tone: 'failed',
        sentence,
        severity: FACT_SEVERITY.serious,
      });
    } else if (workers > 0 || job.works.length > 0) {
      const result = formatTimesDone(count);
      facts.push({
        ...total,
        kind: 'outcome',
        result,
        tone: count > 1 ? 'duplicate' : count === 1 ? 'working' : 'soft',
      });
    }
    return facts;
  });
}

function readJobs(trace: readonly RaftTraceEntry[], requests: readonly Request[]): Job[] {
  const jobs = new Map<number, Job>();
  const getJob = (id: number) => jobs.get(id) ?? jobs.set(id, { id, requests: [], works: [] }).get(id)!;
  for (const request of requests)
    if (request.operation.op === 'submit') getJob(request.operation.jobId).requests.push(request);
  const running = new Map<Address, Work>();
  for (const entry of trace) {
    if (entry.kind === 'workStarted') {
      const work = { started: entry };
      getJob(entry.data.jobId).works.push(work);
      running.set(entry.address, work);
    } else if (['workSucceeded', 'workFailed', 'crashed', 'left'].includes(entry.kind) && running.has(entry.address)) {
      running.get(entry.address)!.ended = entry;
      running.delete(entry.address);
    }
  }
  return [...jobs.values()];
}

function getSubmissionFacts(job: number, request: Request, untilMicros: Micros): ResultFact[] {
  const { invoked, ended, retries, drops, appends } = request;
  const toMicros = ended?.atMicros ?? untilMicros;
  const facts: ResultFact[] = [
    { kind: 'submission', job, label: 'sent', tone: 'waiting', shape: 'line', fromMicros: invoked.atMicros, toMicros },
    ...retries.map((fromMicros): ResultFact => ({ kind: 'retry', job, label: 'retry', tone: 'active', fromMicros })),
    ...drops.map(
      ({ data: { message }, atMicros }): ResultFact => ({
        kind: 'lostMessage',
        job,
        label: `${message.kind} lost`,
        tone: 'failed',
        shape: 'cross',
        fromMicros: atMicros,
        sentence: `A ${message.kind} for job ${job} was lost.`,
        severity: FACT_SEVERITY.minor,
      }),
    ),
  ];
  if (ended?.kind === 'operationUnknown')
    facts.push({ kind: 'retry', job, label: 'gives up', tone: 'suspect', fromMicros: toMicros });
  // The confirmation names the position of an earlier attempt, so the retry added no second job.
  const position = getPosition(getConfirmation(request)?.data.result);
  const earlier = [...getLostPositions(request), ...appends.slice(0, -1).map(({ entry }) => entry.data.index)];
  if (position !== undefined && retries.length > 0 && earlier.includes(position)) {
    const sentence = `The queue recognised the retry of job ${job}.`;
    facts.push({ kind: 'recognised', job, label: 'recognised', tone: 'working', fromMicros: toMicros, sentence });
  }
  return facts;
}

function getWorkFacts({ id: job, works, requests }: Job, untilMicros: Micros): ResultFact[] {
  return works.map((work, index): ResultFact => {
    const { started, ended } = work;
    const period = { job, fromMicros: started.atMicros, toMicros: ended?.atMicros ?? untilMicros };
    if (ended !== undefined && !hasSucceeded(work)) return { ...period, kind: 'work', label: 'fails', tone: 'failed' };
    const tick = ended && { shortLabel: '✓' };
    const first = works.slice(0, index).find(hasSucceeded);
    if (first === undefined) return { ...period, kind: 'work', label: 'runs', ...tick, tone: 'working' };
    const positions = [first, work].map(({ started }) => started.data.position);
    const isFromLostReply =
      positions[0] !== positions[1] && requests.flatMap(getLostPositions).some((lost) => positions.includes(lost));
    const sentence = isFromLostReply ? `A reply was lost, so job ${job} ran again.` : `Job ${job} ran again.`;
    return {
      ...period,
      kind: 'repeat',
      label: 'again',
      ...tick,
      tone: 'duplicate',
      shape: 'solid',
      sentence,
      severity: FACT_SEVERITY.severe,
    };
  });
}
