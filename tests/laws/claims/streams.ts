import type { Address } from '#engine/simulation/kernel/types.ts';
import type { BrokerDisk } from '#worlds/streams/model/protocol/broker.ts';
import type { ConsumerData } from '#worlds/streams/model/protocol/consumer.ts';
import type { Group, Member } from '#worlds/streams/model/protocol/coordinator.ts';
import type { MemberAssignment, OffsetChange } from '#worlds/streams/model/protocol/facts.ts';
import type { LogRecord, Partition } from '#worlds/streams/model/protocol/records.ts';
import {
  type CaptionVerifier,
  DURATION,
  hasJobEntry,
  haveEntry,
  isAbout,
  parseNumbers,
  parseOrdinal,
  parseProcess,
  parseProcesses,
  verifier,
} from './captionVerifier.ts';
import type { GroundTruth } from './groundTruth.ts';

const PHOTOS = String.raw`(records? \d+(?:(?:, | and )\d+)*|\d+ (?:more )?records)`;
const PARTITIONS = String.raw`(the retry topic|partitions? \d+(?:(?:, | and )(?:\d+|the retry topic))*)`;

const parsePartitions = (text: string): Partition[] =>
  text.match(/\d+|retry/g)!.map((word) => (word === 'retry' ? word : Number(word)));

/** Whether the named photos are all among `ids`, or their count is at most that of `ids`. */
const areAmong = (photos: string, ids: Iterable<number>): boolean => {
  const known = new Set(ids);
  return /^\d/.test(photos)
    ? known.size >= Number.parseInt(photos, 10)
    : parseNumbers(photos).every((id) => known.has(id));
};

export const getGroup = (truth: GroundTruth): Group =>
  (truth.process('coordinator').disk as Group | undefined) ?? {
    generation: 0,
    members: [],
    isRebalancing: false,
    offsets: [],
    hasRetryTopic: false,
  };

const getConsumer = (truth: GroundTruth, address: Address) =>
  truth.view.process(address)?.data as ConsumerData | undefined;

/** Whether a member's process runs, and is past its start. */
export const isWorkingMember = (truth: GroundTruth, { id, address, joinKey }: Member): boolean => {
  const consumer = getConsumer(truth, address);
  // With leases, there are no generations, and each cycle sends a new request.
  const isReturning =
    truth.view.parameters.ownership === 'group' &&
    consumer?.generation === undefined &&
    consumer?.pendingJoin?.key !== joinKey;
  return truth.isUp(address) && consumer?.memberId === id && !isReturning;
};

const getMembers = (truth: GroundTruth, who: string) =>
  getGroup(truth).members.filter(({ address }) => address === parseProcess(who));
const getOwner = (truth: GroundTruth, partition: string) =>
  getGroup(truth).members.find(({ partitions }) => partitions.includes(parsePartitions(partition)[0]!))?.address;

function getRecords(truth: GroundTruth): LogRecord[] {
  const topics = truth.process('broker').disk as BrokerDisk | undefined;
  return topics ? [...Object.values(topics.logs), topics.retryLog].flatMap((log) => log.toArray()) : [];
}

const getUncommitted = (truth: GroundTruth): number[] =>
  getRecords(truth)
    .filter(
      ({ partition, offset }) =>
        offset >= (getGroup(truth).offsets.find((own) => own.partition === partition)?.offset ?? 0),
    )
    .map(({ itemId }) => itemId);
const getDoneUncommitted = (truth: GroundTruth, kind = 'workFinished'): number[] => {
  const done = truth.jobs(kind);
  return getUncommitted(truth).filter((id) => done.has(id));
};

/** The sum over all logs of their end minus the committed offset. */
export function getTotalLag(truth: GroundTruth): number {
  const topics = truth.process('broker').disk as BrokerDisk | undefined;
  const logs = topics ? Object.entries({ ...topics.logs, retry: topics.retryLog }) : [];
  return logs.reduce(
    (sum, [name, log]) => sum + Math.max(0, log.endIndex - getCommitted(truth, parsePartitions(name)[0]!)),
    0,
  );
}

const getCommitted = (truth: GroundTruth, partition: Partition): number =>
  getGroup(truth).offsets.find((own) => own.partition === partition)?.offset ?? 0;

const getLag = (truth: GroundTruth, partition: number): number =>
  ((truth.process('broker').disk as BrokerDisk).logs[partition]?.endIndex ?? 0) - getCommitted(truth, partition);

/** Whether a consumer runs, and the group has given it all of these partitions. */
const isReading = (truth: GroundTruth, who: string, partitions: string): boolean =>
  getMembers(truth, who).some(
    (member) =>
      isWorkingMember(truth, member) && parsePartitions(partitions).every((one) => member.partitions.includes(one)),
  );

function isWorkingOn(truth: GroundTruth, who: string, photo: string): boolean {
  const consumer = getConsumer(truth, parseProcess(who));
  return truth.isUp(parseProcess(who)) && consumer?.batch[consumer.batchIndex]?.itemId === Number(photo);
}

const getLast = (truth: GroundTruth, kind: string) => truth.findEntries(kind).at(-1);
const wasRemoved = (reason: string) => (truth: GroundTruth, who: string) =>
  truth.has('memberRemoved', { consumer: parseProcess(who), reason });
const hadSetting = (name: string) => (truth: GroundTruth, span: string) =>
  truth.has('parameterChanged', { name }) || isAbout(span, Number(truth.view.parameters[name]));

const REBALANCE_REASONS: Record<string, string> = { joined: 'joined', 'asked to rejoin': 'rejoined', left: 'closed' };

const commitVerifiers: readonly CaptionVerifier[] = [
  verifier(`${PHOTOS} (?:is|are) processed,? but not committed`, (truth, photos) =>
    areAmong(photos, getDoneUncommitted(truth)),
  ),
  verifier(`${PHOTOS} will be processed again: (?:it is|they are) not committed`, (truth, photos) =>
    areAmong(photos, getDoneUncommitted(truth)),
  ),
  verifier(String.raw`@ crashes\. It had not worked on any record`, (truth, who) =>
    truth.findEntries('workStarted').every(({ address }) => address !== parseProcess(who)),
  ),
  verifier(
    'will be processed again',
    ({ view }) => !view.parameters.idempotent && view.parameters.commit !== 'withResult',
  ),
  verifier(
    'will ignore the repeat',
    ({ view }) => view.parameters.idempotent === true || view.parameters.commit === 'withResult',
  ),
  verifier(String.raw`@ crashes\. It leaves no finished record uncommitted`, (truth, who) => {
    const partitions = getMembers(truth, who).flatMap((member) => member.partitions);
    const done = getDoneUncommitted(truth, 'effectApplied');
    const isCommitting = truth.view
      .inFlight()
      .some(({ from, message }) => from === parseProcess(who) && message.kind === 'commit');
    return (
      isCommitting ||
      !getRecords(truth).some(({ itemId, partition }) => partitions.includes(partition) && done.includes(itemId))
    );
  }),
  verifier(
    `commits offset # of ${PARTITIONS}`,
    (truth, offset, partition) => getCommitted(truth, parsePartitions(partition)[0]!) === Number(offset),
  ),
  verifier(`@ commit(?:s|ted) offset # of ${PARTITIONS}`, (truth, who, offset, partition) =>
    truth
      .findEntries('offsetsCommitted', { consumer: parseProcess(who) })
      .flatMap(({ data }) => data.offsets as OffsetChange[])
      .some((change) => change.offset === Number(offset) && change.partition === parsePartitions(partition)[0]),
  ),
  verifier('The commit of @ was refused: it came from (outside|an old)', (truth, who, source) =>
    truth.has('commitRefused', {
      consumer: parseProcess(who),
      error: source === 'outside' ? 'unknownMember' : 'illegalGeneration',
    }),
  ),
  verifier('Commit after commit was refused', (truth) => truth.findEntries('commitRefused').length > 2),
  verifier(
    `A batch of # records? takes ${DURATION}, but the max poll interval is ${DURATION}`,
    ({ view: { parameters } }, size, span, limit) =>
      isAbout(span, Number(size) * (Number(parameters.processingMs) + 200)) &&
      isAbout(limit, Number(parameters.maxPollIntervalMs)),
  ),
  verifier(
    'partition #(?:, and its lag)? is at least #',
    (truth, partition, lag) => getLag(truth, Number(partition)) >= Number(lag),
  ),
  verifier(
    String.raw`(\w+)’s records all go to partition #`,
    (truth, customer, partition) =>
      truth.view.parameters.key === 'customer' &&
      truth.has('recordAppended', { customer, recordKey: customer, partition: Number(partition) }),
  ),
  verifier(
    String.raw`(partition \d+)[^.]*\. Only @ may read it`,
    (truth, partition, who) => !getGroup(truth).isRebalancing && isReading(truth, who, partition),
  ),
  verifier(
    String.raw`(partition \d+)[^.]*\. It has no owner`,
    (truth, partition) => getOwner(truth, partition) === undefined,
  ),
  verifier('The lag is small', (truth) => getUncommitted(truth).length < 8),
  verifier(
    'it doesn’t count the # lost',
    (truth, count) =>
      [...truth.jobs('jobLost')].filter((id) => !truth.has('effectApplied', { itemId: id })).length === Number(count),
  ),
  verifier(
    'All # records are committed, and still in the log',
    (truth, count) =>
      getUncommitted(truth).length === 0 &&
      new Set(getRecords(truth).map(({ itemId }) => itemId)).size === Number(count),
  ),
  verifier('The offsets (?:are|were) reset', (truth) => truth.has('offsetsReset')),
  verifier(
    'will read # finished records? again',
    (truth, count) => new Set(getDoneUncommitted(truth, 'effectApplied')).size === Number(count),
  ),
  verifier('@ found (?:its|their) offsets? deleted, and jumped to the (end|oldest)', (truth, who, target) =>
    parseProcesses(who).every((address) =>
      truth.has('positionReset', { address, to: target === 'end' ? 'latest' : 'earliest' }),
    ),
  ),
  verifier('A poll of @ failed: offset #', (truth, who, offset) =>
    truth.has('pollFailed', { address: parseProcess(who), offset: Number(offset) }),
  ),
];

const groupVerifiers: readonly CaptionVerifier[] = [
  verifier(
    `Nobody has noticed yet. Until (?:the session timeout|its leases expire), @ keeps ${PARTITIONS}`,
    (truth, who, partitions) =>
      getMembers(truth, who).some(
        (member) =>
          !isWorkingMember(truth, member) &&
          parsePartitions(partitions).every((one) => member.partitions.includes(one)),
      ),
  ),
  verifier('@ (?:was silent for|reached) the session timeout', wasRemoved('sessionTimeout')),
  verifier(`@ took the leases? of ${PARTITIONS}(?: from @)?,`, (truth, who, partitions, from) =>
    parsePartitions(partitions).every((partition) =>
      truth
        .findEntries('leaseTaken', { consumer: parseProcess(who), partition })
        .some(({ data }) => data.from === (from && parseProcess(from))),
    ),
  ),
  verifier('No renewal came from @ in time', (truth, who) =>
    truth.has('leasesFreed', { consumer: parseProcess(who), reason: 'expired' }),
  ),
  verifier(String.raw`in time \(${DURATION}\)`, hadSetting('sessionTimeoutMs')),
  verifier('@ stopped cleanly, and released', (truth, who) =>
    truth.has('leasesFreed', { consumer: parseProcess(who), reason: 'released' }),
  ),
  verifier('A checkpoint of @ was refused', (truth, who) =>
    truth.has('checkpointRefused', { consumer: parseProcess(who) }),
  ),
  verifier('The old session of @', haveEntry('restarted')),
  verifier('@ did not rejoin in time', wasRemoved('rebalanceTimeout')),
  verifier(String.raw`session timeout \(${DURATION}\)`, hadSetting('sessionTimeoutMs')),
  verifier(String.raw`max poll interval \(${DURATION}\)`, hadSetting('maxPollIntervalMs')),
  verifier('@ exceeded the max poll interval[^,]*, with # of # records? processed', (truth, who, done, size) =>
    truth.has('pollIntervalExceeded', { address: parseProcess(who), doneCount: Number(done), batchSize: Number(size) }),
  ),
  verifier('rebalance begins', (truth) => getGroup(truth).isRebalancing),
  verifier('The group has no members now', (truth) => getGroup(truth).members.length === 0),
  verifier('rebalance beg(?:ins|an)', (truth) =>
    truth.findEntries('rebalanceStarted').some(({ data }) => data.generation !== 1),
  ),
  verifier(String.raw`The (\w+) rebalance (begins|began)`, (truth, ordinal, verb) => {
    const count = truth.findEntries('rebalanceStarted').filter(({ data }) => data.generation !== 1).length;
    return verb === 'begins' ? count === parseOrdinal(ordinal) : count >= parseOrdinal(ordinal);
  }),
  verifier('because @ (joined|asked to rejoin|left)', (truth, who, reason) =>
    truth.has('rebalanceStarted', { consumer: parseProcess(who), reason: REBALANCE_REASONS[reason] }),
  ),
  verifier(
    '(All must give up their partitions|The members keep working)',
    (truth, effect) =>
      getGroup(truth).isRebalancing &&
      effect.startsWith('All') === (truth.view.parameters.assignor !== 'cooperativeSticky'),
  ),
  verifier(
    'The rebalance waits for (?:the old session of )?@',
    (truth, who) => getGroup(truth).isRebalancing && getMembers(truth, who).some(({ hasJoined }) => !hasJoined),
  ),
  verifier(
    '@, which (?:is|has) (crashed|stopped|frozen)',
    (truth, who, state) =>
      (truth.view.process(parseProcess(who))?.status ?? 'crashed') === (state === 'frozen' ? 'paused' : 'crashed'),
  ),
  verifier('@ to finish its batch', (truth, who) => {
    const { batch, batchIndex } = getConsumer(truth, parseProcess(who))!;
    return batchIndex < batch.length;
  }),
  verifier(`Nobody reads ${PARTITIONS}`, (truth, partitions) =>
    truth
      .processesOfKind('consumer')
      .flatMap(({ address }) => getConsumer(truth, address)?.partitions ?? [])
      .every(({ partition }) => !parsePartitions(partitions).includes(partition)),
  ),
  verifier(
    `Only ${PARTITIONS} must stop and move`,
    (truth, partitions) =>
      String((getLast(truth, 'rebalanceCompleted')!.data.withheld as Partition[]).toSorted()) ===
      String(parsePartitions(partitions)),
  ),
  verifier(
    '@ has rejoined, and sends no heartbeats',
    (truth, who) => getConsumer(truth, parseProcess(who))?.pendingJoin !== undefined,
  ),
  verifier('@ had rejoined, and sent no heartbeats', (truth, who) =>
    truth.has('assignmentDeferred', { address: parseProcess(who) }),
  ),
  verifier('The rebalance is over', (truth) => !getGroup(truth).isRebalancing),
  verifier('Reading resumes', (truth) =>
    getGroup(truth).members.every(({ address, partitions }) => partitions.length === 0 || truth.isUp(address)),
  ),
  verifier(`@ takes over ${PARTITIONS}`, (truth, who, partitions) => {
    // The old session of a restarted consumer is a member too, but will never read.
    const memberId = getConsumer(truth, parseProcess(who))?.memberId;
    const owned = getMembers(truth, who).find(({ id }) => id === memberId)?.partitions ?? [];
    const canStart = truth.isUp(parseProcess(who)) && !getGroup(truth).isRebalancing;
    return canStart && parsePartitions(partitions).every((one) => owned.includes(one));
  }),
  verifier(
    '@ is a static member, so it gets',
    (truth, who) => truth.isUp(parseProcess(who)) && !getGroup(truth).isRebalancing,
  ),
  verifier(`@ is a static member, so it g[eo]ts? ${PARTITIONS} back`, (truth, who, partitions) =>
    truth
      .findEntries('memberReturned', { consumer: parseProcess(who) })
      .some(({ data }) => String((data as MemberAssignment).partitions) === String(parsePartitions(partitions))),
  ),
  verifier('@ (?:has|have) nothing to read', (truth, who) =>
    parseProcesses(who).every((address) =>
      getGroup(truth).members.some((member) => member.address === address && member.partitions.length === 0),
    ),
  ),
  verifier('the topic has only # partition', ({ view }, count) => view.parameters.partitions === Number(count)),
  verifier('@ continues with record #, although it is no longer in the group', (truth, who, photo) => {
    const { batch, batchIndex } = getConsumer(truth, parseProcess(who))!;
    return batch[batchIndex]?.itemId === Number(photo) && getMembers(truth, who).length === 0;
  }),
  verifier('@ continued, although it had been removed', (truth, who) =>
    truth.has('memberRemoved', { consumer: parseProcess(who) }),
  ),
  verifier('@ (?:starts on|finishes) record #', isWorkingOn),
  verifier('@ worked on record #', (truth, who, photo) =>
    truth.has('workStarted', { address: parseProcess(who), itemId: Number(photo) }),
  ),
  verifier(
    `${PARTITIONS} now belongs to @`,
    (truth, partition, who) => getOwner(truth, partition) === parseProcess(who),
  ),
];

const photoVerifiers: readonly CaptionVerifier[] = [
  verifier(`${PHOTOS} (?:is|are) lost`, (truth, photos) =>
    areAmong(
      photos,
      [...truth.jobs('jobLost')].filter((itemId) => !truth.has('effectApplied', { itemId })),
    ),
  ),
  verifier(`${PHOTOS} [a-z: ]+ deleted by the retention`, (truth, photos) =>
    areAmong(
      photos,
      truth.findEntries('recordsExpired').flatMap(({ data }) => data.itemIds as number[]),
    ),
  ),
  verifier(`${PHOTOS} [a-z: ]+ skipped after a failure`, (truth, photos) =>
    areAmong(photos, truth.jobs('recordSkipped')),
  ),
  verifier('skipped by the jump', (truth) => truth.has('positionReset') || truth.has('offsetsReset')),
  verifier(String.raw`Record # was processed for the (\w+) time, by @`, (truth, photo, time, who) =>
    truth.has('effectApplied', { itemId: Number(photo), times: parseOrdinal(time), by: parseProcess(who) }),
  ),
  verifier('@ repeated record #', (truth, who, photo) =>
    truth.has('duplicateRecognised', { itemId: Number(photo), by: parseProcess(who) }),
  ),
  verifier(String.raw`(\w+)’s record # has overtaken record #`, (truth, customer, later, earlier) => {
    const getId = (kind: string, photo: string, where = {}) =>
      truth.findEntries(kind, { itemId: Number(photo), ...where })[0]!.id;
    const wasLater = getId('recordAppended', later, { customer }) > getId('recordAppended', earlier, { customer });
    return wasLater && getId('effectApplied', later) < getId('effectApplied', earlier);
  }),
  verifier(String.raw`Record # failed(?: for the (\w+) time)?`, (truth, photo, time = 'first') =>
    truth.has('workFailed', { itemId: Number(photo), failures: parseOrdinal(time) }),
  ),
  verifier(
    'Record # failed.* waits? behind it',
    (truth, photo) =>
      truth.has('partitionBlocked', { itemId: Number(photo) }) &&
      !truth.has('effectApplied', { itemId: Number(photo) }),
  ),
  verifier('Record # failed, and @ skipped it', hasJobEntry('recordSkipped')),
  verifier('Record # [^.]+ copied to the (retry|dead)', (truth, photo, target) =>
    truth.has('recordForwarded', { itemId: Number(photo), to: target === 'retry' ? 'retryTopic' : 'deadLetters' }),
  ),
  verifier('@ reads record #', isWorkingOn),
  verifier('@ reads? record # from the retry topic', (truth, who, photo) =>
    truth.has('workStarted', { address: parseProcess(who), itemId: Number(photo), partition: 'retry' }),
  ),
];

/** Verifiers for the captions of the streams world. */
export const streamsVerifiers: readonly CaptionVerifier[] = [...commitVerifiers, ...groupVerifiers, ...photoVerifiers];
