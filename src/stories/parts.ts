import { type ByWorld, getForWorld } from '../worlds/registry/ids.ts';

/** The parts that a picture can do without, by their name in the layout, with the words that make a story need them. */
const OPTIONAL_PARTS: ByWorld<{ readonly [name: string]: RegExp }> = {
  'work-queue': { 'photo-store': /photo store|outage/i, floor: /\blost\b/i, 'dead-letter-queue': /dead.letter/i },
  distribution: { policy: /policy|round robin/i },
  'leader-election': { 'lock-service': /lease|lock|lead|coordinator/i },
  'replicated-queue': {},
  streams: { producer: /producer/i, coordinator: /coordinator|rebalanc|crash|froze|consumers/i },
  'shared-state': { producer: /producer/i },
};

/** The optional parts that none of a story's texts mentions. */
export const listHiddenParts = (worldId: string, texts: readonly (string | undefined)[]): readonly string[] =>
  Object.entries(getForWorld(OPTIONAL_PARTS, worldId)).flatMap(([name, words]) =>
    words.test(texts.join(' ')) ? [] : name,
  );
