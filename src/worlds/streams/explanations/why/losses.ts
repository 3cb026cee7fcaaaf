import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { findOffset } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { explainDelay } from './delays.ts';
import { describeExpiry, describeFailures, describeJump, explainMissingOffset } from './failures.ts';
import { explainCommittedOffset, explainHandover } from './handovers.ts';
import {
  findAssignment,
  findResult,
  isAboutRecord,
  isAt,
  joinSentences,
  type StreamsHistory,
  type StreamsReason,
} from './history.ts';
import { describeCommitMode } from './messages.ts';
import { describePlace } from './places.ts';

export function explainLoss(loss: Entry<'jobLost'>, run: StreamsHistory): StreamsReason | undefined {
  const { itemId } = loss.data;
  const isBefore = ({ id }: { readonly id: number }) => id < loss.id;
  const append = run.last('recordAppended', (entry) => isBefore(entry) && isAboutRecord(itemId)(entry));
  if (append === undefined) return undefined;
  // Resetting the offsets can bring a lost record back.
  const result = findResult(itemId, run);
  const recovery = result && cite(`Record ${itemId} was passed over ${timeLink(loss)}, and read only later.`, result);
  const answer = (...sentences: StreamsReason['sentences']): StreamsReason => ({
    kind: 'trouble',
    question: `Why was record ${itemId} lost?`,
    sentences: [...sentences, recovery],
  });
  const place = describePlace(append);

  const wiped = run.first('diskWiped', isAt(BROKER, append.id, loss.id));
  if (wiped !== undefined) return answer(run.explainFault(wiped), place);

  const dropped = run.last(
    ['recordSkipped', 'resultIgnored'],
    (entry) => isBefore(entry) && isAboutRecord(itemId)(entry),
  );
  if (dropped?.kind === 'recordSkipped') {
    const skipped = decidedBy(
      cite(`${run.capitalisedName(dropped.address)} skipped it ${timeLink(dropped)}, and kept no copy.`, dropped),
      ['onFailure'],
    );
    return answer(describeFailures(itemId, run, dropped.id), skipped);
  }
  if (dropped !== undefined) {
    const text = `The album ignored the result of record ${itemId} ${timeLink(dropped)}, because it had saved a later offset of that log.`;
    const wipe = run.last('diskWiped', isAt(BROKER, 0, dropped.id));
    return answer(wipe && run.explainFault(wipe), cite(text, dropped));
  }

  // After a failure, the copy in the retry topic is the one that counts.
  const batch = run.last(
    'batchFetched',
    (entry) => isBefore(entry) && entry.data.records.some((record) => record.itemId === itemId),
  );
  const { partition, offset } = batch?.data.records.find((record) => record.itemId === itemId) ?? append.data;
  const passed = run.first(['recordsExpired', 'positionReset', 'offsetsCommitted', 'offsetsReset'], (entry) => {
    if (entry.id < (batch ?? append).id || !isBefore(entry)) return false;
    if (entry.kind === 'recordsExpired') return entry.data.itemIds.includes(itemId);
    const changes = entry.kind === 'positionReset' ? [entry.data] : entry.data.offsets;
    return (findOffset(changes, partition) ?? 0) > offset;
  });
  const assignment = batch && findAssignment(batch.address, partition, run, batch.id);
  const handover = assignment && explainHandover(assignment, partition, run, loss);
  switch (passed?.kind) {
    case 'recordsExpired':
      return answer(explainDelay(append, passed, run), joinSentences(place, describeExpiry(passed, run)));
    case 'positionReset':
      return answer(
        explainMissingOffset({ partition, offset: passed.data.from }, run, passed.id),
        joinSentences(place, describeJump(passed, run)),
      );
    case 'offsetsReset':
      return answer(
        place,
        explainCommittedOffset(partition, findOffset(passed.data.offsets, partition)!, run, passed.id + 1),
      );
    case 'offsetsCommitted': {
      const isOnTimer = batch !== undefined && run.setting('commit', batch.id) === 'background';
      const text = `${run.capitalisedName(passed.data.consumer)} committed past record ${itemId} ${timeLink(passed)}, before it was processed.`;
      return answer(
        joinSentences(
          decidedBy(cite(text, passed), ['commit'], [batch, passed]),
          isOnTimer ? describeCommitMode(run, batch.id) : undefined,
        ),
        joinSentences(
          describeFailures(itemId, run, loss.id),
          handover,
          result ? undefined : cite(`The next owner skips record ${itemId}.`),
        ),
      );
    }
    default: {
      const wipe = run.last('diskWiped', isAt(BROKER, 0, loss.id));
      return answer(
        wipe && run.explainFault(wipe),
        joinSentences(place, cite('The group’s offset was already past that place.')),
      );
    }
  }
}

/** The first loss, and then what loses far more than the retention did: a jump to the log’s end, or no reset at all. */
export function explainLosses(run: StreamsHistory): StreamsReason['sentences'] {
  const [first, ...others] = run.all('jobLost');
  const sentences = (first && explainLoss(first, run)?.sentences) ?? [];
  const jump = run.first(
    ['positionReset', 'pollFailed'],
    ({ id, kind, data }) =>
      id > (first?.id ?? 0) && (kind === 'pollFailed' || (data.to === 'latest' && data.offset > data.from)),
  );
  return others.length === 0 ? sentences : [...sentences, jump && describeJump(jump, run)];
}
