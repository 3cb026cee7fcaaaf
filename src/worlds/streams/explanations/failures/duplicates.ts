import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { type Params, usesLeases } from '../../model/parameters.ts';
import { COORDINATOR, REQUEST_TIMEOUT_MS } from '../../model/protocol/constants.ts';
import { commitsAutomatically } from '../../model/protocol/consumerCommit.actions.ts';
import {
  explainRemoval,
  findByTrigger,
  findExitFault,
  findRepeats,
  getRemovals,
  getRepeats,
  isRepeatHarm,
  type Removal,
  type Repeat,
} from './removals.ts';
import { findSeparation } from './timing.ts';
import { type HarmId, REPEATS, type StreamsEvidence, type StreamsFailure, type StreamsFix } from './types.ts';

/* Records that take effect twice. Another time to commit only moves the gap in which that happens, so it is no fix. */

export const IDEMPOTENT: StreamsFix = { id: 'idempotent', changes: { idempotent: true } };
export const OFFSET_WITH_RESULT: StreamsFix = { id: 'offset-with-result', changes: { commit: 'withResult' } };

export const HARMLESS_REPEATS = 'The album ignored the repeated results, so they cost only time.';

const getRemedy = (harmId: HarmId) =>
  harmId === 'duplicates' ? { fixes: [IDEMPOTENT, OFFSET_WITH_RESULT] } : { advice: HARMLESS_REPEATS };

const ofKind =
  <Kind extends Repeat['kind']>(kind: Kind) =>
  (repeat: Repeat): repeat is Repeat & { kind: Kind } =>
    repeat.kind === kind;

export const replay: StreamsFailure = {
  id: 'replay',
  harms: REPEATS,
  detect(run, harmId) {
    const repeats = findRepeats(run, ofKind('reset'));
    if (repeats[0] === undefined) return undefined;
    const { entry } = repeats[0];
    const event = entry.kind === 'offsetsReset' ? 'were reset' : 'were lost with the coordinator’s disk';
    const cause = `The group’s offsets ${event} ${timeLink(entry)}, so the consumers read ${formatCounted(repeats.length, 'processed record')} again.`;
    return {
      cause,
      explanation: `The consumers keep a note of how far they’ve read. That note was ${entry.kind === 'offsetsReset' ? 'moved back' : 'lost'}, so old records looked new and were processed again.`,
      ...getRemedy(harmId),
    };
  },
};

export const writeRetried: StreamsFailure = {
  id: 'write-retried',
  harms: REPEATS,
  detect(run, harmId) {
    const [repeat] = findRepeats(run, ofKind('writeRetry'));
    if (repeat === undefined) return undefined;
    const { consumer, period, itemId } = repeat;
    const fault =
      findSeparation(run, [consumer, RESULT_STORE], period) ??
      run.findFault('slowLink', { ...period, target: RESULT_STORE });
    const cause = `${fault ? `Because of ${fault.text}, ${run.name(consumer)}` : run.capitalisedName(consumer)} got no answer from the album within ${formatMs(REQUEST_TIMEOUT_MS)}, and sent the result of record ${itemId} again. The album received both.`;
    return {
      cause,
      explanation:
        'A consumer got no answer from the album in time. It couldn’t know whether its result was saved, so it sent the result again, and both copies arrived.',
      ...getRemedy(harmId),
    };
  },
};

/** "the session timeout of 6 s". */
export function describeLimit({ entry, atMs }: Removal, run: StreamsEvidence): string {
  const { sessionTimeoutMs, maxPollIntervalMs } = run.getParametersAt(atMs);
  return entry.kind === 'memberRemoved' && entry.data.reason === 'sessionTimeout'
    ? `the session timeout of ${formatExactMs(sessionTimeoutMs)}`
    : `the max poll interval of ${formatExactMs(maxPollIntervalMs)}`;
}

const isSilenced = ({ reason, fault }: Removal): boolean =>
  reason === 'silence' && !(fault?.addresses.length === 1 && fault.addresses[0] === COORDINATOR);

export const zombieConsumer: StreamsFailure = {
  id: 'zombie-consumer',
  harms: [...REPEATS, 'oneConsumerPerPartition'],
  detect(run, harmId) {
    const repeats = findRepeats(
      run,
      (repeat): repeat is Repeat & { kind: 'removal' } => repeat.kind === 'removal' && isSilenced(repeat.removal),
    );
    const removals = isRepeatHarm(harmId)
      ? repeats.flatMap(({ removal, isZombie }) => (isZombie ? removal : []))
      : getRemovals(run).filter(isSilenced);
    const removal = findByTrigger(run, removals);
    if (removal?.fault === undefined) return undefined;
    return {
      fault: removal.fault,
      cause: `After ${removal.fault.text}, the group heard nothing from ${run.name(removal.consumer)} for ${describeLimit(removal, run)}, and removed it. It didn’t know that, and went on with what it had fetched.`,
      explanation: `A silent consumer looks dead, so the group took its share of the stream away. But it was only ${removal.fault.command.do === 'pause' ? 'frozen' : 'cut off'}, and carried on. ${explainRemoval(harmId)}`,
      fixes: harmId === 'duplicates' ? [OFFSET_WITH_RESULT, IDEMPOTENT] : [],
      advice:
        'A freeze or a network fault can outlast any timeout, so the group can’t prevent that. Only the storage can make it harmless, by ignoring repeats.',
    };
  },
};

const describeCommits = (parameters: Params): string =>
  commitsAutomatically(parameters)
    ? `The consumers commit every ${formatExactMs(parameters.autoCommitMs)}.`
    : `The consumers commit once for each batch of up to ${formatCounted(parameters.maxPollRecords, 'record')}.`;

/** What came between a record's result and its commit, as a clause or a noun phrase after "After". */
function findInterruption(repeat: Repeat, run: StreamsEvidence) {
  if (repeat.kind === 'exit') {
    const fault = findExitFault(repeat.entry, run);
    const text = fault?.text ?? `${run.name(repeat.entry.address)} stopped ${timeLink(repeat.entry)}`;
    return {
      fault,
      text,
      event: fault?.command.do === 'crash' ? 'crashed' : 'stopped',
      atMs: getEntryMs(repeat.entry),
    };
  }
  if (repeat.kind === 'removal') {
    const { fault, consumer, entry, atMs } = repeat.removal;
    const text = `${run.name(consumer)} dropped out of the group ${timeLink(entry)}`;
    return {
      fault,
      atMs,
      event: 'was dropped from the group',
      text: fault ? `${text} because of ${fault.text}` : text,
    };
  }
  if (repeat.kind !== 'handover') return undefined;
  const text = usesLeases(run.parameters) ? 'a lease changed hands' : 'a rebalance';
  return { fault: undefined, text, event: 'had to give up its share of the stream', atMs: run.endMs };
}

export const redelivery: StreamsFailure = {
  id: 'redelivery',
  harms: REPEATS,
  isGeneral: true,
  detect(run, harmId) {
    const interruption = findByTrigger(
      run,
      getRepeats(run).flatMap((repeat) => findInterruption(repeat, run) ?? []),
    );
    if (interruption === undefined) return undefined;
    const { fault, text, event, atMs } = interruption;
    const hadCommit = run.first('offsetsCommitted', (commit) => getEntryMs(commit) <= atMs) !== undefined;
    const start = hadCommit ? 'the committed offset' : 'an earlier offset';
    const cause = `${describeCommits(run.getParametersAt(atMs))} After ${text}, the next owner began at ${start}, before records that were already processed.`;
    return {
      fault,
      cause,
      explanation: `A consumer reports how far it has read only now and then. One ${event} before it had reported its latest records. So they still looked new, and were processed again.`,
      ...getRemedy(harmId),
    };
  },
};
