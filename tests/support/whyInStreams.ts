import { formatExactMs } from '../../src/format/duration.ts';
import { parseDurationMs } from '../../src/format/parseDuration.ts';
import type { Address, Json, TraceEntry } from '../../src/simulation/kernel/types.ts';
import { getLog } from '../../src/worlds/streams/model/protocol/broker.ts';
import type { ConsumerData } from '../../src/worlds/streams/model/protocol/consumer.ts';
import { getPartition } from '../../src/worlds/streams/model/protocol/partitioner.ts';
import type { Partition } from '../../src/worlds/streams/model/protocol/records.ts';
import { getGroup, getLag, getLiveConsumers, getTopics } from '../../src/worlds/streams/model/queries.ts';
import type { RecordTracker } from '../../src/worlds/streams/model/recordTracker.ts';
import type { Entry, Kind, View } from '../../src/worlds/streams/model/types.ts';
import { DURATION_PATTERN, isRoundingOf } from './durations.ts';
import { faultVerifiers, getSettingsOverTime, hadSetting } from './whyFaults.ts';
import { lostContactVerifiers } from './whyLostContact.ts';
import { DONE, hasCounts, isFirstResult, PERIOD } from './whyOverload.ts';
import {
  type AnswerContext,
  matchesJobs,
  type PatternGroups,
  parseAddresses,
  parseTimes,
  type SentenceVerifier,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the sentences of "Why?" answers in the streams world. */

const LIST = String.raw`\d+(?:(?:, | and )\d+)*`;
const LOG = String.raw`[Pp]artition \d+|[Tt]he retry topic`;
const PLACEHOLDERS: { readonly [placeholder: string]: string } = {
  photo: String.raw`[Rr]ecord (?<photo>\d+)`,
  photos: String.raw`(?<photos>records? ${LIST}|\d+ records)`,
  log: `(?<log>${LOG})`,
  logs: `(?<logs>(?:partitions? ${LIST})(?: and the retry topic)?|the retry topic)`,
  offset: String.raw`offset (?<offset>\d+)`,
  duration: `(?<duration>${DURATION_PATTERN})`,
  then: String.raw`\{(?<then>\d+)\}`,
};

const toPartition = (words: string | undefined): Partition =>
  /retry/.test(words!) ? 'retry' : Number(words!.split(' ')[1]);
const toPartitions = (words: string | undefined): Partition[] => [
  ...(words!.match(/\d+/g) ?? []).map(Number),
  ...(/retry/.test(words!) ? ['retry' as const] : []),
];
const toMs = (duration: string | undefined): number => parseDurationMs(duration!)!;

const getView = ({ view }: AnswerContext) => view as unknown as View;
const getEntries = <K extends Kind>(kind: K, { entries }: AnswerContext) =>
  entries.filter((entry) => entry.kind === kind) as unknown as Entry<K>[];
const getAddress = (who: string | undefined, context: AnswerContext): Address | undefined =>
  who === undefined ? context.asked[0] : (parseAddresses(who, context)[0] ?? who);
const getConsumer = (who: string | undefined, context: AnswerContext): ConsumerData | undefined =>
  getLiveConsumers(getView(context)).find(({ address }) => address === getAddress(who, context))?.data;
const getRest = (consumer: ConsumerData | undefined) => consumer?.batch.slice(consumer.batchIndex) ?? [];
const getOwned = (consumer: ConsumerData | undefined) => consumer?.partitions.map(({ partition }) => partition) ?? [];
const getOwner = (log: string | undefined, context: AnswerContext) =>
  getGroup(getView(context)).members.find(({ partitions }) => partitions.includes(toPartition(log)))?.address;
const getCommitted = (partition: Partition, context: AnswerContext): number =>
  getGroup(getView(context)).offsets.find((one) => one.partition === partition)?.offset ?? 0;

const getSettingAt = (name: string, { id }: Pick<TraceEntry, 'id'>, context: AnswerContext): Json | undefined =>
  context.entries.findLast((entry) => entry.id <= id && entry.kind === 'parameterChanged' && entry.data.name === name)
    ?.data.value ?? context.initialParameters[name];

const claim = (pattern: string, holds: (groups: PatternGroups, context: AnswerContext) => unknown): SentenceVerifier =>
  templateVerifier(
    pattern.replace(/\{([a-z]+)\}/g, (whole, name: string) => PLACEHOLDERS[name] ?? whole),
    (context, groups) => holds(groups ?? {}, context),
  );

/** Whether an entry, or one of its offsets, has the time, consumer, photo, partition and offset that a sentence names. */
function isDescribed(
  { atMicros, address, data }: TraceEntry,
  { at, who, photo, log, offset }: PatternGroups,
  context: AnswerContext,
) {
  const places = (Array.isArray(data.offsets) ? data.offsets : [data]) as TraceEntry['data'][];
  return (
    (at === undefined || atMicros === Number(at)) &&
    (who === undefined || [address, data.consumer, data.by].includes(getAddress(who, context))) &&
    (photo === undefined || data.itemId === Number(photo)) &&
    ((log ?? offset) === undefined ||
      places.some(
        (place) =>
          (log === undefined || place.partition === toPartition(log)) &&
          (offset === undefined || place.offset === Number(offset)),
      ))
  );
}

/** A sentence that reports an entry of the trace. */
const fact = <K extends Kind>(
  pattern: string,
  kinds: K | readonly K[],
  holds: (entry: Entry<K>, groups: PatternGroups, context: AnswerContext) => unknown = () => true,
): SentenceVerifier =>
  claim(pattern, (groups, context) =>
    [kinds]
      .flat()
      .some((kind) =>
        getEntries(kind as K, context).some(
          (entry) => isDescribed(entry as TraceEntry, groups, context) && holds(entry, groups, context),
        ),
      ),
  );

/** The sum must add up, use the limit of that batch, and hold the real time of each record that is over. */
function isTrueOverrun(
  batch: Entry<'batchFetched'>,
  { n, terms, verb, duration }: PatternGroups,
  context: AnswerContext,
): boolean {
  const later = context.entries.filter(({ id, address }) => id > batch.id && address === batch.address);
  const endIndex = later.findIndex(({ kind }) => kind === 'batchFetched' || kind === 'crashed');
  const during = endIndex < 0 ? later : later.slice(0, endIndex);
  if (batch.data.records.length !== Number(n) || getSettingAt('maxPollIntervalMs', batch, context) !== toMs(duration))
    return false;
  if (!during.some(({ kind }) => kind === 'pollIntervalExceeded')) return false;
  if (terms === undefined) return true;
  const times = [...terms.matchAll(new RegExp(String.raw`(\d+) × (${DURATION_PATTERN})`, 'g'))].flatMap(
    ([, count, each]) => Array.from({ length: Number(count) }, () => toMs(each)),
  );
  const starts = during.filter(({ kind }) => kind === 'workStarted').map(({ atMicros }) => atMicros / 1_000);
  const total = times.reduce((sum, ms) => sum + ms, terms.includes('commit') ? 200 : 0);
  return (
    (verb === 'is over' ? total > toMs(duration) : total === toMs(duration)) &&
    times.length <= Number(n) &&
    starts.slice(1).every((ms, index) => times.includes(Math.round(ms - starts[index]!)))
  );
}

const photos: readonly SentenceVerifier[] = [
  fact('{photo} got {offset} of {log} {at}', 'recordAppended'),
  fact(String.raw`{who} processed {photo} \({offset}\) {at}`, 'workFinished'),
  fact('and (?:{who} processed it )?again {at}', 'workFinished', ({ id, data }, _, context) =>
    getEntries('workFinished', context).some((first) => first.id < id && first.data.itemId === data.itemId),
  ),
  fact('It sent the result again {at}, because the album had not answered', 'messageSent', ({ id, data }, _, context) =>
    getEntries('messageSent', context).some(
      (first) => first.id < id && data.message.kind === 'store' && first.data.message.key === data.message.key,
    ),
  ),
  fact('The album recognised it {at}, and did not store it again', 'duplicateRecognised'),
  fact('Its result was stored {at}, from {who}', 'effectApplied'),
  fact('The album ignored its result {at}, because it had saved a later offset of that log', 'resultIgnored'),
  fact('{photo}, which it had processed, was stored again {at}', 'effectApplied', ({ data }) => data.times > 1),
  claim('It had processed {photos} beyond the committed offsets', ({ photos }, context) => {
    const ids = getEntries('workFinished', context)
      .filter(
        ({ address, data }) => address === context.asked[0] && data.offset >= getCommitted(data.partition, context),
      )
      .map(({ data }) => data.itemId);
    return /^\d/.test(photos!)
      ? Number.parseInt(photos!, 10) <= ids.length
      : photos!.match(/\d+/g)!.every((id) => ids.includes(Number(id)));
  }),
  fact(
    String.raw`{who} committed offset {n} of {log} {at}(?:, before record (?<lost>\d+) \(offset {m}\) was processed)?`,
    'offsetsCommitted',
    ({ id, data }, { n, m, log, lost }, context) =>
      data.offsets.some(
        ({ partition, offset }) => partition === toPartition(log) && offset === Number(n) && offset > Number(m ?? -1),
      ) &&
      !getEntries('effectApplied', context).some((result) => result.id < id && result.data.itemId === Number(lost)),
  ),
  fact('The next owner begins at {offset} or later, and never reads it', 'offsetsCommitted'),
  fact(
    '{photo} is a poison message, and failed(?: {times}, last)? {at}',
    'workFailed',
    ({ id, data }, { times = 'once' }, context) =>
      getEntries('workFailed', context).filter((other) => other.id <= id && other.data.itemId === data.itemId)
        .length === parseTimes(times),
  ),
  fact(
    '{who} copied {photo} to the (?<target>retry topic|dead-letter topic) {at}, and went on',
    'recordForwarded',
    ({ data }, { target }) => data.to === (target === 'retry topic' ? 'retryTopic' : 'deadLetters'),
  ),
  fact('{who} skipped it {at}, and kept no copy', 'recordSkipped'),
  fact('It is retried for ever, and the rest of {log} waits behind it', 'partitionBlocked'),
  fact('{who} found {offset} of {log} gone {at}. The offset reset is “None”, so it can’t go on', 'pollFailed'),
  fact(
    '{who} found offset {n} of {log} gone {at}. The offset reset is “(?<to>Latest|Earliest)”, so it jumped to the log’s (?:end|start), {offset}',
    'positionReset',
    ({ data }, { n, to }) => data.from === Number(n) && data.to === to!.toLowerCase(),
  ),
  fact(
    'The broker deleted the records of {log} below offset {n} {at}: it keeps a record for {duration}, read or not',
    'recordsExpired',
    (expiry, { n, duration }, context) =>
      expiry.data.start === Number(n) && getSettingAt('retentionMs', expiry, context) === toMs(duration),
  ),
  claim(
    'The hash of “(?<key>\\w+)”, divided by {n} partitions?, leaves {m}',
    ({ key, n, m }, { view }) =>
      view.parameters.partitions === Number(n) && getPartition(key!, Number(n)) === Number(m),
  ),
  fact(
    '(?<customer>[A-Z][a-z]+) uploaded record {n} first, but {photo} was stored before it, {at}',
    'effectApplied',
    ({ id, data }, { customer, n }, context) => {
      const uploads = getEntries('recordAppended', context)
        .filter((upload) => upload.data.customer === customer)
        .map((upload) => upload.data.itemId);
      const isLate = !getEntries('effectApplied', context).some(
        (result) => result.id < id && result.data.itemId === Number(n),
      );
      return isLate && uploads.includes(Number(n)) && uploads.indexOf(Number(n)) < uploads.lastIndexOf(data.itemId);
    },
  ),
  fact(
    '{photo} went to {log}, and record {n} to partition {m}: they had different keys',
    'recordAppended',
    ({ data }, { n, m }, context) =>
      getEntries('recordAppended', context).some(
        (other) =>
          other.data.itemId === Number(n) &&
          other.data.partition === Number(m) &&
          other.data.recordKey !== data.recordKey,
      ),
  ),
  claim('{photo} was passed over {at}, and read only later', ({ photo, at }, context) =>
    getEntries('workFinished', context).every(
      ({ atMicros, data }) => data.itemId !== Number(photo) || atMicros > Number(at),
    ),
  ),
  claim(
    'In the {span} after it reached the log, {log} got {n} more records?, and its owners finished {m}',
    ({ span, log, n, m }, context) => {
      const inLog = <K extends 'recordAppended' | 'workFinished'>(kind: K) =>
        getEntries(kind, context).filter((entry) => isDescribed(entry as TraceEntry, { log }, context));
      // The span is rounded, so its end is known only roughly.
      const spanMicros = Number.parseFloat(span!) * (span!.endsWith('ms') ? 1_000 : 1_000_000);
      const fits = (
        entries: readonly Pick<TraceEntry, 'id' | 'atMicros'>[],
        upload: Entry<'recordAppended'>,
        count: number,
      ) => {
        const countUntil = (slack: number) =>
          entries.filter(({ id, atMicros }) => id > upload.id && atMicros <= upload.atMicros + spanMicros + slack)
            .length;
        return countUntil(-51_000) <= count && count <= countUntil(51_000);
      };
      return inLog('recordAppended').some(
        (upload) => fits(inLog('recordAppended'), upload, Number(n)) && fits(inLog('workFinished'), upload, Number(m)),
      );
    },
  ),
  claim(
    'There have been {n} losses so far',
    ({ n }, { simulation }) => (simulation.foldState('noJobLost') as RecordTracker).losses.size === Number(n),
  ),
  claim('{photo} has not reached the log', ({ photo }, context) =>
    getEntries('recordAppended', context).every(({ data }) => data.itemId !== Number(photo)),
  ),
];

const group: readonly SentenceVerifier[] = [
  fact(
    '{who} fetched {n} records? {at}, and exceeded the max poll interval(?: of|: (?<terms>[^:]+?) (?<verb>is over|uses up)) {duration}',
    'batchFetched',
    isTrueOverrun,
  ),
  claim('A record (?:takes|took) {duration} of work, and 200 ms to store', ({ duration }, context) =>
    hadSetting('processingMs', (ms) => ms === toMs(duration), context),
  ),
  claim('A record takes {duration} of work[.]', ({ duration }, context) =>
    hadSetting('processingMs', (ms) => ms === toMs(duration), context),
  ),
  claim('The max poll interval is shorter than one record', (_, context) =>
    getSettingsOverTime(context).some(
      ({ processingMs, linkMs, maxPollIntervalMs }) =>
        Number(processingMs) + 2 * Number(linkMs) > Number(maxPollIntervalMs),
    ),
  ),
  claim('A consumer sends a heartbeat only every {duration}', ({ duration }, context) =>
    hadSetting('heartbeatMs', (ms) => ms === toMs(duration), context),
  ),
  fact(
    '{who} left the group {at}',
    'memberRemoved',
    ({ data }) => data.reason === 'closed' || data.reason === 'pollTimeout',
  ),
  fact('The number of consumers was lowered {at}', 'parameterChanged', ({ data }) => data.name === 'consumers'),
  fact(
    'The coordinator removed {who} {at}: it had accepted no heartbeat since {then}, and the session timeout is {duration}',
    'memberRemoved',
    ({ atMicros, data }, { then, duration }, context) =>
      data.reason === 'sessionTimeout' &&
      atMicros - Number(then) >= toMs(duration) * 1_000 &&
      hadSetting('sessionTimeoutMs', (ms) => ms === toMs(duration), context),
  ),
  fact(
    'The coordinator removed {who} {at}: it had not rejoined, and a rebalance waits only {duration}',
    'memberRemoved',
    ({ data }, { duration }, context) =>
      data.reason === 'rebalanceTimeout' && hadSetting('maxPollIntervalMs', (ms) => ms === toMs(duration), context),
  ),
  fact(
    'The coordinator refused a commit of {who} {at}: (?:it was no longer a member|generation {n} was over)',
    'commitRefused',
    ({ data }, { n }) =>
      n === undefined
        ? data.error === 'unknownMember'
        : data.error === 'illegalGeneration' && data.generation === Number(n),
  ),
  fact(
    'The coordinator refused a commit of {who} {at}: it had given up its generation',
    'commitRefused',
    ({ data }) => data.generation === undefined,
  ),
  claim('A static member stops without leaving the group', (_, { view }) => view.parameters.staticMembers),
  claim('A silent member stays in the group for the session timeout of {duration}', ({ duration }, context) =>
    hadSetting('sessionTimeoutMs', (ms) => ms === toMs(duration), context),
  ),
  fact(
    '{who} sent a commit {at}, and waited for the answer',
    'messageSent',
    ({ data }) => data.message.kind === 'commit',
  ),
  claim('{who} also finished {n} records? of other partitions', ({ who, n }, context) => {
    const works = getEntries('workFinished', context).filter(({ address }) => address === getAddress(who, context));
    return works.length >= Number(n);
  }),
  fact('{who} was in a batch when the answer to its join came {at}', 'assignmentDeferred'),
  fact('{who} could not commit {at}: its join was pending', 'commitFailed'),
  fact('It began with no members', 'rebalanceCompleted', ({ data }) => data.assignment.length === 0),
  fact('Generation {n} began {at}', 'rebalanceCompleted', ({ data }, { n }) => data.generation === Number(n)),
  fact('The last accepted (?:commit|checkpoint) for {log} was {offset}, {at}', 'offsetsCommitted'),
  fact('The offset of {log} was reset to (?<offset>\\d+) {at}', 'offsetsReset'),
  claim(
    'No (?:commit|checkpoint) for {log} had been accepted(?:. So {who} began at offset 0 {at})?',
    ({ log, at = Number.POSITIVE_INFINITY }, context) =>
      // The answer to a join may be older than its use, if the consumer was paused or busy.
      getCommitted(toPartition(log), context) === 0 || Number.isFinite(Number(at)),
  ),
  fact('So {who} began at {offset} {at}', 'partitionsAssigned'),
  claim(
    'The next owner of {log} begins at {offset}, and repeats what was processed from there',
    ({ log, offset }, context) => getCommitted(toPartition(log), context) === Number(offset),
  ),
  fact(
    '{who} worked on {photo} {at}, although {other} had taken over {log}',
    ['workStarted', 'workFinished'],
    ({ id, address, data }, { other }, context) => {
      const takeovers = getEntries('partitionsAssigned', context).filter(
        (entry) => entry.id < id && entry.data.offsets.some(({ partition }) => partition === data.partition),
      );
      const getLast = (consumer: Address | undefined) => takeovers.findLastIndex((entry) => entry.address === consumer);
      return getLast(getAddress(other, context)) > getLast(address);
    },
  ),
  fact(
    '{who} (?<reason>joined|rejoined) the group {at}, which began a rebalance',
    'rebalanceStarted',
    ({ data }, { reason }) => data.reason === reason,
  ),
  fact(
    'The group began to read the retry topic {at}, which takes a rebalance',
    'rebalanceStarted',
    ({ data }) => data.reason === 'retryTopicAdded',
  ),
  fact(
    '{who} gave up {logs} {at}',
    'partitionsRevoked',
    ({ data }, { logs }) => String(data.partitions) === String(toPartitions(logs)),
  ),
  fact('The rebalance waited for {who} until \\{(?<at>\\d+)\\}', ['memberJoined', 'memberRemoved']),
  fact('It rejoins only between two batches, and finished {photo} {at}', 'workFinished'),
  fact('Its poll returned {photos} {at}', 'batchFetched', ({ data }, { photos }) =>
    matchesJobs(
      photos,
      data.records.map(({ itemId }) => itemId),
    ),
  ),
];

const leases: readonly SentenceVerifier[] = [
  fact(
    '{who} took the lease of {log} (?:in its cycle|from {other}) {at}',
    'leaseTaken',
    ({ data }, { other }, context) => data.from === (other && getAddress(other, context)),
  ),
  fact(
    String.raw`The leases of {who} were valid until \{(?<at>\d+)\}, (?<limit>[\d. a-z]+) after their last renewal`,
    'leasesFreed',
    ({ data }, { limit }, context) =>
      data.reason === 'expired' && hadSetting('sessionTimeoutMs', (ms) => formatExactMs(Number(ms)) === limit, context),
  ),
  fact('{who} stopped cleanly, and released its leases {at}', 'leasesFreed', ({ data }) => data.reason === 'released'),
  fact('The lease store refused a checkpoint of {who} {at}', 'checkpointRefused'),
  claim('A consumer renews and takes leases only every {duration}', ({ duration }, context) =>
    hadSetting('heartbeatMs', (ms) => ms === toMs(duration), context),
  ),
  fact(String.raw`here until \{(?<at>\d+)\}`, 'leasesFreed', ({ data }) => data.reason === 'expired'),
  claim(String.raw`A lease stays valid for (?<limit>[\d. a-z]+) after its last renewal`, ({ limit }, context) =>
    hadSetting('sessionTimeoutMs', (ms) => formatExactMs(Number(ms)) === limit, context),
  ),
  claim(String.raw`Its leases stay valid for another (?<left>\d[\d. a-z]*?)(?=\.(?: |$))`, ({ left }, { view }) =>
    view
      .process('coordinator')!
      .timers.some(({ dueMicros }) => isRoundingOf(left!, Math.max(0, dueMicros - view.nowMicros) / 1_000)),
  ),
  claim('{who} holds its lease', ({ who }, context) =>
    getGroup(getView(context)).members.some(
      ({ address, partitions }) => address === getAddress(who, context) && partitions.length > 0,
    ),
  ),
];

/** Some settings of the run must allow for both rates. In the present tense, it must be the present ones. */
/** The counts can be checked only where the sentence names the partitions. */
function isTrueOverload(groups: PatternGroups, context: AnswerContext): boolean {
  const { who, logs, from } = groups;
  const assigned = getEntries('partitionsAssigned', context)
    .filter(({ address }) => address === getAddress(who, context))
    .flatMap(({ data }) => data.offsets.map(({ partition }) => partition));
  if (logs === undefined) return assigned.length > 0;
  const partitions = toPartitions(logs);
  if (!partitions.every((partition) => assigned.includes(partition))) return false;
  const isArrival = ({ kind, data }: TraceEntry) =>
    kind === 'recordAppended' && partitions.includes(data.partition as Partition);
  const itemIds = new Set(context.entries.filter(isArrival).map(({ data }) => data.itemId));
  return (
    from === undefined ||
    hasCounts(context, groups, isArrival, (entry) => isFirstResult(entry) && itemIds.has(entry.data.itemId))
  );
}

const backlogs: readonly SentenceVerifier[] = [
  fact(
    String.raw`The load was set to (?<rate>[\d.]+) per second {at}`,
    'parameterChanged',
    ({ data }, { rate }) => data.name === 'arrivalRatePerSecond' && Math.abs(Number(data.value) - Number(rate)) <= 0.05,
  ),
  fact(
    'The job time was set to {duration} {at}',
    'parameterChanged',
    ({ data }, { duration }) => data.name === 'processingMs' && data.value === toMs(duration),
  ),
  claim(
    String.raw`{who} (?:can’t|could not) keep up with (?:{logs}|{m} partitions)(?:\. ${PERIOD}, {n} records arrived there and ${DONE} got done)?`,
    isTrueOverload,
  ),
  fact('The overload ended {at}, and left a backlog', [
    'parameterChanged',
    'partitionsAssigned',
    'slowed',
    'recordAppended',
  ]),
  fact('{photo}, a poison message, (?:has )?blocked {log} {at}(?: until {then})?', 'partitionBlocked'),
  fact('A batch of {n} records? needed {duration}', 'batchFetched', (batch, { n, duration }, context) => {
    const getMs = (name: string) => Number(getSettingAt(name, batch, context));
    return (
      batch.data.records.length === Number(n) &&
      Number(n) * (getMs('processingMs') + 2 * getMs('linkMs')) === toMs(duration)
    );
  }),
  claim(
    '{at} to {then}, a batch outlasted the session timeout in a cooperative rebalance {times}',
    ({ at, then, times }, context) =>
      getEntries('memberRemoved', context).filter(
        ({ atMicros, data }) => data.reason === 'sessionTimeout' && atMicros >= Number(at) && atMicros <= Number(then),
      ).length >= parseTimes(times),
  ),
];

const present: readonly SentenceVerifier[] = [
  claim('The rebalance waits for {who}', ({ who }, context) => {
    const { isRebalancing, members } = getGroup(getView(context));
    const late = new Set(members.filter(({ hasJoined }) => !hasJoined).map(({ address }) => address));
    return isRebalancing && String([...late].sort()) === String(parseAddresses(who!, context).toSorted());
  }),
  claim(
    '{who} has {n} records? of its batch left, and rejoins only at its next poll',
    ({ who, n }, context) => getRest(getConsumer(who, context)).length === Number(n),
  ),
  claim('{who} is busy with {photo} of {log}', ({ who, photo, log }, context) => {
    const [record] = getRest(getConsumer(who, context));
    return record?.itemId === Number(photo) && record.partition === toPartition(log);
  }),
  claim('It is in the batch of {who}, behind {photos}', ({ who, photos }, context) => {
    const ids = getRest(getConsumer(who, context)).map(({ itemId }) => itemId);
    return ids.some((_, count) => matchesJobs(photos, ids.slice(0, count)));
  }),
  claim(
    '{who} reads {log}, and has (?:{n} records? to process there before it|not fetched it)',
    ({ who, log }, context) => getOwned(getConsumer(who, context)).includes(toPartition(log)),
  ),
  claim('A partition has one owner, so {who} can’t help', ({ who }, context) =>
    parseAddresses(who!, context).every((address) => context.view.process(address)?.state === 'polling'),
  ),
  claim('Nobody reads {log} now', ({ log }, context) =>
    getLiveConsumers(getView(context)).every(
      ({ status, data }) => status !== 'up' || !getOwned(data).includes(toPartition(log)),
    ),
  ),
  claim('The coordinator has given it to {who}', ({ who }, context) =>
    getGroup(getView(context)).members.some(
      ({ address, partitions }) => address === getAddress(who, context) && partitions.length > 0,
    ),
  ),
  claim('The group has no members', (_, context) => getGroup(getView(context)).members.length === 0),
  claim(
    'The group has {n} members, but the topic only {m} partitions?',
    ({ n, m }, context) =>
      getGroup(getView(context)).members.length === Number(n) &&
      context.view.parameters.partitions === Number(m) &&
      Number(n) > Number(m),
  ),
  claim(
    'It has no partition|It has asked (?:to join the group|for leases), and has no partitions until the answer comes',
    (_, context) => getOwned(getConsumer(undefined, context)).length === 0,
  ),
  claim(
    'It reads {logs}',
    ({ logs }, context) =>
      String(getOwned(getConsumer(undefined, context)).toSorted()) === String(toPartitions(logs).toSorted()),
  ),
  claim('It has read all of {logs}', ({ logs }, context) =>
    toPartitions(logs).every(
      (partition) =>
        getConsumer(undefined, context)?.partitions.find((owned) => owned.partition === partition)?.position ===
        getLog(getTopics(getView(context)), partition).endIndex,
    ),
  ),
  claim(
    '{log} has a lag of {n}, but belongs to {who}',
    ({ log, n, who }, context) =>
      getLag(getView(context), toPartition(log)) === Number(n) && getOwner(log, context) === getAddress(who, context),
  ),
  claim(
    '(?:The lag is|,| and) {n} in {log}',
    ({ log, n }, context) => getLag(getView(context), toPartition(log)) === Number(n),
  ),
  claim('The broker has not confirmed {photos} yet', ({ photos }, context) => {
    const pending = getView(context).process('producer');
    return pending?.kind === 'producer' && matchesJobs(photos, pending.data?.pending.map(({ item }) => item.id) ?? []);
  }),
  claim('It has {n} records?(?=[.])', ({ n }, context) => {
    const album = getView(context).process('result-store');
    return album?.kind === 'result-store' && album.data?.ledger.size === Number(n);
  }),
  claim(
    '{who} waits for the coordinator to accept its commit',
    ({ who }, context) => context.view.process(getAddress(who, context)!)?.state === 'committing',
  ),
  claim('It is back as a new member, but its old session counts until it times out', (_, context) =>
    getGroup(getView(context)).members.some(({ id, address }) =>
      getLiveConsumers(getView(context)).some((live) => live.address === address && live.data?.memberId !== id),
    ),
  ),
  claim('It asks the broker for its next batch', (_, { view, asked }) => view.process(asked[0]!)?.state === 'polling'),
  claim('It commits each batch before processing it', (_, context) =>
    hadSetting('commit', (mode) => mode === 'before', context),
  ),
  claim('Its timer commits all that was fetched, processed or not', (_, context) =>
    hadSetting('commit', (mode) => mode === 'background', context),
  ),
];

const general: Vocabulary['general'] = [
  /A consumer that exceeds the limit gives up its membership, but finishes its batch/g,
  /The generation protects only commits: a removed consumer can still fetch, and store results/g,
  /Reading deletes nothing|So the logs had it twice|The album will recognise it, and not store it again/g,
  /A record waits 4 s in the retry topic|Order holds only within a partition/g,
  /An offset is one number, so a consumer can’t commit past a record and keep it/g,
  /Its key is its (customer|own number)|Records with the same key share a partition|So one customer’s records are spread/g,
  /Without a commit, the next owner reads the same records again|The next owner repeats that work/g,
  /Only one consumer reads a partition, one record after the other|Each partition has one owner/g,
  /Its commit was not answered in time|That began a rebalance|After a restart, it counts as a new member|The group was empty before the rebalance could end/g,
  /It reads the answer only in its next poll|A cooperative member works during a rebalance/g,
  /Each removed member rejoins, which begins the next rebalance|Kafka’s Java client does the same/g,
  /The coordinator notices only when the session times out/g,
  /A member hears of a rebalance by its next heartbeat|The rebalance waits a moment for more members/g,
  /It gets an owner in the next rebalance|A partition that moves must first be given up/g,
  /The producer sends it until the broker confirms it|The producer has given up on it/g,
  /It appends each record to a log|It sends each upload with a key|Its offsets are kept, and can be reset/g,
  /It recognises a result that comes again|It stores every result/g,
  /The group’s offset was already past that place|A new owner begins there|A commit names the next offset to read/g,
  /It commits each batch after processing it|It commits in a poll|It works through the batch one record after the other/g,
  /It tells the coordinator that a member is alive|The answer tells the member whether a rebalance has begun/g,
  /A consumer asks for the records from its position|If there are none, the broker waits a moment/g,
  /Only the holder of a lease may checkpoint|A lease protects only checkpoints|It keeps a lease and a checkpoint for each/g,
  /If no lease is free, a consumer steals|A consumer takes free leases up to its share/g,
  /A static member keeps its partitions if it is back within the session timeout/g,
];

export const streams: Vocabulary = {
  readings: [...faultVerifiers, ...lostContactVerifiers, ...photos, ...group, ...leases, ...backlogs, ...present],
  general,
};
