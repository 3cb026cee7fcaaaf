import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { type ByWorld, getForWorld } from '#worlds/registry/ids.ts';

/** The parts that a picture can do without, by their name in the layout, with the words that make a story need them. */
const OPTIONAL_PARTS: ByWorld<{ readonly [name: string]: readonly string[] }> = {
  'work-queue': {
    'photo-store': ['photo store', 'outage'],
    floor: ['lost'],
    'dead-letter-queue': ['dead-letter queue', 'dead-letter', 'dead letter'],
  },
  distribution: { policy: ['policy', 'round robin'] },
  'leader-election': { 'lock-service': ['lock service', 'lease', 'lock', 'lead', 'coordinator'] },
  'replicated-queue': {},
  streams: { producer: ['producer'], coordinator: ['coordinator', 'rebalanc', 'crash', 'froze', 'consumers'] },
  'shared-state': { producer: ['producer'] },
};

/** The optional parts that none of a story's texts mentions. */
export function listHiddenParts(world: World, texts: readonly (string | undefined)[]): readonly string[] {
  const text = applyTerms(world, texts.join(' ')).toLowerCase();
  const isMentioned = (word: string) => text.includes(applyTerms(world, word).toLowerCase());
  return Object.entries(getForWorld(OPTIONAL_PARTS, world.id)).flatMap(([name, words]) =>
    words.some(isMentioned) ? [] : name,
  );
}
