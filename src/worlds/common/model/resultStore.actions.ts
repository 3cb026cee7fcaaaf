import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { ResultStoreFact } from './messages.ts';
import { getDeliveryId, ON_RESULT } from './onResult.ts';
import { EMPTY_RESULT_STORE, type LedgerRow, type ResultStoreData, type ResultStoreSpec } from './resultStore.ts';
import { getCustomerPhotoName } from './workItem.ts';

type Result = ResultOf<ResultStoreSpec>;

const MAX_RECENT_ROWS = 12;
const MAX_LATEST_IDS = 60;

export function boot(_: ResultStoreData, { disk }: EventOf<ResultStoreSpec, 'boot'>): Result {
  return { data: disk ?? EMPTY_RESULT_STORE };
}

function decideByKey({ saved }: ResultStoreData, key: string | undefined): typeof ON_RESULT.decision {
  if (key === undefined) return undefined;
  return saved.includes(key) ? { do: 'ignore' } : { do: 'save', key };
}

/**
 * If `idempotent` is on, a second result of the same job has no effect. A learner's rule may decide instead. The store
 * acknowledges the result in any case, so that the worker can delete the job.
 */
export function applyResult(
  store: ResultStoreData,
  { message, from: by, env }: EventOf<ResultStoreSpec, 'store'>,
): Result {
  const { itemId, key: about, position, seq, idempotencyKey } = message;
  const reply: EffectOf<ResultStoreSpec> = {
    kind: 'send',
    to: by,
    message: { kind: 'stored', key: about, about, itemId },
  };
  if (seq !== undefined && seq <= (store.lastSeqs?.[by] ?? 0)) return { effects: [reply] };
  const previous = store.ledger.get(itemId);
  const decision =
    decideByKey(store, idempotencyKey) ??
    askLearnerRule(env, ON_RESULT, () => ({
      result: { job: String(itemId), delivery: getDeliveryId(about), worker: by, photo: getCustomerPhotoName(itemId) },
      album: { saved: store.saved },
    }));
  const isBehind = position !== undefined && position.offset < (store.nextOffsets?.[position.log] ?? 0);
  // A job that was copied to another log has two positions, so offsets alone would not recognise it.
  const isDuplicate = previous !== undefined && (env.parameters.idempotent === true || position !== undefined);
  const isIgnored = decision ? decision.do === 'ignore' : isBehind || isDuplicate;
  if (isIgnored && previous === undefined)
    return { effects: [{ kind: 'note', fact: { kind: 'resultIgnored', itemId, by } }, reply] };
  const row: LedgerRow = {
    itemId,
    times: (previous?.times ?? 0) + (isIgnored ? 0 : 1),
    recognised: (previous?.recognised ?? 0) + (isIgnored ? 1 : 0),
    lastMicros: env.nowMicros,
    by,
  };
  const disk: ResultStoreData = {
    ledger: store.ledger.set(itemId, row),
    recent: [...store.recent.filter((other) => other.itemId !== itemId), row].slice(-MAX_RECENT_ROWS),
    latestIds: previous === undefined ? [...store.latestIds, itemId].slice(-MAX_LATEST_IDS) : store.latestIds,
    effects: store.effects + (isIgnored ? 0 : 1),
    recognised: store.recognised + (isIgnored ? 1 : 0),
    saved: decision?.do === 'save' ? [...store.saved, decision.key] : store.saved,
    nextOffsets:
      position && !isBehind ? { ...store.nextOffsets, [position.log]: position.offset + 1 } : store.nextOffsets,
    lastSeqs: seq === undefined ? store.lastSeqs : { ...store.lastSeqs, [by]: seq },
  };
  const fact: ResultStoreFact = isIgnored
    ? { kind: 'duplicateRecognised', itemId, by }
    : { kind: 'effectApplied', itemId, by, times: row.times };
  return { data: disk, effects: [{ kind: 'persist', disk, then: [{ kind: 'note', fact }, reply] }] };
}
