import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Check } from '../../../../common/programs/program.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { type Call, getClusterAt, getEntryMicros, listCalls } from './history.ts';
import { createHarm, mark } from './report.ts';
import type { LogEntry } from './state.ts';

/** More than any one term's entries in the level's logs, so a leader may back up a whole term at a time. */
export const REPAIR_BUDGET = 25;

/** A repair begins when a follower first hears from a term's leader. Retries may overlap, so each index counts once. */
type Repair = { readonly logBefore: readonly LogEntry[]; readonly resentIndexes: Set<number> };

export const repairBudget: Check<ReplicatedQueue> = {
  title: `At most ${REPAIR_BUDGET} entries resent`,
  findHarm(run) {
    const repairs = new Map<string, Repair>();
    let excess: { readonly call: Call; readonly resentIndexes: ReadonlySet<number> } | undefined;
    for (const call of listCalls(run)) {
      const { sent, deliveryId } = call;
      if (sent?.message.kind !== 'appendEntries' || deliveryId === undefined) continue;
      const key = `${sent.to} ${sent.message.term}`;
      if (!repairs.has(key))
        repairs.set(key, { logBefore: getClusterAt(run, deliveryId)[sent.to]!.state.log, resentIndexes: new Set() });
      const { logBefore, resentIndexes } = repairs.get(key)!;
      for (const { index, term } of sent.message.entries) if (logBefore[index]?.term === term) resentIndexes.add(index);
      // The set goes on growing, so that the sentence has the whole repair's count.
      if (resentIndexes.size > REPAIR_BUDGET) excess ??= { call, resentIndexes };
    }
    if (excess === undefined) return undefined;
    const { call, resentIndexes } = excess;
    const [leader, follower] = [formatAddress(call.server), formatAddress(call.sent!.to)];
    const sentence = `Over the whole repair, ${leader} sent ${resentIndexes.size} entries that ${follower} already had, and this level allows ${REPAIR_BUDGET}. Resending doesn’t lose anything, but it gets slower as the log grows. Find the last entry that both logs share, and send only what follows it.`;
    return createHarm(getEntryMicros(run, call.deliveryId), sentence, [mark(call)]);
  },
};
