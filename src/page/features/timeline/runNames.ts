import { formatExactMs } from '#common/format/duration.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { subtractEntries } from '#engine/simulation/scenarios/sideBySide.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';

type Script = readonly ScenarioEntry[];

/** Names each of two runs by the last action that only it has, to follow "the run". Undefined if their actions are the same. */
export function nameRuns(first: Script, second: Script, nameGesture: (commands: readonly Command[]) => string) {
  const nameAt = (script: Script, atMs: number) => nameGesture(script.filter((entry) => entry.atMs === atMs));
  function nameOwnAction(script: Script, other: Script): string | undefined {
    const own = subtractEntries(script, other);
    const atMs = own.at(-1)?.atMs;
    if (atMs === undefined) return undefined;
    const name = nameAt(own, atMs);
    const isInBoth = other.some((entry) => nameAt(other, entry.atMs) === name);
    return isInBoth ? `“${name}” at ${formatExactMs(Math.round(atMs))}` : `“${name}”`;
  }
  const [ofFirst, ofSecond] = [nameOwnAction(first, second), nameOwnAction(second, first)];
  if (ofFirst === ofSecond) return undefined;
  return {
    first: ofFirst ? `with ${ofFirst}` : `without ${ofSecond}`,
    second: ofSecond ? `with ${ofSecond}` : `without ${ofFirst}`,
  };
}
