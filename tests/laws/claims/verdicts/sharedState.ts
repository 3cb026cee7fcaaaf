import * as sorted from '#engine/simulation/kernel/sortedMap.ts';
import type { AppData } from '#worlds/shared-state/model/protocol/app.ts';
import type { Row } from '#worlds/shared-state/model/sql/statement.ts';
import type { GroundTruth } from '../groundTruth.ts';
import { countCommittedLikes, countDuplicateLikes } from './likes.ts';
import type { InvariantOracle, InvariantOracles } from './oracle.ts';
import { getProcessDisk, isStoredTwice } from './processState.ts';

const INITIAL_LIKES = 10;

const getValues = <T>(map: sorted.SortedMap<T>): readonly T[] => sorted.slice(map, 0, sorted.size(map));

export const getStoredRows = (truth: GroundTruth, table: string): readonly Row[] =>
  getValues<Row>(getProcessDisk(truth, 'database')?.[table]?.rows);

export const countLostLikes = (truth: GroundTruth): number =>
  Math.max(
    0,
    INITIAL_LIKES + countCommittedLikes(truth) - Number(getStoredRows(truth, 'counters')[0]?.likes ?? INITIAL_LIKES),
  );

/** The jobs that an app knows, or will know from the answer that it awaits. */
function getHeldJobs(truth: GroundTruth): unknown[] {
  return truth.view.addresses().flatMap((address) => {
    const app = truth.process(address).data as Partial<AppData> | undefined;
    if (app?.pending?.message?.kind !== 'select') return app?.variables?.itemId;
    const replies = truth.view.inFlight().flatMap(({ to, message }) => (to === address ? [message] : []));
    const reply = [...replies, truth.memoryOrDisk('database')?.sessions?.[address]?.reply].find(
      (one) => one?.seq === app.seq && one.row,
    );
    return app.variables?.itemId ?? reply?.row.id;
  });
}

/** Searches the whole system for each saved job after every event, where the checker follows only those at risk. */
function noJobLost(): InvariantOracle {
  const saved = new Set<unknown>();
  return (truth) => {
    const { task, restartPolicy } = truth.view.parameters;
    // The job is then part of the app, and not of its memory.
    if (task === 'schedule' && restartPolicy !== 'none') return false;
    const photos = getStoredRows(truth, 'photos');
    for (const { id, slot = id } of [...photos, ...getStoredRows(truth, 'runs')]) saved.add(slot);
    const known = new Set([
      ...truth.jobs('effectApplied'),
      ...[
        ...photos.filter(
          ({ status }) => status === 'new' || (status === 'taken' && truth.view.parameters.claimTimeoutMs !== 0),
        ),
        ...getStoredRows(truth, 'outbox'),
      ].map(({ id }) => id),
      ...getValues<{ itemId: number }>(getProcessDisk(truth, 'broker')?.jobs).map(({ itemId }) => itemId),
      ...truth.view.inFlight().map(({ message }) => ['sendJob', 'store'].includes(message.kind) && message.itemId),
      ...getHeldJobs(truth),
    ]);
    return [...saved].some((job) => !known.has(job));
  };
}

/** Violated when the worker gets an empty answer to the `SELECT` that it awaits. */
function jobFindsRow(): InvariantOracle {
  let awaited: AppData['pending'];
  return (truth, news) => {
    const request = awaited?.message;
    awaited = truth.memoryOrDisk('worker')?.pending;
    return news.some(({ kind, address, data }) => {
      if (kind !== 'messageDelivered' || address !== 'worker' || request?.kind !== 'select') return false;
      const reply = data.message as { kind: string; seq: number; row?: Row };
      return reply.kind === 'result' && reply.seq === request.seq && reply.row === undefined;
    });
  };
}

export const sharedStateOracles: InvariantOracles = {
  noLikeLost: () => (truth) => countLostLikes(truth) > 0,
  eachJobTakesEffectOnce: () => (truth) => isStoredTwice(truth) || countDuplicateLikes(truth) > 0,
  noJobLost,
  jobFindsRow,
};
