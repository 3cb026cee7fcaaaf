import type { Address } from '#engine/simulation/kernel/types.ts';
import type {
  BrokerData,
  DeadLetterQueue,
  ImageWorker,
  PhotoStoreData,
  ProducerData,
  QueueMessage,
} from '#worlds/work-queue/model/protocol/index.ts';
import { faultVerifiers, getSettingsOverTime, hadSetting } from './whyFaults.ts';
import {
  type AnswerContext,
  canTalk,
  findMatchingEntries,
  getEntryJobId,
  getProcessState,
  matchesDuration,
  matchesJobs,
  type PatternGroups,
  parseAddresses,
  parseTimes,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';
import { stopAndBatchVerifiers } from './whyStopsAndBatches.ts';

/* Verifiers for the sentences of "Why?" answers in the work queue world. */

const getBroker = (context: AnswerContext): BrokerData => getProcessState<BrokerData>('broker', context);
const getMessages = (context: AnswerContext): readonly QueueMessage[] => [...getBroker(context).messages.values()];
const getHiddenMessages = (context: AnswerContext): readonly QueueMessage[] =>
  getMessages(context).filter(({ state }) => state !== 'ready');
const getJobIds = (all: readonly { readonly item: { readonly id: number } }[]): readonly number[] =>
  all.map(({ item }) => item.id);
const getDeadLetters = (context: AnswerContext) =>
  getProcessState<DeadLetterQueue>('dead-letter-queue', context).letters;
const getPending = (who: readonly Address[], context: AnswerContext) =>
  who.flatMap((one) => getProcessState<ProducerData>(one, context).pending ?? []);
const getHeldJobs = (who: string | undefined, context: AnswerContext): readonly number[] =>
  parseAddresses(who ?? '', context).flatMap(
    (one) => getProcessState<ImageWorker>(one, context).holding?.item.id ?? [],
  );
const getState = (who: string | undefined, context: AnswerContext): string =>
  context.view.process(parseAddresses(who!, context)[0]!)!.state;

const failuresByJob = (context: AnswerContext) => {
  const failed = findMatchingEntries('workFailed', context);
  return [...new Set(failed.map(getEntryJobId))].map((id) => failed.filter((one) => getEntryJobId(one) === id));
};

/** The in-flight messages to a process that carry one of the jobs asked about. */
const getInFlight = (who: string | undefined, context: AnswerContext) =>
  context.view.inFlight().filter(({ to, message }) => {
    const all = [message, ...((message.others as readonly (typeof message)[] | undefined) ?? [])];
    return (
      parseAddresses(who!, context).includes(to) &&
      all.some(({ item }) => context.jobs.includes((item as { id: number })?.id))
    );
  });

/** Whether two matching entries of these kinds lie `span` apart. */
const isApart = (
  from: string,
  to: string,
  span: string | undefined,
  context: AnswerContext,
  groups: PatternGroups,
): boolean =>
  findMatchingEntries(from, context, groups).some((start) =>
    findMatchingEntries(to, context, groups).some((end) => matchesDuration(span, end.atMicros - start.atMicros)),
  );

/** The sent messages of a kind that concern a job. */
const getSent = (kind: string, job: string | undefined, { entries }: AnswerContext) =>
  entries.filter((entry) => {
    const message = entry.data.message as { kind: string; itemId?: number; item?: { id: number } } | undefined;
    return (
      entry.kind === 'messageSent' && message?.kind === kind && (message.itemId ?? message.item?.id) === Number(job)
    );
  });

const wasDuplicated = (kind: string, job: string | undefined, context: AnswerContext): boolean =>
  getSent(kind, job, context).some(({ id }) =>
    context.entries.some((entry) => entry.kind === 'messageDuplicated' && entry.data.messageId === id),
  );

const readings: Vocabulary['readings'] = [
  // The queue.
  templateVerifier('No job in the queue can be delivered now', (context) => getBroker(context).readyQueue.size === 0),
  templateVerifier('The queue hides {jobs} after a delivery or a failed attempt', (context, { jobs }) =>
    matchesJobs(jobs, getJobIds(getHiddenMessages(context))),
  ),
  templateVerifier('It is empty: no job waits', (context) => getMessages(context).length === 0),
  templateVerifier('It hides {jobs}(?=[,:])', (context, { jobs }) =>
    matchesJobs(jobs, getJobIds(getMessages(context))),
  ),
  templateVerifier('It hides {n} copies of (?<jobs>\\d+ jobs?):', (context, { n, jobs }) => {
    const messages = getMessages(context);
    return messages.length === Number(n) && matchesJobs(jobs, getJobIds(messages));
  }),
  templateVerifier(
    '(?<=It hides .*){n} (?:is|are) delivered to workers',
    (context, { n }) => getBroker(context).inFlight === Number(n),
  ),
  templateVerifier(
    '(?<=It hides .*){n} failed and waits? for the next attempt',
    (context, { n }) => getBroker(context).delayed === Number(n),
  ),
  templateVerifier('which it has delivered to a worker', (context) => getBroker(context).inFlight === 1),
  templateVerifier('which failed and waits for the next attempt', (context) => getBroker(context).delayed === 1),
  templateVerifier(
    'The queue hides it for another {span}, (?:before the next attempt|then it can deliver it again)',
    (context, { span }) =>
      getHiddenMessages(context).some(({ messageId, item }) => {
        const timer = context.view.process('broker')!.timers.find(({ name }) => name === `hidden:${messageId}`);
        return (
          context.jobs.includes(item.id) && timer && matchesDuration(span, timer.dueMicros - context.view.nowMicros)
        );
      }),
  ),
  templateVerifier('The job is in the queue, which can’t deliver anything now', (context) =>
    getJobIds(getMessages(context)).some((id) => context.jobs.includes(id)),
  ),
  templateVerifier('{job} is in the same FIFO group, and has to leave the queue first', (context, { job }) => {
    const groups = context.view.parameters.fifoGroups as number;
    return (
      getJobIds(getHiddenMessages(context)).includes(Number(job)) &&
      context.jobs.every((id) => id % groups === Number(job) % groups)
    );
  }),
  templateVerifier(
    '{job} goes back to the front of the queue after each failure: {times} since job {n} came',
    (context, { job, times, n }) => {
      const came = findMatchingEntries('itemEnqueued', context, { job: n }).at(-1)!;
      const failed = findMatchingEntries('workFailed', context, { job }).filter(
        ({ id, data }) => id > came.id && data.decision === 'release',
      );
      return failed.length === parseTimes(times);
    },
  ),
  templateVerifier('The queue deleted {job} before {who} began it', (context, { job, who }) =>
    findMatchingEntries('itemDeleted', context, { job, who }).some(({ data }) => data.why === 'beforeWork'),
  ),
  templateVerifier('{job} failed {at}, after the queue had deleted it', (context, { job, at }) =>
    findMatchingEntries('itemDeleted', context, { job }).some((deleted) =>
      findMatchingEntries('workFailed', context, { job, at }).some(({ id }) => id > deleted.id),
    ),
  ),
  templateVerifier('{job} was in the queue for {span}, and its retention period ran out', (context, { job, span }) =>
    isApart('itemEnqueued', 'itemExpired', span, context, { job }),
  ),
  templateVerifier(
    'The dead-letter queue threw {job} away, because it was older than the retention period',
    'letterExpired',
  ),
  templateVerifier(
    'The queue delivered it to {who} {at}, and it has not arrived yet',
    (context, groups) =>
      findMatchingEntries('itemDelivered', context, groups).length > 0 && getInFlight(groups.who, context).length > 0,
  ),
  templateVerifier('The queue sent it to {who}, but the message got lost {at}', 'messageDropped'),
  templateVerifier('Its message is on its way to {who}', (context, { who }) =>
    getInFlight(who, context).some(({ held }) => !held),
  ),
  templateVerifier('Its message has arrived at {who}', (context, { who }) =>
    getInFlight(who, context).some(({ held }) => held),
  ),

  // Workers.
  templateVerifier('So {who} gets no jobs', (context, { who }) => getHeldJobs(who, context).length === 0),
  templateVerifier('{who} has {job}, and waits for an answer from {other}', (context, { who, job, other }) => {
    const state = { 'result-store': /storing$/, 'photo-store': /calling$/, broker: /deleting$/ }[
      parseAddresses(other!, context)[0]!
    ]!;
    return getHeldJobs(who, context).includes(Number(job)) && state.test(getState(who, context));
  }),
  templateVerifier('{who} is busy with (?:another copy of )?{jobs}', (context, { who, jobs }) =>
    matchesJobs(jobs, getHeldJobs(who, context)),
  ),
  templateVerifier('{who} asks the queue for its next job', (context, { who }) =>
    /asking/.test(getState(who, context)),
  ),
  templateVerifier('{who} has asked for a job, but none can be delivered', (context, { who }) =>
    getBroker(context).waiters.some(({ from }) => parseAddresses(who!, context).includes(from)),
  ),
  templateVerifier('{who} has asked the queue for a job, but has had no answer', (context, { who }) =>
    (getBroker(context).waiters ?? []).every(({ from }) => !parseAddresses(who!, context).includes(from)),
  ),
  templateVerifier('{who} got {job} {at}', ['workStarted', 'itemDelivered']),
  templateVerifier('{who} has fetched it, and does (?:one|{n}) other jobs? first', (context, { who, n = '1' }) => {
    const { holding, fetched = [] } = getProcessState<ImageWorker>(parseAddresses(who!, context)[0], context);
    const all = [...(holding ? [holding] : []), ...fetched];
    return context.jobs.includes(all[Number(n)]!.item.id);
  }),
  templateVerifier('{who} has done it, (?:and is telling the queue|but the queue has not heard so)', 'workFinished'),
  templateVerifier('{who} has failed it, (?:and is telling the queue|but the queue has not heard so)', 'workFailed'),
  templateVerifier('There are no workers', ({ view }) => view.addresses().every((one) => !one.startsWith('worker-'))),
  templateVerifier(
    'The queue has no request for a job from a free worker',
    (context) => getBroker(context).waiters.length === 0,
  ),
  templateVerifier('{who} can’t get jobs', (context, { who }) =>
    parseAddresses(who!, context).every(
      (one) => context.view.process(one)!.status !== 'up' || !canTalk(one, 'broker', context.view),
    ),
  ),

  // Job outcomes.
  templateVerifier('{who} finished {job} {at}', 'effectApplied'),
  templateVerifier('{who} failed {job} {at}: {words}[.]', 'workFailed'),
  templateVerifier('An attempt failed: {words}[.]', 'workFailed'),
  templateVerifier('All {n} attempts failed within {span}', (context, { n, span }) =>
    failuresByJob(context).some(
      (all) => all.length === Number(n) && matchesDuration(span, all.at(-1)!.atMicros - all[0]!.atMicros),
    ),
  ),
  templateVerifier('The only attempt failed', (context) => failuresByJob(context).some((all) => all.length === 1)),
  templateVerifier('and there is no dead-letter queue', (context) =>
    findMatchingEntries('itemDeleted', context).some(({ data }) => data.why === 'givenUp'),
  ),
  templateVerifier(
    'The log has no further attempt, and doesn’t say that your queue kept the job[.] It may still have it',
    (context) =>
      hadSetting('asRecorded', Boolean, context) &&
      findMatchingEntries('itemDeleted', context).some(({ data }) => data.why === 'givenUp'),
  ),
  templateVerifier('{job} (?:was a poison message|is a poison message, so every attempt fails)', (context, groups) =>
    findMatchingEntries('itemCreated', context, groups).some(({ data }) => data.poison === true),
  ),
  templateVerifier(
    // After “Job 7 failed at …:”, “it” is that job, and not the one that was asked about.
    '(?:Job {n} failed {at}: )?{job} is a poison message',
    (context, { n, job = n }) => findMatchingEntries('itemCreated', context, { job })[0]?.data.poison === true,
  ),
  templateVerifier('it has failed {times}(?:, and is tried again and again)?', (context, { times }) =>
    context.jobs.some(
      (id) => findMatchingEntries('workFailed', context, { job: String(id) }).length === parseTimes(times),
    ),
  ),
  templateVerifier('The reason: {words}[.]', 'workFailed'),
  templateVerifier('{who} gave up on {job} after attempt {n}', (context, groups) =>
    findMatchingEntries('workFailed', context, groups).some(
      ({ data }) => data.attempt === Number(groups.n) && data.decision === 'giveUp',
    ),
  ),
  templateVerifier(
    'Each refusal used up a delivery, so {job} reached the limit of {n} deliveries',
    (context, { job, n }) =>
      hadSetting('maxReceiveCount', (limit) => limit === Number(n), context) &&
      findMatchingEntries('callRefused', context, { job }).length >= Number(n),
  ),
  templateVerifier('{job} reached the limit of {n} deliver(?:y|ies)', (context, { job, n }) =>
    findMatchingEntries('itemDeadLettered', context, { job }).some(
      ({ data }) =>
        hadSetting('maxReceiveCount', (limit) => limit === Number(n), context) &&
        findMatchingEntries('itemDelivered', context, { job }).filter((one) => one.data.messageId === data.messageId)
          .length >= Number(n),
    ),
  ),
  templateVerifier('{job} went to the dead-letter queue {at}', 'itemDeadLettered'),
  templateVerifier('It was thrown away {at}, {span} after its submission', 'letterExpired'),

  // Lost jobs.
  templateVerifier('{who} crashed with {job}, and nobody else knew about it', 'crashed'),
  templateVerifier('The message with (?:the result of )?{job} to {who} was lost on the way', 'messageDropped'),
  templateVerifier('{who} deleted {job} from the queue and then couldn’t finish it [(]{words}[)]', 'workFailed'),
  templateVerifier('The album ignored the only result of {job}', 'resultIgnored'),
  templateVerifier(
    'The queue deleted {job} for {who}, which no longer has it',
    (context, { who, job }) =>
      findMatchingEntries('itemDeleted', context, { who, job }).length > 0 &&
      !getHeldJobs(who, context).includes(Number(job)),
  ),
  templateVerifier(
    '{who} dropped {job}, because the queue did not confirm that it had deleted it',
    'deliveryAbandoned',
  ),
  templateVerifier('The disk of {who} was wiped, and {job} was stored only there', (context, { who, job }) => {
    const arrivals = findMatchingEntries(['itemEnqueued', 'letterArrived'], context, { who, job });
    return findMatchingEntries('diskWiped', context, { who }).some((wipe) => arrivals.some(({ id }) => id < wipe.id));
  }),

  // Duplicates.
  templateVerifier(
    'So the queue delivered {job} again',
    (context, groups) => findMatchingEntries('itemDelivered', context, groups).length > 1,
  ),
  templateVerifier(
    '{job} (?:takes [^,]+, |took (?:{span}, )?)longer than its {length} visibility timeout',
    (context, { job, span, length }) => {
      const given = findMatchingEntries('workStarted', context, { job });
      const settled = findMatchingEntries(['workFinished', 'workFailed'], context, { job });
      const hidden = findMatchingEntries(['itemDelivered', 'visibilityChanged'], context, { job });
      return (
        (span === undefined ||
          given.some((from) => settled.some((to) => matchesDuration(span, to.atMicros - from.atMicros)))) &&
        findMatchingEntries('visibilityExpired', context, { job }).some((to) =>
          hidden.some((from) => matchesDuration(length, to.atMicros - from.atMicros)),
        )
      );
    },
  ),
  templateVerifier(
    '{who} had finished with {job}, but the queue did not hear of it in time',
    (context, { who, job }) => {
      const settled = findMatchingEntries(['workFinished', 'workFailed'], context, { who, job });
      return findMatchingEntries('visibilityExpired', context, { who, job }).some(({ id }) =>
        settled.some((one) => one.id < id),
      );
    },
  ),
  templateVerifier('{job} takes {span}, longer than', (context, { job, span }) => {
    const size = Number(findMatchingEntries('itemCreated', context, { job })[0]!.data.size);
    return hadSetting('processingMs', (ms) => matchesDuration(span, size * Number(ms) * 1_000), context);
  }),
  templateVerifier('Nobody has {job} any more', 'jobLost'),
  templateVerifier('{job} didn’t reach {who} within its visibility timeout', 'visibilityExpired'),
  templateVerifier(
    '{who}, which had job {n}, ',
    (context, { who, n }) => findMatchingEntries('itemDelivered', context, { who, job: n }).length > 0,
  ),
  templateVerifier('{who} released {job}: {words}[.]', 'itemReleased'),
  templateVerifier('{job} was redriven from the dead-letter queue {at}', 'itemEnqueued'),
  templateVerifier(
    '{job} was submitted twice: {who} had no answer from the queue in time',
    (context, { job }) => findMatchingEntries('itemEnqueued', context, { job }).length > 1,
  ),
  templateVerifier(
    'The result of {job} from {who} arrived twice: the network duplicated the message',
    (context, { job }) => wasDuplicated('store', job, context),
  ),
  templateVerifier(
    '{who} got no answer from the album in time, so it did {job} again',
    (context, { job, who }) => findMatchingEntries('workStarted', context, { job, who }).length > 1,
  ),
  templateVerifier('{who} did {job}, but the album ignored the result {at}', 'resultIgnored'),

  // Rate limits and bulk imports.
  templateVerifier(
    String.raw`The photo store allows (?<rate>[\d.]+) calls?/s, and answers any more with 429`,
    (context, { rate }) =>
      getSettingsOverTime(context).some(({ dependencyRatePerSecond }) => dependencyRatePerSecond === Number(rate)),
  ),
  templateVerifier(String.raw`The queue delivers at most (?<rate>[\d.]+) jobs?/s`, (context, { rate }) =>
    getSettingsOverTime(context).some(({ dispatchRatePerSecond }) => dispatchRatePerSecond === Number(rate)),
  ),
  templateVerifier('and has no token now', (context) => getBroker(context).bucket!.fullMicros > context.view.nowMicros),
  templateVerifier(
    'It is part of a bulk import, which a fair queue delivers last',
    ({ view }) => view.parameters.fairQueue,
  ),
  templateVerifier(
    'A bulk import has {n} jobs? ahead of it',
    (context, { n }) =>
      getMessages(context).filter(({ item, state }) => item.isBulk && state === 'ready').length >= Number(n),
  ),
  templateVerifier(
    String.raw`It waited from \{(?<from>\d+)\} until \{(?<to>\d+)\}, behind {n} (?:jobs? of a bulk import|attempts? of a bulk import, retries included)`,
    ({ entries }, { from, to, n }) => {
      const imported = entries.flatMap(({ kind, data }) => (kind === 'itemCreated' && data.isBulk ? data.itemId : []));
      const times = entries.flatMap(({ kind, data, atMicros }) =>
        kind === 'itemDelivered' && imported.includes(data.itemId!) ? atMicros : [],
      );
      const count = (slack: number) =>
        times.filter((at) => at > Number(from) - slack && at < Number(to) + slack).length;
      return count(0) <= Number(n) && Number(n) <= count(1);
    },
  ),
  // The photo store, the dead-letter queue.
  templateVerifier('The photo store was down for {span}, {at} on', ({ entries }, { span, at }) => {
    const outage = entries.find(({ kind, atMicros }) => kind === 'outageBegan' && atMicros === Number(at));
    if (outage === undefined) return false;
    // A store that crashes during its outage works again once it restarts.
    const end = entries.find(
      ({ id, kind, address }) =>
        id > outage.id && address === outage.address && ['outageEnded', 'restarted'].includes(kind),
    );
    return end !== undefined && matchesDuration(span, end.atMicros - outage.atMicros);
  }),
  templateVerifier(
    '(?:The photo store|It) has been down {at}',
    ({ entries }, { at }) => entries.findLast(({ kind }) => /^outage/.test(kind))!.atMicros === Number(at),
  ),
  templateVerifier('Each refused call uses up one attempt of its job', ({ entries }) =>
    entries.some(({ kind }) => kind === 'callRefused'),
  ),
  templateVerifier(
    'The photo store serves only {n} calls? at a time, and refuses the rest',
    (context, { n }) =>
      hadSetting('dependencyConcurrency', (limit) => limit === Number(n), context) &&
      findMatchingEntries('callRefused', context).length > 0,
  ),
  templateVerifier('Before that, it waited {span} in the prefetch buffer of {who}', (context, { who, span }) =>
    findMatchingEntries('workStarted', context, { who }).some((start) =>
      context.entries.some(
        ({ kind, address, atMicros }) =>
          kind === 'messageDelivered' && address === start.address && matchesDuration(span, start.atMicros - atMicros),
      ),
    ),
  ),
  templateVerifier(
    'It serves {n} calls? now[.] It can serve {m} at the same time, and refuses any more',
    (context, { n, m }) =>
      getProcessState<PhotoStoreData>('photo-store', context).serving.length === Number(n) &&
      context.view.parameters.dependencyConcurrency === Number(m),
  ),
  templateVerifier('Now there are none', (context) => getDeadLetters(context).length === 0),
  templateVerifier('It keeps {jobs}, until somebody redrives (?:it|them)', (context, { jobs }) =>
    matchesJobs(jobs, getJobIds(getDeadLetters(context))),
  ),
  templateVerifier('The last one to come here was {job}: {words}[.]', 'letterArrived'),

  templateVerifier(
    'This run replays a log, so a job waits until the log delivered it',
    ({ view }) => view.parameters.asRecorded,
  ),

  // Visibility timeouts.
  templateVerifier('The visibility timeout of {job} ran out in the prefetch buffer of {who}', (context, groups) => {
    const work = findMatchingEntries(
      ['workStarted', 'workFinished', 'workFailed'],
      { ...context, jobs: [] },
      { who: groups.who },
    );
    const deletesFirst = hadSetting('retryStrategy', (value) => value === 'naive', context);
    return (
      findMatchingEntries('visibilityExpired', context, groups).some(
        (expired) => deletesFirst || work.findLast(({ id }) => id < expired.id)?.kind === 'workStarted',
      ) && hadSetting('fetchCount', (value) => Number(value) > 1, context)
    );
  }),
  templateVerifier(
    '{job} waited {length} in the prefetch buffer of {who}, which left only {span} of its visibility timeout',
    (context, { job, who, span }) =>
      isApart('workStarted', 'visibilityExpired', span, context, { job, who }) &&
      hadSetting('fetchCount', (value) => Number(value) > 1, context),
  ),
  templateVerifier('{who} began {job} {at}', 'workStarted'),
  templateVerifier('with only {span} of its visibility timeout left', (context, { span }) =>
    isApart('workStarted', 'visibilityExpired', span, context, {}),
  ),
  templateVerifier(
    '{who} last renewed the visibility timeout of {job} {at}, and didn’t finish in time',
    'visibilityChanged',
  ),
  templateVerifier(
    '{who} tried to renew the visibility timeout of {job}, but the queue did not hear of it in time',
    (context, { job }) => getSent('changeVisibility', job, context).length > 0,
  ),
  templateVerifier(
    '{who} had asked the queue to delete {job}, but the queue did not hear of it in time',
    (context, { job }) => getSent('delete', job, context).length > 0,
  ),
  templateVerifier(
    '{who} ignored {job} {at}, because it no longer expected it',
    (context, { who, at }) => findMatchingEntries('deliveryIgnored', { ...context, jobs: [] }, { who, at }).length > 0,
  ),

  // Failed attempts, second messages, and workers without a job.
  templateVerifier('The bug is fixed, but the job still needs a redrive', (context) =>
    hadSetting('poisonMended', (isFixed) => isFixed === true, context),
  ),
  templateVerifier('The attempt ran into the job timeout of {span}', (context, { span }) =>
    hadSetting('jobTimeoutMs', (ms) => matchesDuration(span, Number(ms) * 1_000), context),
  ),
  templateVerifier('Each attempt had an? (?<percent>[\\d.]+)% chance of failing', (context, { percent }) =>
    hadSetting('failureProbability', (value) => Math.abs(Number(value) * 100 - Number(percent)) < 0.06, context),
  ),
  templateVerifier('The submission of {job} arrived twice: the network duplicated the message', (context, { job }) =>
    wasDuplicated('submit', job, context),
  ),
  templateVerifier(
    'The queue had {job} twice',
    (context, { job }) => findMatchingEntries('itemEnqueued', context, { job }).length > 1,
  ),
  templateVerifier('The album already had a result of {job}', (context, { job }) =>
    findMatchingEntries('effectApplied', context, { job }).some(({ data }) => Number(data.times) > 1),
  ),
  templateVerifier(
    '{who} is waiting between two requests for a job',
    (context, { who }) => !/asking|working/.test(getState(who, context)),
  ),
];

const general: Vocabulary['general'] = [
  /It keeps jobs that the queue has given up/g,
  /After a lost message, a worker waits in vain for an answer, and takes no job/g,
  /It asks again if no answer comes/g,
  /The age of a dead letter counts from its submission, not from its arrival there/g,
  /so it can never succeed/g,
  /A batch is deleted only if all its jobs succeed/g,
  /A worker renews the timeout only for the job that it is working on/g,
];

/** The maximum number of submissions of a job. Unlimited in worlds without the parameter. */
const getMaxSubmitAttempts = ({ view }: AnswerContext): number =>
  (view.parameters.submitAttempts as number | undefined) ?? Infinity;

const awaitsJob = ({ view, asked }: AnswerContext): boolean =>
  asked.some((one) => view.process(one)!.timers.some(({ name }) => name === 'arrival'));

/** Verifiers for producers and the result store, which other worlds share. */
export const submissionVerifiers: Vocabulary['readings'] = [
  templateVerifier('The last one was {job}, from {who}, {at}', (context, groups) => {
    const last = context.entries.findLast(({ kind }) => kind === 'effectApplied')!;
    return findMatchingEntries('effectApplied', context, groups).includes(last);
  }),
  templateVerifier('It keeps (?:the result of one job|the results of {n} jobs)', ({ entries }, { n = '1' }) => {
    const stored = entries.filter(({ kind }) => kind === 'effectApplied');
    return new Set(stored.map(getEntryJobId)).size === Number(n);
  }),
  templateVerifier('It has no results yet', ({ entries }) => entries.every(({ kind }) => kind !== 'effectApplied')),
  templateVerifier('{who} created {job} {at}', 'itemCreated'),
  templateVerifier('It waits for no answer from {who}', (context) => getPending(context.asked, context).length === 0),
  templateVerifier('No more jobs are coming', (context) => !awaitsJob(context)),
  templateVerifier('(?:The next|Its first) job comes in {span}', ({ view, asked }, { span }) =>
    asked.some((address) =>
      view
        .process(address)!
        .timers.some(({ name, dueMicros }) => name === 'arrival' && matchesDuration(span, dueMicros - view.nowMicros)),
    ),
  ),
  templateVerifier('If no answer comes, {who} (?<action>submits a job again|gives up)', (context, { who, action }) => {
    const pending = getPending(parseAddresses(who!, context), context);
    return pending.some(({ tries }) => tries < getMaxSubmitAttempts(context)) === (action !== 'gives up');
  }),
  templateVerifier('{other} has not confirmed yet that it has {jobs}', (context, { jobs }) =>
    matchesJobs(jobs, getJobIds(getPending(context.asked, context))),
  ),
  templateVerifier(
    '{who} has waited for {span} for {other} to confirm that it has the job',
    (context, { who, span }) => {
      const created = findMatchingEntries('itemCreated', context, { who });
      return created.some(
        (one) =>
          matchesDuration(span, context.view.nowMicros - one.atMicros) &&
          getJobIds(getPending(parseAddresses(who!, context), context)).includes(getEntryJobId(one)),
      );
    },
  ),
  templateVerifier('{who} was full {at}, and refused it', 'itemRefused'),
  templateVerifier('(?<=refused it[.] ){who} submits it again', (context, { who }) =>
    getPending(parseAddresses(who!, context), context).some(
      ({ item, tries }) => context.jobs.includes(item.id) && tries < getMaxSubmitAttempts(context),
    ),
  ),
  templateVerifier(
    '{who} did not have the job yet',
    (context) => findMatchingEntries(['itemEnqueued', 'jobAdded'], context).length === 0,
  ),
  templateVerifier('{who} gave up submitting {job} {at}: {words}[.]', 'submissionFailed'),
];

export const workQueue: Vocabulary = {
  readings: [...submissionVerifiers, ...faultVerifiers, ...stopAndBatchVerifiers, ...readings],
  general,
};
