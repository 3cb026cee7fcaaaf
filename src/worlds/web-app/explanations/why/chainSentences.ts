import { formatDuration, formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import { formatFactor } from '#common/format/inWords.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { findRecovery } from '#engine/narration/timelineQueries.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getCutOffSides } from '#engine/simulation/kernel/partitionSides.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { CACHE, DATABASE, PAYMENTS, QUEUE, type Route, USERS, WORKERS } from '../../model/protocol/messages.ts';
import type { AnyEntry } from '../../model/types.ts';
import { HANG_FACTOR } from '../../model/userActions.ts';
import type { Run } from './attempts.ts';
import { followWait, isSelfSustaining, type Link, type Wait } from './chain.ts';
import { findTrigger } from './outage.ts';
import { getRecentPeriod, isIn, listFaults, type Origin, WORK_MICROS, WORK_TIMES } from './work.ts';

type Explanation = ExplanationSentence | undefined;

const markParts = (sentence: ExplanationSentence, addresses: readonly Address[]) => ({ ...sentence, addresses });

/** The entry with which a fault or a rise in traffic was over. An import has none. */
function findEnd(cause: TraceEntry, run: Run): TraceEntry | undefined {
  if (!isKind(cause, 'parameterChanged')) return findRecovery(run.timeline, cause);
  const { name, value } = cause.data;
  return run.first('parameterChanged', ({ id, data }) => id > cause.id && data.name === name && data.value < value!);
}

function explainCause(cause: AnyEntry, run: Run): ExplanationSentence {
  const { kind, data, address } = cause;
  const end = findEnd(cause, run);
  const period = end ? `from {${cause.atMicros}} until {${end.atMicros}}` : `since {${cause.atMicros}}`;
  const say = (text: string, ...parts: Address[]) => markParts(cite(text, cause, end), parts);
  const [name, was] = [run.capitalisedName(address), end ? 'was' : 'has been'];
  if (kind === 'jobsImported')
    return say(`An import added ${formatCounted(data.count, 'job')} ${timeLink(cause)}.`, QUEUE);
  if (kind === 'parameterChanged') {
    const [part] = Object.entries(WORK_TIMES).find(([, setting]) => setting === data.name) ?? [];
    if (part === undefined) return say(`The traffic ${was} ${data.value} requests/s ${period}.`, USERS);
    const time = formatMs(Number(data.value));
    return say(`${run.capitalisedName(part)} ${end ? 'needed' : 'has needed'} ${time} for each call ${period}.`, part);
  }
  if (kind === 'slowed') {
    const isHanging = address === PAYMENTS && data.factor >= HANG_FACTOR;
    return say(`${name} ${was} ${isHanging ? 'hanging' : `${formatFactor(data.factor)} as slow`} ${period}.`, address);
  }
  if (kind === 'crashed' && address === CACHE)
    return say(`${name} ${was} down ${period}${end ? ', and came back empty' : ''}.`, CACHE);
  if (kind === 'linkSlowed')
    return say(
      `The link between ${run.name(data.from)} and ${run.name(data.to)} ${was} slow ${period}.`,
      data.from,
      data.to,
    );
  const parts =
    kind === 'linkCut' ? [data.from, data.to] : kind === 'partitioned' ? getCutOffSides(data.sides).flat() : [address];
  return markParts(run.explainFault(cause), parts);
}

const explainCauses = (causes: readonly TraceEntry[], run: Run): Explanation =>
  joinSentences(...causes.toSorted((a, b) => a.id - b.id).map((cause) => explainCause(cause as AnyEntry, run)));

/** The faults that kept a part from answering its caller. */
export const explainFaults = (caller: Address, part: Address, atId: number, run: Run): Explanation =>
  explainCauses(listFaults(caller, part, { fromId: atId, toId: atId }, run), run);

const ORIGINS: { readonly [origin in Origin]: { readonly words: string; readonly parts: readonly Address[] } } = {
  import: { words: 'the import’s jobs', parts: [QUEUE, WORKERS] },
  cacheLoss: { words: 'views that the cache couldn’t answer', parts: [CACHE] },
  abandoned: { words: 'abandoned requests', parts: [] },
  usual: { words: 'ordinary work', parts: [] },
};

function explainLink(link: Link, atId: number, run: Run): ExplanationSentence {
  const { count, total } = link;
  const say = (text: string, parts: readonly Address[]) => markParts(cite(text, run.get(atId)), parts);
  if (link.kind === 'threads') {
    const { servers, target } = link;
    const share = `${formatCount(count)} of ${formatCounted(total, 'busy thread')}`;
    const place = servers.length === 1 ? ` on ${run.name(servers[0])}` : '';
    return say(`Meanwhile, ${share}${place} waited for ${run.name(target)}.`, [...servers, target]);
  }
  const { parts, origin } = link;
  const isDatabase = parts[0] === DATABASE;
  const subject = isDatabase
    ? 'The database was'
    : parts.length === 1
      ? `${run.capitalisedName(parts[0])} was`
      : 'The app servers were';
  const latest = isDatabase ? formatCounted(total, 'query', 'queries') : formatCounted(total, 'request');
  const rate = run.setting('arrivalRatePerSecond', atId);
  const amount = origin === 'usual' ? `, at ${rate} requests/s` : `: ${formatCount(count)} of the last ${latest}`;
  return say(`${subject} busy with ${ORIGINS[origin].words}${amount}.`, [...parts, ...ORIGINS[origin].parts]);
}

/** Users who give up try again, so an overload adds to itself. */
function explainRetries(atId: number, run: Run): Explanation {
  const period = getRecentPeriod(atId, run);
  const retries = run.all('requestRetried', (entry) => isIn(entry, period)).length;
  const arrivals = run.all('itemCreated', (entry) => isIn(entry, period)).length;
  if (retries === 0 || retries < arrivals / 2) return undefined;
  const sent = `${formatCounted(retries, 'retry', 'retries')} and ${formatCounted(arrivals, 'new request')}`;
  return markParts(
    cite(`Retries fed that backlog: in ${formatDuration(WORK_MICROS)}, users sent ${sent}.`, run.get(atId)),
    [USERS],
  );
}

/** The two steps that lead to a wait: its causes and its trigger, and the links from there. */
export function explainWait(wait: Wait, route: Route | undefined, run: Run): readonly [Explanation, Explanation] {
  const { toId } = wait;
  const chain = followWait(wait, run);
  const [farthest, ...links] = chain.links.toReversed().map((link) => explainLink(link, toId, run));
  const effects = joinSentences(farthest, isSelfSustaining(chain) ? explainRetries(toId, run) : undefined, ...links);
  const trigger = findTrigger(chain, route, toId, run);
  if (trigger === undefined) return [explainCauses(chain.causes, run), effects];

  const { causes, firstFailure } = trigger;
  const isOver = causes.every((cause) => (findEnd(cause, run)?.id ?? NOW) < toId);
  const onset = cite(`That set off the failures${isOver ? ', and they outlasted it' : ''}.`, firstFailure);
  const others = chain.causes.filter((cause) => !causes.includes(cause));
  return [joinSentences(explainCauses(causes, run), onset, explainCauses(others, run)), effects];
}
