import { getApp, getCommittedLikes, getDatabase, getQueue } from '#worlds/shared-state/model/queries.ts';
import { getRow } from '#worlds/shared-state/model/sql/tables.ts';
import type { Entry, Kind, View } from '#worlds/shared-state/model/types.ts';
import { faultVerifiers, hadSetting } from './whyFaults.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  matchesDuration,
  type PatternGroups,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences of "Why?" answers in the shared-state world. */

const find = <K extends Kind>(kind: K, context: AnswerContext, groups?: PatternGroups) =>
  findMatchingEntries([kind], context, groups) as readonly Entry<K>[];
const has = (kind: Kind, context: AnswerContext, groups?: PatternGroups) => find(kind, context, groups).length > 0;
const getView = ({ view }: AnswerContext) => view as View;
const toAddress = (name: string | undefined, context: AnswerContext) => parseAddresses(name!, context)[0]!;
const toApp = (name: string | undefined, context: AnswerContext) => getApp(getView(context), toAddress(name, context));

/** The rows that the matching statements returned. A statement that matched none gives undefined. */
const findRows = (kind: string, context: AnswerContext, groups: PatternGroups) =>
  find('statementExecuted', context, groups).flatMap(({ data: { statement, result } }) =>
    statement.kind === kind && result.status === 'ok' ? [result.row] : [],
  );

const findLikeCommits = (context: AnswerContext, groups?: PatternGroups) =>
  find('rowCommitted', context, groups).filter(({ data }) => data.table === 'counters');

const accesses = [
  templateVerifier('{who} (?<verb>read|wrote) {n} likes {at}', (context, groups) =>
    findRows(groups.verb === 'read' ? 'select' : 'update', context, groups).some(
      (row) => row?.likes === Number(groups.n),
    ),
  ),
  templateVerifier('{who} (?<verb>read|marked) {job} as (?<status>[a-z]+) {at}', (context, groups) =>
    findRows(groups.verb === 'read' ? 'select' : 'update', context, groups).some(
      (row) => row?.status === groups.status,
    ),
  ),
  templateVerifier('{who} found no row for {job} {at}', (context, groups) =>
    findRows('select', context, groups).includes(undefined),
  ),
  templateVerifier('{who} inserted a row for {job} {at}', (context, groups) =>
    findRows('insert', context, groups).some(Boolean),
  ),
  templateVerifier('{who} read {n} likes {at}, before {other} committed {m}', (context, { other, at, m }) =>
    findLikeCommits(context, { who: other }).some(
      ({ atMicros, data }) => atMicros >= Number(at) && data.row!.likes === Number(m),
    ),
  ),
  templateVerifier('{who} then overwrote that count with {n}', (context, { who, n }) =>
    findLikeCommits(context, { who }).some(
      ({ data }) => data.row!.likes === Number(n) && Number(n) <= Number(data.before!.likes),
    ),
  ),
  templateVerifier('{who} (?:committed|saved) a write to that row {at}', 'rowCommitted'),
  templateVerifier(
    '{who} both (?<verb>read|found no row for) {job} (?:as new )?before either (?:marked it as taken|inserted one)',
    (context, { who, verb, job }) => {
      const apps = parseAddresses(who!, context);
      const executed = find('statementExecuted', context, { job }).filter(({ data }) => apps.includes(data.by));
      const hasJustRead = (app: string, writeId: number) => {
        const last = executed.findLast(({ id, data }) => id < writeId && data.by === app)?.data;
        if (last?.statement.kind !== 'select' || last.result.status !== 'ok') return false;
        return verb === 'read' ? last.result.row?.status === 'new' : last.result.row === undefined;
      };
      const writes = executed.filter(({ data }) => data.statement.kind === (verb === 'read' ? 'update' : 'insert'));
      return apps.length === 2 && writes.some(({ id }) => apps.every((app) => hasJustRead(app, id)));
    },
  ),
  templateVerifier('Nothing refused the second write, so both did the job', (context) =>
    getView(context).parameters.task === 'claim'
      ? hadSetting('claiming', (value) => value === 'readThenWrite', context)
      : hadSetting('scheduling', (value) => value === 'checkFirst', context),
  ),
  templateVerifier('{who} held the lock on (?:the counter|the row of {job})', (context, { who, job }) =>
    find('statementExecuted', context, { job }).some(
      ({ data: { result } }) => result.status === 'blocked' && result.holder === toAddress(who, context),
    ),
  ),
  templateVerifier(
    'The database rolled back {who}’s (?<why>idle transaction|transaction when a new|transaction when its)',
    (context, groups) =>
      find('sessionClosed', context, groups).some(
        ({ data }) =>
          data.isRolledBack &&
          groups.why ===
            { idleTimeout: 'idle transaction', reconnected: 'transaction when a new', closed: 'transaction when its' }[
              data.reason
            ],
      ),
  ),
  templateVerifier(
    'That removed {job} from the inbox, so its redelivery got through',
    (context, groups) =>
      find('statementExecuted', context, groups).filter(
        ({ data: { statement, result } }) =>
          statement.kind === 'insert' && statement.table === 'inbox' && result.status === 'ok' && result.row,
      ).length > 1,
  ),
  templateVerifier(
    'That unlocked {job}, but can’t undo work outside the transaction',
    (context, groups) => find('workStarted', context, groups).length > 1,
  ),
  templateVerifier('The inbox was still off when the worker first got {job}', (context, groups) =>
    find('parameterChanged', context).some(
      ({ id, data }) => data.name === 'inbox' && data.value && id > find('jobDelivered', context, groups)[0]!.id,
    ),
  ),
  templateVerifier(
    'The idle timeout is {span}, and the work alone takes {length}',
    (context, { span, length }) =>
      hadSetting('idleTimeoutMs', (ms) => matchesDuration(span, Number(ms) * 1_000), context) &&
      hadSetting('processingMs', (ms) => matchesDuration(length, Number(ms) * 1_000), context),
  ),
];

const jobs = [
  templateVerifier('{who} finished {job} {at}', 'effectApplied'),
  templateVerifier('{who} began {job} again {at}', (context, groups) =>
    find('workStarted', context, groups).some(
      ({ id }) => id > find('workStarted', context, { job: groups.job })[0]!.id,
    ),
  ),
  templateVerifier('{job} wasn’t deleted, so it came back after the visibility timeout', (context, groups) =>
    find('jobDelivered', context, groups).some(({ data }) => data.deliveries > 1),
  ),
  templateVerifier(
    'The outbox still had a row for {job}, so {who} queued it again',
    (context, groups) => find('jobQueued', context, groups).length > 1,
  ),
  templateVerifier('so {job} was queued again', (context, groups) => find('jobQueued', context, groups).length > 1),
  templateVerifier(
    '{who} queued {job} (?<how>before it committed|without committing) its row',
    (context, { how, ...groups }) => {
      const [[sent], [commit]] = [find('jobQueued', context, groups), find('rowCommitted', context, groups)];
      return sent && (how === 'without committing' ? commit === undefined : commit && commit.id > sent.id);
    },
  ),
  templateVerifier('{who} found no row, so it dropped {job}', (context, groups) =>
    find('jobSkipped', context, groups).some(({ data }) => data.reason === 'rowMissing'),
  ),
  templateVerifier(
    '{who} lost {job} in the gap between saving the row and sending the job, so the job never reached the queue',
    (context, groups) => has('rowCommitted', context, groups) && !has('jobQueued', context, { job: groups.job }),
  ),
  templateVerifier('The database (?:committed|saved) the row of {job} {at}', 'rowCommitted'),
  templateVerifier('The web app is still down', ({ view }) => view.process('web-app')!.status === 'crashed'),
  templateVerifier('The claim timeout freed {job} {at}', 'claimExpired'),
  templateVerifier('{job} has no (?:committed|saved) row', (context, groups) => !has('rowCommitted', context, groups)),
  templateVerifier('{who} claimed {job} {at}', 'rowCommitted'),
  templateVerifier('{job} was stuck, because the claim had no timeout until [{]{n}[}]', ({ entries }, { n }) =>
    entries.some(({ data, atMicros }) => data.name === 'claimTimeoutMs' && atMicros === Number(n)),
  ),
  templateVerifier(
    '{job} is stuck, because the claim never expires',
    (context) => !has('effectApplied', context) && !has('claimExpired', context),
  ),
  templateVerifier(
    'So the worker dropped the job|The inbox already had|The job’s row was no longer free',
    'jobSkipped',
  ),
  templateVerifier('{who} repeated its transaction', 'programRestarted'),
  templateVerifier('The web app repeated the unconfirmed upload', (context) => {
    const jobIds = find('uploadStarted', context).map(({ data }) => data.itemId);
    return new Set(jobIds).size < jobIds.length;
  }),
  templateVerifier('Nothing else recorded that|The committed likes were on that disk', 'diskWiped'),
  templateVerifier('{who} sent the message “(?<kind>[a-zA-Z]+)” to {other} {at}', (context, groups) =>
    find('messageSent', context, groups).some(({ data }) => data.message.kind === groups.kind),
  ),
];

const getCommittedRow = (table: 'photos' | 'outbox', job: string | undefined, context: AnswerContext) =>
  getRow(getDatabase(getView(context)).committed, table, Number(job));
const getLocks = (who: string | undefined, context: AnswerContext) =>
  getDatabase(getView(context)).locks.filter(({ holder }) => who === undefined || holder === toAddress(who, context));

const present = [
  templateVerifier('{job} is with {who}', (context, { job, who }) =>
    [toApp(who, context)?.data?.variables.itemId, ...getLocks(who, context).map(({ id }) => id)].includes(Number(job)),
  ),
  templateVerifier('{job} is in the queue', (context, { job }) => getQueue(getView(context)).copies.has(Number(job))),
  templateVerifier('{job} is in the outbox', (context, { job }) => getCommittedRow('outbox', job, context)),
  templateVerifier(
    '{job} is free to claim',
    (context, { job }) => getCommittedRow('photos', job, context)?.status === 'new',
  ),
  templateVerifier(
    '{job} is taken until its claim expires',
    (context, { job }) =>
      getCommittedRow('photos', job, context)?.status === 'taken' && getView(context).parameters.claimTimeoutMs > 0,
  ),
  templateVerifier(
    'The {span} claim on {job} expired(?: while app \\d still had the job)?',
    (context, { span, job }) =>
      has('claimExpired', context, { job }) &&
      hadSetting('claimTimeoutMs', (ms) => matchesDuration(span, Number(ms) * 1_000), context),
  ),
  templateVerifier('{job} is not saved yet', (context, { job }) => !getCommittedRow('photos', job, context)),
  templateVerifier('{job} is in a message', ({ view }) => view.inFlight().length > 0),
  templateVerifier('{who} still holds a row lock', (context, { who }) => getLocks(who, context).length > 0),
  templateVerifier(
    'no idle timeout will release it',
    (context) => getView(context).parameters.byHand || hadSetting('idleTimeoutMs', (ms) => ms === 0, context),
  ),
  templateVerifier(
    '{who} waits for an answer from {other}',
    (context, { who, other }) => toApp(who, context)?.data?.pending?.to === toAddress(other, context),
  ),
  templateVerifier('{who} waits for a row lock that {other} holds', (context, { who, other }) =>
    getDatabase(getView(context)).waiters.some(
      ({ connection, holder }) => connection === toAddress(who, context) && holder === toAddress(other, context),
    ),
  ),
  templateVerifier('{who} has nothing to do', (context, { who }) => toApp(who, context)?.state === 'idle'),
  templateVerifier(
    '{who} runs its next line (?<when>when|in)',
    (context, { who, when }) =>
      toApp(who, context)?.state === 'ready' && getView(context).parameters.byHand === (when === 'when'),
  ),
  templateVerifier('The committed count is {n}', (context, { n }) => getCommittedLikes(getView(context)) === Number(n)),
  templateVerifier('It has {n} locked row', (context, { n }) => getLocks(undefined, context).length === Number(n)),
  templateVerifier('It holds {n} job', (context, { n }) => getQueue(getView(context)).copies.size === Number(n)),
];

const hasDropped = (context: AnswerContext, count: string | undefined, isHeld: boolean) =>
  find('failedOver', context).some(
    ({ data }) => data.dropped.filter((commit) => commit.isHeld === isHeld).length === Number(count),
  );

const replicas = [
  templateVerifier('The worker read a replica that didn’t have the row of {job} yet', (context, groups) =>
    find('replicaRead', context, groups).some(({ data }) => data.outcome === 'stale'),
  ),
  templateVerifier('The replica was behind the session token of {job}', (context, groups) =>
    find('replicaRead', context, groups).some(({ data }) => data.outcome === 'retried'),
  ),
  templateVerifier('A write reaches the replica after {span}', (context, { span }) =>
    matchesDuration(span, getView(context).parameters.replicaLagMs * 1_000),
  ),
  templateVerifier('The primary failed {at}', 'failedOver'),
  templateVerifier(
    'nothing answers until the replica has taken over',
    ({ view }) => view.process('database')?.state === 'failingOver',
  ),
  templateVerifier('The primary confirmed {n} like', (context, { n }) => hasDropped(context, n, false)),
  templateVerifier('The replica lacked {n} commit', (context, { n }) => hasDropped(context, n, true)),
  templateVerifier('The replica had all of', (context) =>
    find('failedOver', context).some(({ data }) => data.dropped.length === 0),
  ),
];

const reruns = [
  templateVerifier('{who} had committed the like, but got no reply', (context, { who }) =>
    find('statementExecuted', context, { who }).some(
      ({ atMicros, data: { seq } }) =>
        has('rowCommitted', context, { who, at: String(atMicros) }) &&
        find('messageDelivered', context, { who }).every(
          ({ data: { message } }) => message.kind !== 'result' || message.seq !== seq,
        ),
    ),
  ),
  templateVerifier(
    '{who} (?<how>committed it again|changed the row first)',
    (context, { who, how }) => findLikeCommits(context, { who }).length > (how === 'committed it again' ? 1 : 0),
  ),
  templateVerifier('{who} found the like’s key {at}', 'jobSkipped'),
  templateVerifier('(?:The count was outdated, )?so {who}’s attempt was aborted', (context, groups) =>
    find('statementExecuted', context, groups).some(
      ({ data: { statement, result } }) =>
        statement.kind === 'update' && (result.status === 'error' || (result.status === 'ok' && !result.row)),
    ),
  ),
  templateVerifier(
    '{who} (?<again>started over and )?sent the email (?:{at}|before its commit|again)',
    (context, { again, ...groups }) =>
      findMatchingEntries(['effectApplied', 'duplicateRecognised'], context, groups).length > (again ? 1 : 0),
  ),
  templateVerifier('{who} began the email {at}, and it has not arrived', (context, groups) =>
    find('workStarted', context, groups).some(
      ({ data }) => !has('effectApplied', context, { job: String(data.itemId) }),
    ),
  ),
  templateVerifier('{who} had not used the counter yet', (context, groups) => has('likeStarted', context, groups)),
  templateVerifier('{who} sent “[^”]+” to {other} {at}', 'messageSent'),
  templateVerifier('{who} is starting up', (context, { who }) => toApp(who, context)?.timers.length),
  templateVerifier('{who} exited with code 0 {at}', 'exited'),
  templateVerifier(
    'The restart policy (?<policy>Always|OnFailure)',
    (context, { policy }) => getView(context).parameters.restartPolicy.toLowerCase() === policy!.toLowerCase(),
  ),
  templateVerifier(
    '{job} is due at the next start|Each app does the job when it starts',
    (context) => getView(context).parameters.restartPolicy !== 'none',
  ),
];

const general = [
  /So the primary answered instead|Every write goes to the primary first/g,
  /After an abort, the client library|It keeps the emails|No abort can take one back/g,
  /It is separate from the database/g,
  /That rolled back every open transaction/g,
  /FOR UPDATE waits for the first matching row|A row stays locked until|Other apps see a transaction’s writes only/g,
  /It is outside every transaction|It keeps the results|It submits each upload/g,
  /In repeatable read, a transaction can’t|A unique key admits only one row|The row did not match/g,
];

export const sharedState: Vocabulary = {
  readings: [...faultVerifiers, ...accesses, ...jobs, ...present, ...replicas, ...reruns],
  general,
};
