import type { Micros, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import type { Scenario, SideName } from '../simulation/scenarios/types.ts';
import { type Caption, mostlyReadMs, readingMs, TICK_MS } from './commentator.ts';

/** Longer ones do not fit under the stage. */
const LETTERS_MOST = 96;
/** Where both sides have news, the second waits for its turn, but no longer than this: what it counts goes on. */
const LATE_MOST_MS = 1_000;

/** A difference between the sides is why one looks at both: it goes first. */
const DIFFERENCE = { line: 'difference', weight: 6 };
/** What is done, and where the sides part, may wait longer than other news. */
const PATIENT: { readonly [line: string]: number } = { difference: 3_000, parameterChanged: 3_000 };

/** What both sides decided about the same thing, one way here and another way there. */
export type Difference<W extends WorldTypes = WorldTypes> = (
  first: readonly TraceEntry<W>[],
  second: readonly TraceEntry<W>[],
  name: (address: unknown) => string,
) => readonly { readonly atMicros: Micros; tell(first: string, second: string): string }[];

/** The differences as captions, with the names of the sides within the sentence. */
export function differencesAsCaptions(
  differences: ReturnType<Difference>,
  { opensAtMs = 0, compare }: Pick<Scenario, 'opensAtMs' | 'compare'>,
  speed: number,
): readonly Caption[] {
  const within = (side: SideName) => {
    const label = compare![side].label;
    return label.charAt(0).toLowerCase() + label.slice(1);
  };
  return differences.flatMap(({ atMicros, tell }) => {
    const wallMs = Math.ceil((atMicros / 1_000 - opensAtMs) / speed / TICK_MS) * TICK_MS;
    if (wallMs < 0) return [];
    const text = tell(within('first'), within('second'));
    const atMs = opensAtMs + wallMs * speed;
    return [{ ...DIFFERENCE, text, wallMs, atMs, untilMs: atMs + readingMs(text) * speed }];
  });
}

/** On the grid on which captions fall. */
const readMs = ({ text }: Caption): number => Math.ceil(mostlyReadMs(text) / TICK_MS) * TICK_MS;

/**
 * Two runs on one clock, told by one voice: what is true of both is said plainly, the rest with the name of its side. Whoever comes
 * first is heard first.
 */
export function inOneVoice(
  told: { readonly [side in SideName]: readonly Caption[] },
  compare: NonNullable<Scenario['compare']>,
  speed: number,
  differences: readonly Caption[] = [],
): readonly Caption[] {
  const isOfBoth = (side: SideName, { text, wallMs }: Caption) =>
    told[side === 'first' ? 'second' : 'first'].some((other) => other.text === text && other.wallMs === wallMs);
  const isSameScript = compare.first.script === undefined && compare.second.script === undefined;
  const deeds = new Set<string>();
  const captions = (['first', 'second'] as const)
    .flatMap((side) =>
      told[side].flatMap((caption) => {
        if (isOfBoth(side, caption)) return side === 'first' ? [caption] : [];
        // What is done is done to both, even where one side has more to say at the time.
        if (caption.line === 'parameterChanged' && isSameScript) return [caption];
        return [{ ...caption, text: `${compare[side].label}: ${caption.text}` }];
      }),
    )
    .concat(differences)
    .filter(({ text }) => text.length <= LETTERS_MOST)
    .sort((a, b) => a.wallMs - b.wallMs || b.weight - a.weight)
    .filter(({ line, text }) => line !== 'parameterChanged' || (!deeds.has(text) && deeds.add(text)));
  const said: Caption[] = [];
  for (const caption of captions) {
    const last = said.at(-1);
    const lateMs = last === undefined ? 0 : Math.max(0, last.wallMs + readMs(last) - caption.wallMs);
    if (lateMs > (PATIENT[caption.line] ?? LATE_MOST_MS)) continue;
    const { wallMs, atMs, untilMs } = caption;
    const shiftMs = lateMs * speed;
    said.push({ ...caption, wallMs: wallMs + lateMs, atMs: atMs + shiftMs, untilMs: untilMs + shiftMs });
  }
  return said.map((caption, i) => ({
    ...caption,
    untilMs: Math.min(caption.untilMs, said[i + 1]?.atMs ?? Number.POSITIVE_INFINITY),
  }));
}
