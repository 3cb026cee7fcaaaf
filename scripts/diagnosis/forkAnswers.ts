import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { describeForecast, describeMissingOffers, describeOffer } from '#runs/forks/help/describeHelp.ts';
import { nameMoves } from '#runs/forks/help/moves.ts';
import type { Help } from '#runs/forks/help/whatHelps.ts';

/** The offers as a user reads them. */
export function toLines(help: Help | undefined, world: World): readonly string[] {
  const offers = (help?.offers ?? []).map((offer) => {
    const { gain, cost } = describeOffer(offer, world.id);
    return [`${nameMoves(offer.moves)}.`, gain, cost].filter(Boolean).join(' ');
  });
  const heading = help && offers.length > 0 ? describeForecast(help) : undefined;
  const lines = heading ? [heading.period ? `${heading.title} (${heading.period})` : heading.title, ...offers] : [];
  return [describeMissingOffers(help) ?? [], lines].flat().map((line) => applyTerms(world, line));
}
