import type { Address } from '../../src/simulation/kernel/types.ts';
import type { Coordinator, JobBoard, LockService, Storage } from '../../src/worlds/leader-election/protocol/index.ts';
import { submission } from './whyInWorkQueue.ts';
import { lasts, mindOf, noted, says, type Told, type Vocabulary, whoIn } from './whyWords.ts';

/* What the answers in a leader election claim. */

const leads = (who: Address, told: Told): boolean =>
  told.view.process(who)!.status === 'up' && mindOf<Coordinator>(who, told).isLeading;
const setting = (name: string, { view }: Told): number => (view.parameters[name] as number) * 1_000;
/** One of these settings is this long, or a part of it is. */
const isSet = (span: string | undefined, names: readonly string[], told: Told): boolean =>
  names.some((name) => lasts(span, setting(name, told)));
/** Something of one kind happened so long after something of another. */
const isBetween = (span: string | undefined, from: readonly string[], to: readonly string[], told: Told): boolean => {
  const ends = told.entries.filter(({ kind }) => to.includes(kind));
  return told.entries.some(
    ({ kind, atMicros }) => from.includes(kind) && ends.some((end) => lasts(span, end.atMicros - atMicros)),
  );
};
const heard = (to: string | undefined, from: string | undefined, told: Told) =>
  noted('messageDelivered', { ...told, jobs: [] }, { who: to, other: from });
const token = (who: string | undefined, number: string | undefined, told: Told): boolean =>
  noted(['leadershipBegan', 'leaseGranted'], told, { who }).some(({ data }) => data.token === Number(number));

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
  says('{who} is still busy with {job}', (told, { who, job }) => noted('workStarted', told, { who, job }).length > 0),
  says('It is on its way to {who}', (told) => noted('writeAccepted', told).length > 0),
  says('{job} is on the job board', (told, { job }) => mindOf<JobBoard>('broker', told).waiting.includes(Number(job))),
  says('Only the job board has it, so nobody can assign it', (told) =>
    mindOf<JobBoard>('broker', told).waiting.some((id) => told.jobs.includes(id)),
  ),
  says('So {who}, which leads, can’t assign {job}', (told, { who }) =>
    whoIn(who!, told).every((one) => leads(one, told)),
  ),
  says(
    'So {who} gets no jobs',
    ({ view }) => view.rules().length > 0 || view.addresses().some((one) => view.process(one)!.status !== 'up'),
  ),
  says(
    '{who} waits until the leader assigns it a job',
    (told, { who }) =>
      noted(['workStarted', 'workSucceeded'], { ...told, jobs: [] }, { who }).at(-1)?.kind !== 'workStarted',
  ),
  // Storage has accepted a job a moment before the board hears of it.
  says('Now there are none', (told) =>
    mindOf<JobBoard>('broker', told).waiting.every((id) =>
      told.entries.some(({ kind, data }) => kind === 'writeAccepted' && data.jobId === id),
    ),
  ),
  says(
    'Nobody led for {span} while {job} waited on the job board',
    (told, { span, job }) =>
      isBetween(span, [...ENDS, 'jobAdded', 'started'], [...STARTS, 'writeAccepted'], told) &&
      noted('jobAdded', told, { job }).length > 0,
  ),
  says('{who} both assigned {job}', (told, { who, job }) =>
    whoIn(who!, told).every((one) => noted('writeAccepted', told, { job }).some(({ data }) => data.from === one)),
  ),
  says(
    '{who} stored its result again, because no confirmation came',
    (told) => noted('effectApplied', told).length > 1,
  ),
  says('{who} crashed, and nothing else had {job}', (told, { who }) => noted('crashed', told, { who }).length > 0),

  // Who leads.
  says('{who} has led {at}, with token {n}, and assigns the jobs', (told, said) =>
    noted('leadershipBegan', told, said).some(({ data }) => data.token === Number(said.n)),
  ),
  says('{who} leads[.]', (told, { who }) => whoIn(who!, told).every((one) => leads(one, told))),
  says('Nobody leads, so nobody assigns jobs', (told) =>
    told.view.addresses().every((one) => !one.startsWith('coordinator-') || !leads(one, told)),
  ),
  says(
    '{who} holds the (?:lease|lock), and last renewed (?:it|its session) (?:{at}|{span} ago)',
    (told, { who, at, span }) => {
      const [holder] = whoIn(who!, told);
      const renewed = noted(['leaseGranted', 'leaseRenewed'], told, { who, at }).at(-1)!;
      return (
        mindOf<LockService>('lock-service', told).grant?.holder === holder &&
        (span === undefined || lasts(span, told.view.nowMicros - renewed.atMicros))
      );
    },
  ),
  says('{who} has the lowest number, and last renewed its session {at}', ['leaseGranted', 'leaseRenewed']),
  says(
    '{who} has number {n}[.] The lowest number leads: that of {other}',
    (told, { who, n }) => mindOf<Coordinator>(whoIn(who!, told)[0], told).node === Number(n),
  ),
  says('The (?:lease|lock) is free[.] {who} asks for it, and leads if it is the first', (told, { who }) => {
    const { grant } = mindOf<LockService>('lock-service', told);
    return grant === undefined || grant.holder === whoIn(who!, told)[0] || grant.expiryMicros <= told.view.nowMicros;
  }),
  says('{who} last heard from the leader, {other}, {span} ago', (told, { who, other, span }) =>
    heard(who, other, told).some(({ atMicros }) => lasts(span, told.view.nowMicros - atMicros)),
  ),
  says('{who} has not heard from a leader yet', (told, { who }) =>
    heard(who, undefined, told).every(
      ({ data }) => data.from === whoIn(who!, told)[0] || (data.message as { kind: string }).kind !== 'heartbeat',
    ),
  ),
  says('Without the lock service, {who} can’t lead', (told, { who }) =>
    whoIn(who!, told).every((one) => !leads(one, told)),
  ),

  // As the lock service sees it: the last leader may not have noticed yet.
  says(
    'Nobody leads now',
    ({ entries }) => !/Granted|Renewed/.test(entries.findLast(({ kind }) => /^lease/.test(kind))?.kind ?? ''),
  ),
  says('There is no other coordinator', ({ view }) => view.parameters.coordinators === 1),
  says('It asked those with higher numbers {at}', 'stateEntered'),

  // How long things take, by the settings.
  says('It tells the others that it is there, every (?:second|{span})', (told, { span = '1 second' }) =>
    isSet(span, ['heartbeatIntervalMs'], told),
  ),
  says('It renews its (?:lease|session) every (?:second|{span})', (told, { span = '1 second' }) =>
    Object.values(told.view.parameters).some(
      (one) => typeof one === 'number' && [1, 2, 3].some((part) => lasts(span, (one * 1_000) / part)),
    ),
  ),
  says('It looks at its list every (?:second|{span})', (told, { span = '1 second' }) =>
    isSet(span, ['assignIntervalMs'], told),
  ),
  says(
    'If it gets no answer for {span}(?: by its own clock)?, it steps down',
    (told, { span }) =>
      isSet(span, ['renewDeadlineMs', 'sessionTimeoutMs'], told) ||
      lasts(span, (setting('sessionTimeoutMs', told) * 2) / 3),
  ),
  says('If {who} sees no renewal for {span}, it asks for the lease itself', (told, { span }) =>
    isSet(span, ['leaseDurationMs'], told),
  ),
  says(
    'If no renewal comes for {span}, the lock service ends its session',
    (told, { span }) =>
      isSet(span, ['sessionTimeoutMs', 'leaseDurationMs'], told) || lasts(span, 2 * setting('sessionTimeoutMs', told)),
  ),
  says(
    'If no heartbeat comes for {span}, (?:it holds an election|it takes over|one of the standbys takes over)',
    (told, { span }) => isSet(span, ['failureTimeoutMs'], told),
  ),

  // How one stopped leading, and another one began.
  says('{who} couldn’t renew its (?:lease|session), and stepped down {at}', 'leadershipEnded'),
  says(
    'The others can’t see that: only when its (?:lease|session) had run out, {span} later, could (?:one of them|{who}) take over',
    (told, { span }) => isBetween(span, ENDS, ['leaseExpired'], told),
  ),
  says(
    'Its session ran out {span} later, and then the lock delay (?:keeps|kept) the lock closed for {length}',
    (told, { span, length }) =>
      isBetween(span, ENDS, ['leaseExpired'], told) &&
      told.entries.some(({ kind, data }) => kind === 'lockDelayBegan' && lasts(length, (data.forMs as number) * 1_000)),
  ),
  says(
    'The others can’t see that: {who} (?:held an election|took over) after {span} without a heartbeat',
    'leaderSuspected',
  ),
  says('The lock service chose {who} {at}, but (?:it had crashed|it was paused|couldn’t reach it)', 'leaseGranted'),
  says('The lock service tells it when {who} is gone', (told, { who }) => whoIn(who!, told).length === 1),
  says('Meanwhile {who} took the lead {at}(?:, with token {n})?', (told, said) =>
    noted('leadershipBegan', told, said).some(({ data }) => said.n === undefined || data.token === Number(said.n)),
  ),
  says('Meanwhile the lock service gave the lease to {who} {at}', 'leaseGranted'),
  says('{who} took the lead {at}', 'leadershipBegan'),
  says('Nobody had taken over yet, and it led again {at}', STARTS),
  says(
    '{who} was up, but {other} heard nothing from it for {span}(?:, and took over)?',
    (told, { who, other }) => noted('leaderSuspected', told, { who, other }).length > 0,
  ),
  says(
    '{who} has a higher number than {other}, so it took over {at}',
    (told, { who, at }) => noted('leadershipBegan', told, { who, at }).length > 0,
  ),
  says(
    '(?:The lock is free, but {at} nobody may take it: the lock delay runs|The session of the last leader ran out at \\{\\d+\\})',
    (told) => told.entries.some(({ kind }) => kind === 'lockDelayBegan'),
  ),
  says('(?:It lasts|Since then nobody gets the lock, for) {span}, so that late writes can finish', (told, { span }) =>
    isSet(span, ['lockDelayMs'], told),
  ),
  says(
    '{who} assigned {job} twice, because it had no answer to its first write',
    (told, { who, job }) => noted('writeAccepted', told, { who, job }).length > 1,
  ),
  says('It accepts only writes under the latest grant', ({ view }) => view.parameters.storageComparesRevision === true),
  says(
    '{who} didn’t know that, and went on leading',
    (told, { who }) => noted('leadershipBegan', told, { who }).length > 0,
  ),
  says('{who} didn’t know that {other} led', (told, { who, other }) =>
    [who, other].every((one) => noted('leadershipBegan', told, { who: one }).length > 0),
  ),
  says(
    'When {who} continued, it still thought that it led',
    (told, { who }) => noted('resumed', told, { who }).length > 0,
  ),
  says(
    '{who} still acts as leader with token {n}, but the lock service has granted the lease to {other} with token {m}',
    (told, { who, n, other, m }) => token(who, n, told) && token(other, m, told),
  ),
  says('By the clock of {who}, the old lease had run out', (told) =>
    told.entries.some(({ kind }) => kind === 'leaseExpired'),
  ),
  says('{who} continues as if nothing had happened [(]{at}[)]', 'resumed'),

  says(
    'But its renewals still arrive: the lock service keeps the lease for it, and nobody else can lead',
    'leaseRenewed',
  ),
  says(
    '{at} on, {who} couldn’t renew its lease(?:, but it didn’t step down at the deadline)?',
    (told, { at }) =>
      noted(['partitioned', 'linkCut', 'crashed', 'paused', 'messageDropped'], { ...told, jobs: [] }, { at }).length >
      0,
  ),
  says('By its own clock, at {n}% speed, it was still valid', ({ entries }, { n }) =>
    entries.some(({ kind, data }) => kind === 'skewed' && Math.round((data.ratePpm as number) / 10_000) === Number(n)),
  ),
  says(
    '{job} was still on the list of {who}, which didn’t know that it was assigned',
    (told, { job, who }) => noted('writeAccepted', told, { job, who }).length > 0,
  ),
  says(
    'Nobody led for {n} s, although a coordinator was up and no fault kept it from leading',
    ({ view }, { n }) => view.nowMicros >= Number(n) * 1_000_000,
  ),
  says('{who} and the storage cannot reach each other [(]{at}[)]', ['partitioned', 'linkCut']),

  // Storage.
  says(
    'It has seen token {n}, and refuses every write with a lower one',
    (told, { n }) => mindOf<Storage>('storage', told).highestToken === Number(n),
  ),
  says(
    'It compares no tokens, so it accepts the writes of every coordinator',
    ({ view }) => view.parameters.storageChecksTokens !== true,
  ),
  says('It waits for the first write of a leader', (told) => mindOf<Storage>('storage', told).written === 0),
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
