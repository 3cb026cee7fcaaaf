import type { Address } from '../../src/simulation/kernel/types.ts';
import type { Coordinator, JobBoard, LockService, Storage } from '../../src/worlds/leader-election/protocol/index.ts';
import { submission } from './whyInWorkQueue.ts';
import { lasts, mindOf, noted, says, type Told, type Vocabulary, whoIn } from './whyWords.ts';

/* Verifiers for the sentences of "Why?" answers in the leader election world. */

const leads = (who: Address, context: Told): boolean =>
  context.view.process(who)!.status === 'up' && mindOf<Coordinator>(who, context).isLeading;
const setting = (name: string, { view }: Told): number => (view.parameters[name] as number) * 1_000;
/** Whether a stated duration equals one of these parameters. */
const matchesParameter = (span: string | undefined, names: readonly string[], context: Told): boolean =>
  names.some((name) => lasts(span, setting(name, context)));
/** Whether a stated duration separates an entry of the kinds `from` and one of the kinds `to`. */
const isBetween = (
  span: string | undefined,
  from: readonly string[],
  to: readonly string[],
  context: Told,
): boolean => {
  const ends = context.entries.filter(({ kind }) => to.includes(kind));
  return context.entries.some(
    ({ kind, atMicros }) => from.includes(kind) && ends.some((end) => lasts(span, end.atMicros - atMicros)),
  );
};
const getDeliveries = (to: string | undefined, from: string | undefined, context: Told) =>
  noted('messageDelivered', { ...context, jobs: [] }, { who: to, other: from });
const token = (who: string | undefined, number: string | undefined, context: Told): boolean =>
  noted(['leadershipBegan', 'leaseGranted'], context, { who }).some(({ data }) => data.token === Number(number));

const STARTS = ['leadershipBegan', 'resumed', 'started', 'restarted'];
const ENDS = ['leadershipEnded', 'crashed', 'paused'];

const readings: Vocabulary['readings'] = [
  ...submission,
  // Jobs.
  says('{who} assigned {job} to {other} {at}', 'writeAccepted'),
  says('{who} assigned {job} to it', 'writeAccepted'),
  says('{who} had sent it {at}', 'messageSent'),
  says('it arrived only {at}', ['writeAccepted', 'writeRefused']),
  says('It (?:accepted|refused) {job} from {who} {at}', ['writeAccepted', 'writeRefused']),
  says('{who} finished it, and its result was stored {at}', 'effectApplied'),
  says('{who} (?:began to work on it|was done with it) {at}', ['workStarted', 'workSucceeded']),
  says(
    '{who} is still busy with {job}',
    (context, { who, job }) => noted('workStarted', context, { who, job }).length > 0,
  ),
  says('It is on its way to {who}', (context) => noted('writeAccepted', context).length > 0),
  says('{job} is on the job board', (context, { job }) =>
    mindOf<JobBoard>('broker', context).waiting.includes(Number(job)),
  ),
  says('Only the job board has it, so nobody can assign it', (context) =>
    mindOf<JobBoard>('broker', context).waiting.some((id) => context.jobs.includes(id)),
  ),
  says('So {who}, which leads, can’t assign {job}', (context, { who }) =>
    whoIn(who!, context).every((one) => leads(one, context)),
  ),
  says(
    'So {who} gets no jobs',
    ({ view }) => view.rules().length > 0 || view.addresses().some((one) => view.process(one)!.status !== 'up'),
  ),
  says(
    '{who} waits until the leader assigns it a job',
    (context, { who }) =>
      noted(['workStarted', 'workSucceeded'], { ...context, jobs: [] }, { who }).at(-1)?.kind !== 'workStarted',
  ),
  // Storage accepts a job shortly before the job board learns of it.
  says('Now there are none', (context) =>
    mindOf<JobBoard>('broker', context).waiting.every((id) =>
      context.entries.some(({ kind, data }) => kind === 'writeAccepted' && data.jobId === id),
    ),
  ),
  says(
    'Nobody led for {span} while {job} waited on the job board',
    (context, { span, job }) =>
      isBetween(span, [...ENDS, 'jobAdded', 'started'], [...STARTS, 'writeAccepted'], context) &&
      noted('jobAdded', context, { job }).length > 0,
  ),
  says('{who} both assigned {job}', (context, { who, job }) =>
    whoIn(who!, context).every((one) => noted('writeAccepted', context, { job }).some(({ data }) => data.from === one)),
  ),
  says(
    '{who} stored its result again, because no confirmation came',
    (context) => noted('effectApplied', context).length > 1,
  ),
  says(
    '{who} crashed, and nothing else had {job}',
    (context, { who }) => noted('crashed', context, { who }).length > 0,
  ),

  // The current leader.
  says('{who} has led {at}, with token {n}, and assigns the jobs', (context, groups) =>
    noted('leadershipBegan', context, groups).some(({ data }) => data.token === Number(groups.n)),
  ),
  says('{who} leads[.]', (context, { who }) => whoIn(who!, context).every((one) => leads(one, context))),
  says('Nobody leads, so nobody assigns jobs', (context) =>
    context.view.addresses().every((one) => !one.startsWith('coordinator-') || !leads(one, context)),
  ),
  says(
    '{who} holds the (?:lease|lock), and last renewed (?:it|its session) (?:{at}|{span} ago)',
    (context, { who, at, span }) => {
      const [holder] = whoIn(who!, context);
      const renewed = noted(['leaseGranted', 'leaseRenewed'], context, { who, at }).at(-1)!;
      return (
        mindOf<LockService>('lock-service', context).grant?.holder === holder &&
        (span === undefined || lasts(span, context.view.nowMicros - renewed.atMicros))
      );
    },
  ),
  says('{who} has the lowest number, and last renewed its session {at}', ['leaseGranted', 'leaseRenewed']),
  says(
    '{who} has number {n}[.] The lowest number leads: that of {other}',
    (context, { who, n }) => mindOf<Coordinator>(whoIn(who!, context)[0], context).node === Number(n),
  ),
  says('The (?:lease|lock) is free[.] {who} asks for it, and leads if it is the first', (context, { who }) => {
    const { grant } = mindOf<LockService>('lock-service', context);
    return (
      grant === undefined || grant.holder === whoIn(who!, context)[0] || grant.expiryMicros <= context.view.nowMicros
    );
  }),
  says('{who} last heard from the leader, {other}, {span} ago', (context, { who, other, span }) =>
    getDeliveries(who, other, context).some(({ atMicros }) => lasts(span, context.view.nowMicros - atMicros)),
  ),
  says('{who} has not heard from a leader yet', (context, { who }) =>
    getDeliveries(who, undefined, context).every(
      ({ data }) => data.from === whoIn(who!, context)[0] || (data.message as { kind: string }).kind !== 'heartbeat',
    ),
  ),
  says('Without the lock service, {who} can’t lead', (context, { who }) =>
    whoIn(who!, context).every((one) => !leads(one, context)),
  ),

  // From the lock service's point of view: the last leader may not have noticed yet.
  says(
    'Nobody leads now',
    ({ entries }) => !/Granted|Renewed/.test(entries.findLast(({ kind }) => /^lease/.test(kind))?.kind ?? ''),
  ),
  says('There is no other coordinator', ({ view }) => view.parameters.coordinators === 1),
  says('It asked those with higher numbers {at}', 'stateEntered'),

  // Durations from the parameters.
  says('It tells the others that it is there, every (?:second|{span})', (context, { span = '1 second' }) =>
    matchesParameter(span, ['heartbeatIntervalMs'], context),
  ),
  says('It renews its (?:lease|session) every (?:second|{span})', (context, { span = '1 second' }) =>
    Object.values(context.view.parameters).some(
      (one) => typeof one === 'number' && [1, 2, 3].some((part) => lasts(span, (one * 1_000) / part)),
    ),
  ),
  says('It looks at its list every (?:second|{span})', (context, { span = '1 second' }) =>
    matchesParameter(span, ['assignIntervalMs'], context),
  ),
  says(
    'If it gets no answer for {span}(?: by its own clock)?, it steps down',
    (context, { span }) =>
      matchesParameter(span, ['renewDeadlineMs', 'sessionTimeoutMs'], context) ||
      lasts(span, (setting('sessionTimeoutMs', context) * 2) / 3),
  ),
  says('If {who} sees no renewal for {span}, it asks for the lease itself', (context, { span }) =>
    matchesParameter(span, ['leaseDurationMs'], context),
  ),
  says(
    'If no renewal comes for {span}, the lock service ends its session',
    (context, { span }) =>
      matchesParameter(span, ['sessionTimeoutMs', 'leaseDurationMs'], context) ||
      lasts(span, 2 * setting('sessionTimeoutMs', context)),
  ),
  says(
    'If no heartbeat comes for {span}, (?:it holds an election|it takes over|one of the standbys takes over)',
    (context, { span }) => matchesParameter(span, ['failureTimeoutMs'], context),
  ),

  // Leader changes.
  says('{who} couldn’t renew its (?:lease|session), and stepped down {at}', 'leadershipEnded'),
  says(
    'The others can’t see that: only when its (?:lease|session) had run out, {span} later, could (?:one of them|{who}) take over',
    (context, { span }) => isBetween(span, ENDS, ['leaseExpired'], context),
  ),
  says(
    'Its session ran out {span} later, and then the lock delay (?:keeps|kept) the lock closed for {length}',
    (context, { span, length }) =>
      isBetween(span, ENDS, ['leaseExpired'], context) &&
      context.entries.some(
        ({ kind, data }) => kind === 'lockDelayBegan' && lasts(length, (data.forMs as number) * 1_000),
      ),
  ),
  says(
    'The others can’t see that: {who} (?:held an election|took over) after {span} without a heartbeat',
    'leaderSuspected',
  ),
  says('The lock service chose {who} {at}, but (?:it had crashed|it was paused|couldn’t reach it)', 'leaseGranted'),
  says('The lock service tells it when {who} is gone', (context, { who }) => whoIn(who!, context).length === 1),
  says('Meanwhile {who} took the lead {at}(?:, with token {n})?', (context, groups) =>
    noted('leadershipBegan', context, groups).some(
      ({ data }) => groups.n === undefined || data.token === Number(groups.n),
    ),
  ),
  says('Meanwhile the lock service gave the lease to {who} {at}', 'leaseGranted'),
  says('{who} took the lead {at}', 'leadershipBegan'),
  says('Nobody had taken over yet, and it led again {at}', STARTS),
  says(
    '{who} was up, but {other} heard nothing from it for {span}(?:, and took over)?',
    (context, { who, other }) => noted('leaderSuspected', context, { who, other }).length > 0,
  ),
  says(
    '{who} has a higher number than {other}, so it took over {at}',
    (context, { who, at }) => noted('leadershipBegan', context, { who, at }).length > 0,
  ),
  says(
    '(?:The lock is free, but {at} nobody may take it: the lock delay runs|The session of the last leader ran out at \\{\\d+\\})',
    (context) => context.entries.some(({ kind }) => kind === 'lockDelayBegan'),
  ),
  says(
    '(?:It lasts|Since then nobody gets the lock, for) {span}, so that late writes can finish',
    (context, { span }) => matchesParameter(span, ['lockDelayMs'], context),
  ),
  says(
    '{who} assigned {job} twice, because it had no answer to its first write',
    (context, { who, job }) => noted('writeAccepted', context, { who, job }).length > 1,
  ),
  says('It accepts only writes under the latest grant', ({ view }) => view.parameters.storageComparesRevision === true),
  says(
    '{who} didn’t know that, and went on leading',
    (context, { who }) => noted('leadershipBegan', context, { who }).length > 0,
  ),
  says('{who} didn’t know that {other} led', (context, { who, other }) =>
    [who, other].every((one) => noted('leadershipBegan', context, { who: one }).length > 0),
  ),
  says(
    'When {who} continued, it still thought that it led',
    (context, { who }) => noted('resumed', context, { who }).length > 0,
  ),
  says(
    '{who} still acts as leader with token {n}, but the lock service has granted the lease to {other} with token {m}',
    (context, { who, n, other, m }) => token(who, n, context) && token(other, m, context),
  ),
  says('By the clock of {who}, the old lease had run out', (context) =>
    context.entries.some(({ kind }) => kind === 'leaseExpired'),
  ),
  says('{who} continues as if nothing had happened [(]{at}[)]', 'resumed'),

  says(
    'But its renewals still arrive: the lock service keeps the lease for it, and nobody else can lead',
    'leaseRenewed',
  ),
  says(
    '{at} on, {who} couldn’t renew its lease(?:, but it didn’t step down at the deadline)?',
    (context, { at }) =>
      noted(['partitioned', 'linkCut', 'crashed', 'paused', 'messageDropped'], { ...context, jobs: [] }, { at })
        .length > 0,
  ),
  says('By its own clock, at {n}% speed, it was still valid', ({ entries }, { n }) =>
    entries.some(({ kind, data }) => kind === 'skewed' && Math.round((data.ratePpm as number) / 10_000) === Number(n)),
  ),
  says(
    '{job} was still on the list of {who}, which didn’t know that it was assigned',
    (context, { job, who }) => noted('writeAccepted', context, { job, who }).length > 0,
  ),
  says(
    'Nobody led for {n} s, although a coordinator was up and no fault kept it from leading',
    ({ view }, { n }) => view.nowMicros >= Number(n) * 1_000_000,
  ),
  says('{who} and the storage cannot reach each other [(]{at}[)]', ['partitioned', 'linkCut']),

  // Storage.
  says(
    'It has seen token {n}, and refuses every write with a lower one',
    (context, { n }) => mindOf<Storage>('storage', context).highestToken === Number(n),
  ),
  says(
    'It compares no tokens, so it accepts the writes of every coordinator',
    ({ view }) => view.parameters.storageChecksTokens !== true,
  ),
  says('It waits for the first write of a leader', (context) => mindOf<Storage>('storage', context).written === 0),
  says('Storage accepted a write with the old token {n}', ({ entries }, { n }) =>
    entries.some(({ kind, data }) => kind === 'writeAccepted' && data.token === Number(n)),
  ),
  says('Storage had restarted, and forgotten it', ({ entries }) =>
    entries.some(({ kind, address }) => kind === 'restarted' && address === 'storage'),
  ),
];

const general: Vocabulary['general'] = [
  /The leader assigns it when it next looks at its list/g,
  /It keeps jobs until they are assigned/g,
  /As long as it renews it in time, nobody else can lead/g,
  /The others can’t see that: they wait (?:until its (?:lease|session) has run out|for its next heartbeat)/g,
  /, and assigns what is there/g,
  /It still tries to renew it, and leads again if nobody else has it yet/g,
  /The lock service tells it when the one just before it is gone/g,
  /It doesn’t step down, even if no answer comes/g,
  /Without the lock service, nobody can be elected/g,
  /If none of them answers, it leads/g,
  /The first coordinator that asks will/g,
];

export const leaderElection: Vocabulary = { readings, general };
