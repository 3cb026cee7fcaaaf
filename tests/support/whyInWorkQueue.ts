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
  areJobs,
  count,
  lasts,
  mindOf,
  noted,
  numberOfJob,
  says,
  type Told,
  type Vocabulary,
  whoIn,
} from './whyWords.ts';

/* Verifiers for the sentences of "Why?" answers in the work queue world. */

const getBroker = (context: Told): BrokerData => mindOf<BrokerData>('broker', context);
const getMessages = (context: Told): readonly QueueMessage[] => [...getBroker(context).messages.values()];
const getHiddenMessages = (context: Told): readonly QueueMessage[] =>
  getMessages(context).filter(({ state }) => state !== 'ready');
const getJobIds = (all: readonly { readonly item: { readonly id: number } }[]): readonly number[] =>
  all.map(({ item }) => item.id);
const getDeadLetters = (context: Told) => mindOf<DeadLetterQueue>('dead-letter-queue', context).letters;
const getPending = (who: readonly Address[], context: Told) =>
  who.flatMap((one) => mindOf<ProducerData>(one, context).pending ?? []);
const getHeldJobs = (who: string | undefined, context: Told): readonly number[] =>
  whoIn(who ?? '', context).flatMap((one) => mindOf<ImageWorker>(one, context).holding?.item.id ?? []);
const getState = (who: string | undefined, context: Told): string =>
  context.view.process(whoIn(who!, context)[0]!)!.state;

const failuresByJob = (context: Told) => {
  const failed = noted('workFailed', context);
  return [...new Set(failed.map(numberOfJob))].map((id) => failed.filter((one) => numberOfJob(one) === id));
};

/** The in-flight messages to a process that carry one of the jobs asked about. */
const getInFlight = (who: string | undefined, context: Told) =>
  context.view.inFlight().filter(({ to, message }) => {
    const all = [message, ...((message.others as readonly (typeof message)[] | undefined) ?? [])];
    return (
      whoIn(who!, context).includes(to) && all.some(({ item }) => context.jobs.includes((item as { id: number })?.id))
    );
  });

const readings: Vocabulary['readings'] = [
  // The queue.
  says('No job in the queue can be delivered now', (context) => getBroker(context).line.size === 0),
  says('The queue hides {jobs}, which others work on or which failed a short time ago', (context, { jobs }) =>
    areJobs(jobs, getJobIds(getHiddenMessages(context))),
  ),
  says('It is empty: no job waits', (context) => getMessages(context).length === 0),
  says('It hides {jobs}(?=[,:])', (context, { jobs }) => areJobs(jobs, getJobIds(getMessages(context)))),
  says(
    '(?<=It hides .*){n} (?:is|are) delivered to workers',
    (context, { n }) => getBroker(context).inFlight === Number(n),
  ),
  says(
    '(?<=It hides .*){n} failed and waits? for the next attempt',
    (context, { n }) => getBroker(context).delayed === Number(n),
  ),
  says('which it has delivered to a worker', (context) => getBroker(context).inFlight === 1),
  says('which failed and waits for the next attempt', (context) => getBroker(context).delayed === 1),
  says('(?:One other job is|{n} other jobs are) before it', (context, { n = '1' }) => {
    const { line, messages } = getBroker(context);
    return context.jobs.includes(messages.get([...line][Number(n)]!)!.item.id);
  }),
  says(
    'The queue hides it for another {span}, (?:before the next attempt|then it can deliver it again)',
    (context, { span }) =>
      getHiddenMessages(context).some(({ messageId, item }) => {
        const timer = context.view.process('broker')!.timers.find(({ name }) => name === `hidden:${messageId}`);
        return context.jobs.includes(item.id) && timer && lasts(span, timer.dueMicros - context.view.nowMicros);
      }),
  ),
  says('Only the queue has it', (context) => getJobIds(getMessages(context)).some((id) => context.jobs.includes(id))),
  says('{job} is in the same FIFO group, and has to leave the queue first', (context, { job }) => {
    const groups = context.view.parameters.fifoGroups as number;
    return (
      getJobIds(getHiddenMessages(context)).includes(Number(job)) &&
      context.jobs.every((id) => id % groups === Number(job) % groups)
    );
  }),
  says(
    '{job} goes back to the front of the queue after each failure: {times} since job {n} came',
    (context, { job, times, n }) => {
      const came = noted('itemEnqueued', context, { job: n }).at(-1)!;
      const failed = noted('workFailed', context, { job }).filter(
        ({ id, data }) => id > came.id && data.decision === 'release',
      );
      return failed.length === count(times);
    },
  ),
  says('The queue deleted {job} before the work began, so only {who} had it', (context, { job }) =>
    noted('itemDeleted', context, { job }).some(({ data }) => data.why === 'beforeWork'),
  ),
  says('The queue had deleted it already, and nobody tries again', 'itemDeleted'),
  says('{job} was in the queue for {span}, and the queue keeps none longer than that', 'itemExpired'),
  says('The dead-letter queue threw {job} away, because it was older than the retention period', 'letterExpired'),
  says(
    'The queue delivered it to {who} {at}, and it has not arrived yet',
    (context, groups) =>
      noted('itemDelivered', context, groups).length > 0 && getInFlight(groups.who, context).length > 0,
  ),
  says('The queue sent it to {who}, but the message got lost {at}', 'messageDropped'),
  says('Its message is on its way to {who}', (context, { who }) => getInFlight(who, context).some(({ held }) => !held)),
  says('Its message has arrived at {who}', (context, { who }) => getInFlight(who, context).some(({ held }) => held)),
  says('(?:Its message|The answer) got lost {at}', (context, { at }) =>
    context.entries.some(({ kind, atMicros }) => kind === 'messageDropped' && atMicros === Number(at)),
  ),

  // Workers.
  says('So {who} gets no jobs', (context, { who }) => getHeldJobs(who, context).length === 0),
  says('{who} has {job}, and waits for an answer from {other}', (context, { who, job, other }) => {
    const state = { 'result-store': /storing$/, 'photo-store': /calling$/, broker: /deleting$/ }[
      whoIn(other!, context)[0]!
    ]!;
    return getHeldJobs(who, context).includes(Number(job)) && state.test(getState(who, context));
  }),
  says('{who} is busy with {jobs}', (context, { who, jobs }) => areJobs(jobs, getHeldJobs(who, context))),
  says('{who} asks the queue for its next job', (context, { who }) => /asking/.test(getState(who, context))),
  says('{who} has asked for a job, but none can be delivered', (context, { who }) =>
    getBroker(context).waiters.some(({ from }) => whoIn(who!, context).includes(from)),
  ),
  says('{who} has asked the queue for a job, but the queue doesn’t know that', (context, { who }) =>
    (getBroker(context).waiters ?? []).every(({ from }) => !whoIn(who!, context).includes(from)),
  ),
  says('{who} got {job} {at}', ['workStarted', 'itemDelivered']),
  says('It needs {n} times as long for everything {at}', (context, { n, at }) =>
    context.entries.some(
      (one) => one.kind === 'slowed' && one.atMicros === Number(at) && one.data.factor === Number(n),
    ),
  ),
  says('{who} has fetched it, and does (?:one|{n}) other jobs? first', (context, { who, n = '1' }) => {
    const { holding, fetched = [] } = mindOf<ImageWorker>(whoIn(who!, context)[0], context);
    const all = [...(holding ? [holding] : []), ...fetched];
    return context.jobs.includes(all[Number(n)]!.item.id);
  }),
  says('{who} has done it, (?:and is telling the queue|but the queue has not heard so)', 'workFinished'),
  says('{who} has failed it, (?:and is telling the queue|but the queue has not heard so)', 'workFailed'),
  says('{who} did not expect it, (?:and is telling the queue|but the queue has not heard so)', 'deliveryIgnored'),
  says('There are no workers', ({ view }) => view.addresses().every((one) => !one.startsWith('worker-'))),
  says('A worker will ask for it in a moment', ({ view }) =>
    view.addresses().some((one) => one.startsWith('worker-') && view.process(one)!.status === 'up'),
  ),
  says('{who} (?:is|are) down or paused', (context, { who }) =>
    whoIn(who!, context).every((one) => context.view.process(one)!.status !== 'up'),
  ),
  says('{who} can’t get jobs', (context) => context.view.rules().length > 0),
  says(', and there are no others', () => true),

  // Job outcomes.
  says('{who} did it, and its result was stored {at}', 'effectApplied'),
  says('{who} failed {job} {at}: {words}[.]', 'workFailed'),
  says(
    '(?:One attempt|{n} attempts) failed before, the last one {at}: {words}[.]',
    (context, { n = '1', at, words }) => {
      const stored = noted('effectApplied', context)[0]!;
      const failed = noted('workFailed', context).filter(({ id }) => id < stored.id);
      return (
        failed.length === Number(n) && failed.at(-1)!.atMicros === Number(at) && failed.at(-1)!.data.reason === words
      );
    },
  ),
  says('All {n} attempts failed, within {span}', (context, { n, span }) =>
    failuresByJob(context).some(
      (all) => all.length === Number(n) && lasts(span, all.at(-1)!.atMicros - all[0]!.atMicros),
    ),
  ),
  says('The only attempt failed', (context) => failuresByJob(context).some((all) => all.length === 1)),
  says('There is no dead-letter queue, so the job was deleted', (context) =>
    noted('itemDeleted', context).some(({ data }) => data.why === 'givenUp'),
  ),
  says('The file {words} is broken, so every attempt fails', (context, groups) =>
    noted('itemCreated', context, groups).some(({ data }) => data.poison === true),
  ),
  says(
    'The file of {job} is broken',
    (context, groups) => noted('itemCreated', context, groups)[0]!.data.poison === true,
  ),
  says('it has failed {times}, and is tried again and again', (context, { times }) =>
    context.jobs.some((id) => noted('workFailed', context, { job: String(id) }).length === count(times)),
  ),
  says('The reason: {words}[.]', 'workFailed'),
  says('{who} gave up after attempt {n}, {at}', (context, groups) =>
    noted('workFailed', context, groups).some(
      ({ data }) => data.attempt === Number(groups.n) && data.decision === 'giveUp',
    ),
  ),
  says('{job} was delivered {times}, and the limit is {n}', (context, { job, times, n }) =>
    noted('itemDeadLettered', context, { job }).some(
      ({ data }) =>
        data.receives === count(times) &&
        noted('itemDelivered', context, { job }).filter((one) => one.data.messageId === data.messageId).length ===
          count(times) &&
        Number(n) <= count(times),
    ),
  ),
  says('{job} went to the dead-letter queue {at}', 'itemDeadLettered'),
  says('It was thrown away {at}, {span} after its submission', 'letterExpired'),

  // Lost jobs.
  says('{who} crashed with {job}, and nobody else knew about it', 'crashed'),
  says('The message with (?:the result of )?{job} to {who} was lost on the way', 'messageDropped'),
  says('{who} failed at {job} [(]{words}[)] after deleting it from the queue', 'workFailed'),
  says('The result store ignored the only result of {job}', 'resultIgnored'),
  says(
    'The queue deleted {job} for {who}, which no longer has it',
    (context, { who, job }) =>
      noted('itemDeleted', context, { who, job }).length > 0 && !getHeldJobs(who, context).includes(Number(job)),
  ),
  says('{who} dropped {job}, because the queue did not confirm that it had deleted it', 'deliveryAbandoned'),
  says('The disk of {who} was wiped, and {job} was stored only there', 'diskWiped'),

  // Duplicates.
  says(
    'So {who} got it (?:again|as well), and both results were stored',
    (context, groups) =>
      noted('itemDelivered', context, groups).length > 0 && noted('effectApplied', context).length > 1,
  ),
  says(
    '{who} (?:needed {span} for|had not finished) {job}, but the queue hid it for only {length}',
    (context, groups) => {
      const { who, job, span, length } = groups;
      const given = noted('itemDelivered', context, { who, job });
      const settled = noted(['workFinished', 'workFailed'], context, { who, job });
      const hidden = noted(['itemDelivered', 'visibilityChanged'], context, { job });
      return (
        (span === undefined || given.some((from) => settled.some((to) => lasts(span, to.atMicros - from.atMicros)))) &&
        noted('visibilityExpired', context, { job }).some((to) =>
          hidden.some((from) => lasts(length, to.atMicros - from.atMicros)),
        )
      );
    },
  ),
  says('{who} had finished with {job}, but the queue did not hear of it in time', (context, { who, job }) => {
    const settled = noted(['workFinished', 'workFailed'], context, { who, job });
    return noted('visibilityExpired', context, { who, job }).some(({ id }) => settled.some((one) => one.id < id));
  }),
  says('{job} did not reach {who} in time', 'visibilityExpired'),
  says(
    '{who}, which had job {n}, ',
    (context, { who, n }) => noted('itemDelivered', context, { who, job: n }).length > 0,
  ),
  says('{who} took {n} jobs at once {at}, and began {job} {span} later', (context, { who, n, at, job, span }) => {
    const given = context.entries.filter((one) => one.kind === 'itemDelivered' && one.atMicros === Number(at));
    return (
      given.filter(({ data }) => data.to === whoIn(who!, context)[0]).length === Number(n) &&
      noted('workStarted', context, { who, job }).some(({ atMicros }) => lasts(span, atMicros - Number(at)))
    );
  }),
  says('{who} gave {job} back to the queue: {words}[.]', 'itemReleased'),
  says('{job} was sent back from the dead-letter queue {at}', 'itemEnqueued'),
  says(
    '{job} was submitted twice: {who} had no answer from the queue in time',
    (context, { job }) => noted('itemEnqueued', context, { job }).length > 1,
  ),
  says(
    'The result of {job} from {who} arrived twice: the network doubled the message',
    (context, { job, who }) => noted('effectApplied', context, { job, who }).length > 1,
  ),
  says(
    '{who} got no answer from the result store, and did {job} again',
    (context, { job, who }) => noted('workStarted', context, { job, who }).length > 1,
  ),
  says('{who} did {job}, but the result store ignored the result {at}', 'resultIgnored'),

  // The photo store, the dead-letter queue.
  says(
    'The photo store was down for {span}, {at} on',
    ({ entries }, { span, at }) =>
      entries.some(({ kind, atMicros }) => kind === 'outageBegan' && atMicros === Number(at)) &&
      entries.some(({ kind, atMicros }) => kind === 'outageEnded' && lasts(span, atMicros - Number(at))),
  ),
  says(
    '(?:The photo store|It) has been down {at}',
    ({ entries }, { at }) => entries.findLast(({ kind }) => /^outage/.test(kind))!.atMicros === Number(at),
  ),
  says('The photo store refused the call, because it can serve only {n} at the same time', 'callRefused'),
  says(
    'It serves {n} calls? now[.] It can serve {m} at the same time, and refuses any more',
    (context, { n, m }) =>
      mindOf<PhotoStoreData>('photo-store', context).serving.length === Number(n) &&
      context.view.parameters.dependencyConcurrency === Number(m),
  ),
  says('Now there are none', (context) => getDeadLetters(context).length === 0),
  says('It keeps {jobs}, until somebody sends (?:it|them) back', (context, { jobs }) =>
    areJobs(jobs, getJobIds(getDeadLetters(context))),
  ),
  says('The last one to come here was {job}: {words}[.]', 'letterArrived'),
];

const general: Vocabulary['general'] = [
  /It keeps jobs that the queue has given up/g,
  /It asks again if no answer comes/g,
  /The age of a dead letter counts from its submission, not from its arrival there/g,
  /so it can never succeed/g,
];

/** The maximum number of submissions of a job. Unlimited in worlds without the parameter. */
const getMaxSubmitAttempts = ({ view }: Told): number =>
  (view.parameters.submitAttempts as number | undefined) ?? Infinity;

const awaitsJob = ({ view, asked }: Told): boolean =>
  asked.some((one) => view.process(one)!.timers.some(({ name }) => name === 'arrival'));

/** Verifiers for producers and the result store, which other worlds share. */
export const submission: Vocabulary['readings'] = [
  says('The last one was {job}, from {who}, {at}', (context, groups) => {
    const last = context.entries.findLast(({ kind }) => kind === 'effectApplied')!;
    return noted('effectApplied', context, groups).includes(last);
  }),
  says('It keeps (?:the result of one job|the results of {n} jobs)', ({ entries }, { n = '1' }) => {
    const stored = entries.filter(({ kind }) => kind === 'effectApplied');
    return new Set(stored.map(numberOfJob)).size === Number(n);
  }),
  says('It has no results yet', ({ entries }) => entries.every(({ kind }) => kind !== 'effectApplied')),
  says('{who} created {job} {at}', 'itemCreated'),
  says('It waits for no answer from {who}', (context) => getPending(context.asked, context).length === 0),
  says('No more jobs come', (context) => !awaitsJob(context)),
  says('(?:The next|Its first) job comes in a moment', awaitsJob),
  says('If no answer comes, {who} submits a job again', (context, { who }) =>
    getPending(whoIn(who!, context), context).some(({ tries }) => tries < getMaxSubmitAttempts(context)),
  ),
  says('{other} has not confirmed yet that it has {jobs}', (context, { jobs }) =>
    areJobs(jobs, getJobIds(getPending(context.asked, context))),
  ),
  says('{who} has waited for {span} for {other} to confirm that it has the job', (context, { who, span }) => {
    const created = noted('itemCreated', context, { who });
    return created.some(
      (one) =>
        lasts(span, context.view.nowMicros - one.atMicros) &&
        getJobIds(getPending(whoIn(who!, context), context)).includes(numberOfJob(one)),
    );
  }),
  says('{who} was full {at}, and refused it', 'itemRefused'),
  says('(?<=refused it[.] ){who} submits it again', (context, { who }) =>
    getPending(whoIn(who!, context), context).some(
      ({ item, tries }) => context.jobs.includes(item.id) && tries < getMaxSubmitAttempts(context),
    ),
  ),
  says('{who} did not have the job yet', (context) => noted(['itemEnqueued', 'jobAdded'], context).length === 0),
  says('{who} gave up submitting it {at}: {words}[.]', 'submissionFailed'),
];

export const workQueue: Vocabulary = { readings: [...submission, ...readings], general };
