import { formatDuration } from '../../format/duration.ts';
import { microsToMs } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { getSettingName, isSwitch } from '../../simulation/scenarios/fixRows.ts';
import { formatAmount } from '../../simulation/scenarios/harm.ts';
import { applyTerms } from '../../simulation/scenarios/terms.ts';
import type { World } from '../../simulation/scenarios/types.ts';
import { capitalize, formatList, uncapitalize } from '../../utils/text.ts';
import { describeDifference } from '../differences.ts';
import { hasRepair, type Move } from './moves.ts';
import type { Trial } from './trials.ts';
import type { HelpSection, Offer, Outlook } from './whatHelps.ts';

export type OfferText = {
  readonly offer: Offer;
  readonly title: string;
  readonly effect: string;
  /** The price, and whether any work gets done. It may be empty. */
  readonly caveat: string;
};

type SectionText = { readonly outlook: string; readonly offers: readonly OfferText[] };

export function describeHelp(sections: readonly HelpSection[], world: World): readonly SectionText[] {
  const [first] = sections;
  if (first === undefined)
    return [{ outlook: 'We don’t know: this run can’t be played far enough ahead to try the controls.', offers: [] }];
  const secondLead = first.outlook.kind === 'ends' ? 'But if you do nothing' : 'Also';
  return sections.map((section) => ({
    outlook: applyTerms(
      world,
      describeSection(section, section === first ? 'If you do nothing' : secondLead, section === first),
    ),
    offers: section.offers.map((offer) => ({
      offer,
      title: applyTerms(world, describeTitle(offer)),
      effect: applyTerms(world, `${capitalize(describeEffect(offer))}.`),
      caveat: applyTerms(world, describeCaveat(offer)),
    })),
  }));
}

const getLength = ({ samples }: Trial): Micros => samples.at(-1)!.atMicros - samples[0]!.atMicros;

function describeSection({ outlook, offers, hasDroppedTrials }: HelpSection, lead: string, isAsked: boolean): string {
  const { tally, untouched } = outlook;
  const amount = tally.read(untouched.samples);
  if (outlook.kind === 'ends')
    return tally.kind === 'total' && amount === 0
      ? `It doesn’t happen again in the next ${formatDuration(getLength(untouched))}.`
      : `It ends by itself within ${formatDuration(outlook.endMicros)}.`;
  const forecast = `${lead}: ${describeForecast(outlook, isAsked)}.`;
  if (outlook.kind === 'unknown') {
    const { slider, value } = outlook.chance;
    return `${forecast} “${slider.label}” is still at ${value}, so we don’t know whether the harm is over.`;
  }
  const isFalling = tally.kind === 'level' && amount < tally.read(untouched.samples.slice(0, 1));
  if (offers.length > 0 || isFalling || amount === 0) return forecast;
  return hasDroppedTrials
    ? `${forecast} Not every move could be tried, so we don’t know what helps.`
    : `${forecast} None of the fixes and repairs tried clearly helps.`;
}

function describeForecast({ tally, untouched }: Outlook, isAsked: boolean): string {
  const { samples } = untouched;
  const amount = tally.read(samples);
  const length = formatDuration(getLength(untouched));
  if (tally.kind === 'level')
    return `${tally.describe(amount)} after ${length} (now ${formatAmount(tally, tally.read(samples.slice(0, 1)))})`;
  const isUnbroken = tally.kind === 'time' && Math.ceil(amount) >= microsToMs(getLength(untouched));
  if (isUnbroken && isAsked) return `it goes on for at least ${length}`;
  return `${tally.describe(amount)} in the next ${length}`;
}

/** "Switch on “A” and “B”, and restart worker 1". */
function describeMoves(moves: readonly Move[]): string {
  const verbs = [...new Set(moves.map(({ verb }) => verb))];
  const clauses = verbs.map(
    (verb) =>
      `${uncapitalize(verb)} ${formatList(moves.filter((move) => move.verb === verb).map(({ object }) => object))}`,
  );
  return capitalize(verbs.length < moves.length ? clauses.join(', and ') : formatList(clauses));
}

function describeTitle({ moves, harm, samples, isInPast }: Offer): string {
  if (!isInPast) return describeMoves(moves);
  const earlierAmount = samples[0]!.values.get(harm.tally.id) ?? 0;
  return `“${getSettingName(moves[0]!.setting!)}” would have ${earlierAmount + harm.amount === 0 ? 'prevented' : 'reduced'} it`;
}

function describeEffect(offer: Offer): string {
  const { harm, endMicros, samples } = offer;
  if (offer.isInPast)
    return `${isSwitch(offer.moves[0]!.setting!.row) ? 'switched on' : 'chosen'} at ${formatDuration(samples[0]!.atMicros)}: ${describeDifference(harm)}`;
  const amount = harm.tally.describe(harm.amount);
  const end = endMicros === undefined ? undefined : formatDuration(endMicros);
  switch (harm.tally.kind) {
    case 'total':
      return end ? `${amount}, and none after ${end}` : amount;
    case 'level':
      return end ? `back to normal within ${end}` : `${amount} after ${formatDuration(getLength(offer))}`;
    case 'time':
      return end ? `over within ${end}` : amount;
  }
}

function describeCaveat({ moves, price, relief, work, isStalled }: Offer): string {
  const sentences: string[] = [];
  if (relief) sentences.push(`${capitalize(describeDifference(relief))}.`);
  // After a repair, another fault can show. That is no price of the repair.
  if (price)
    sentences.push(
      hasRepair(moves)
        ? `What remains: ${price.tally.describe(price.amount)}.`
        : `Price: ${describeDifference(price)}.`,
    );
  for (const { setting } of moves)
    if (typeof setting?.option.price === 'object') sentences.push(setting.option.price.text);
  if (isStalled) sentences.push(`Still ${work.tally.describe(0)}.`);
  return sentences.join(' ');
}
