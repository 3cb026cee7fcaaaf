import type { Address, Message, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type {
  ClientsData,
  DispatcherData,
  ResultsData,
  WorkerData,
} from '#worlds/load-balancing/model/protocol/index.ts';
import { faultVerifiers, hadSetting } from './whyFaults.ts';
import { placement } from './whyInDistributionPlacement.ts';
import { plannedStops } from './whyInDistributionStops.ts';
import { submissionVerifiers } from './whyInWorkQueue.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  getEntryJobId,
  getProcessState,
  matchesDuration,
  matchesJobs,
  type PatternGroups,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences of "Why?" answers in the work distribution world. */

const UNFINISHED = '(?:no|(?<n>\\d+)) unfinished jobs?';

const getCopyKey = ({ itemId, attempt = 1 }: TraceEntry['data'] | Message): string => `${itemId}:${attempt}`;
const extractIds = (words: string | undefined): readonly number[] => (words!.match(/\d+/g) ?? []).map(Number);
const setting = (name: string, { view }: AnswerContext) => view.parameters[name];

/** The dispatcher's count of a worker's unfinished jobs just before an entry, rebuilt from the trace. */
function unfinished(worker: Address, { id: now }: TraceEntry, { entries }: AnswerContext): number {
  let open: [copy: string, worker: unknown][] = [];
  for (const { id, kind, address, data } of entries) {
    if (id >= now) break;
    const { kind: heard, ...message } = (data.message ?? {}) as Message;
    if (kind === 'jobDispatched') open.push([getCopyKey(data), data.to]);
    if (address !== 'dispatcher') continue;
    if (kind === 'crashed') open = [];
    if (kind === 'workerRegistered' && data.isReplacement) open = open.filter(([, holder]) => holder !== data.worker);
    if (kind === 'connectionFailed' || kind === 'slotFreed') open = open.filter(([copy]) => copy !== getCopyKey(data));
    if (kind !== 'messageDelivered' || heard !== 'finished') continue;
    const index = open.findLastIndex(([copy]) => copy === getCopyKey(message as TraceEntry['data']));
    if (index >= 0) open.splice(index, 1);
  }
  return open.filter(([, one]) => one === worker).length;
}

const workersAt = ({ id: now }: TraceEntry, { entries }: AnswerContext): readonly Address[] => {
  const before = entries.filter(({ id, address }) => id < now && address.startsWith('worker-'));
  const all = [...new Set(before.map(({ address }) => address))];
  // A worker that is stopped for a deploy stays in the pool.
  const count = entries.findLast(
    ({ id, kind, data }) => id < now && kind === 'parameterChanged' && data.name === 'workers',
  )?.data.value;
  return all.filter((one) => count === undefined || extractIds(one)[0]! <= Number(count));
};

/** Whether a job was dispatched to a worker with `n` unfinished jobs, such that `predicate` holds. */
const wasDispatched = (
  context: AnswerContext,
  { who, n = '0' }: PatternGroups,
  predicate: (had: number, others: readonly number[]) => boolean,
) =>
  findMatchingEntries('jobDispatched', context, { who }).some((entry) => {
    const had = unfinished(entry.data.to as Address, entry, context);
    const others = workersAt(entry, context).filter((one) => one !== entry.data.to);
    return (
      had === Number(n) &&
      predicate(
        had,
        others.map((one) => unfinished(one, entry, context)),
      )
    );
  });

/** The `workStarted` entry of the job that a worker was processing at a time. */
const workAt = (worker: Address, at: Micros, { entries }: AnswerContext): TraceEntry | undefined => {
  const last = entries.findLast(
    ({ kind, address, atMicros }) =>
      address === worker && atMicros <= at && /^(work(Started|Finished|Failed)|crashed)$/.test(kind),
  );
  return last?.kind === 'workStarted' ? last : undefined;
};

/** The jobs that a worker had been sent by a time, but had not started. */
function waitingFor(who: string | undefined, at: Micros, context: AnswerContext): readonly number[] {
  const entries = context.entries.filter(({ atMicros }) => atMicros <= at);
  const holders = new Map<string, Address | undefined>();
  const arrived = new Set<string>();
  for (const { kind, address, data } of entries) {
    const job = kind === 'messageDelivered' && ((data.message as Message).job as { id: number; attempt?: number });
    if (job) arrived.add(`${getCopyKey({ itemId: job.id, attempt: job.attempt ?? 1 })} ${address}`);
    // Jobs still in flight to the crashed worker are dropped later.
    if (kind === 'crashed')
      for (const [copy, worker] of holders)
        if (worker === address && arrived.has(`${copy} ${address}`)) holders.delete(copy);
    if (kind === 'jobDispatched') holders.set(getCopyKey(data), data.to as Address);
    if (kind === 'jobStolen') holders.set(getCopyKey(data), address);
    if (kind === 'workStarted' || kind === 'connectionFailed') holders.delete(getCopyKey(data));
    const lost = kind === 'messageDropped' && ((data.message as Message).job as { id: number; attempt?: number });
    if (lost) holders.delete(getCopyKey({ itemId: lost.id, attempt: lost.attempt ?? 1 }));
  }
  return [...holders].flatMap(([copy, worker]) =>
    parseAddresses(who!, context).includes(worker!) ? [Number.parseInt(copy, 10)] : [],
  );
}

const isVideo = (job: string | number | undefined, { entries }: AnswerContext): boolean =>
  entries.some((one) => one.kind === 'itemCreated' && getEntryJobId(one) === Number(job) && one.data.isVideo === true);

const usesPolicy = (policy: string) => (context: AnswerContext) =>
  hadSetting('dispatchPolicy', (value) => value === policy, context);

const hadDuration = (name: string, span: string | undefined, context: AnswerContext): boolean =>
  hadSetting(name, (ms) => matchesDuration(span, Number(ms) * 1_000), context);

/** The dropped messages to an address. */
const getDroppedMessages = (to: Address, { entries }: AnswerContext, at?: string): readonly Message[] =>
  entries.flatMap(({ kind, address, data, atMicros }) =>
    kind === 'messageDropped' && address === to && (at === undefined || atMicros === Number(at))
      ? [data.message as Message]
      : [],
  );

/** Whether the dispatcher has ever kept jobs from a worker: by health checks, its breaker, for a planned stop, or during its warm-up. */
const wasExcluded = (worker: Address, { entries }: AnswerContext): boolean =>
  entries.some(
    ({ kind, address, data, atMicros }) =>
      (/^(workerTakenOut|breakerOpened|workerDeregistered)$/.test(kind) && data.worker === worker) ||
      // A paused worker outlasts its scale-in, so it is ordered again without a new start.
      (kind === 'scaled' && worker === `worker-${Number(data.from) + 1}` && Number(data.to) > Number(data.from)) ||
      (/started$/.test(kind) && address === worker && atMicros > 0),
  );

/** Whether, at an entry up to a time, more jobs were unfinished than there were workers that have never missed a job. */
function hadBacklog(context: AnswerContext, untilMicros = Infinity): boolean {
  const { entries, initialParameters } = context;
  const sizes = entries.flatMap(({ kind, data }) =>
    kind === 'parameterChanged' && data.name === 'workers' ? [Number(data.value)] : [],
  );
  const steady = Array.from(
    { length: Math.min(Number(initialParameters.workers), ...sizes) },
    (_, index) => `worker-${index + 1}`,
  ).filter(
    (worker) =>
      !wasExcluded(worker, context) &&
      !entries.some(({ kind, address }) => address === worker && /^(crashed|paused)$/.test(kind)),
  );
  let count = 0;
  return entries.some(({ kind, atMicros }) => {
    count += Number(kind === 'itemCreated') - Number(kind === 'workFinished');
    return atMicros <= untilMicros && count > steady.length;
  });
}

/** A setting's value just before an entry. */
const settingAt = (name: string, { id: atId }: TraceEntry, { entries, initialParameters }: AnswerContext): number =>
  Number(
    entries.findLast(({ id, kind, data }) => id < atId && kind === 'parameterChanged' && data.name === name)?.data
      .value ?? initialParameters[name],
  );

/** Whether the last word of a safeguard on a job's worker was `excluded`, and the dispatcher had not been reset since. */
const wasKeptOut = (excluded: string, others: RegExp, sent: TraceEntry, { entries }: AnswerContext): boolean =>
  entries.findLast(
    ({ id, kind, address, data }) =>
      id < sent.id &&
      (((kind === excluded || others.test(kind)) && data.worker === sent.data.to) ||
        (kind === 'crashed' && address === 'dispatcher') ||
        (kind === 'parameterChanged' && /^(workers|healthCheckMs|breakerFailures)$/.test(String(data.name)))),
  )?.kind === excluded;

/** Verifies the reason for which a job went to a bad worker. */
const stillWentThere = (reason: string, holds: (sent: TraceEntry, context: AnswerContext) => boolean) =>
  templateVerifier(`${reason}, so {job} still went there`, (context, { job }) =>
    findMatchingEntries('jobDispatched', context, { job }).some((sent) => holds(sent, context)),
  );

/** Whether a worker had a job when the health check that took it out was sent, or arrived. */
const wasBusyAtCheck = ({ data, atMicros }: TraceEntry, context: AnswerContext): boolean =>
  hadSetting(
    'healthTimeoutMs',
    (ms) =>
      [0, Number(setting('linkMs', context))].some(
        (linkMs) => workAt(data.worker as Address, atMicros - (Number(ms) - linkMs) * 1_000, context) !== undefined,
      ),
    context,
  );

const readings: Vocabulary['readings'] = [
  // Overload.
  templateVerifier('Clients kept retrying, which (?:overloaded the workers|made the overload worse)', (context) => {
    const calls = context.entries.filter(({ kind }) => kind === 'itemCreated' || kind === 'jobRetried');
    // In four seconds with several retries, more calls came than the set load.
    return calls.some((last) => {
      const recent = calls.filter(({ id, atMicros }) => id <= last.id && atMicros > last.atMicros - 4_000_000);
      return (
        recent.filter(({ kind }) => kind === 'jobRetried').length > 1 &&
        hadSetting('arrivalRatePerSecond', (rate) => recent.length / 4 > Number(rate), context)
      );
    });
  }),
  templateVerifier('Jobs arrived faster than the workers could finish them', (context) => hadBacklog(context)),
  templateVerifier('Jobs piled up until \\{(?<at>\\d+)\\}', (context, { at }) => hadBacklog(context, Number(at))),
  templateVerifier('{who} had not finished starting', (context, { who }) =>
    parseAddresses(who!, context).every((worker) =>
      context.entries.some(
        ({ kind, address, atMicros }) => /started$/.test(kind) && address === worker && atMicros > 0,
      ),
    ),
  ),

  // Why this worker was chosen.
  templateVerifier('Only {who} had no unfinished job', (context, groups) =>
    wasDispatched(context, groups, (_, others) => others.every((n) => n > 0)),
  ),
  templateVerifier('{who} had no unfinished job, and was next in turn', (context, groups) =>
    wasDispatched(context, groups, () => true),
  ),
  templateVerifier(`{who} had ${UNFINISHED}, and no other worker that could get jobs had fewer`, (context, groups) =>
    wasDispatched(context, groups, (had, others) => others.some((n) => n < had)),
  ),
  templateVerifier(`{who} had ${UNFINISHED}, and no other worker had fewer`, (context, groups) =>
    wasDispatched(context, groups, (had, others) => others.every((n) => n >= had)),
  ),
  templateVerifier(
    `The load balancer compared only two: {who} had ${UNFINISHED}, and so had {other}[.]`,
    (context, groups) => wasDispatched(context, groups, (had, others) => others.includes(had)),
  ),
  templateVerifier(
    `The load balancer compared only two: {who} had ${UNFINISHED}, {other} had {m}[.]`,
    (context, groups) =>
      wasDispatched(context, groups, (had, others) => Number(groups.m) > had && others.includes(Number(groups.m))),
  ),
  templateVerifier('{who} was free {at}, and got the job that had waited longest', 'jobDispatched'),
  templateVerifier(`The rule of this run picked {who}, which had ${UNFINISHED}`, (context, groups) =>
    wasDispatched(context, groups, () => true),
  ),
  templateVerifier('(?:You gave )?{job} (?:was given )?to {who} (?:by hand )?{at}', 'jobDispatched'),
  templateVerifier(
    '{who} had nothing to do, but (?:the load balancer picked|it was) {other}',
    (context, { who, other }) =>
      findMatchingEntries('jobDispatched', context, { who: other }).some(
        (one) => unfinished(parseAddresses(who!, context)[0]!, one, context) === 0,
      ),
  ),
  templateVerifier('[Tt]he load balancer picked {who} at random', (context, { who }) =>
    findMatchingEntries('jobDispatched', context, { who }).some(({ data }) => data.policy === 'random'),
  ),
  templateVerifier('[Ii]t was {who}’s turn', 'jobDispatched'),
  templateVerifier('{job} went to {who} {at}', 'jobDispatched'),
  templateVerifier('No worker was (?<state>running|ready) when {job} arrived', ({ entries }, { state, job }) =>
    entries.some(({ id: atId, kind, address, data }) => {
      if (kind !== 'messageDelivered' || address !== 'dispatcher') return false;
      if (((data.message as Message).job as { id: number })?.id !== Number(job)) return false;
      const before = entries.filter(({ id }) => id < atId);
      const resize = before.findLast(({ kind, data }) => kind === 'parameterChanged' && data.name === 'workers');
      const hasBegunEmpty = !entries.some(({ address, atMicros }) => address === 'worker-1' && atMicros === 0);
      if (state === 'running') return resize ? resize.data.value === 0 : hasBegunEmpty;
      const scaleOut = before.findLast(({ kind, data }) => kind === 'scaled' && data.from === 0);
      return scaleOut && !before.some(({ kind, id }) => kind === 'workerReady' && id > scaleOut.id);
    }),
  ),
  templateVerifier('The autoscaler had scaled to zero {at}', (context, { at }) =>
    findMatchingEntries('scaled', context, { at }).some(({ data }) => data.to === 0),
  ),
  templateVerifier('The cold start (?:took {span}|takes {length})', (context, { span, length }) =>
    findMatchingEntries('scaled', context).some((scaleOut) => {
      if (scaleOut.data.from !== 0) return false;
      if (span === undefined) return hadDuration('workerStartMs', length, context);
      const ready = findMatchingEntries('workerReady', context).find(({ id }) => id > scaleOut.id);
      return ready && matchesDuration(span, ready.atMicros - scaleOut.atMicros);
    }),
  ),
  templateVerifier('The load balancer counts jobs, not their sizes, so it picked {who}', (context, { who }) =>
    findMatchingEntries('jobDispatched', context, { who }).some((entry) => {
      const had = unfinished(entry.data.to as Address, entry, context);
      return workersAt(entry, context).every((worker) => unfinished(worker, entry, context) >= had);
    }),
  ),
  templateVerifier('No worker was free until \\{(?<at>\\d+)\\}', 'jobDispatched'),
  templateVerifier('The workers take turns, busy or not', usesPolicy('roundRobin')),
  templateVerifier('The load balancer picks workers at random, busy or not', usesPolicy('random')),
  templateVerifier('The worker with the fewest unfinished jobs gets the next one', usesPolicy('leastBusy')),
  templateVerifier('The load balancer compares only two random workers', usesPolicy('twoChoices')),
  templateVerifier('Jobs wait in one queue until a worker is free', usesPolicy('sharedQueue')),
  templateVerifier('The workers take turns, and an idle one steals jobs', usesPolicy('workStealing')),
  templateVerifier('You pick the worker for each job', usesPolicy('byHand')),

  // Why a job is waiting.
  templateVerifier('{who} has to do {jobs} first', (context, { who, jobs }) => {
    const { nowMicros } = context.view;
    const inHand = parseAddresses(who!, context).flatMap((one) => workAt(one, nowMicros, context) ?? []);
    const has = [...inHand.map(getEntryJobId), ...waitingFor(who, nowMicros, context)];
    return /^\d/.test(jobs!) ? has.length >= extractIds(jobs)[0]! : extractIds(jobs).every((id) => has.includes(id));
  }),
  templateVerifier('{who} had to do {jobs} first', (context, { who, jobs }) => {
    const started = context.entries.filter(
      ({ kind, address }) => kind === 'workStarted' && parseAddresses(who!, context).includes(address),
    );
    const did = started.map(getEntryJobId);
    return /^\d/.test(jobs!) ? did.length > extractIds(jobs)[0]! : extractIds(jobs).every((id) => did.includes(id));
  }),
  templateVerifier('job {n}(?: first)?, a video', (context, { n }) => isVideo(n, context)),
  templateVerifier('and job {n} is a video', (context, { n }) => isVideo(n, context)),
  templateVerifier(
    'Health checks took (?:a busy worker|busy (?<several>workers)) out of rotation',
    (context, { several }) => {
      const busy = findMatchingEntries('workerTakenOut', context).filter((one) => wasBusyAtCheck(one, context));
      return new Set(busy.map(({ data }) => data.worker)).size >= (several ? 2 : 1);
    },
  ),
  templateVerifier('It is on its way to the load balancer, {at}', (context) =>
    context.view
      .inFlight()
      .some(({ to, message }) => to === 'dispatcher' && context.jobs.includes((message.job as { id: number })?.id)),
  ),
  templateVerifier(
    'It has no worker yet: you pick one',
    (context) => findMatchingEntries('jobDispatched', context).length === 0,
  ),
  templateVerifier('No worker is free[.]', (context) => {
    const { unfinished: counts = [] } = getProcessState<{ unfinished?: readonly number[] }>('dispatcher', context);
    return counts.every(
      (had, index) =>
        had > 0 || index >= Number(setting('workers', context)) || wasExcluded(`worker-${index + 1}`, context),
    );
  }),

  // Workers.
  templateVerifier('{who} was idle, so it asked for work', 'jobStolen'),
  templateVerifier('{who} was busy with {job}(?:, a video)?, and shared its queue', 'workStarted'),
  templateVerifier('It had nothing to do, and stole the job from {who}', 'jobStolen'),
  templateVerifier(
    '{who} had nothing to do {at}, while {jobs} waited for {other}',
    (context, { who, at, jobs, other }) =>
      workAt(parseAddresses(who!, context)[0]!, Number(at), context) === undefined &&
      matchesJobs(jobs, waitingFor(other, Number(at), context)),
  ),
  templateVerifier('{who} has had no job yet', (context, { who }) =>
    context.entries.every(
      ({ kind, address }) => !/^work(Fin|Fai)/.test(kind) || !parseAddresses(who!, context).includes(address),
    ),
  ),
  templateVerifier('{who} has had nothing to do {at}', (context, { who, at }) => {
    const mine = context.entries.filter(
      ({ kind, address }) => /^(work[SF]|restarted)/.test(kind) && parseAddresses(who!, context).includes(address),
    );
    return mine.at(-1)!.atMicros === Number(at) && mine.at(-1)!.kind !== 'workStarted';
  }),
  templateVerifier('while {jobs} waits? for {who}', (context, { jobs, who }) =>
    matchesJobs(jobs, waitingFor(who, context.view.nowMicros, context)),
  ),
  templateVerifier('{jobs} (?:is|are) on the way to it', (context, { jobs }) =>
    matchesJobs(
      jobs,
      context.asked.flatMap((one) => waitingFor(one.replace('-', ' '), context.view.nowMicros, context)),
    ),
  ),
  templateVerifier('No job waits for a worker', (context) =>
    context.view
      .addresses()
      .every((one) => !one.startsWith('worker-') || (getProcessState<WorkerData>(one, context).queue?.size ?? 0) === 0),
  ),
  templateVerifier('So {who} gets no jobs', (context, { who }) =>
    parseAddresses(who!, context).every((one) => getProcessState<WorkerData>(one, context).working === undefined),
  ),
  templateVerifier(
    '{who} needs {span} to start',
    (context, { who, span }) =>
      findMatchingEntries(['started', 'restarted'], context, { who }).some(({ atMicros }) => atMicros > 0) &&
      hadDuration('workerStartMs', span, context),
  ),

  // Circuit breakers and health checks.
  templateVerifier(
    '{who} failed (?:a job|{n} jobs in a row), so its circuit breaker opened {at}',
    (context, { who, n = '1', at }) => {
      const [worker] = parseAddresses(who!, context);
      const failures = context.entries.filter(
        ({ kind, address, data, atMicros }) =>
          /^(workFailed|connectionFailed)$/.test(kind) && (data.worker ?? address) === worker && atMicros <= Number(at),
      );
      return findMatchingEntries('breakerOpened', context, { who, at }).length > 0 && failures.length >= Number(n);
    },
  ),
  templateVerifier('{who} failed a test job, so its circuit breaker opened {at}', 'breakerOpened'),
  templateVerifier(
    '{who} (?:failed|was too (?<busy>busy) to answer) its health check, so it was (?:(?<out>taken out of rotation)|restarted|replaced|recreated) {at}',
    (context, { who, busy, out, at }) =>
      findMatchingEntries('checkFailed', context, { who, at }).length > 0 &&
      findMatchingEntries(out ? 'workerTakenOut' : 'workerReplaced', context, { who, at }).some(
        (ejection) => !busy || wasBusyAtCheck(ejection, context),
      ),
  ),
  stillWentThere(
    'Health checks hadn’t noticed yet',
    (sent, context) =>
      settingAt('healthCheckMs', sent, context) > 0 &&
      !wasKeptOut('workerTakenOut', /^worker(TakenBack|Replaced)$/, sent, context),
  ),
  stillWentThere(
    'The circuit breaker wasn’t open yet',
    (sent, context) =>
      settingAt('breakerFailures', sent, context) > 0 && !wasKeptOut('breakerOpened', /^breakerClosed$/, sent, context),
  ),
  stillWentThere(
    'The circuit breaker has no timeout',
    (sent, context) => settingAt('breakerTimeoutMs', sent, context) === 0,
  ),
  stillWentThere('There were no health checks', (sent, context) => settingAt('healthCheckMs', sent, context) === 0),
  stillWentThere(
    'The load balancer ignores failures',
    (sent, context) => settingAt('breakerFailures', sent, context) === 0,
  ),
  stillWentThere('A worker that fails fast looks less busy', ({ data }) =>
    /leastBusy|twoChoices|sharedQueue/.test(String(data.policy)),
  ),

  // Job outcomes.
  templateVerifier('{job} hit the limit of {n} unfinished jobs?', (context, { job, n }) =>
    findMatchingEntries(['jobRefused', 'jobHeldBack'], context, { job }).some(({ data }) => data.limit === Number(n)),
  ),
  templateVerifier('The rule of this run didn’t admit {job}', ['jobRefused', 'jobHeldBack']),
  templateVerifier('{who} (?:started on {job} (?:only )?{at}|was still working on it)', 'workStarted'),
  templateVerifier(
    'It lay un(?:read|finished) at {who}, which was still frozen',
    (context, { who }) => findMatchingEntries('paused', context, { who }).length > 0,
  ),
  templateVerifier(
    '{job} was still waiting for {who}[.]',
    (context, groups) => findMatchingEntries(['jobDispatched', 'jobStolen'], context, groups).length > 0,
  ),
  templateVerifier(
    '(?:Attempt {n} of )?{job} timed out after {span}',
    (context, { job, n, span }) =>
      findMatchingEntries('clientGaveUp', context, { job }).length > 0 &&
      findMatchingEntries('retryPlanned', context, { job }).length === Number(n ?? 1) - 1 &&
      hadDuration('clientTimeoutMs', span, context),
  ),
  templateVerifier(
    '{job} (?:is|was) still on its way to {who}',
    (context, groups) => findMatchingEntries(['jobDispatched', 'jobStolen'], context, groups).length > 0,
  ),
  templateVerifier('The load balancer kept counting jobs whose messages got lost', ({ entries }) =>
    entries.some(
      ({ kind, data }) =>
        kind === 'messageDropped' && /^(job|finished|take)$/.test((data.message as { kind: string }).kind),
    ),
  ),
  templateVerifier('{who} finished it {at}', ['workFinished', 'workFailed']),
  templateVerifier(
    'but the album has no result of it',
    (context) => findMatchingEntries('effectApplied', context).length === 0,
  ),
  templateVerifier('{job} (?<outcome>timed out|got an error), so its client retried', (context, groups) =>
    findMatchingEntries('retryPlanned', context, groups).some(
      ({ data }) => (data.after === 'clientGaveUp') === (groups.outcome !== 'got an error'),
    ),
  ),
  templateVerifier(
    'A retry doesn’t cancel the earlier attempt, so both finished',
    (context) => findMatchingEntries('workFinished', context).length > 1,
  ),
  templateVerifier('(?<=was broken ){at}', (context, groups) =>
    findMatchingEntries('parameterChanged', context, groups).some(({ data }) => data.name === 'brokenWorkers'),
  ),
  templateVerifier(
    '{who} was broken (?:from [^ ]+ )?until \\{(?<at>\\d+)\\}, and failed every job',
    ({ entries }, { who, at }) =>
      entries.some(
        ({ kind, data, atMicros }) =>
          kind === 'parameterChanged' &&
          data.name === 'brokenWorkers' &&
          atMicros === Number(at) &&
          !(data.value as readonly number[]).includes(extractIds(who)[0]!),
      ),
  ),
  templateVerifier('{who} (?:is|has been) broken(?: {at})?, and fails every job', (context, { who, at }) => {
    const changes = context.entries.filter(
      ({ kind, data }) => kind === 'parameterChanged' && data.name === 'brokenWorkers',
    );
    const [number] = extractIds(who);
    const isBroken = (all: unknown) => (all as readonly number[]).includes(number!);
    const index = changes.findIndex(({ atMicros }) => atMicros === Number(at));
    return (
      isBroken(setting('brokenWorkers', context)) &&
      (at === undefined || (isBroken(changes[index]!.data.value) && !isBroken(changes[index - 1]?.data.value ?? [])))
    );
  }),
  templateVerifier('{job} was sent to {who}, and never arrived', (context, { who, job }) =>
    getDroppedMessages(parseAddresses(who!, context)[0]!, context).some(({ job: carried, jobs = [carried] }) =>
      (jobs as readonly { id: number }[]).some((copy) => copy?.id === Number(job)),
    ),
  ),
  templateVerifier(
    '{who} did {job}, but its result never reached the album',
    (context, { who, job }) =>
      findMatchingEntries('workFinished', context, { who, job }).length > 0 &&
      getDroppedMessages('results', context).some(({ itemId }) => itemId === Number(job)),
  ),
  templateVerifier(
    '{who} had the only copy of {job}',
    (context, { who, job }) =>
      parseAddresses(who!, context).every((one) =>
        context.entries.some(({ kind, address }) => kind === 'crashed' && address === one),
      ) && findMatchingEntries('workFinished', context, { job }).length === 0,
  ),

  // The two kinds of crash, and the breaker timeout.
  templateVerifier('Its machine is down, so it doesn’t even send errors', ({ asked, view }) =>
    asked.some((worker) => view.process(worker)?.status === 'crashed' && !view.process(worker)!.refusesConnections),
  ),
  templateVerifier('Its machine is up, and refuses each connection immediately', ({ asked, view }) =>
    asked.some((worker) => view.process(worker)?.refusesConnections),
  ),
  ...['The process of {who} crashed {at}', 'You crashed the process of {who} {at}'].map((template) =>
    templateVerifier(template, (context, { who, at }) =>
      findMatchingEntries('crashed', context, { who, at }).some(({ data }) => data.isProcessOnly),
    ),
  ),
  ...['reset', 'refused'].map((reason) =>
    templateVerifier(`The connection of {job} was ${reason}`, (context, { job }) =>
      findMatchingEntries('connectionFailed', context, { job }).some(({ data }) => data.reason === reason),
    ),
  ),
  templateVerifier(
    '{who} failed to finish (?:a job|{n} jobs in a row|a test job) within {span}, so its circuit breaker opened {at}',
    (context, { who, span, at }) =>
      ['replyTimedOut', 'breakerOpened'].every((kind) => findMatchingEntries(kind, context, { who, at }).length > 0) &&
      hadDuration('breakerTimeoutMs', span, context),
  ),

  // The clients and the album.
  templateVerifier('(?:No client waits|One client waits|{n} clients wait) for an answer', (context, { n }) => {
    const { size } = getProcessState<ClientsData>('clients', context).waiting ?? { size: 0 };
    return n === undefined ? size < 2 : size === Number(n);
  }),
  templateVerifier('The last job came {at}: {job}', ({ entries }, { at, job }) => {
    const last = entries.findLast(({ kind }) => kind === 'itemCreated')!;
    return last.atMicros === Number(at) && getEntryJobId(last) === Number(job);
  }),
  templateVerifier('It is empty', (context) => (getProcessState<ResultsData>('results', context).stored ?? 0) === 0),
  templateVerifier(
    'It has (?:one photo|{n} photos)',
    (context, { n = '1' }) => getProcessState<ResultsData>('results', context).stored === Number(n),
  ),

  // Where a job was, and who could take it.
  templateVerifier('{who} was the only worker that could get jobs', (context, { who }) =>
    findMatchingEntries('jobDispatched', context, { who }).some((entry) =>
      workersAt(entry, context).every((worker) => worker === entry.data.to || wasExcluded(worker, context)),
    ),
  ),
  templateVerifier('{who} (?:can’t|could not) take jobs', (context, { who }) =>
    parseAddresses(who!, context).every(
      (worker) =>
        wasExcluded(worker, context) ||
        context.entries.some(({ kind, address }) => /^(crashed|paused)$/.test(kind) && address === worker),
    ),
  ),
  templateVerifier(
    '{who}, which had job {n}, ',
    (context, { who, n }) =>
      who === 'The load balancer' ||
      findMatchingEntries(['jobDispatched', 'jobStolen'], context, { who, job: n }).length > 0,
  ),
  templateVerifier('The answer for {job} got lost {at}', (context, { job, at }) =>
    getDroppedMessages('clients', context, at).some(({ itemId }) => itemId === Number(job)),
  ),
  templateVerifier('{who} had finished it, but the answer was still on its way', ['workFinished', 'workFailed']),
  templateVerifier('{job} had not (?:reached the load balancer|been given to a worker) yet', (context, { job }) => {
    const [timeout] = findMatchingEntries('clientGaveUp', context, { job });
    const attempt = findMatchingEntries('retryPlanned', context, { job }).length + 1;
    return findMatchingEntries('jobDispatched', context, { job }).every(
      ({ id, data }) => id > timeout!.id || (data.attempt ?? 1) !== attempt,
    );
  }),
  templateVerifier('A health check’s round trip took too long', (context) =>
    findMatchingEntries('checkFailed', context).some(({ data }) => !data.isRefused),
  ),
  templateVerifier('The circuit breaker let {job} through as a test', 'breakerTested'),
  templateVerifier(
    `The load balancer still counts ${UNFINISHED} for {who}`,
    (context, { who, n }) =>
      getProcessState<DispatcherData>('dispatcher', context).unfinished[extractIds(who)[0]! - 1] === Number(n),
  ),
  templateVerifier('Jobs wait at the load balancer', (context) => {
    const { waiting, outside } = getProcessState<DispatcherData>('dispatcher', context);
    return waiting.size + outside.size > 0;
  }),
];

export const distribution: Vocabulary = {
  readings: [...submissionVerifiers, ...faultVerifiers, ...plannedStops.readings, ...placement.readings, ...readings],
  general: [/The rule of this run picks the worker for each job/g, ...plannedStops.general],
};
