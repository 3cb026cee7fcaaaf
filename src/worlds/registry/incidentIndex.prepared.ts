import { CHANGE_NOTHING, type Options, type OptionVerdict } from '#engine/curriculum/incident.ts';
import { getExplanations } from './explanations.ts';
import { WORLD_IDS, type WorldId } from './ids.ts';
import { decks } from './incidents.ts';

export type ListedOption = { readonly id: string; readonly phrase: string; readonly verdict: OptionVerdict };

/** What dealing, scoring and a link need to know of an incident. */
export type IncidentListing = {
  readonly id: string;
  readonly world: WorldId;
  readonly setup: string;
  readonly title: string;
  readonly alert: string;
  readonly canBeHard: boolean;
  readonly seeds: readonly number[];
  readonly options: readonly ListedOption[];
  /** The options that follow each `half`. */
  readonly secondMoves: { readonly [firstId: string]: readonly ListedOption[] };
};

function getPhrase(world: WorldId, remedyId: string): string {
  const { phrase, fixId = '' } = decks[world].remedies[remedyId] ?? CHANGE_NOTHING;
  const { fixTexts, procedures } = getExplanations(world);
  return phrase ?? (fixTexts[fixId] ?? procedures[fixId]!).phrase!;
}

const listOptions = (world: WorldId, options: Options): readonly ListedOption[] =>
  Object.entries(options).map(([id, option]) => ({ id, phrase: getPhrase(world, id), verdict: option![0] }));

/** Evaluated at build time, so that the page loads no world to deal a shift. */
export const incidentIndex: readonly IncidentListing[] = WORLD_IDS.flatMap((world) =>
  decks[world].incidents.map(({ id, setup, title, alert, canBeHard = false, seeds, options, secondMoves = {} }) => ({
    id,
    world,
    setup,
    title,
    alert: alert.text,
    canBeHard,
    seeds,
    options: listOptions(world, options),
    secondMoves: Object.fromEntries(
      Object.entries(secondMoves).map(([firstId, next]) => [firstId, listOptions(world, next!.options)]),
    ),
  })),
);
