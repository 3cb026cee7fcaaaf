import type { Entry } from '#worlds/raft/model/protocol/index.ts';
import { CommittedEntries } from './committed.ts';
import type { InvariantOracles } from './oracle.ts';
import { createChangeOracle, getEntriesByIndex, hasEntry, isMajority, termAt } from './servers.ts';

const getEntryKey = ({ index, term }: Entry): string => `${index} of term ${term}`;

export const logOracles: InvariantOracles = {
  stateMachineSafety() {
    const committed = new CommittedEntries();
    return createChangeOracle((change) => committed.add(change).length > 0);
  },

  /** Violated if a running server loses a committed entry. */
  committedNeverRewritten() {
    const committed = new CommittedEntries();
    return createChangeOracle((change) => {
      const { before, now } = change;
      const isViolated =
        before !== undefined &&
        before.disk.log !== now.disk.log &&
        [...committed.entries.values()].some(
          ({ entry: { index, term } }) =>
            getEntriesByIndex(before.disk.log).get(index)?.term === term && !hasEntry(now.disk.log, index, term),
        );
      committed.add(change);
      return isViolated;
    });
  },

  /** Violated if entries with the same index and term differ in content or in their predecessor's term. */
  logMatching() {
    const known = new Map<string, string>();
    return createChangeOracle(({ before, now: { disk } }) => {
      if (before?.disk.log === disk.log) return false;
      return [...getEntriesByIndex(disk.log).values()]
        .map((entry) => {
          const text = `${JSON.stringify(entry)} after term ${termAt(disk.log, entry.index - 1)}`;
          const first = known.get(getEntryKey(entry)) ?? text;
          known.set(getEntryKey(entry), first);
          return first !== text;
        })
        .includes(true);
    });
  },

  leaderAppendOnly: () =>
    createChangeOracle(
      ({ before, now }) =>
        before?.leadership !== undefined &&
        now.leadership !== undefined &&
        before.disk.currentTerm === now.disk.currentTerm &&
        [...getEntriesByIndex(before.disk.log).values()].some(
          ({ index, term }) => !hasEntry(now.disk.log, index, term),
        ),
    ),

  /**
   * Violated if an entry first appears anywhere but at the leader of its term. Entries in the initial state are exempt.
   */
  leaderOwnsItsTerm() {
    const known = new Set<string>();
    return createChangeOracle(({ before, now: { leadership, disk } }) => {
      const fresh = [...getEntriesByIndex(disk.log).values()].filter((entry) => !known.has(getEntryKey(entry)));
      for (const entry of fresh) known.add(getEntryKey(entry));
      return before !== undefined && fresh.some(({ term }) => leadership === undefined || term !== disk.currentTerm);
    });
  },

  termsInLogRise: () =>
    createChangeOracle(({ now: { disk } }) =>
      [...getEntriesByIndex(disk.log).values()].some(
        ({ index, term }) => term > disk.currentTerm || term < (termAt(disk.log, index - 1) ?? 0),
      ),
    ),

  leaderCommitsOwnTermOnly: () =>
    createChangeOracle(({ before, now: { commitIndex, disk } }) => {
      const hasLed = before?.leadership !== undefined && before.disk.currentTerm === disk.currentTerm;
      const term = termAt(disk.log, commitIndex);
      return hasLed && commitIndex > before.commitIndex && term !== undefined && term !== disk.currentTerm;
    }),

  /** Violated if a leader commits an entry that is not on a majority of disks. */
  committedIsOnAQuorum: () =>
    createChangeOracle(({ before, now: { commitIndex, disk, configuration } }, truth) => {
      const hasLed = before?.leadership !== undefined && before.disk.currentTerm === disk.currentTerm;
      if (!hasLed || commitIndex <= before.commitIndex) return false;
      const term = termAt(disk.log, commitIndex);
      // The same event may have changed the configuration after counting the replicas.
      return ![configuration, before.configuration].some((members) =>
        isMajority(members, (voter) =>
          hasEntry((truth.view.process(voter)?.disk as typeof disk | undefined)?.log, commitIndex, term),
        ),
      );
    }),

  commitNeverFalls: () =>
    createChangeOracle(({ before, now }) => before !== undefined && now.commitIndex < before.commitIndex),

  /** Violated if a server's commit index is beyond its log, or it has applied uncommitted entries. */
  appliedInOrder: () =>
    createChangeOracle(
      ({ before, now: { lastApplied, commitIndex, disk } }) =>
        commitIndex !== before?.commitIndex && (lastApplied > commitIndex || commitIndex > disk.log.lastIndex),
    ),

  /**
   * Violated if a leader appends a membership change while another is uncommitted, or before it has committed an entry
   * of its own term.
   */
  oneChangeAtATime: () =>
    createChangeOracle(({ before, now: { leadership, disk, commitIndex } }) => {
      if (leadership === undefined || before === undefined) return false;
      const entries = [...getEntriesByIndex(disk.log).values()];
      const changes = entries.filter(({ kind }) => kind === 'configuration');
      const last = changes.at(-1);
      const isAdded = last?.term === disk.currentTerm && last.index > before.disk.log.lastIndex;
      const first = entries.find(({ term }) => term === disk.currentTerm);
      const hasCommitted =
        disk.log.snapshotTerm === disk.currentTerm || (first !== undefined && first.index <= commitIndex);
      return isAdded && ((changes.at(-2)?.index ?? 0) > commitIndex || !hasCommitted);
    }),
};
