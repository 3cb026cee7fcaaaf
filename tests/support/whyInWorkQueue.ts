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

/* What the answers in a work queue claim. */

const queueIn = (told: Told): BrokerData => mindOf<BrokerData>('broker', told);
const messagesIn = (told: Told): readonly QueueMessage[] => [...queueIn(told).messages.values()];
const hiddenIn = (told: Told): readonly QueueMessage[] => messagesIn(told).filter(({ state }) => state !== 'ready');
const idsOf = (all: readonly { readonly item: { readonly id: number } }[]): readonly number[] =>
  all.map(({ item }) => item.id);
const lettersIn = (told: Told) => mindOf<DeadLetterQueue>('dead-letter-queue', told).letters;
const pendingOf = (who: readonly Address[], told: Told) =>
  who.flatMap((one) => mindOf<ProducerData>(one, told).pending ?? []);
const inHand = (who: string | undefined, told: Told): readonly number[] =>
  whoIn(who ?? '', told).flatMap((one) => mindOf<ImageWorker>(one, told).holding?.item.id ?? []);
const stateOf = (who: string | undefined, told: Told): string => told.view.process(whoIn(who!, told)[0]!)!.state;

const failuresByJob = (told: Told) => {
  const failed = noted('workFailed', told);
  return [...new Set(failed.map(numberOfJob))].map((id) => failed.filter((one) => numberOfJob(one) === id));
};

/** Messages on their way to somebody that carry a job in question. */
const onTheWay = (who: string | undefined, told: Told) =>
  told.view.inFlight().filter(({ to, message }) => {
    const all = [message, ...((message.others as readonly (typeof message)[] | undefined) ?? [])];
    return whoIn(who!, told).includes(to) && all.some(({ item }) => told.jobs.includes((item as { id: number })?.id));
  });

const readings: Vocabulary['readings'] = [
  // The queue.
  says('No job in the queue can be delivered now', (told) => queueIn(told).line.size === 0),
  says('The queue hides {jobs}, which others work on or which failed a short time ago', (told, { jobs }) =>
    areJobs(jobs, idsOf(hiddenIn(told))),
  ),
  says('It is empty: no job waits', (told) => messagesIn(told).length === 0),
  says('It hides {jobs}(?=[,:])', (told, { jobs }) => areJobs(jobs, idsOf(messagesIn(told)))),
  says('(?<=It hides .*){n} (?:is|are) delivered to workers', (told, { n }) => queueIn(told).inFlight === Number(n)),
  says(
    '(?<=It hides .*){n} failed and waits? for the next attempt',
    (told, { n }) => queueIn(told).delayed === Number(n),
  ),
  says('which it has delivered to a worker', (told) => queueIn(told).inFlight === 1),
  says('which failed and waits for the next attempt', (told) => queueIn(told).delayed === 1),
  says('(?:One other job is|{n} other jobs are) before it', (told, { n = '1' }) => {
    const { line, messages } = queueIn(told);
    return told.jobs.includes(messages.get([...line][Number(n)]!)!.item.id);
  }),
  says(
    'The queue hides it for another {span}, (?:before the next attempt|then it can deliver it again)',
    (told, { span }) =>
      hiddenIn(told).some(({ messageId, item }) => {
        const timer = told.view.process('broker')!.timers.find(({ name }) => name === `hidden:${messageId}`);
        return told.jobs.includes(item.id) && timer && lasts(span, timer.dueMicros - told.view.nowMicros);
      }),
  ),
  says('Only the queue has it', (told) => idsOf(messagesIn(told)).some((id) => told.jobs.includes(id))),
  says('{job} is in the same FIFO group, and has to leave the queue first', (told, { job }) => {
    const groups = told.view.parameters.fifoGroups as number;
    return idsOf(hiddenIn(told)).includes(Number(job)) && told.jobs.every((id) => id % groups === Number(job) % groups);
  }),
  says(
    '{job} goes back to the front of the queue after each failure: {times} since job {n} came',
    (told, { job, times, n }) => {
      const came = noted('itemEnqueued', told, { job: n }).at(-1)!;
      const failed = noted('workFailed', told, { job }).filter(
        ({ id, data }) => id > came.id && data.decision === 'release',
      );
      return failed.length === count(times);
    },
  ),
  says('The queue deleted {job} before the work began, so only {who} had it', (told, { job }) =>
    noted('itemDeleted', told, { job }).some(({ data }) => data.why === 'beforeWork'),
  ),
  says('The queue had deleted it already, and nobody tries again', 'itemDeleted'),
  says('{job} was in the queue for {span}, and the queue keeps none longer than that', 'itemExpired'),
  says('The dead-letter queue threw {job} away, because it was older than the retention period', 'letterExpired'),
  says(
    'The queue delivered it to {who} {at}, and it has not arrived yet',
    (told, said) => noted('itemDelivered', told, said).length > 0 && onTheWay(said.who, told).length > 0,
  ),
  says('The queue sent it to {who}, but the message got lost {at}', 'messageDropped'),
  says('Its message is on its way to {who}', (told, { who }) => onTheWay(who, told).some(({ held }) => !held)),
  says('Its message has arrived at {who}', (told, { who }) => onTheWay(who, told).some(({ held }) => held)),
  says('(?:Its message|The answer) got lost {at}', (told, { at }) =>
    told.entries.some(({ kind, atMicros }) => kind === 'messageDropped' && atMicros === Number(at)),
  ),

  // Workers.
  says('So {who} gets no jobs', (told, { who }) => inHand(who, told).length === 0),
  says('{who} has {job}, and waits for an answer from {other}', (told, { who, job, other }) => {
    const state = { 'result-store': /storing$/, 'photo-store': /calling$/, broker: /deleting$/ }[
      whoIn(other!, told)[0]!
    ]!;
    return inHand(who, told).includes(Number(job)) && state.test(stateOf(who, told));
  }),
  says('{who} is busy with {jobs}', (told, { who, jobs }) => areJobs(jobs, inHand(who, told))),
  says('{who} asks the queue for its next job', (told, { who }) => /asking/.test(stateOf(who, told))),
  says('{who} has asked for a job, but none can be delivered', (told, { who }) =>
    queueIn(told).waiters.some(({ from }) => whoIn(who!, told).includes(from)),
  ),
  says('{who} has asked the queue for a job, but the queue doesn’t know that', (told, { who }) =>
    (queueIn(told).waiters ?? []).every(({ from }) => !whoIn(who!, told).includes(from)),
  ),
  says('{who} got {job} {at}', ['workStarted', 'itemDelivered']),
  says('It needs {n} times as long for everything {at}', (told, { n, at }) =>
    told.entries.some((one) => one.kind === 'slowed' && one.atMicros === Number(at) && one.data.factor === Number(n)),
  ),
  says('{who} has fetched it, and does (?:one|{n}) other jobs? first', (told, { who, n = '1' }) => {
    const { holding, fetched = [] } = mindOf<ImageWorker>(whoIn(who!, told)[0], told);
    const all = [...(holding ? [holding] : []), ...fetched];
    return told.jobs.includes(all[Number(n)]!.item.id);
  }),
  says('{who} has done it, (?:and is telling the queue|but the queue has not heard so)', 'workFinished'),
  says('{who} has failed it, (?:and is telling the queue|but the queue has not heard so)', 'workFailed'),
  says('{who} did not expect it, (?:and is telling the queue|but the queue has not heard so)', 'deliveryIgnored'),
  says('There are no workers', ({ view }) => view.addresses().every((one) => !one.startsWith('worker-'))),
  says('A worker will ask for it in a moment', ({ view }) =>
    view.addresses().some((one) => one.startsWith('worker-') && view.process(one)!.status === 'up'),
  ),
  says('{who} (?:is|are) down or paused', (told, { who }) =>
    whoIn(who!, told).every((one) => told.view.process(one)!.status !== 'up'),
  ),
  says('{who} can’t get jobs', (told) => told.view.rules().length > 0),
  says(', and there are no others', () => true),

  // What became of a job.
  says('{who} did it, and its result was stored {at}', 'effectApplied'),
  says('{who} failed {job} {at}: {words}[.]', 'workFailed'),
  says('(?:One attempt|{n} attempts) failed before, the last one {at}: {words}[.]', (told, { n = '1', at, words }) => {
    const stored = noted('effectApplied', told)[0]!;
    const failed = noted('workFailed', told).filter(({ id }) => id < stored.id);
    return (
      failed.length === Number(n) && failed.at(-1)!.atMicros === Number(at) && failed.at(-1)!.data.reason === words
    );
  }),
  says('All {n} attempts failed, within {span}', (told, { n, span }) =>
    failuresByJob(told).some((all) => all.length === Number(n) && lasts(span, all.at(-1)!.atMicros - all[0]!.atMicros)),
  ),
  says('The only attempt failed', (told) => failuresByJob(told).some((all) => all.length === 1)),
  says('There is no dead-letter queue, so the job was deleted', (told) =>
    noted('itemDeleted', told).some(({ data }) => data.why === 'givenUp'),
  ),
  says('The file {words} is broken, so every attempt fails', (told, said) =>
    noted('itemCreated', told, said).some(({ data }) => data.poison === true),
  ),
  says('The file of {job} is broken', (told, said) => noted('itemCreated', told, said)[0]!.data.poison === true),
  says('it has failed {times}, and is tried again and again', (told, { times }) =>
    told.jobs.some((id) => noted('workFailed', told, { job: String(id) }).length === count(times)),
  ),
  says('The reason: {words}[.]', 'workFailed'),
  says('{who} gave up after attempt {n}, {at}', (told, said) =>
    noted('workFailed', told, said).some(({ data }) => data.attempt === Number(said.n) && data.decision === 'giveUp'),
  ),
  says('{job} was delivered {times}, and the limit is {n}', (told, { job, times, n }) =>
    noted('itemDeadLettered', told, { job }).some(
      ({ data }) =>
        data.receives === count(times) &&
        noted('itemDelivered', told, { job }).filter((one) => one.data.messageId === data.messageId).length ===
          count(times) &&
        Number(n) <= count(times),
    ),
  ),
  says('{job} went to the dead-letter queue {at}', 'itemDeadLettered'),
  says('It was thrown away {at}, {span} after its submission', 'letterExpired'),

  // How a job got lost.
  says('{who} crashed with {job}, and nobody else knew about it', 'crashed'),
  says('The message with (?:the result of )?{job} to {who} was lost on the way', 'messageDropped'),
  says('{who} failed at {job} [(]{words}[)] after deleting it from the queue', 'workFailed'),
  says('The result store ignored the only result of {job}', 'resultIgnored'),
  says(
    'The queue deleted {job} for {who}, which no longer has it',
    (told, { who, job }) =>
      noted('itemDeleted', told, { who, job }).length > 0 && !inHand(who, told).includes(Number(job)),
  ),
  says('{who} dropped {job}, because the queue did not confirm that it had deleted it', 'deliveryAbandoned'),
  says('The disk of {who} was wiped, and {job} was stored only there', 'diskWiped'),

  // Twice.
  says(
    'So {who} got it (?:again|as well), and both results were stored',
    (told, said) => noted('itemDelivered', told, said).length > 0 && noted('effectApplied', told).length > 1,
  ),
  says('{who} (?:needed {span} for|had not finished) {job}, but the queue hid it for only {length}', (told, said) => {
    const { who, job, span, length } = said;
    const given = noted('itemDelivered', told, { who, job });
    const settled = noted(['workFinished', 'workFailed'], told, { who, job });
    const hidden = noted(['itemDelivered', 'visibilityChanged'], told, { job });
    return (
      (span === undefined || given.some((from) => settled.some((to) => lasts(span, to.atMicros - from.atMicros)))) &&
      noted('visibilityExpired', told, { job }).some((to) =>
        hidden.some((from) => lasts(length, to.atMicros - from.atMicros)),
      )
    );
  }),
  says('{who} had finished with {job}, but the queue did not hear of it in time', (told, { who, job }) => {
    const settled = noted(['workFinished', 'workFailed'], told, { who, job });
    return noted('visibilityExpired', told, { who, job }).some(({ id }) => settled.some((one) => one.id < id));
  }),
  says('{job} did not reach {who} in time', 'visibilityExpired'),
  says('{who}, which had job {n}, ', (told, { who, n }) => noted('itemDelivered', told, { who, job: n }).length > 0),
  says('{who} took {n} jobs at once {at}, and began {job} {span} later', (told, { who, n, at, job, span }) => {
    const given = told.entries.filter((one) => one.kind === 'itemDelivered' && one.atMicros === Number(at));
    return (
      given.filter(({ data }) => data.to === whoIn(who!, told)[0]).length === Number(n) &&
      noted('workStarted', told, { who, job }).some(({ atMicros }) => lasts(span, atMicros - Number(at)))
    );
  }),
  says('{who} gave {job} back to the queue: {words}[.]', 'itemReleased'),
  says('{job} was sent back from the dead-letter queue {at}', 'itemEnqueued'),
  says(
    '{job} was submitted twice: {who} had no answer from the queue in time',
    (told, { job }) => noted('itemEnqueued', told, { job }).length > 1,
  ),
  says(
    'The result of {job} from {who} arrived twice: the network doubled the message',
    (told, { job, who }) => noted('effectApplied', told, { job, who }).length > 1,
  ),
  says(
    '{who} got no answer from the result store, and did {job} again',
    (told, { job, who }) => noted('workStarted', told, { job, who }).length > 1,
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
    (told, { n, m }) =>
      mindOf<PhotoStoreData>('photo-store', told).serving.length === Number(n) &&
      told.view.parameters.dependencyConcurrency === Number(m),
  ),
  says('Now there are none', (told) => lettersIn(told).length === 0),
  says('It keeps {jobs}, until somebody sends (?:it|them) back', (told, { jobs }) =>
    areJobs(jobs, idsOf(lettersIn(told))),
  ),
  says('The last one to come here was {job}: {words}[.]', 'letterArrived'),
];

const general: Vocabulary['general'] = [
  /It keeps jobs that the queue has given up/g,
  /It asks again if no answer comes/g,
  /The age of a dead letter counts from its submission, not from its arrival there/g,
  /so it can never succeed/g,
];

/** How many times a producer submits a job; without the setting, it never gives up. */
const attemptsOf = ({ view }: Told): number => (view.parameters.submitAttempts as number | undefined) ?? Infinity;

const awaitsJob = ({ view, asked }: Told): boolean =>
  asked.some((one) => view.process(one)!.timers.some(({ name }) => name === 'arrival'));

/** Producers and the store of the results, which other worlds have, too. */
export const submission: Vocabulary['readings'] = [
  says('The last one was {job}, from {who}, {at}', (told, said) => {
    const last = told.entries.findLast(({ kind }) => kind === 'effectApplied')!;
    return noted('effectApplied', told, said).includes(last);
  }),
  says('It keeps (?:the result of one job|the results of {n} jobs)', ({ entries }, { n = '1' }) => {
    const stored = entries.filter(({ kind }) => kind === 'effectApplied');
    return new Set(stored.map(numberOfJob)).size === Number(n);
  }),
  says('It has no results yet', ({ entries }) => entries.every(({ kind }) => kind !== 'effectApplied')),
  says('{who} created {job} {at}', 'itemCreated'),
  says('It waits for no answer from {who}', (told) => pendingOf(told.asked, told).length === 0),
  says('No more jobs come', (told) => !awaitsJob(told)),
  says('(?:The next|Its first) job comes in a moment', awaitsJob),
  says('If no answer comes, {who} submits a job again', (told, { who }) =>
    pendingOf(whoIn(who!, told), told).some(({ tries }) => tries < attemptsOf(told)),
  ),
  says('{other} has not confirmed yet that it has {jobs}', (told, { jobs }) =>
    areJobs(jobs, idsOf(pendingOf(told.asked, told))),
  ),
  says('{who} has waited for {span} for {other} to confirm that it has the job', (told, { who, span }) => {
    const created = noted('itemCreated', told, { who });
    return created.some(
      (one) =>
        lasts(span, told.view.nowMicros - one.atMicros) &&
        idsOf(pendingOf(whoIn(who!, told), told)).includes(numberOfJob(one)),
    );
  }),
  says('{who} was full {at}, and refused it', 'itemRefused'),
  says('(?<=refused it[.] ){who} submits it again', (told, { who }) =>
    pendingOf(whoIn(who!, told), told).some(
      ({ item, tries }) => told.jobs.includes(item.id) && tries < attemptsOf(told),
    ),
  ),
  says('{who} did not have the job yet', (told) => noted(['itemEnqueued', 'jobAdded'], told).length === 0),
  says('{who} gave up submitting it {at}: {words}[.]', 'submissionFailed'),
];

export const workQueue: Vocabulary = { readings: [...submission, ...readings], general };
