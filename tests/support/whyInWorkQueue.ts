import type { Address } from '../../src/simulation/kernel/types.ts';
import type {
  BrokerData,
  DeadLetterQueue,
  ImageWorker,
  PhotoStoreData,
  ProducerData,
  QueueMessage,
} from '../../src/worlds/work-queue/protocol/index.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  getEntryJobId,
  getProcessState,
  matchesDuration,
  matchesJobs,
  parseAddresses,
  parseTimes,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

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

const readings: Vocabulary['readings'] = [
  // The queue.
  templateVerifier('No job in the queue can be delivered now', (context) => getBroker(context).line.size === 0),
  templateVerifier(
    'The queue hides {jobs}, which others work on or which failed a short time ago',
    (context, { jobs }) => matchesJobs(jobs, getJobIds(getHiddenMessages(context))),
  ),
  templateVerifier('It is empty: no job waits', (context) => getMessages(context).length === 0),
  templateVerifier('It hides {jobs}(?=[,:])', (context, { jobs }) =>
    matchesJobs(jobs, getJobIds(getMessages(context))),
  ),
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
  templateVerifier('(?:One other job is|{n} other jobs are) before it', (context, { n = '1' }) => {
    const { line, messages } = getBroker(context);
    return context.jobs.includes(messages.get([...line][Number(n)]!)!.item.id);
  }),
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
  templateVerifier('Only the queue has it', (context) =>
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
  templateVerifier('The queue deleted {job} before the work began, so only {who} had it', (context, { job }) =>
    findMatchingEntries('itemDeleted', context, { job }).some(({ data }) => data.why === 'beforeWork'),
  ),
  templateVerifier('The queue had deleted it already, and nobody tries again', 'itemDeleted'),
  templateVerifier('{job} was in the queue for {span}, and the queue keeps none longer than that', 'itemExpired'),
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
  templateVerifier('(?:Its message|The answer) got lost {at}', (context, { at }) =>
    context.entries.some(({ kind, atMicros }) => kind === 'messageDropped' && atMicros === Number(at)),
  ),

  // Workers.
  templateVerifier('So {who} gets no jobs', (context, { who }) => getHeldJobs(who, context).length === 0),
  templateVerifier('{who} has {job}, and waits for an answer from {other}', (context, { who, job, other }) => {
    const state = { 'result-store': /storing$/, 'photo-store': /calling$/, broker: /deleting$/ }[
      parseAddresses(other!, context)[0]!
    ]!;
    return getHeldJobs(who, context).includes(Number(job)) && state.test(getState(who, context));
  }),
  templateVerifier('{who} is busy with {jobs}', (context, { who, jobs }) =>
    matchesJobs(jobs, getHeldJobs(who, context)),
  ),
  templateVerifier('{who} asks the queue for its next job', (context, { who }) =>
    /asking/.test(getState(who, context)),
  ),
  templateVerifier('{who} has asked for a job, but none can be delivered', (context, { who }) =>
    getBroker(context).waiters.some(({ from }) => parseAddresses(who!, context).includes(from)),
  ),
  templateVerifier('{who} has asked the queue for a job, but the queue doesn’t know that', (context, { who }) =>
    (getBroker(context).waiters ?? []).every(({ from }) => !parseAddresses(who!, context).includes(from)),
  ),
  templateVerifier('{who} got {job} {at}', ['workStarted', 'itemDelivered']),
  templateVerifier('It needs {n} times as long for everything {at}', (context, { n, at }) =>
    context.entries.some(
      (one) => one.kind === 'slowed' && one.atMicros === Number(at) && one.data.factor === Number(n),
    ),
  ),
  templateVerifier('{who} has fetched it, and does (?:one|{n}) other jobs? first', (context, { who, n = '1' }) => {
    const { holding, fetched = [] } = getProcessState<ImageWorker>(parseAddresses(who!, context)[0], context);
    const all = [...(holding ? [holding] : []), ...fetched];
    return context.jobs.includes(all[Number(n)]!.item.id);
  }),
  templateVerifier('{who} has done it, (?:and is telling the queue|but the queue has not heard so)', 'workFinished'),
  templateVerifier('{who} has failed it, (?:and is telling the queue|but the queue has not heard so)', 'workFailed'),
  templateVerifier(
    '{who} did not expect it, (?:and is telling the queue|but the queue has not heard so)',
    'deliveryIgnored',
  ),
  templateVerifier('There are no workers', ({ view }) => view.addresses().every((one) => !one.startsWith('worker-'))),
  templateVerifier('A worker will ask for it in a moment', ({ view }) =>
    view.addresses().some((one) => one.startsWith('worker-') && view.process(one)!.status === 'up'),
  ),
  templateVerifier('{who} (?:is|are) down or paused', (context, { who }) =>
    parseAddresses(who!, context).every((one) => context.view.process(one)!.status !== 'up'),
  ),
  templateVerifier('{who} can’t get jobs', (context) => context.view.rules().length > 0),
  templateVerifier(', and there are no others', () => true),

  // Job outcomes.
  templateVerifier('{who} did it, and its result was stored {at}', 'effectApplied'),
  templateVerifier('{who} failed {job} {at}: {words}[.]', 'workFailed'),
  templateVerifier(
    '(?:One attempt|{n} attempts) failed before, the last one {at}: {words}[.]',
    (context, { n = '1', at, words }) => {
      const stored = findMatchingEntries('effectApplied', context)[0]!;
      const failed = findMatchingEntries('workFailed', context).filter(({ id }) => id < stored.id);
      return (
        failed.length === Number(n) && failed.at(-1)!.atMicros === Number(at) && failed.at(-1)!.data.reason === words
      );
    },
  ),
  templateVerifier('All {n} attempts failed, within {span}', (context, { n, span }) =>
    failuresByJob(context).some(
      (all) => all.length === Number(n) && matchesDuration(span, all.at(-1)!.atMicros - all[0]!.atMicros),
    ),
  ),
  templateVerifier('The only attempt failed', (context) => failuresByJob(context).some((all) => all.length === 1)),
  templateVerifier('There is no dead-letter queue, so the job was deleted', (context) =>
    findMatchingEntries('itemDeleted', context).some(({ data }) => data.why === 'givenUp'),
  ),
  templateVerifier('The file {words} is broken, so every attempt fails', (context, groups) =>
    findMatchingEntries('itemCreated', context, groups).some(({ data }) => data.poison === true),
  ),
  templateVerifier(
    'The file of {job} is broken',
    (context, groups) => findMatchingEntries('itemCreated', context, groups)[0]!.data.poison === true,
  ),
  templateVerifier('it has failed {times}, and is tried again and again', (context, { times }) =>
    context.jobs.some(
      (id) => findMatchingEntries('workFailed', context, { job: String(id) }).length === parseTimes(times),
    ),
  ),
  templateVerifier('The reason: {words}[.]', 'workFailed'),
  templateVerifier('{who} gave up after attempt {n}, {at}', (context, groups) =>
    findMatchingEntries('workFailed', context, groups).some(
      ({ data }) => data.attempt === Number(groups.n) && data.decision === 'giveUp',
    ),
  ),
  templateVerifier('{job} was delivered {times}, and the limit is {n}', (context, { job, times, n }) =>
    findMatchingEntries('itemDeadLettered', context, { job }).some(
      ({ data }) =>
        data.receives === parseTimes(times) &&
        findMatchingEntries('itemDelivered', context, { job }).filter((one) => one.data.messageId === data.messageId)
          .length === parseTimes(times) &&
        Number(n) <= parseTimes(times),
    ),
  ),
  templateVerifier('{job} went to the dead-letter queue {at}', 'itemDeadLettered'),
  templateVerifier('It was thrown away {at}, {span} after its submission', 'letterExpired'),

  // Lost jobs.
  templateVerifier('{who} crashed with {job}, and nobody else knew about it', 'crashed'),
  templateVerifier('The message with (?:the result of )?{job} to {who} was lost on the way', 'messageDropped'),
  templateVerifier('{who} failed at {job} [(]{words}[)] after deleting it from the queue', 'workFailed'),
  templateVerifier('The result store ignored the only result of {job}', 'resultIgnored'),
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
  templateVerifier('The disk of {who} was wiped, and {job} was stored only there', 'diskWiped'),

  // Duplicates.
  templateVerifier(
    'So {who} got it (?:again|as well), and both results were stored',
    (context, groups) =>
      findMatchingEntries('itemDelivered', context, groups).length > 0 &&
      findMatchingEntries('effectApplied', context).length > 1,
  ),
  templateVerifier(
    '{who} (?:needed {span} for|had not finished) {job}, but the queue hid it for only {length}',
    (context, groups) => {
      const { who, job, span, length } = groups;
      const given = findMatchingEntries('itemDelivered', context, { who, job });
      const settled = findMatchingEntries(['workFinished', 'workFailed'], context, { who, job });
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
  templateVerifier('{job} did not reach {who} in time', 'visibilityExpired'),
  templateVerifier(
    '{who}, which had job {n}, ',
    (context, { who, n }) => findMatchingEntries('itemDelivered', context, { who, job: n }).length > 0,
  ),
  templateVerifier(
    '{who} took {n} jobs at once {at}, and began {job} {span} later',
    (context, { who, n, at, job, span }) => {
      const given = context.entries.filter((one) => one.kind === 'itemDelivered' && one.atMicros === Number(at));
      return (
        given.filter(({ data }) => data.to === parseAddresses(who!, context)[0]).length === Number(n) &&
        findMatchingEntries('workStarted', context, { who, job }).some(({ atMicros }) =>
          matchesDuration(span, atMicros - Number(at)),
        )
      );
    },
  ),
  templateVerifier('{who} gave {job} back to the queue: {words}[.]', 'itemReleased'),
  templateVerifier('{job} was sent back from the dead-letter queue {at}', 'itemEnqueued'),
  templateVerifier(
    '{job} was submitted twice: {who} had no answer from the queue in time',
    (context, { job }) => findMatchingEntries('itemEnqueued', context, { job }).length > 1,
  ),
  templateVerifier(
    'The result of {job} from {who} arrived twice: the network doubled the message',
    (context, { job, who }) => findMatchingEntries('effectApplied', context, { job, who }).length > 1,
  ),
  templateVerifier(
    '{who} got no answer from the result store, and did {job} again',
    (context, { job, who }) => findMatchingEntries('workStarted', context, { job, who }).length > 1,
  ),
  templateVerifier('{who} did {job}, but the result store ignored the result {at}', 'resultIgnored'),

  // The photo store, the dead-letter queue.
  templateVerifier(
    'The photo store was down for {span}, {at} on',
    ({ entries }, { span, at }) =>
      entries.some(({ kind, atMicros }) => kind === 'outageBegan' && atMicros === Number(at)) &&
      entries.some(({ kind, atMicros }) => kind === 'outageEnded' && matchesDuration(span, atMicros - Number(at))),
  ),
  templateVerifier(
    '(?:The photo store|It) has been down {at}',
    ({ entries }, { at }) => entries.findLast(({ kind }) => /^outage/.test(kind))!.atMicros === Number(at),
  ),
  templateVerifier('The photo store refused the call, because it can serve only {n} at the same time', 'callRefused'),
  templateVerifier(
    'It serves {n} calls? now[.] It can serve {m} at the same time, and refuses any more',
    (context, { n, m }) =>
      getProcessState<PhotoStoreData>('photo-store', context).serving.length === Number(n) &&
      context.view.parameters.dependencyConcurrency === Number(m),
  ),
  templateVerifier('Now there are none', (context) => getDeadLetters(context).length === 0),
  templateVerifier('It keeps {jobs}, until somebody sends (?:it|them) back', (context, { jobs }) =>
    matchesJobs(jobs, getJobIds(getDeadLetters(context))),
  ),
  templateVerifier('The last one to come here was {job}: {words}[.]', 'letterArrived'),
];

const general: Vocabulary['general'] = [
  /It keeps jobs that the queue has given up/g,
  /It asks again if no answer comes/g,
  /The age of a dead letter counts from its submission, not from its arrival there/g,
  /so it can never succeed/g,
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
  templateVerifier('No more jobs come', (context) => !awaitsJob(context)),
  templateVerifier('(?:The next|Its first) job comes in a moment', awaitsJob),
  templateVerifier('If no answer comes, {who} submits a job again', (context, { who }) =>
    getPending(parseAddresses(who!, context), context).some(({ tries }) => tries < getMaxSubmitAttempts(context)),
  ),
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
  templateVerifier('{who} gave up submitting it {at}: {words}[.]', 'submissionFailed'),
];

export const workQueue: Vocabulary = { readings: [...submissionVerifiers, ...readings], general };
