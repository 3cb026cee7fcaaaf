import { formatDuration } from '#common/format/duration.ts';
import { joinLabel, uncapitalize } from '#common/utils/text.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { fixCosts } from '#worlds/registry/fixCosts.prepared.ts';
import { describeFigure } from '../../playback/scoreboard.ts';
import { describeGain, describeGap } from '../effect.ts';
import type { Move } from './moves.ts';
import type { Offer } from './offers.ts';
import type { Help } from './whatHelps.ts';

/** Only undoing the faults is offered without this. */
const isHelpful = ({ effect, endsState }: Offer): boolean => effect.gain !== undefined || endsState;

/** The offers' heading, and the period that their figures cover, if they have any. */
export function describeForecast({ offers, untouched: { from, to } }: Help) {
  const hasGain = offers.some(isHelpful);
  const hasFigure = hasGain || offers.some(({ effect }) => effect.cost);
  return {
    title: hasGain ? 'What would help' : 'Undo your faults',
    period: hasFigure ? `forecast for the next ${formatDuration(to.atMicros - from.atMicros)}` : undefined,
  };
}

/** An offer's two sentences. */
export function describeOffer(offer: Offer, worldId: string) {
  const { gain, cost } = offer.effect;
  if (gain === undefined && offer.endsState)
    return { gain: 'Would put an end to this.', cost: describeCost(offer, worldId) };
  if (gain === undefined) return { gain: undefined, cost: cost && `Would lead to ${describeGap(cost)}.` };
  // A wait or a backlog may grow far beyond today's meter, so a difference alone would look impossible.
  if (gain.outcome.limit !== undefined) {
    const { outcome, amount, other } = gain;
    const figures = `${describeFigure(outcome, amount)} instead of ${formatOutcome(outcome, other)}`;
    return { gain: `Would leave ${figures}.`, cost: describeCost(offer, worldId) };
  }
  return { gain: `Would ${describeGain(gain, 'infinitive')}.`, cost: describeCost(offer, worldId) };
}

/** The measured cost, or else the one that the moves are known for, so that no fix looks free. */
function describeCost({ effect, moves }: Offer, worldId: string): string | undefined {
  if (effect.cost) return `The cost: ${describeGap(effect.cost)}.`;
  const [known] = moves.flatMap((move) => findKnownCost(move, worldId) ?? []);
  if (known) return joinLabel('The cost', known);
  const capacity = moves.find(({ kind }) => kind === 'capacity');
  return capacity && `The cost: more ${uncapitalize(capacity.slider!.label)} to pay for.`;
}

/** An option can stand for several of the catalogue's fixes. Its cost is that of the first one that the move adds. */
function findKnownCost({ setting, replaced }: Move, worldId: string): string | undefined {
  if (setting === undefined) return undefined;
  const { caveat, tradeOff, fixIds = [] } = setting.option;
  const fixId = fixIds.find((id) => !replaced?.fixIds?.includes(id)) ?? fixIds[0];
  return caveat ?? tradeOff ?? (fixId && fixCosts[worldId]?.[fixId]);
}

/** Says why no fix is needed, or why none is offered. */
export function describeMissingOffers(help: Help | undefined): string | undefined {
  if (help?.recoveryMicros !== undefined)
    return `If you change nothing, this will end by itself within ${formatDuration(help.recoveryMicros)}.`;
  if (!help?.isComplete) return 'This run is too busy for us to try every control.';
  if (help.isOver) return 'This problem is over.';
  if (help.hasTroubleAhead && help.offers.length === 0) return 'We tried the controls, and none would clearly help.';
  return undefined;
}
