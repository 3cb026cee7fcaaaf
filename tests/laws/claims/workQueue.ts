import { parseRecordedJobs, type RecordText } from '#worlds/common/model/recordedJobs.ts';
import { yourQueue } from '#worlds/work-queue/library/yourQueue.ts';
import {
  type CaptionVerifier,
  DURATION,
  hasJobEntry,
  haveEntry,
  isAbout,
  isLatest,
  parseProcess,
  parseProcesses,
  verifier,
} from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';

/** The jobs of the library's only log. */
const LOGGED_JOBS = parseRecordedJobs((yourQueue.start as { record: RecordText }).record);

const workers = (truth: GroundTruth) => truth.processesOfKind('worker');
const isBusy = ({ data }: { data?: unknown }): boolean =>
  (data as { holding?: unknown } | undefined)?.holding !== undefined;
/** The broker's messages in one state. */
const messages = (truth: GroundTruth, state: string): readonly { item: { id: number } }[] =>
  [...(truth.memoryOrDisk('broker')?.messages.values() ?? [])].filter((one) => one.state === state);
const getRunningWorkers = (truth: GroundTruth) => workers(truth).filter(({ status }) => status === 'up');
const countFailures = (truth: GroundTruth, job: string) =>
  truth.findEntries('workFailed', { itemId: Number(job) }).length;

const worksOn = (truth: GroundTruth, who: string, job: string) =>
  truth.isUp(parseProcess(who)) && truth.memoryOrDisk(parseProcess(who)).holding?.item.id === Number(job);
const ignoresSignal = (truth: GroundTruth, address: string) =>
  truth.isUp(address) && truth.has('signalIgnored', { address });

type Outcome = 'done' | 'lost' | 'dead';

const OUTCOMES: { readonly [kind: string]: Outcome | 'open' } = {
  itemCreated: 'open',
  effectApplied: 'done',
  jobLost: 'lost',
  itemDeadLettered: 'dead',
};

/** Whether, at some moment so far, no job was open and the counts were exactly these. */
function hasRunEmpty(truth: GroundTruth, counts: { readonly [outcome in Outcome]: number }): boolean {
  const jobs = new Map<unknown, Outcome | 'open'>();
  const count = (outcome: string) => [...jobs.values()].filter((state) => state === outcome).length;
  const total = counts.done + counts.lost + counts.dead;
  // Losses are added after the other entries of a step, so restore the trace's order.
  const entries = truth.entries.toSorted((a, b) => a.id - b.id);
  return entries.some(({ kind, data }) => {
    const outcome = OUTCOMES[kind];
    const id = data.itemId ?? data.jobId;
    if (outcome === undefined) return false;
    if (jobs.get(id) !== 'done') jobs.set(id, outcome);
    return jobs.size === total && Object.entries(counts).every(([state, expected]) => count(state) === expected);
  });
}

export const workQueueVerifiers: readonly CaptionVerifier[] = [
  verifier('It was working on job #', hasJobEntry('workStarted')),
  verifier(
    String.raw`job #(?: \(.*\))?(?: away,| is lost| has failed too|, so the job is lost|\. Nobody tries again| fails .* is lost)`,
    hasJobEntry('jobLost'),
  ),
  verifier(
    'Job # fails, and your log has no further attempt',
    (truth, job) =>
      truth.has('jobLost', { itemId: Number(job) }) &&
      countFailures(truth, job) >= LOGGED_JOBS[Number(job) - 1]!.attempts.length,
  ),
  verifier('Job # fails # times', (truth, job, count) => countFailures(truth, job) >= Number(count)),
  verifier('Job # has failed at least # times', (truth, job, count) => countFailures(truth, job) >= Number(count)),
  verifier('All other jobs wait behind it', (truth) => truth.view.parameters.workers === 1),
  verifier('@ fail(?:s|ed) job #', (truth, who, job) =>
    truth.has('workFailed', { address: parseProcess(who), itemId: Number(job) }),
  ),
  verifier(
    '@ is still working on job #',
    (truth, who, job) =>
      truth.isUp(parseProcess(who)) && truth.memoryOrDisk(parseProcess(who)).holding?.item.id === Number(job),
  ),
  verifier('@ hasn’t begun job #', (truth, who, job) =>
    truth.memoryOrDisk(parseProcess(who)).fetched.some(({ item }: { item: { id: number } }) => item.id === Number(job)),
  ),
  verifier(
    '(?:There was no news of|visibility timeout of|(?:doesn’t|didn’t) hide) job #',
    hasJobEntry('visibilityExpired'),
  ),
  verifier(String.raw`fails job #[^.]*\. (?:It goes back to the queue|The job waits for its timeout)`, (truth, job) =>
    isLatest(truth, job, 'workFailed', ['workStarted']),
  ),
  verifier(String.raw`job #\b.*(?:The queue takes it back|delivers it again|gets it too)`, (truth, job) =>
    isLatest(truth, job, 'visibilityExpired', ['effectApplied', 'workFailed']),
  ),
  verifier(String.raw`job #\b.*The queue takes it back`, (truth, job) =>
    isLatest(truth, job, 'visibilityExpired', ['itemDelivered']),
  ),
  verifier('Job # failed, so the rest of its batch waits', (truth, job) =>
    isLatest(truth, job, 'batchFailed', ['visibilityExpired']),
  ),
  verifier('A redrive was started', (truth) =>
    truth.findEntries('commandGiven').some(({ data }) => (data.command as { do: string }).do === 'redrive'),
  ),
  verifier('(?:never heard that|already has) job #', hasJobEntry('effectApplied')),
  verifier('# workers call(?:ed)? the photo store', (truth, count) => {
    const times = truth.findEntries('callArrived').map(({ atMicros }) => atMicros);
    return times.some((time, index) => times[index + Number(count) - 1] === time);
  }),
  verifier('# workers call the photo store', (truth) => {
    const last = truth.findEntries('callArrived').at(-1)!;
    return truth.findEntries('workFailed').every(({ id }) => id < last.id);
  }),
  verifier(
    'started an import of # job',
    (truth, count) => truth.findEntries('itemCreated', { isBulk: true }).length >= Number(count),
  ),
  verifier('The call for job # got a 429', (truth, job) =>
    truth.has('callArrived', { itemId: Number(job), isOverRate: true }),
  ),
  verifier(
    String.raw`the photo store allows ([\d.]+) calls?/s`,
    ({ view }, rate) => view.parameters.dependencyRatePerSecond === Number(rate),
  ),
  verifier('The queue had used up its tokens', (truth) => truth.has('timerFired', { name: 'token:next' })),
  verifier(
    'Job # belongs to another tenant, so it overtook the import',
    (truth, job) =>
      truth.has('itemCreated', { isBulk: true }) && !truth.has('itemCreated', { itemId: Number(job), isBulk: true }),
  ),
  verifier('It can serve #', ({ view }, count) => view.parameters.dependencyConcurrency === Number(count)),
  verifier('(?:goes|go|went) to the dead-letter queue', (truth) => truth.has('itemDeadLettered')),
  verifier('went back to the queue', (truth) => truth.has('itemEnqueued', { redriven: true })),
  verifier('Outage:', (truth) => truth.process('photo-store').state === 'outage'),
  verifier('The photo store is back,', (truth) => truth.process('photo-store').state !== 'outage'),
  verifier('had an outage|An outage ended', (truth) => truth.has('outageBegan')),
  verifier('Job # found the queue full', hasJobEntry('itemRefused')),
  verifier('@ takes .* in one batch', (truth, who) => {
    const address = parseProcess(who);
    return truth.isUp(address) && !truth.has('workFinished', { address });
  }),
  verifier(
    '@ took .* in one batch',
    (truth, who) => truth.findEntries('itemDelivered', { to: parseProcess(who) }).length > 1,
  ),
  verifier(`Job # is done, ${DURATION} after`, (truth, job, duration) =>
    truth
      .findEntries('itemCreated', { itemId: Number(job) })
      .some((created) =>
        truth
          .findEntries('effectApplied', { itemId: Number(job) })
          .some(({ atMicros }) => isAbout(duration, (atMicros - created.atMicros) / 1_000)),
      ),
  ),
  verifier(
    'At least # jobs are waiting',
    (truth, count) => messages(truth, 'ready').length >= Number(count) && truth.metric('ready') >= Number(count),
  ),
  verifier('Jobs piled up in the queue', (truth) => truth.findEntries('itemEnqueued').length >= 4),
  verifier('The queue isn’t running', (truth) => !truth.isUp('broker')),
  verifier('No worker is up', (truth) => getRunningWorkers(truth).length === 0),
  verifier('(?:The only|(Both)|All #) workers?( that (?:is|are) left)? (?:is|are) busy', (truth, both, count, left) => {
    const running = getRunningWorkers(truth);
    return (
      running.length === Number(count ?? (both ? 2 : 1)) &&
      running.every(isBusy) &&
      running.length < workers(truth).length === (left !== undefined)
    );
  }),
  verifier('@ never hears? SIGTERM, and (?:carries|carry) on', (truth, who) =>
    parseProcesses(who).every((address) => ignoresSignal(truth, address)),
  ),
  verifier('@ never heard SIGTERM', haveEntry('signalIgnored')),
  verifier(
    '@ should stop, but begins job #',
    (truth, who, job) => ignoresSignal(truth, parseProcess(who)) && worksOn(truth, who, job),
  ),
  verifier('@ began job # after SIGTERM', (truth, who, job) => {
    const address = parseProcess(who);
    const [signal] = truth.findEntries('leaveRequested', { address });
    return truth.findEntries('workStarted', { address, itemId: Number(job) }).some(({ id }) => id > signal!.id);
  }),
  verifier('@ had to stop, so it released', haveEntry('jobsReleased')),
  verifier('@ starts job # from the beginning', worksOn),
  verifier(String.raw`job # from the beginning\. Work lost: ${DURATION}`, (truth, job, duration) =>
    truth
      .findEntries('workStarted', { itemId: Number(job) })
      .some(({ address, atMicros }) =>
        [
          ...truth.findEntries('crashed', { address, stop: 'killed' }),
          ...truth.findEntries('workInterrupted', { address }),
        ].some((end) => isAbout(duration, (end.atMicros - atMicros) / 1_000)),
      ),
  ),
  verifier(
    String.raw`Job # is done(?:\. It is deleted only if|, but its timeout .* ends before its batch)`,
    (truth, job) =>
      workers(truth).some(({ address }) =>
        truth.memoryOrDisk(address)?.unacked.some(({ item }: { item: { id: number } }) => item.id === Number(job)),
      ),
  ),
  verifier('Job # failed, so the rest of its batch', hasJobEntry('batchFailed')),
  verifier('# jobs were already done', (truth, count) =>
    truth.findEntries('batchFailed').some(({ data }) => (data.doneIds as number[]).length === Number(count)),
  ),
  verifier(
    '(?:For # of them, )?only another job of the batch failed',
    (truth, count = '1') =>
      truth.jobs('itemDeadLettered', { reason: 'another job of its batch failed' }).size >= Number(count),
  ),
  verifier(
    '(?:The first # jobs are done|The queue ran empty: # done(?:, # (?:lost|failed))?(?:, # in the dead-letter queue)?)',
    (truth, all, done, lost = '0', dead = '0') =>
      hasRunEmpty(truth, { done: Number(all ?? done), lost: Number(lost), dead: Number(dead) }),
  ),
  // These counts also appear in the headline.
  verifier(
    '(?:All # jobs are done|The queue is empty: # done(?:, # (?:lost|failed))?)',
    (truth, all, done, lost = '0') =>
      truth.memoryOrDisk('broker').messages.size === 0 &&
      truth.metric('completions') === Number(all ?? done) &&
      truth.metric('lost') === Number(lost),
  ),
];
