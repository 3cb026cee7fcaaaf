import { escapeRegExp } from '#common/utils/text.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import type { Micros, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import type { SideName } from '../simulation/scenarios/types.ts';
import { type CaptionCandidate, Priority } from './captionRule.ts';

export type ComparedRun<W extends WorldTypes = WorldTypes> = {
  /** The side's label. It may be any phrase, so it stands only before a colon, at the start of a sentence. */
  readonly label: string;
  readonly entries: readonly TraceEntry<W>[];
};

/** A point where two runs diverge. Nothing re-checks its text, so it must stay true. */
export type Difference = { readonly atMicros: Micros; readonly text: string };

export type FindDifferences<W extends WorldTypes = WorldTypes> = (
  first: ComparedRun<W>,
  second: ComparedRun<W>,
  name: (address: unknown) => string,
  jobNoun: string,
) => readonly Difference[];

export const toDifferenceCandidate = ({ atMicros, text }: Difference): CaptionCandidate => ({
  ruleId: 'difference',
  priority: Priority.Key,
  text,
  atMs: microsToMs(atMicros),
  trueUntilMs: Number.POSITIVE_INFINITY,
});

type Side = { readonly label: string; readonly candidates: readonly CaptionCandidate[] };

/** Merges the candidates of two sides. A sentence names its side, unless both have it at the same time. */
export function mergeSides(first: Side, second: Side): readonly CaptionCandidate[] {
  const getKey = ({ atMs, text }: CaptionCandidate) => `${atMs} ${text}`;
  const unmatched = new Map(second.candidates.map((candidate) => [getKey(candidate), candidate]));
  const merged = first.candidates.map((candidate) => {
    const counterpart = unmatched.get(getKey(candidate));
    if (counterpart === undefined) return withLabel(candidate, first.label);
    unmatched.delete(getKey(candidate));
    return { ...candidate, trueUntilMs: Math.min(candidate.trueUntilMs, counterpart.trueUntilMs) };
  });
  // *Why?* explains the first side, where the second one's entries and jobs mean something else.
  const rest = [...unmatched.values()].map(({ about, ...candidate }) =>
    withLabel(about?.kind === 'noLeader' ? { ...candidate, about } : candidate, second.label),
  );
  return [...merged, ...rest];
}

const withLabel = (candidate: CaptionCandidate, side: string): CaptionCandidate => ({
  ...candidate,
  side,
  text: `${side}: ${candidate.text}`,
  ...(candidate.past !== undefined && { past: `${side}: ${candidate.past}` }),
});

/** Joins the texts of candidates. If the first is about `side`, the others don't repeat its label. */
export function joinCaptions(texts: readonly string[], side: string | undefined): string {
  const label = `${side}: `;
  const repeatsLabel = (text: string, index: number) => side !== undefined && index > 0 && text.startsWith(label);
  return texts.map((text, index) => (repeatsLabel(text, index) ? text.slice(label.length) : text)).join(' ');
}

type SideLabels = { readonly [side in SideName]: { readonly label: string } };

/** Splits a comparison's caption at its labels, such as "Random: …". The first part has no label, and is about both sides. */
export function splitBySide(text: string, sides: SideLabels): readonly { label?: string; text: string }[] {
  // One label may contain the other.
  const labels = [sides.first.label, sides.second.label].toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  const [shared, ...rest] = text.split(new RegExp(`(?<=^|[.?!]”? )(${labels.join('|')}): `));
  return [{ text: shared! }, ...rest.flatMap((label, i) => (i % 2 === 0 ? { label, text: rest[i + 1]! } : []))];
}

/** The parts of a comparison's caption that are about one side. */
export const getTextAboutSide = (text: string, sides: SideLabels, side: SideName): string =>
  splitBySide(text, sides)
    .filter(({ label }) => label === undefined || label === sides[side].label)
    .map((part) => part.text)
    .join('')
    .trim();
