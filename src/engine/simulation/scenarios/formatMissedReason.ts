/** The first match applies. The photo store is down during an outage, which is no crash. */
const WORDINGS: readonly (readonly [recorded: RegExp, shown: string])[] = [
  [/^(\S+) is not down, and a disk .*/, '$1 is still running, and its disk can only be wiped after a crash'],
  [/^(\S+) is not down$/, '$1 has not crashed or stopped'],
  [/^(\S+) is down(?: already)?$/, '$1 isn’t running'],
  [/^no (\S+) is down$/, 'no $1 has crashed or stopped'],
  [/^(\S+) is paused already$/, '$1 is already frozen'],
  [/^(\S+) is not paused$/, '$1 isn’t frozen'],
  [/^(\S+) is paused and /, '$1 is frozen and '],
];

/** Words the reason of a `commandMissed` entry. The reason itself can't change, because it is part of released trace hashes. */
export function formatMissedReason(reason: string): string {
  const wording = WORDINGS.find(([recorded]) => recorded.test(reason));
  return wording === undefined ? reason : reason.replace(...wording);
}
