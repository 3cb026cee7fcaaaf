import { fnv1a } from '../blob.ts';
import { SIDES } from '../compare.ts';
import { sortedJson } from '../json.ts';
import type { Json, Scenario } from '../types.ts';
import releasedTexts from './releasedTexts.json' with { type: 'json' };

/*
 * Unlike a link, a scenario file contains the library's texts, in the words of the release that saved it. Once those are
 * reworded, they would count as the user's own, and the run would lose its verdict and its stored bet. `releasedTexts.json`
 * has a hash of each text that a preset was released with, so that opening a file can replace it with today's.
 */

const RELEASED_HASHES: { readonly [preset: string]: readonly string[] } = releasedTexts;
const TEXT_FIELDS = ['title', 'question', 'answers', 'watch', 'stops'] as const;

const hashText = (name: string, text: unknown): string => fnv1a(`${name} ${sortedJson(text as Json)}`);
const hashSideLabels = ({ compare }: Scenario): string =>
  hashText(
    'labels',
    SIDES.map((side) => compare?.[side].label ?? ''),
  );

/** A preset's entries for `releasedTexts.json`. */
export const listTextHashes = (preset: Scenario): readonly string[] => [
  ...TEXT_FIELDS.filter((field) => preset[field] !== undefined).map((field) => hashText(field, preset[field])),
  ...(preset.compare ? [hashSideLabels(preset)] : []),
];

/** Replaces the texts that a release gave this scenario with those of today's preset. Whatever the user has edited stays. */
export function withCurrentLibraryTexts(saved: Scenario, preset: Scenario): Scenario {
  const released = RELEASED_HASHES[preset.preset ?? ''] ?? [];
  const texts = TEXT_FIELDS.filter(
    (field) => preset[field] !== undefined && released.includes(hashText(field, saved[field])),
  ).map((field) => [field, preset[field]]);
  const updated: Scenario = { ...saved, ...Object.fromEntries(texts) };
  if (!saved.compare || !preset.compare || !released.includes(hashSideLabels(saved))) return updated;
  const first = { ...saved.compare.first, label: preset.compare.first.label };
  const second = { ...saved.compare.second, label: preset.compare.second.label };
  return { ...updated, compare: { first, second } };
}
