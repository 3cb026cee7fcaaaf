import { faultVerifiers } from './faults.ts';
import type { ClaimVerifiers, GroundTruth } from './groundTruth.ts';

const areAllIn = (ids: readonly number[], known: ReadonlySet<number>): boolean => ids.every((id) => known.has(id));

const workers = (truth: GroundTruth) => truth.processesOfKind('worker');
const isBusy = ({ data }: { data?: unknown }): boolean =>
  (data as { holding?: unknown } | undefined)?.holding !== undefined;
/** The broker's messages in one state. */
const messages = (truth: GroundTruth, state: string): readonly { item: { id: number } }[] =>
  [...(truth.memoryOrDisk('broker')?.messages.values() ?? [])].filter((one) => one.state === state);
const lost = (truth: GroundTruth): ReadonlySet<number> => truth.jobs('jobLost');

/** How many times each job took effect, according to the result store. */
const doneTimes = (truth: GroundTruth): ReadonlyMap<number, number> =>
  new Map([...(truth.memoryOrDisk('result-store')?.ledger.entries() ?? [])].map(([id, { times }]) => [id, times]));

export const workQueueVerifiers: ClaimVerifiers = {
  ...faultVerifiers,
  crashed: (claim, truth) =>
    faultVerifiers.crashed!(claim, truth) &&
    (claim.stops?.job === undefined || truth.has('workStarted', { address: claim.who[0], itemId: claim.stops.job })) &&
    (claim.stops?.more ?? []).every((itemId: number) => truth.has('itemDelivered', { itemId, to: claim.who[0] })),
  lost({ ids, how }, truth) {
    if (!areAllIn(ids, lost(truth))) return false;
    if (how?.tooOldFor !== undefined)
      return truth.has('letterExpired', { itemId: ids[0] }) || truth.has('itemExpired', { itemId: ids[0] });
    if (how === undefined || how.by === null) return true;
    const failures = ids.map((itemId: number) => truth.findEntries('workFailed', { itemId }).length);
    return failures[0] === how.tries && Math.min(...failures) === how.least && Math.max(...failures) === how.most;
  },
  nobodyLooks: (_, truth) => workers(truth).every(({ status }) => status === 'up') && lost(truth).size >= 4,
  doneAgain({ job, time, by, twice, of }, truth) {
    if (job !== undefined) return truth.has('effectApplied', { itemId: job, times: time, by }) && time > 1;
    const all = [...doneTimes(truth).values()].filter((count) => count > 0);
    return of === all.length && twice === all.filter((count) => count > 1).length;
  },
  redelivered: ({ job, holder, holderIs, to }, truth) =>
    truth.has('visibilityExpired', { itemId: job, holder }) &&
    (to === undefined || truth.has('itemDelivered', { itemId: job, to })) &&
    (truth.isUp(holder) || holderIs === 'gone') &&
    (holderIs !== 'finished' || (doneTimes(truth).get(job) ?? 0) > 0) &&
    (holderIs !== 'gone' || truth.memoryOrDisk(holder)?.holding?.item.id !== job || !truth.isUp(holder)) &&
    (holderIs !== 'working' || truth.memoryOrDisk(holder).holding.item.id === job) &&
    (holderIs === 'waiting') ===
      (truth.isUp(holder) &&
        truth.memoryOrDisk(holder).fetched.some(({ item }: { item: { id: number } }) => item.id === job)),
  fetched: ({ ids, by }, truth) =>
    ids.length > 1 && ids.every((itemId: number) => truth.has('itemDelivered', { itemId, to: by })),
  retry: ({ ids, by, delayMs }, truth) =>
    truth.has('workFailed', { address: by }) &&
    ids.every((itemId: number) => {
      const last = truth.findEntries('workFailed', { itemId }).at(-1);
      return (
        last !== undefined &&
        ((last.data.delayMs as number | undefined) ?? 0) > 0 === delayMs > 0 &&
        !doneTimes(truth).has(itemId)
      );
    }),
  failsOnAndOn: ({ job, count, behind }, truth) =>
    truth.findEntries('workFailed', { itemId: job }).length === count &&
    (behind === 0 || workers(truth).filter(({ status }) => status === 'up').length === 1),
  herd: ({ calls, capacity }, truth) => {
    const at = truth.findEntries('callArrived').map(({ atMicros }) => atMicros);
    return at.some((one) => at.filter((other) => other === one).length === calls) && capacity > 0;
  },
  deadLettered: ({ ids }, truth) => areAllIn(ids, truth.jobs('itemDeadLettered')),
  redriven: ({ ids }, truth) => areAllIn(ids, truth.jobs('itemEnqueued', { redriven: true })),
  recognised: ({ job, ignored }, truth) =>
    job === undefined
      ? truth.memoryOrDisk('result-store').recognised === ignored
      : truth.has('duplicateRecognised', { itemId: job }),
  outage: (_, truth) => truth.process('photo-store').state === 'outage',
  outageOver: (_, truth) => truth.process('photo-store').state !== 'outage',
  full: ({ ids }, truth) => areAllIn(ids, truth.jobs('itemRefused')),
  first: ({ job, to }, truth) => truth.has('itemDelivered', { itemId: job, to }),
  firstDone: ({ job, by }, truth) => truth.has('effectApplied', { itemId: job, by }),
  atLast: ({ job, afterMs }, truth) => {
    const [created, done] = [
      truth.findEntries('itemCreated', { itemId: job })[0],
      truth.findEntries('effectApplied', { itemId: job }),
    ];
    return done.length === 1 && Math.abs((done[0]!.atMicros - created!.atMicros) / 1_000 - afterMs) < 0.01;
  },
  waiting({ count, isQueueUp, workers: seen }, truth) {
    const [all, up] = [workers(truth), workers(truth).filter(({ status }) => status === 'up')];
    return (
      count === messages(truth, 'ready').length &&
      isQueueUp === truth.isUp('broker') &&
      seen.all === all.length &&
      seen.up === up.length &&
      seen.busy === up.filter(isBusy).length
    );
  },
  allOver: ({ done, lost: gone, dead }, truth) =>
    truth.memoryOrDisk('broker').messages.size === 0 &&
    done === [...doneTimes(truth).values()].filter((times) => times > 0).length &&
    done + gone + dead >= Number(truth.view.parameters.itemCount) &&
    gone <= lost(truth).size,
};
