import type { Address, Message, Micros, TraceEntry } from '../../src/simulation/kernel/types.ts';
import type { ClientsData, ResultsData, WorkerData } from '../../src/worlds/distribution/protocol/index.ts';
import { submission } from './whyInWorkQueue.ts';
import {
  areJobs,
  lasts,
  mindOf,
  noted,
  numberOfJob,
  type Said,
  says,
  type Told,
  type Vocabulary,
  whoIn,
} from './whyWords.ts';

/* What the answers in a world with a dispatcher claim. */

const RATE = String.raw`\d+(?:[.]\d+)?`;
const UNFINISHED = '(?:no|(?<n>\\d+)) unfinished jobs?';

const copyOf = ({ itemId, attempt = 1 }: TraceEntry['data'] | Message): string => `${itemId}:${attempt}`;
const idsIn = (words: string | undefined): readonly number[] => (words!.match(/\d+/g) ?? []).map(Number);
const setting = (name: string, { view }: Told) => view.parameters[name];
const near = (one: number, other: string | undefined): boolean => Math.abs(one - Number(other)) < 0.051;

/** How many jobs the workers can do each second, by the settings. */
function possible(told: Told): number {
  const [workers, ms, every, factor] = ['workers', 'processingMs', 'bigJobEvery', 'bigJobFactor'].map(
    (name) => setting(name, told) as number,
  ) as [number, number, number, number];
  return (workers * 1_000) / (ms * (every === 0 ? 1 : (every - 1 + factor) / every));
}

/** How many jobs a worker had been sent just then, of which the dispatcher had not heard that they were finished. */
function unfinished(worker: Address, { id: now }: TraceEntry, { entries }: Told): number {
  let open: [copy: string, worker: unknown][] = [];
  for (const { id, kind, address, data } of entries) {
    if (id >= now) break;
    const { kind: heard, ...message } = (data.message ?? {}) as Message;
    if (kind === 'jobDispatched') open.push([copyOf(data), data.to]);
    if (address !== 'dispatcher') continue;
    if (kind === 'crashed') open = [];
    if (kind !== 'messageDelivered' || heard !== 'finished') continue;
    const place = open.findLastIndex(([copy]) => copy === copyOf(message as TraceEntry['data']));
    if (place >= 0) open.splice(place, 1);
  }
  return open.filter(([, one]) => one === worker).length;
}

const workersAt = ({ id: now }: TraceEntry, { entries }: Told): readonly Address[] => {
  const before = entries.filter(({ id, address }) => id < now && address.startsWith('worker-'));
  const all = [...new Set(before.map(({ address }) => address))];
  return all.filter((one) => !before.some(({ kind, address }) => address === one && /^lea|^left/.test(kind)));
};

/** A job went to somebody who had that many, and more is so. */
const went = (told: Told, { who, n = '0' }: Said, isSo: (had: number, others: readonly number[]) => boolean) =>
  noted('jobDispatched', told, { who }).some((entry) => {
    const had = unfinished(entry.data.to as Address, entry, told);
    const others = workersAt(entry, told).filter((one) => one !== entry.data.to);
    return (
      had === Number(n) &&
      isSo(
        had,
        others.map((one) => unfinished(one, entry, told)),
      )
    );
  });

/** What a worker had in hand at a moment. */
const workAt = (worker: Address, at: Micros, { entries }: Told): TraceEntry | undefined => {
  const last = entries.findLast(
    ({ kind, address, atMicros }) =>
      address === worker && atMicros <= at && /^(work(Started|Finished|Failed)|crashed)$/.test(kind),
  );
  return last?.kind === 'workStarted' ? last : undefined;
};

/** The jobs that somebody was given by then, and had not started. */
function waitingFor(who: string | undefined, at: Micros, told: Told): readonly number[] {
  const entries = told.entries.filter(({ atMicros }) => atMicros <= at);
  const holders = new Map<string, Address | undefined>();
  const arrived = new Set<string>();
  for (const { kind, address, data } of entries) {
    const job = kind === 'messageDelivered' && ((data.message as Message).job as { id: number; attempt?: number });
    if (job) arrived.add(`${copyOf({ itemId: job.id, attempt: job.attempt ?? 1 })} ${address}`);
    // What is still on its way to it arrives nowhere a moment later.
    if (kind === 'crashed')
      for (const [copy, worker] of holders)
        if (worker === address && arrived.has(`${copy} ${address}`)) holders.delete(copy);
    if (kind === 'jobDispatched') holders.set(copyOf(data), data.to as Address);
    if (kind === 'jobStolen') holders.set(copyOf(data), address);
    if (kind === 'workStarted') holders.delete(copyOf(data));
    const lost = kind === 'messageDropped' && ((data.message as Message).job as { id: number; attempt?: number });
    if (lost) holders.delete(copyOf({ itemId: lost.id, attempt: lost.attempt ?? 1 }));
  }
  return [...holders].flatMap(([copy, worker]) =>
    whoIn(who!, told).includes(worker!) ? [Number.parseInt(copy, 10)] : [],
  );
}

const isVideo = (job: string | number | undefined, { entries }: Told): boolean =>
  entries.some((one) => one.kind === 'itemCreated' && numberOfJob(one) === Number(job) && one.data.isVideo === true);

const follows = (policy: string) => (told: Told) => setting('dispatchPolicy', told) === policy;

/** Messages to somebody that never arrived. */
const lostOnTheWay = (to: Address, { entries }: Told, at?: string): readonly Message[] =>
  entries.flatMap(({ kind, address, data, atMicros }) =>
    kind === 'messageDropped' && address === to && (at === undefined || atMicros === Number(at))
      ? [data.message as Message]
      : [],
  );

const isTakenOut = (worker: Address, { entries }: Told): boolean =>
  entries.some(({ kind, data }) => kind === 'workerTakenOut' && data.worker === worker);

const readings: Vocabulary['readings'] = [
  // More than the workers can do.
  says(
    `Clients ask again and again: (?<n>${RATE}) calls arrive each second, but the workers can do only (?<m>${RATE})`,
    (told, { n, m }) => {
      const recent = told.entries.filter(({ atMicros }) => atMicros > told.view.nowMicros - 4_000_000);
      const calls = recent.filter(({ kind }) => kind === 'itemCreated' || kind === 'jobRetried').length;
      return near(calls / 4, n) && near(possible(told), m) && Number(n) > Number(m);
    },
  ),
  says(
    `(?<n>${RATE}) jobs arrived? each second, but the workers can do only (?<m>${RATE})`,
    (told, { n, m }) =>
      near(setting('arrivalRatePerSecond', told) as number, n) && near(possible(told), m) && Number(n) > Number(m),
  ),

  // Why this worker.
  says('Only {who} had no unfinished job', (told, said) => went(told, said, (_, others) => others.every((n) => n > 0))),
  says('{who} had no unfinished job, and was next in turn', (told, said) => went(told, said, () => true)),
  says(`{who} had ${UNFINISHED}, and no other worker that could get jobs had fewer`, (told, said) =>
    went(told, said, (had, others) => others.some((n) => n < had)),
  ),
  says(`{who} had ${UNFINISHED}, and no other(?: worker)? had fewer`, (told, said) =>
    went(told, said, (had, others) => others.every((n) => n >= had)),
  ),
  says(`The dispatcher compared only two: {who} had ${UNFINISHED}, and so had {other}[.]`, (told, said) =>
    went(told, said, (had, others) => others.includes(had)),
  ),
  says(`The dispatcher compared only two: {who} had ${UNFINISHED}, {other} had {m}[.]`, (told, said) =>
    went(told, said, (had, others) => Number(said.m) > had && others.includes(Number(said.m))),
  ),
  says('{who} was free {at}, and got the job that had waited longest', 'jobDispatched'),
  says(`The rule of this run picked {who}, which had ${UNFINISHED}`, (told, said) => went(told, said, () => true)),
  says('You gave {job} to {who} {at}', 'jobDispatched'),
  says('{who} had nothing to do, but (?:the dispatcher picked|it was) {other}', (told, { who, other }) =>
    noted('jobDispatched', told, { who: other }).some((one) => unfinished(whoIn(who!, told)[0]!, one, told) === 0),
  ),
  says('[Tt]he dispatcher picked {who} at random', (told, { who }) =>
    noted('jobDispatched', told, { who }).some(({ data }) => data.policy === 'random'),
  ),
  says('[Ii]t was {who}’s turn', 'jobDispatched'),
  says('{job} went to {who} {at}', 'jobDispatched'),
  says('No worker was free until \\{(?<at>\\d+)\\}, when {who} got it', 'jobDispatched'),
  says('The workers take turns, whatever they still have to do', follows('roundRobin')),
  says('The dispatcher picks at random, whatever the workers still have to do', follows('random')),
  says('The worker with the fewest unfinished jobs gets the next one, however long these take', follows('leastBusy')),
  says('The dispatcher draws two workers for each job, and compares only those', follows('twoChoices')),
  says('Jobs wait in one queue, and a worker gets the oldest one when it has nothing to do', follows('sharedQueue')),
  says('The workers take turns, and one with nothing to do asks the others for jobs', follows('workStealing')),
  says('You pick the worker for each job', follows('byHand')),

  // What a job waits for.
  says('{who} has to do {jobs} first', (told, { who, jobs }) => {
    const { nowMicros } = told.view;
    const inHand = whoIn(who!, told).flatMap((one) => workAt(one, nowMicros, told) ?? []);
    const has = [...inHand.map(numberOfJob), ...waitingFor(who, nowMicros, told)];
    return /^\d/.test(jobs!) ? has.length >= idsIn(jobs)[0]! : idsIn(jobs).every((id) => has.includes(id));
  }),
  says('{who} had to do {jobs} first', (told, { who, jobs }) => {
    const started = told.entries.filter(
      ({ kind, address }) => kind === 'workStarted' && whoIn(who!, told).includes(address),
    );
    const did = started.map(numberOfJob);
    return /^\d/.test(jobs!) ? did.length > idsIn(jobs)[0]! : idsIn(jobs).every((id) => did.includes(id));
  }),
  says(`has needed (?<n>${RATE}) times as long for everything {at}`, (told, { n, at }) =>
    told.entries.some((one) => one.kind === 'slowed' && one.atMicros === Number(at) && one.data.factor === Number(n)),
  ),
  says('job {n}(?: first)?, a video', (told, { n }) => isVideo(n, told)),
  says('and job {n} is a video', (told, { n }) => isVideo(n, told)),
  says('Health checks had taken {who} out, because a busy worker doesn’t answer in time', (told, { who }) =>
    whoIn(who!, told).every((one) =>
      told.entries.some(
        ({ kind, data, atMicros }) =>
          kind === 'workerTakenOut' &&
          data.worker === one &&
          workAt(one, atMicros - (setting('healthTimeoutMs', told) as number) * 1_000, told) !== undefined,
      ),
    ),
  ),
  says('It got lost on its way to the dispatcher {at}', (told, { at }) =>
    lostOnTheWay('dispatcher', told, at).some(({ job }) => told.jobs.includes((job as { id: number })?.id)),
  ),
  says('It is on its way to the dispatcher, {at}', (told) =>
    told.view
      .inFlight()
      .some(({ to, message }) => to === 'dispatcher' && told.jobs.includes((message.job as { id: number })?.id)),
  ),
  says('It has no worker yet: you pick one', (told) => noted('jobDispatched', told).length === 0),
  says('No worker is free[.]', (told) => {
    const { unfinished: counts = [] } = mindOf<{ unfinished?: readonly number[] }>('dispatcher', told);
    return counts.every((had, place) => had > 0 || isTakenOut(`worker-${place + 1}`, told));
  }),

  // Workers.
  says('{who} had nothing to do, and asked the others for jobs', 'jobStolen'),
  says('{who} was busy with {job}(?:, a video)?, and gave away half of the jobs that waited', 'workStarted'),
  says('It had nothing to do, and took the job from {who}', 'jobStolen'),
  says(
    '{who} had nothing to do {at}, while {jobs} waited for {other}',
    (told, { who, at, jobs, other }) =>
      workAt(whoIn(who!, told)[0]!, Number(at), told) === undefined &&
      areJobs(jobs, waitingFor(other, Number(at), told)),
  ),
  says('{who} has had no job yet', (told, { who }) =>
    told.entries.every(({ kind, address }) => !/^work(Fin|Fai)/.test(kind) || !whoIn(who!, told).includes(address)),
  ),
  says('{who} has had nothing to do {at}', (told, { who, at }) => {
    const mine = told.entries.filter(
      ({ kind, address }) => /^(work[SF]|restarted)/.test(kind) && whoIn(who!, told).includes(address),
    );
    return mine.at(-1)!.atMicros === Number(at) && mine.at(-1)!.kind !== 'workStarted';
  }),
  says('while {jobs} waits? for {who}', (told, { jobs, who }) =>
    areJobs(jobs, waitingFor(who, told.view.nowMicros, told)),
  ),
  says('{jobs} (?:is|are) on the way to it', (told, { jobs }) =>
    areJobs(
      jobs,
      told.asked.flatMap((one) => waitingFor(one.replace('-', ' '), told.view.nowMicros, told)),
    ),
  ),
  says('No job waits for a worker', (told) =>
    told.view
      .addresses()
      .every((one) => !one.startsWith('worker-') || (mindOf<WorkerData>(one, told).queue?.size ?? 0) === 0),
  ),
  says('So {who} gets no jobs', (told, { who }) =>
    whoIn(who!, told).every((one) => mindOf<WorkerData>(one, told).working === undefined),
  ),
  says(
    'It was ordered {at}, and needs {span} to start',
    (told, { at, span }) =>
      told.asked.some((who) =>
        told.entries.some(
          ({ kind, address, atMicros }) => /started$/.test(kind) && address === who && atMicros === Number(at),
        ),
      ) && lasts(span, (setting('workerStartMs', told) as number) * 1_000),
  ),
  says(
    '{who} finishes what it has, and then it leaves',
    ({ view, asked }) => view.process(asked[0]!)!.state === 'leaving',
  ),
  says('Only {n} workers are needed {at}', ({ entries }, { n, at }) =>
    entries.some(
      ({ kind, data, atMicros }) =>
        kind === 'parameterChanged' && data.name === 'workers' && data.value === Number(n) && atMicros === Number(at),
    ),
  ),

  // Circuit breakers and health checks.
  says('{who} failed {n} jobs in a row, and its circuit breaker opened {at}', (told, { who, n, at }) => {
    const [worker] = whoIn(who!, told);
    const ends = told.entries.filter(
      ({ kind, address, atMicros }) => /^work(Fin|Fai)/.test(kind) && address === worker && atMicros < Number(at),
    );
    return (
      noted('breakerOpened', told, { who, at }).length > 0 &&
      ends.filter(({ kind }) => kind === 'workFailed').length >= Number(n)
    );
  }),
  says('{who} failed the job that was sent as a test, and its circuit breaker opened {at}', 'breakerOpened'),
  says('After {span}, one job is sent as a test', (told, { span }) =>
    lasts(span, (setting('breakerOpenMs', told) as number) * 1_000),
  ),
  says(
    'The circuit breaker opens only after {n} failures in a row',
    (told, { n }) => setting('breakerFailures', told) === Number(n),
  ),
  says(
    'It did not answer (?:a health check|{n} health checks in a row) within {span}, and was taken out {at}',
    (told, { n = '1', span, at }) =>
      told.entries.some(
        ({ kind, data, atMicros }) =>
          kind === 'workerTakenOut' && told.asked.includes(data.worker as Address) && atMicros === Number(at),
      ) &&
      setting('unhealthyAfter', told) === Number(n) &&
      lasts(span, (setting('healthTimeoutMs', told) as number) * 1_000),
  ),
  says('It was busy with {job}, and answers only when it has finished', (told, { job }) =>
    noted('workStarted', told, { job }).some(({ address }) => told.asked.includes(address)),
  ),

  // What became of a job.
  says(
    '{n} jobs were unfinished {at}, and (?:the limit is {m}|the rule of this run turned the next one away)',
    (told, said) =>
      noted(['jobRefused', 'jobHeldBack'], told, { at: said.at }).some(
        ({ data }) => data.open === Number(said.n) && (said.m === undefined || data.limit === Number(said.m)),
      ),
  ),
  says('{job} was lost {at}', ({ entries }, { at }) =>
    entries.some(({ kind, atMicros }) => /^(crashed|messageDropped)$/.test(kind) && atMicros === Number(at)),
  ),
  says('{who} had (?:started on it only|worked on it) {at}', 'workStarted'),
  says(
    '{job} was still waiting for {who}(?:, behind (?:another one|{n} others))?[.]',
    (told, said) => noted(['jobDispatched', 'jobStolen'], told, said).length > 0,
  ),
  says(
    'The client of {job} had no answer after (?:{n} attempts of )?{span}',
    (told, { job, n = '1', span }) =>
      noted('clientGaveUp', told, { job }).length > 0 &&
      noted('retryPlanned', told, { job }).length === Number(n) - 1 &&
      lasts(span, (setting('clientTimeoutMs', told) as number) * 1_000),
  ),
  says('{who} was broken until \\{(?<at>\\d+)\\}, and failed every job', ({ entries }, { who, at }) =>
    entries.some(
      ({ kind, data, atMicros }) =>
        kind === 'parameterChanged' &&
        data.name === 'brokenWorkers' &&
        atMicros === Number(at) &&
        !(data.value as readonly number[]).includes(idsIn(who)[0]!),
    ),
  ),
  says('{who} (?:is|has been) broken(?: {at})?, and fails every job', (told, { who, at }) => {
    const changes = told.entries.filter(
      ({ kind, data }) => kind === 'parameterChanged' && data.name === 'brokenWorkers',
    );
    const [number] = idsIn(who);
    const isBroken = (all: unknown) => (all as readonly number[]).includes(number!);
    const place = changes.findIndex(({ atMicros }) => atMicros === Number(at));
    return (
      isBroken(setting('brokenWorkers', told)) &&
      (at === undefined || (isBroken(changes[place]!.data.value) && !isBroken(changes[place - 1]?.data.value ?? [])))
    );
  }),
  says('{job} was sent to {who}, and never arrived', (told, { who, job }) =>
    lostOnTheWay(whoIn(who!, told)[0]!, told).some(({ job: one }) => (one as { id: number })?.id === Number(job)),
  ),
  says(
    '{who} did {job}, but its result got lost on the way to the album {at}',
    (told, { who, job, at }) =>
      noted('workFinished', told, { who, job }).length > 0 &&
      lostOnTheWay('results', told, at).some(({ itemId }) => itemId === Number(job)),
  ),
  says(
    '{who} had {job}, and nobody else has a copy',
    (told, { who, job }) =>
      whoIn(who!, told).every((one) =>
        told.entries.some(({ kind, address }) => kind === 'crashed' && address === one),
      ) && noted('workFinished', told, { job }).length === 0,
  ),
  says(
    'The dispatcher doesn’t notice a crash, and goes on sending jobs there',
    (told) => setting('healthCheckMs', told) === 0,
  ),

  // The clients and the album.
  says('(?:No client waits|One client waits|{n} clients wait) for an answer', (told, { n }) => {
    const { size } = mindOf<ClientsData>('clients', told).waiting ?? { size: 0 };
    return n === undefined ? size < 2 : size === Number(n);
  }),
  says('The last job came {at}: {job}', ({ entries }, { at, job }) => {
    const last = entries.findLast(({ kind }) => kind === 'itemCreated')!;
    return last.atMicros === Number(at) && numberOfJob(last) === Number(job);
  }),
  says('It is empty', (told) => (mindOf<ResultsData>('results', told).stored ?? 0) === 0),
  says(
    'It has (?:one photo|{n} photos)',
    (told, { n = '1' }) => mindOf<ResultsData>('results', told).stored === Number(n),
  ),
];

const general: Vocabulary['general'] = [
  /The first one that is gets the job that has waited longest/g,
  /the dispatcher counts jobs, not their sizes/g,
  /The dispatcher hears that a job is finished, not whether it was done or has failed/g,
  /The rule of this run could see how many of a worker’s last ten jobs failed/g,
  /The rule of this run picks the worker for each job/g,
  /An open breaker lets nothing through/g,
];

export const distribution: Vocabulary = { readings: [...submission, ...readings], general };
