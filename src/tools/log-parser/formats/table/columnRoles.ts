/** The roles that a column can have, with their labels. `event` and `at` apply to tables with one row per event. */
export const columnRoleLabels = {
  job: 'Job',
  attempt: 'Number of the attempt',
  arrived: 'Arrived',
  due: 'Not before',
  started: 'Started',
  ended: 'Ended',
  lasted: 'Duration',
  worker: 'Worker',
  outcome: 'Outcome',
  error: 'Error message',
  event: 'What happened',
  at: 'When it happened',
} as const;

export type ColumnRole = keyof typeof columnRoleLabels;

/** The column index for each role. */
export type ColumnMapping = { readonly [role in ColumnRole]?: number };

export const TIMESTAMP_ROLES: readonly ColumnRole[] = ['arrived', 'due', 'started', 'ended', 'at'];

/** Common column names for each role, best match first: lower case, letters only. */
const KNOWN_NAMES: { readonly [role in ColumnRole]: string } = {
  job: 'jobid taskid messageid msgid jid uuid requestid id job auftrag auftragsnummer task message',
  attempt:
    'attempt attempts attemptnumber attemptsmade deliverycount receivecount approximatereceivecount retrycount retries try versuch',
  arrived:
    'enqueuedat enqueued createdat created arrivedat arrived senttimestamp sentat sent submittedat queuedat receivedat insertedat publishedat eingang erstellt timestamp',
  due: 'startafter notbefore scheduledat availableat runat',
  started:
    'startedat started start starttime processedon processingstartedat beganat dequeuedat pickedupat lockedat reservedat attemptedat performedat beginn begin gestartet',
  ended:
    'finishedat finished endedat ended end endtime completedat finishedon doneat processedat finalizedat failedat ende beendet',
  lasted: 'duration elapsed runtime performanceduration took dauer processingtime',
  worker:
    'worker workerid workername consumer consumerid lockedby processedby attemptedby host hostname server pid tid arbeiter logstream serverid',
  outcome:
    'outcome status state statename result success succeeded ergebnis failedreason error exception errormessage fehler',
  error:
    'errormessage exceptionmessage errmessage errormsg error failedreason failurereason lasterror exception err errors fehler errorclass errortype exceptiontype reason why message msg',
  event: 'event eventtype type message msg name was',
  at: 'timestamp time ts at datetime loggedat occurredat eventtime zeit zeitpunkt',
};

/** A unit suffix, as in `duration_ms`, `durationMs` and `Dauer (s)`. */
const UNIT_SUFFIX = /[\s_([-]+(?:ms|s|secs?|seconds|millis|milliseconds|µs|us)[\])]?$/i;

/** Suffixes equivalent to "at", as in `created_on`, `EnqueuedTimeUtc` and `finishedDate`. */
const TIME_SUFFIX = /(?:on|time|date|timestamp)(?:utc)?$/;

/** The time zone suffix that Log Analytics adds. */
const ZONE_SUFFIX = / \[(?:UTC|Local Time)\]$/;

const normalizeName = (name: string): string =>
  name
    .normalize('NFKC')
    .replace(ZONE_SUFFIX, '')
    .replace(/(?<=[a-z])(?=(?:Ms|Seconds)$)/, ' ')
    .replace(UNIT_SUFFIX, '')
    .toLowerCase()
    .replace(/[^a-zäöüß]/g, '');

const RANKS = new Map(
  Object.entries(KNOWN_NAMES).map(([role, names]) => [
    role as ColumnRole,
    new Map(names.split(' ').map((name, rank) => [name, rank])),
  ]),
);

/** No known name is longer, but a title above the table may be. */
const MAX_NAME_LENGTH = 60;

const CLASS_NAMES =
  'jobclass classname class jobtype tasktype messagetype jobname taskname functionname function handler job task type kind name'.split(
    ' ',
  );

/** The column of the job's class, among those without a role. The replay doesn't need it, so it is no role itself. */
export function findClassColumn(headers: readonly string[], columns: ColumnMapping): number | undefined {
  const taken = Object.values(columns);
  const names = headers.map((name, column) =>
    taken.includes(column) ? '' : normalizeName(name.slice(0, MAX_NAME_LENGTH)),
  );
  return CLASS_NAMES.map((name) => names.indexOf(name)).find((column) => column >= 0);
}

export type RoleCandidate = { readonly role: ColumnRole; readonly rank: number };

/** The roles that a column's name suggests. Rank 0 is the best match. */
export function getRoleCandidates(name: string): readonly RoleCandidate[] {
  if (name.length > MAX_NAME_LENGTH) return [];
  const word = normalizeName(name);
  return [...RANKS].flatMap(([role, ranks]) => {
    const rank = ranks.get(word) ?? ranks.get(word.replace(TIME_SUFFIX, 'at'));
    return rank === undefined ? [] : [{ role, rank }];
  });
}
