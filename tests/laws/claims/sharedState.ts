import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Database } from '#worlds/shared-state/model/sql/execute.ts';
import type { Columns } from '#worlds/shared-state/model/sql/statement.ts';
import {
  type CaptionVerifier,
  DURATION,
  hasJobEntry,
  isAbout,
  parseNumbers,
  parseProcess,
  parseProcesses,
  verifier,
} from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';
import { cloudVerifiers } from './sharedStateCloud.ts';
import { getStoredRows } from './verdicts/sharedState.ts';

/** An entry, flattened with its statement and its result. */
type Fact = Readonly<
  { id: number; by: string; itemId?: number } & Partial<
    Record<'kind' | 'table' | 'lock' | 'status' | 'holder', string> &
      Record<'row' | 'before' | 'where' | 'set', Columns>
  >
>;

const flatten = ({ id, data }: TraceEntry) =>
  ({ id, ...data, ...(data.statement as object), ...(data.result as object) }) as Fact;
const getFacts = (truth: GroundTruth, kind: string, who?: string): Fact[] =>
  truth.findEntries(kind, who === undefined ? {} : { by: parseProcess(who) }).map(flatten);
const getStatements = (truth: GroundTruth, who?: string) => getFacts(truth, 'statementExecuted', who);
const getCommits = (truth: GroundTruth, who?: string) =>
  getFacts(truth, 'rowCommitted', who).filter(({ table }) => table === 'counters');
const ofJob = (truth: GroundTruth, kind: string, job: string) => truth.findEntries(kind, { itemId: Number(job) });
const getDatabase = (truth: GroundTruth): Database | undefined => truth.memoryOrDisk('database')?.database;
const getRise = ({ row, before }: Fact): number => Number(row?.likes) - Number(before?.likes);

/** The present tense claims an app's latest statement, and the past tense any. `others` came earlier, from other apps. */
const ran = (
  present: string,
  past: string,
  rest: string,
  check: (fact: Fact, groups: string[], others: Fact[]) => boolean,
) =>
  verifier(String.raw`@ (${present}|${past}) ${rest}\.`, (truth, who, verb, ...groups) => {
    const own = getStatements(truth, who);
    if (verb === present && !truth.isUp(parseProcess(who))) return false;
    const all = getStatements(truth);
    return (
      own.slice(verb === present ? -1 : 0).findLast((fact) =>
        check(
          fact,
          groups,
          all.filter(({ id, by }) => id < fact.id && by !== fact.by),
        ),
      ) !== undefined
    );
  });

const is = (fact: Fact, kind: string, job: string | undefined, hasRow = true): boolean =>
  fact.kind === kind &&
  fact.status === 'ok' &&
  String(fact.itemId) === String(job) &&
  (fact.row !== undefined) === hasRow;

/** With “too” or “either”, another app has done the same before. */
const touches =
  (kind: string, hasRow = true) =>
  (fact: Fact, [job, too]: string[], others: Fact[]) =>
    is(fact, kind, job, hasRow) && (!too || others.some((other) => is(other, kind, job, hasRow)));

const readsLikes = ({ kind, row }: Fact, likes?: string) => kind === 'select' && row?.likes === Number(likes);

const areWaiting = (truth: GroundTruth, who: string, holder: string) =>
  parseProcesses(who).every(
    (app) =>
      truth.isUp(app) &&
      getDatabase(truth)?.waiters.some((one) => one.connection === app && one.holder === parseProcess(holder)),
  );

function isSentBeforeCommit(truth: GroundTruth, job: string): boolean {
  return ofJob(truth, 'jobQueued', job)[0]!.id < (ofJob(truth, 'rowCommitted', job)[0]?.id ?? Infinity);
}

/** The read on which an app's latest commit was based. */
const getCommittedRead = (truth: GroundTruth, who: string): Fact =>
  getStatements(truth, who).findLast(({ id, kind }) => kind === 'select' && id < getCommits(truth, who).at(-1)!.id)!;

const statementVerifiers = [
  ran('begins', 'began', 'a transaction', ({ kind }) => kind === 'begin'),
  ran('commits', 'committed', 'its transaction', ({ kind }) => kind === 'commit'),
  ran('gets', 'got', 'error 40001: the row changed after its snapshot', ({ status }) => status === 'error'),
  ran(
    'reads',
    'read',
    '# likes?( too)?',
    (fact, [likes, too], others) =>
      readsLikes(fact, likes) && (!too || others.some((other) => readsLikes(other, likes))),
  ),
  ran(
    'reads',
    'read',
    '# likes?: @’s write was not committed yet',
    (fact, [likes, who], others) =>
      readsLikes(fact, likes) && others.findLast(({ by }) => by === parseProcess(who!))?.kind === 'update',
  ),
  ran(
    'writes',
    'wrote',
    '#, and lock(?:s|ed) the row',
    (fact, [likes]) => fact.row?.likes === Number(likes) && getRise(fact) > 0,
  ),
  ran(
    'overwrites',
    'overwrote',
    '# with its own #',
    ({ before, set }, [old, own]) => before?.likes === Number(old) && set?.likes === Number(own),
  ),
  ran(
    'adds',
    'added',
    'one to the latest count, #',
    (fact, [old]) => fact.before?.likes === Number(old) && getRise(fact) === 1,
  ),
  ran(
    'updates',
    'updated',
    'no row: version # (?:is|was) out of date',
    ({ row, where }, [version], others) =>
      !row &&
      where?.version === Number(version) &&
      others.some((other) => Number(other.row?.version) > Number(version)),
  ),
  ran('updates', 'updated', 'no row: its condition didn’t match', (fact) => is(fact, 'update', undefined, false)),
  ran('updates', 'updated', 'no row: job # (?:is|was) no longer new', touches('update', false)),
  ran('finds', 'found', 'no job', (fact) => is(fact, 'select', undefined, false)),
  ran('finds', 'found', 'no row for job #( either)?', touches('select', false)),
  ran('finds', 'found', 'the row of job #', touches('select')),
  ran('reads', 'read', 'job # as new( too)?', touches('select')),
  ran(
    'locks',
    'locked',
    'job #(, skipping what was locked)?',
    (fact, [job, skips]) => is(fact, 'select', job) && (skips ? fact.lock === 'skipLocked' : fact.lock !== undefined),
  ),
  ran(
    'marks',
    'marked',
    'job # as (taken|done)( too, without an error)?',
    (fact, [job, status, too]) =>
      is(fact, 'update', job) && fact.row?.status === status && (!too || fact.before?.status === status),
  ),
  ran('inserts', 'inserted', 'no row: the key of job # (?:is|was) taken', touches('insert', false)),
  ran('inserts', 'inserted', 'a row for job #( too)?(?: in its transaction)?', touches('insert')),
  ran(
    'inserts',
    'inserted',
    'job # into the (outbox|inbox)',
    (fact, [job, table]) => is(fact, 'insert', job) && fact.table === table,
  ),
  ran('inserts', 'inserted', 'the key of its like', ({ table, row }) => table === 'inbox' && row !== undefined),
  ran('deletes', 'deleted', 'job # from the outbox', touches('delete')),
  verifier('The claim on job # expired', (truth, job) => truth.has('claimExpired', { itemId: Number(job) })),
  verifier('expired, although @ still had it', (truth, who) => truth.has('rowCommitted', { by: parseProcess(who) })),
  verifier('@ (?:waits? for|is still blocked by) @’s lock', areWaiting),
  verifier('@ (?:waits? for|waited for|was still blocked by) @’s lock(?: on job #)?', (truth, who, holder, job) =>
    parseProcesses(who).every((app) =>
      getStatements(truth).some(
        (fact) => fact.by === app && fact.holder === parseProcess(holder) && (!job || fact.itemId === Number(job)),
      ),
    ),
  ),
  verifier('@’s transaction was rolled back: (it was idle)?', (truth, who, idle) =>
    truth
      .findEntries('sessionClosed', { app: parseProcess(who), isRolledBack: true })
      .some(({ data }) => (data.reason === 'idleTimeout') === Boolean(idle)),
  ),
  verifier('@ lost its connection', (truth, who) =>
    truth.has('programRestarted', { address: parseProcess(who), code: '08003' }),
  ),
  verifier(
    String.raw`@ (?:crashes|is killed|stops after SIGTERM)\. The database hasn’t noticed`,
    (truth, who) => getDatabase(truth)?.locks.some(({ holder }) => holder === parseProcess(who)) === true,
  ),
];

/** By a line's first word, where the two differ. */
const STATEMENT_KINDS: Record<string, string> = {
  SET: 'update',
  PutItem: 'insert',
  CreateItem: 'insert',
  GetItem: 'select',
  ReadItem: 'select',
  get: 'select',
  read: 'select',
};

const stepVerifiers = [
  verifier(String.raw`@ runs “(?:\{ )?(?:tx\.)?(send the email|[A-Z]+)`, (truth, who, word) => {
    const { pending } = truth.memoryOrDisk(parseProcess(who));
    if (word === 'make' || word === 'send the email') return truth.process(parseProcess(who)).state === 'working';
    return pending?.message.kind.startsWith(STATEMENT_KINDS[word] ?? word.toLowerCase());
  }),
  verifier('@ is still busy', (truth, who) => truth.memoryOrDisk(parseProcess(who)).queuedSteps > 0),
  verifier('@ has no line to run', (truth, who) => truth.process(parseProcess(who)).state === 'idle'),
  verifier('@ had no line to run', (truth, who) =>
    truth.has('stepIgnored', { address: parseProcess(who), holder: undefined }),
  ),
  verifier('Step @', (truth, who) => truth.isUp(parseProcess(who))),
  verifier(
    '@ got no job from the queue',
    (truth, who) =>
      truth.findEntries('messageSent', { address: parseProcess(who), to: 'broker' }).length >
      truth.findEntries('jobDelivered').length,
  ),
  verifier('@ got another like', (truth, who) =>
    parseProcesses(who).every((address) =>
      truth.findEntries('commanded', { address }).some(({ data }) => (data.command as { do: string }).do === 'like'),
    ),
  ),
];

const likeVerifiers = [
  verifier('commits # likes?', (truth, likes) => getStoredRows(truth, 'counters')[0]?.likes === Number(likes)),
  verifier('@ commit(?:s|ted) # likes?', (truth, who, likes) =>
    getCommits(truth, who).some(({ row }) => row?.likes === Number(likes)),
  ),
  verifier(
    '(?:A like is|# likes are) lost: @(?: read #, then)? replaced # with #',
    (truth, lost = '1', who, read, old, own) =>
      getCommits(truth, who).some(({ before, row }) => before?.likes === Number(old) && row?.likes === Number(own)) &&
      Number(lost) === Number(old) + 1 - Number(own) &&
      (!read || getStatements(truth, who).some((fact) => readsLikes(fact, read))),
  ),
  verifier(
    '(?:Both|All #) likes counted',
    (truth, count = '2') =>
      getCommits(truth)
        .slice(-count)
        .filter((commit) => getRise(commit) === 1).length === Number(count),
  ),
  verifier('the database did the adding', (truth) => getStatements(truth).every(({ kind }) => kind !== 'select')),
  verifier('@ read again after its conflict', (truth, who) =>
    getStatements(truth, who).some(
      ({ id, kind, status, row }) =>
        kind === 'update' && status !== 'blocked' && !row && id < getCommittedRead(truth, who).id,
    ),
  ),
  verifier(
    '@ read after @’s commit',
    (truth, who, other) => getCommittedRead(truth, who).id > getCommits(truth, other).at(-1)!.id,
  ),
];

const jobVerifiers = [
  verifier('commit(?:s|ted) the row of job #(, together)?', (truth, job, together) =>
    truth.has('rowCommitted', { itemId: Number(job), by: 'web-app', table: together ? 'outbox' : 'photos' }),
  ),
  verifier(
    '@ sen[dt]s? job #( again)?',
    (truth, who, job, again) =>
      truth.findEntries('jobQueued', { itemId: Number(job), by: parseProcess(who) }).length > (again ? 1 : 0),
  ),
  verifier('@ sends job', (truth, who) => truth.isUp(parseProcess(who))),
  verifier('job # before its commit', isSentBeforeCommit),
  verifier(String.raw`Job # is done\. Its row was committed before`, (truth, job) => !isSentBeforeCommit(truth, job)),
  verifier('delivered job #( again)?', (truth, job, again) =>
    truth.has('jobDelivered', { itemId: Number(job), deliveries: again ? 2 : 1 }),
  ),
  verifier('Job # was deleted from the queue', hasJobEntry('jobDeleted')),
  verifier('Job # came again', (truth, job) =>
    getStatements(truth).some((fact) => fact.table === 'inbox' && is(fact, 'insert', job, false)),
  ),
  verifier('saw no (?:committed )?row for job #', (truth, job) =>
    getStatements(truth).some((fact) => is(fact, 'select', job, false)),
  ),
  verifier(
    String.raw`Jobs? (\d[\d, and]*) (?:(will never be done)|(?:was|were) left undone)`,
    (truth, jobs, isPresent) =>
      parseNumbers(jobs).every(
        (job) => truth.jobs('jobLost').has(job) && !(isPresent && truth.jobs('effectApplied').has(job)),
      ),
  ),
  verifier(
    '# jobs (?:will never be done|were left undone)',
    (truth, count) => truth.jobs('jobLost').size >= Number(count),
  ),
  verifier('Job # is done', hasJobEntry('effectApplied')),
  verifier(String.raw`Job # is done a \w+ time: @ each did it`, (truth, job, who) =>
    parseProcesses(who).every((by) => truth.has('effectApplied', { itemId: Number(job), by })),
  ),
  verifier(
    String.raw`Job # is done a \w+ time, because it was sent again`,
    (truth, job) => new Set(ofJob(truth, 'jobDelivered', job).map(({ data }) => data.messageId)).size > 1,
  ),
  verifier(String.raw`Job # is done\. Only @ worked`, (truth, job, who) =>
    ofJob(truth, 'workStarted', job).every(({ address }) => address === parseProcess(who)),
  ),
  verifier('the web app isn’t running', (truth) => truth.process('web-app').status === 'crashed'),
  verifier('job # was repeated, but the result store ignored', hasJobEntry('duplicateRecognised')),
  verifier(`# jobs took ${DURATION}`, (truth, count, span) =>
    isAbout(span, truth.findEntries('effectApplied', { times: 1 })[Number(count) - 1]!.atMicros / 1_000),
  ),
  verifier(
    '(No app waited for a lock)|had to wait for locks',
    (truth, none) => getStatements(truth).some(({ holder }) => holder) === !none,
  ),
  verifier(
    'Job # is (?:safe|(sent), but still) in the outbox',
    (truth, job, sent) =>
      getStoredRows(truth, 'outbox').some(({ id }) => id === Number(job)) &&
      (!sent || ofJob(truth, 'jobQueued', job).length > 0),
  ),
];

export const sharedStateVerifiers: readonly CaptionVerifier[] = [
  ...statementVerifiers,
  ...stepVerifiers,
  ...likeVerifiers,
  ...jobVerifiers,
  ...cloudVerifiers,
];
