import type { Address, Message, Micros, TraceEntry } from '../../src/simulation/kernel/types.ts';
import type {
  ClientsData,
  DispatcherData,
  ResultsData,
  WorkerData,
} from '../../src/worlds/distribution/model/protocol/index.ts';
import { faultVerifiers, hadSetting } from './whyFaults.ts';
import { placement } from './whyInDistributionPlacement.ts';
import { plannedStops } from './whyInDistributionStops.ts';
import { submissionVerifiers } from './whyInWorkQueue.ts';
import { DONE, hasCounts, PERIOD } from './whyOverload.ts';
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

/** Whether “it” can be this worker: the one that was asked about, or in an answer about a job, one that was restarted. */
const isMeant = (worker: Address, { asked, entries }: AnswerContext): boolean =>
  asked.length > 0
    ? asked.includes(worker)
    : entries.some(({ kind, data }) => kind === 'workerReplaced' && data.worker === worker);

const readings: Vocabulary['readings'] = [
  // Overload.
  templateVerifier('Clients kept retrying', ({ entries }) => entries.some(({ kind }) => kind === 'jobRetried')),
  templateVerifier(`${PERIOD}, {n} calls arrived and the workers finished ${DONE}`, (context, groups) =>
    hasCounts(
      context,
      groups,
      ({ kind }) => kind === 'itemCreated' || kind === 'jobRetried',
      ({ kind }) => kind === 'workFinished',
    ),
  ),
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
  templateVerifier(`{who} had ${UNFINISHED}, and no other(?: worker)? had fewer`, (context, groups) =>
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
  templateVerifier('You gave {job} to {who} {at}', 'jobDispatched'),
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
  templateVerifier('No worker was (?<state>running|ready) when {job} arrived {at}', ({ entries }, { state, at }) => {
    const isEarlier = ({ atMicros }: TraceEntry) => atMicros < Number(at);
    const resizes = entries.filter(({ kind, data }) => kind === 'parameterChanged' && data.name === 'workers');
    const sizes = [resizes.findLast(isEarlier), ...resizes.filter(({ atMicros }) => atMicros === Number(at))];
    const hasBegunEmpty = !entries.some(({ address, atMicros }) => address === 'worker-1' && atMicros === 0);
    if (state === 'running') return sizes.some((resize) => (resize ? resize.data.value === 0 : hasBegunEmpty));
    const scaleOut = entries.findLast(
      ({ kind, data, atMicros }) => kind === 'scaled' && data.from === 0 && atMicros <= Number(at),
    );
    return scaleOut && !entries.filter(isEarlier).some(({ kind, id }) => kind === 'workerReady' && id > scaleOut.id);
  }),
  templateVerifier('The autoscaler had scaled to zero {at}', (context, { at }) =>
    findMatchingEntries('scaled', context, { at }).some(({ data }) => data.to === 0),
  ),
  templateVerifier('A cold start began {at}, and (?:took {span}|takes {length})', (context, { at, span, length }) => {
    const scaleOut = findMatchingEntries('scaled', context, { at }).find(({ data }) => data.from === 0);
    if (scaleOut === undefined) return false;
    if (span === undefined) return hadDuration('workerStartMs', length, context);
    const ready = findMatchingEntries('workerReady', context).find(({ id }) => id > scaleOut.id);
    return ready && matchesDuration(span, ready.atMicros - scaleOut.atMicros);
  }),
  templateVerifier('No worker was free until \\{(?<at>\\d+)\\}, when {who} got it', 'jobDispatched'),
  templateVerifier('The workers take turns, whatever they still have to do', usesPolicy('roundRobin')),
  templateVerifier('The load balancer picks at random, whatever the workers still have to do', usesPolicy('random')),
  templateVerifier(
    'The worker with the fewest unfinished jobs gets the next one, however long these take',
    usesPolicy('leastBusy'),
  ),
  templateVerifier(
    'The load balancer draws two workers for each job, and compares only those',
    usesPolicy('twoChoices'),
  ),
  templateVerifier(
    'Jobs wait in one queue, and a worker gets the oldest one when it has nothing to do',
    usesPolicy('sharedQueue'),
  ),
  templateVerifier(
    'The workers take turns, and one with nothing to do asks the others for jobs',
    usesPolicy('workStealing'),
  ),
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
    'Health checks had taken {who} out, because a busy worker doesn’t answer in time',
    (context, { who }) =>
      parseAddresses(who!, context).every((one) =>
        context.entries.some(
          ({ kind, data, atMicros }) =>
            kind === 'workerTakenOut' &&
            data.worker === one &&
            hadSetting(
              'healthTimeoutMs',
              (ms) =>
                [0, Number(setting('linkMs', context))].some(
                  (linkMs) => workAt(one, atMicros - (Number(ms) - linkMs) * 1_000, context) !== undefined,
                ),
              context,
            ),
        ),
      ),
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
  templateVerifier('{who} had nothing to do, and asked the others for jobs', 'jobStolen'),
  templateVerifier(
    '{who} was busy with {job}(?:, a video)?, and gave away half of the jobs that waited',
    'workStarted',
  ),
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
    'It was (?:ordered|restarted|replaced|recreated) {at}, and needs {span} to start',
    (context, { at, span }) =>
      context.entries.some(
        ({ kind, address, atMicros }) => /started$/.test(kind) && isMeant(address, context) && atMicros === Number(at),
      ) && hadDuration('workerStartMs', span, context),
  ),

  // Circuit breakers and health checks.
  templateVerifier(
    '{who} failed (?:a job|{n} jobs in a row), and its circuit breaker opened {at}',
    (context, { who, n = '1', at }) => {
      const [worker] = parseAddresses(who!, context);
      const failures = context.entries.filter(
        ({ kind, address, data, atMicros }) =>
          /^(workFailed|connectionFailed)$/.test(kind) && (data.worker ?? address) === worker && atMicros <= Number(at),
      );
      return findMatchingEntries('breakerOpened', context, { who, at }).length > 0 && failures.length >= Number(n);
    },
  ),
  templateVerifier(
    '{who} failed the job that was sent as a test, and its circuit breaker opened {at}',
    'breakerOpened',
  ),
  templateVerifier('After {span}, one job is sent as a test', (context, { span }) =>
    hadDuration('breakerOpenMs', span, context),
  ),
  templateVerifier('It takes {n} failures?(?: in a row)? to open the circuit breaker', (context, { n }) =>
    hadSetting('breakerFailures', (value) => value === Number(n), context),
  ),
  templateVerifier(
    'It did not answer (?:a health check|{n} health checks in a row) within {span}, and was taken out {at}',
    (context, { n = '1', span, at }) =>
      context.entries.some(
        ({ kind, data, atMicros }) =>
          kind === 'workerTakenOut' && context.asked.includes(data.worker as Address) && atMicros === Number(at),
      ) &&
      context.entries.some(
        ({ kind, data, atMicros }) => kind === 'checkFailed' && atMicros === Number(at) && data.inARow === Number(n),
      ) &&
      hadDuration('healthTimeoutMs', span, context),
  ),
  templateVerifier('It was busy with {job}, and answers only when it has finished', (context, { job }) =>
    findMatchingEntries('workStarted', context, { job }).some(({ address }) => isMeant(address, context)),
  ),

  // Job outcomes.
  templateVerifier(
    '{n} (?:job was|jobs were) unfinished {at}, and (?:the limit is {m}|the rule of this run rejected the next one)',
    (context, groups) =>
      findMatchingEntries(['jobRefused', 'jobHeldBack'], context, { at: groups.at }).some(
        ({ data }) => data.open === Number(groups.n) && (groups.m === undefined || data.limit === Number(groups.m)),
      ),
  ),
  templateVerifier('{who} had (?:started on it only|worked on it) {at}', 'workStarted'),
  templateVerifier(
    '{job} was still waiting for {who}(?:, behind (?:another one|{n} others))?[.]',
    (context, groups) => findMatchingEntries(['jobDispatched', 'jobStolen'], context, groups).length > 0,
  ),
  templateVerifier(
    'The client of {job} had no answer after (?:{n} attempts of )?{span}(?:, in attempt {m})?',
    (context, { job, n, m, span }) =>
      findMatchingEntries('clientGaveUp', context, { job }).length > 0 &&
      findMatchingEntries('retryPlanned', context, { job }).length === Number(n ?? m ?? 1) - 1 &&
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
  templateVerifier(
    'The client of {job} (?<outcome>had no answer in time|got an error) {at}, and sent it again',
    (context, groups) =>
      findMatchingEntries('retryPlanned', context, groups).some(
        ({ data }) => (data.after === 'clientGaveUp') === (groups.outcome !== 'got an error'),
      ),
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
    '{who} did {job}, but its result got lost on the way to the album {at}',
    (context, { who, job, at }) =>
      findMatchingEntries('workFinished', context, { who, job }).length > 0 &&
      getDroppedMessages('results', context, at).some(({ itemId }) => itemId === Number(job)),
  ),
  templateVerifier(
    '{who} had {job}, and nobody else has a copy',
    (context, { who, job }) =>
      parseAddresses(who!, context).every((one) =>
        context.entries.some(({ kind, address }) => kind === 'crashed' && address === one),
      ) && findMatchingEntries('workFinished', context, { job }).length === 0,
  ),
  templateVerifier('The load balancer doesn’t notice a crash, and goes on sending jobs there', (context) =>
    hadSetting('healthCheckMs', (value) => value === 0, context),
  ),

  // The two kinds of crash, and the breaker timeout.
  templateVerifier('Its machine is down, so it doesn’t even send errors', ({ asked, view }) =>
    asked.some((worker) => view.process(worker)?.status === 'crashed' && !view.process(worker)!.refusesConnections),
  ),
  templateVerifier('Its machine is up, and refuses each connection at once', ({ asked, view }) =>
    asked.some((worker) => view.process(worker)?.refusesConnections),
  ),
  ...['The process of {who} crashed {at}', 'You crashed the process of {who} {at}'].map((template) =>
    templateVerifier(template, (context, { who, at }) =>
      findMatchingEntries('crashed', context, { who, at }).some(({ data }) => data.isProcessOnly),
    ),
  ),
  ...['reset', 'refused'].map((reason) =>
    templateVerifier(
      `Its machine ${reason} the connection of {job}, and the load balancer tries no other worker`,
      (context, { job }) =>
        findMatchingEntries('connectionFailed', context, { job }).some(({ data }) => data.reason === reason),
    ),
  ),
  templateVerifier('so the worker looks idle and keeps getting jobs', (context) =>
    hadSetting('dispatchPolicy', (value) => /leastBusy|twoChoices|sharedQueue/.test(String(value)), context),
  ),
  templateVerifier('The circuit breaker has no timeout', (context) =>
    hadSetting('breakerTimeoutMs', (value) => value === 0, context),
  ),
  templateVerifier(
    '{who} failed to finish (?:a job|{n} jobs in a row|the job that was sent as a test) within {span}, and its circuit breaker opened {at}',
    (context, { who, span, at }) =>
      ['replyTimedOut', 'breakerOpened'].every((kind) => findMatchingEntries(kind, context, { who, at }).length > 0) &&
      hadDuration('breakerTimeoutMs', span, context),
  ),
  templateVerifier(
    '(?:It|{who}) failed (?:a health check|{n} health checks in a row), and was (?:taken out|restarted) {at}',
    (context, { n = '1', at }) =>
      findMatchingEntries('checkFailed', context, { at }).some(
        ({ data }) => data.isRefused && data.inARow === Number(n),
      ),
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
  templateVerifier('{who} finished it {at}, and the answer was still on its way', ['workFinished', 'workFailed']),
  templateVerifier('{job} had not (?:reached the load balancer|been given to a worker) yet', (context, { job }) => {
    const [timeout] = findMatchingEntries('clientGaveUp', context, { job });
    const attempt = findMatchingEntries('retryPlanned', context, { job }).length + 1;
    return findMatchingEntries('jobDispatched', context, { job }).every(
      ({ id, data }) => id > timeout!.id || (data.attempt ?? 1) !== attempt,
    );
  }),
  templateVerifier('The check or its answer was still on its way', (context) =>
    context.asked.some((worker) => wasExcluded(worker, context)),
  ),
  templateVerifier('The circuit breaker let {job} through as a test', 'breakerTested'),
  templateVerifier(
    'Health checks had not taken it out yet: that takes {n} failed checks?(?: in a row)?, with one every {span}',
    (context, { n, span }) =>
      hadSetting('unhealthyAfter', (value) => value === Number(n), context) &&
      hadDuration('healthCheckMs', span, context),
  ),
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

const general: Vocabulary['general'] = [
  /The first one that is gets the job that has waited longest/g,
  /That is harmless only if the request is idempotent/g,
  /the load balancer counts jobs, not their sizes/g,
  /The load balancer hears that a job is finished, not whether it was done or has failed/g,
  /The rule of this run could see how many of a worker’s last ten jobs failed/g,
  /The rule of this run picks the worker for each job/g,
  /An open breaker lets nothing through/g,
];

export const distribution: Vocabulary = {
  readings: [...submissionVerifiers, ...faultVerifiers, ...plannedStops.readings, ...placement.readings, ...readings],
  general: [...general, ...plannedStops.general, ...placement.general],
};
