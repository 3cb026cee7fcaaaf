import { formatCounted } from '#common/format/format.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../../common/programs/levelHelpers.ts';
import type { Check, Harm } from '../../../../common/programs/program.ts';
import type { RaftRun, ReplicatedQueue } from '../../../model/types.ts';
import { getShortName } from '../../../picture/servers.ts';
import { type Cause, describeCause } from './causes.ts';
import { type Leader, listVoters } from './findings/elections.ts';
import { type Call, countEntries, findNumber, getBody, listCallsBetween } from './history.ts';
import type { Saved } from './state.ts';

/* Turns a typed finding into a check's sentence and steps. */

/** A step of the evidence. One without a call is left out. */
export type Mark = { readonly call: Call | undefined; readonly note: string; readonly isCause?: true };

export type Report = { readonly sentence: string; readonly marks: readonly Mark[]; readonly cause?: Cause | undefined };

/** No call has this subject, so the evidence is only the marked calls. */
const NO_SUBJECT = 'this';

export const formatSubject = (server: Address): string => capitalize(formatAddress(server));

export const formatServers = (servers: readonly Address[]): string =>
  formatList(servers.map((server) => formatAddress(server)));

export const formatLogEnd = ({ log }: Saved): string =>
  log.length === 1 ? 'log is empty' : `log ends at entry ${log.length - 1} of term ${log.at(-1)!.term}`;

/** "entries 3–4", "no entries and prevLogIndex 2". It names no index that the program didn't send. */
export function formatContents(request: Call): string {
  const previous = findNumber(request, 'prevLogIndex');
  const count = countEntries(request);
  if (count === 0) return previous === undefined ? 'no entries' : `no entries and prevLogIndex ${previous}`;
  if (previous === undefined) return formatCounted(count, 'entry', 'entries');
  return count === 1 ? `entry ${previous + 1}` : `entries ${previous + 1}–${previous + count}`;
}

/** A sentence, with a space before it, about the first of these fields that a request lacks. */
export function formatMissingField(request: Call, ...fields: readonly string[]): string {
  const missing = fields.find((field) => (getBody(request)[field] ?? null) === null);
  return missing === undefined ? '' : ` The request had no ${missing} field.`;
}

/** A sentence, with a space before it, about the numbers that a program has added to its reply. */
export function formatOwnFields(reply: Call): string {
  const fields = Object.entries(getBody(reply)).filter(([name, value]) => name !== 'term' && typeof value === 'number');
  return fields.length === 0
    ? ''
    : ` That reply had ${formatList(fields.map(([name, value]) => `\`${name}: ${value}\``))}.`;
}

export const mark = (call: Call | undefined, note = ''): Mark => ({ call, note });

/** The step with the mistake, which the editor shows. */
export const markCause = (call: Call | undefined, note = ''): Mark => ({ call, note, isCause: true });

export const markAll = (calls: readonly (Call | undefined)[]): Mark[] => calls.map((call) => mark(call));

export const markLeader = (leader: Leader): Mark =>
  mark(leader.call, `term ${leader.term}, votes: ${listVoters(leader).map(getShortName).join(' ')}`);

export const joinReports = (...reports: readonly (Report | undefined)[]): Report => ({
  sentence: reports.flatMap((report) => report?.sentence ?? []).join(' '),
  marks: reports.flatMap((report) => report?.marks ?? []),
  cause: reports.find((report) => report?.cause)?.cause,
});

export function createHarm(atMicros: Micros, sentence: string, marks: readonly Mark[]): Harm {
  const shown = marks.flatMap(({ call, note, isCause }) => (call ? [{ ...call, text: note, isCause }] : []));
  const notes = shown.map(({ entryId, text, isCause }) => ({
    entryId,
    text,
    isMarked: true,
    ...(isCause && { isCause }),
  }));
  const events = shown
    .filter(({ name }) => name === 'crash')
    .map(({ atMicros, server, text }) => ({ atMicros, process: server, text: `crashed${text && `; ${text}`}` }));
  return { atMicros, sentence, subject: NO_SUBJECT, notes, events };
}

function getTimeoutMs({ name, args }: Call): number {
  const ms = name === 'timer.reset' ? args[0] : name.startsWith('rpc.') && args[2];
  return typeof ms === 'number' ? Math.round(ms) : Infinity;
}

/** A timeout that ends before a reply can arrive has many symptoms, so every failure mentions it. */
function describeShortTimeout(run: RaftRun, untilMicros: Micros): Report | undefined {
  const { linkMs, linkJitterMs } = run.end.parameters;
  const roundTripMs = 2 * (linkMs + linkJitterMs);
  const call = listCallsBetween(run, 0, untilMicros).findLast((other) => getTimeoutMs(other) < roundTripMs);
  if (call === undefined) return undefined;
  const timeout = call.name === 'timer.reset' ? 'election timeout' : `${call.name} timeout`;
  return {
    sentence: `Your ${timeout} of ${getTimeoutMs(call)} ms is shorter than a round trip, which takes ${linkJitterMs > 0 ? 'up to ' : ''}${roundTripMs} ms in this run.`,
    marks: [mark(call, 'shorter than a round trip')],
  };
}

export function createCheck<Finding extends { readonly atMicros: Micros }>(
  title: string,
  find: (run: RaftRun) => Finding | undefined,
  describe: (finding: Finding, run: RaftRun) => Report,
): Check<ReplicatedQueue> {
  return {
    title,
    findHarm(run) {
      const finding = find(run);
      if (finding === undefined) return undefined;
      // Raft assumes that disks keep their data, so nothing after a wipe is the program's fault.
      if (listEntries(run, 'diskWiped').some(({ atMicros }) => atMicros <= finding.atMicros)) return undefined;
      const { sentence, marks, cause } = joinReports(
        describe(finding, run),
        describeShortTimeout(run, finding.atMicros),
      );
      return { ...createHarm(finding.atMicros, sentence, marks), ...(cause && { cause: describeCause(cause) }) };
    },
  };
}
