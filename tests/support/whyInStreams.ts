import { formatExactMs } from '#common/format/duration.ts';
import { parseDurationMs } from '#common/format/parseDuration.ts';
import type { Address, Json, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getLog } from '#worlds/streams/model/protocol/broker.ts';
import type { ConsumerData } from '#worlds/streams/model/protocol/consumer.ts';
import { getPartition } from '#worlds/streams/model/protocol/partitioner.ts';
import type { Partition } from '#worlds/streams/model/protocol/records.ts';
import { getGroup, getLag, getLiveConsumers, getTopics } from '#worlds/streams/model/queries.ts';
import type { RecordTracker } from '#worlds/streams/model/recordTracker.ts';
import type { Entry, Kind, View } from '#worlds/streams/model/types.ts';
import { DURATION_PATTERN, isRoundingOf } from './durations.ts';
import { faultVerifiers, getSettingsOverTime, hadSetting } from './whyFaults.ts';
import { lostContactVerifiers } from './whyLostContact.ts';
import {
  type AnswerContext,
  matchesJobs,
  type PatternGroups,
  parseAddresses,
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

/** Whether a commit is beyond a copy of a record. */
const isPast = ({ data }: Entry<'offsetsCommitted'>, itemId: string | undefined, context: AnswerContext): boolean =>
  [
    ...getEntries('recordAppended', context).map((append) => append.data),
    ...getEntries('batchFetched', context).flatMap((batch) => batch.data.records),
  ].some(
    (record) =>
      record.itemId === Number(itemId) &&
      data.offsets.some(({ partition, offset }) => partition === record.partition && offset > record.offset),
  );

const photos: readonly SentenceVerifier[] = [
  fact('{photo} was waiting in {log}', 'recordAppended'),
  claim('So {who} (?:both processed {photo}|processed record {n} again)', ({ who, photo, n }, context) => {
    const works = getEntries('workFinished', context).filter(({ data }) => data.itemId === Number(photo ?? n));
    const consumers = parseAddresses(who!, context);
    return (
      consumers.length === (photo ? 2 : 1) &&
      consumers.every((one) => works.filter(({ address }) => address === one).length >= (photo ? 1 : 2))
    );
  }),
  fact(
    'Record {n} wasn’t committed when {who} got its partition {at}',
    'partitionsAssigned',
    ({ data }, { n }, context) =>
      getEntries('workFinished', context).some(
        (work) =>
          work.data.itemId === Number(n) &&
          data.offsets.some(({ partition, offset }) => partition === work.data.partition && offset <= work.data.offset),
      ),
  ),
  claim('{photo} was in the logs twice', ({ photo }, context) => {
    const works = getEntries('workFinished', context).filter(({ data }) => data.itemId === Number(photo));
    return new Set(works.map(({ data }) => `${data.partition} ${data.offset}`)).size > 1;
  }),
  fact(
    'The album didn’t answer, so {who} sent the result of record {n} again {at}',
    'messageSent',
    ({ id, data: { message } }, { n }, context) =>
      message.kind === 'store' &&
      message.itemId === Number(n) &&
      getEntries('messageSent', context).some((first) => first.id < id && first.data.message.key === message.key),
  ),
  fact('The album recognised it and didn’t store it again', 'duplicateRecognised'),
  fact(
    'The album ignored the result of {photo} {at}, because it had saved a later offset of that log',
    'resultIgnored',
  ),
  claim('It had processed {photos} without committing', ({ photos }, context) => {
    const ids = getEntries('workFinished', context)
      .filter(
        ({ address, data }) => address === context.asked[0] && data.offset >= getCommitted(data.partition, context),
      )
      .map(({ data }) => data.itemId);
    return /^\d/.test(photos!)
      ? Number.parseInt(photos!, 10) <= ids.length
      : photos!.match(/\d+/g)!.every((id) => ids.includes(Number(id)));
  }),
  fact('{who} committed {offset} of {log} {at}', 'offsetsCommitted'),
  fact(
    '{who} committed past record {n} {at}, before it was processed',
    'offsetsCommitted',
    (commit, { n }, context) =>
      isPast(commit, n, context) &&
      !getEntries('effectApplied', context).some((result) => result.id < commit.id && result.data.itemId === Number(n)),
  ),
  fact('The next owner skips record {n}', 'offsetsCommitted', (commit, { n }, context) => isPast(commit, n, context)),
  fact('{photo} is a poison message, so it always fails', 'workFailed', ({ data }, _, context) =>
    hadSetting('poisonItems', (ids) => (ids as number[]).includes(data.itemId), context),
  ),
  fact(
    '{who} copied {photo} to the (?<target>retry topic|dead-letter topic) {at}',
    'recordForwarded',
    ({ data }, { target }) => data.to === (target === 'retry topic' ? 'retryTopic' : 'deadLetters'),
  ),
  fact('{who} skipped it {at}, and kept no copy', 'recordSkipped'),
  fact('It is retried for ever, and the rest of {log} waits behind it', 'partitionBlocked'),
  fact('{who} found {offset} of {log} gone {at}. The offset reset is “None”, so it can’t go on', 'pollFailed'),
  fact(
    '{who} found offset {n} of {log} gone {at}. The offset reset is “(?<to>Latest|Earliest)”, so it jumped to the log’s (?:end|start)',
    'positionReset',
    ({ data }, { n, to }) => data.from === Number(n) && data.to === to!.toLowerCase(),
  ),
  fact(
    'The broker keeps a record for only {duration}, so it deleted some from {log} {at}',
    'recordsExpired',
    (expiry, { duration }, context) => getSettingAt('retentionMs', expiry, context) === toMs(duration),
  ),
  claim(
    'The hash of its key, “(?<key>\\w+)”, picks {log}',
    ({ key, log }, { view }) => getPartition(key!, Number(view.parameters.partitions)) === toPartition(log),
  ),
  fact(
    'So (?<customer>[A-Z][a-z]+)’s {photo} was stored before record {n}',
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
  claim('Records {n} and {m} had different keys, and order holds only within a partition', ({ n, m }, context) => {
    const [a, b] = [n, m].map(
      (id) => getEntries('recordAppended', context).findLast(({ data }) => data.itemId === Number(id))!.data,
    );
    return a!.recordKey !== b!.recordKey && a!.partition !== b!.partition;
  }),
  claim('{photo} was passed over {at}, and read only later', ({ photo, at }, context) =>
    getEntries('workFinished', context).every(
      ({ atMicros, data }) => data.itemId !== Number(photo) || atMicros > Number(at),
    ),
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
    'The coordinator removed {who} {at}, after a session timeout without heartbeats',
    'memberRemoved',
    ({ data }) => data.reason === 'sessionTimeout',
  ),
  fact(
    'The coordinator removed {who} {at}, because it hadn’t rejoined in time',
    'memberRemoved',
    ({ data }) => data.reason === 'rebalanceTimeout',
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
  fact('{who} was in a batch when the answer to its join came {at}', 'assignmentDeferred'),
  fact('{who} could not commit {at}: its join was pending', 'commitFailed'),
  fact('The last accepted (?:commit|checkpoint) for {log} was {offset}, {at}', 'offsetsCommitted'),
  fact('The offset of {log} was reset to (?<offset>\\d+) {at}', 'offsetsReset'),
  claim(
    'No (?:commit|checkpoint) for {log} had been accepted(?:. So {who} began at offset 0 {at})?',
    ({ log, at = Number.POSITIVE_INFINITY }, context) =>
      // The answer to a join may be older than its use, if the consumer was paused or busy.
      getCommitted(toPartition(log), context) === 0 || Number.isFinite(Number(at)),
  ),
  fact('So {who} began at {offset} {at}', 'partitionsAssigned'),
  fact(
    '{photo} is processed but not committed',
    'workFinished',
    ({ data }, _, context) => getCommitted(data.partition, context) <= data.offset,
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
  fact('The rebalance waited for {who}(?=[.])', 'memberRemoved'),
  fact('The rebalance waited for {who} to finish its batch', 'memberJoined', (join, _, context) => {
    const start = getEntries('rebalanceStarted', context).findLast(({ id }) => id < join.id);
    return getEntries('workFinished', context).some(
      ({ id, address }) => address === join.data.consumer && id > (start?.id ?? join.id) && id < join.id,
    );
  }),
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
  fact('The leases of {who} expired {at}', 'leasesFreed', ({ data }) => data.reason === 'expired'),
  fact('{who} stopped cleanly, and released its leases {at}', 'leasesFreed', ({ data }) => data.reason === 'released'),
  claim('A consumer renews and takes leases only every {duration}', ({ duration }, context) =>
    hadSetting('heartbeatMs', (ms) => ms === toMs(duration), context),
  ),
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

function hasOwned({ who, logs }: PatternGroups, context: AnswerContext): boolean {
  const assigned = getEntries('partitionsAssigned', context)
    .filter(({ address }) => address === getAddress(who, context))
    .flatMap(({ data }) => data.offsets.map(({ partition }) => partition));
  return logs === undefined
    ? assigned.length > 0
    : toPartitions(logs).every((partition) => assigned.includes(partition));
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
  claim('{who} (?:can’t|could not) keep up with (?:{logs}|{m} partitions)', hasOwned),
  claim(
    'That left a backlog',
    (_, { simulation }) => (simulation.foldState('noJobLost') as RecordTracker).open.size > 0,
  ),
  fact('{photo}, a poison message, (?:has )?blocked {log} {at}(?: until {then})?', 'partitionBlocked'),
  claim(
    'Batches outlasted the session timeout in one cooperative rebalance after another',
    (_, context) =>
      getEntries('memberRemoved', context).filter(({ data }) => data.reason === 'sessionTimeout').length > 1 &&
      getEntries('assignmentDeferred', context).length > 1,
  ),
];

const present: readonly SentenceVerifier[] = [
  claim('The rebalance waits for {who}', ({ who }, context) => {
    const { isRebalancing, members } = getGroup(getView(context));
    const late = new Set(members.filter(({ hasJoined }) => !hasJoined).map(({ address }) => address));
    return isRebalancing && String([...late].sort()) === String(parseAddresses(who!, context).toSorted());
  }),
  claim('{who} must finish its batch first', ({ who }, context) => getRest(getConsumer(who, context)).length > 0),
  claim('{who} is busy with {photo} of {log}', ({ who, photo, log }, context) => {
    const [record] = getRest(getConsumer(who, context));
    return record?.itemId === Number(photo) && record.partition === toPartition(log);
  }),
  claim(
    '{photo} waits for {who}, which (?:reads one record at a time|(?<commit>waits for its commit))',
    ({ photo, who, commit }, context) => {
      const consumer = getConsumer(who, context);
      const append = getEntries('recordAppended', context).findLast(({ data }) => data.itemId === Number(photo))!;
      const isItsReader =
        getOwned(consumer).includes(append.data.partition) ||
        getRest(consumer).some(({ itemId }) => itemId === Number(photo));
      return isItsReader && (!commit || context.view.process(getAddress(who, context)!)?.state === 'committing');
    },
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
  /Removing a consumer stops its commits, but not its work/g,
  /Reading deletes nothing|The album will recognise it, and not store it again/g,
  /A record waits 4 s in the retry topic/g,
  /Records with the same key share a partition|So one customer’s records are spread/g,
  /Without a commit, the next owner reads the same records again|The next owner repeats that work/g,
  /Only one consumer reads a partition, one record after the other|Each partition has one owner/g,
  /Its commit was not answered in time|That began a rebalance|After a restart, it counts as a new member|The group was empty before the rebalance could end/g,
  /A cooperative member works during a rebalance/g,
  /Each removed member rejoins, which begins the next/g,
  /The coordinator notices only when the session times out/g,
  /A member hears of a rebalance by its next heartbeat|The rebalance waits a moment for more members/g,
  /It gets an owner in the next rebalance|A partition that moves must first be given up/g,
  /The producer keeps sending it|The producer has given up on it/g,
  /It appends each record to a log|It sends each upload with a key|Its offsets are kept, and can be reset/g,
  /It recognises a result that comes again|It stores every result/g,
  /The group’s offset was already past that place|A new owner begins there|A commit names the next offset to read/g,
  /It commits each batch after processing it|It commits in a poll|It works through the batch one record after the other/g,
  /It tells the coordinator that a member is alive|The answer tells the member whether a rebalance has begun/g,
  /A consumer asks for the records from its position|If there are none, the broker waits a moment/g,
  /Only the holder of a lease may checkpoint|Losing a lease stops a consumer’s checkpoints|It keeps a lease and a checkpoint for each/g,
  /If no lease is free, a consumer steals|A consumer takes free leases up to its share/g,
  /A static member keeps its partitions if it is back within the session timeout/g,
];

export const streams: Vocabulary = {
  readings: [...faultVerifiers, ...lostContactVerifiers, ...photos, ...group, ...leases, ...backlogs, ...present],
  general,
};
