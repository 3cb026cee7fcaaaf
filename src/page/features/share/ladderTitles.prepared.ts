import { ladder } from '#worlds/work-queue/teaching/ladder.ts';

/** Evaluated at build time, so that the player does not import the lesson. */
export const ladderTitles = { preset: ladder.preset, titles: ladder.rungs.map((rung) => rung.title) };
