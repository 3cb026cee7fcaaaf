import { sort } from 'd3-array';
import { sumBy } from '#common/utils/math.ts';
import type { OptionVerdict } from '#engine/curriculum/incident.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import { type IncidentListing, incidentIndex, type ListedOption } from '#worlds/registry/incidentIndex.prepared.ts';

/* Dealing and scoring. It loads no world, so the page can import it. */

const SHIFT_LENGTH = 5;
/** Four at the first alert, and three at the second. */
export const MAX_TRIES = 7;
/** A shift ends in the system in which the others come together. */
const FINAL_WORLD = 'web-app';
export const MAX_POINTS = 100;
export const MIN_POINTS = 20;
export const PENALTIES = { fixes: 0, half: 0, helps: 20, fails: 40 };

/** In a hard shift, every deal `isHard`: its picture hides the cause until the incident is solved. */
export type Deal = { readonly incidentId: string; readonly seed: number; readonly isHard?: true };

export const isHardShift = (deals: readonly Deal[]): boolean => deals.some(({ isHard }) => isHard);

/** One of an incident's alerts. The second comes with the `firstMove` of a pair in force. */
export type Stage = Deal & { readonly firstMove?: string | undefined };

/** For each incident that a player has reached, the ids of the options that they chose, in order. */
export type Tries = readonly (readonly string[])[];

/** The incidents that a browser has played, and those among them whose latest play had a wrong move. */
export type Experience = { readonly seen: readonly string[]; readonly missed: readonly string[] };

export const findListing = (incidentId: string): IncidentListing | undefined =>
  incidentIndex.find(({ id }) => id === incidentId);

export const getListing = ({ incidentId }: Deal): IncidentListing => findListing(incidentId)!;

export const getPhrase = (deal: Deal, optionId: string): string =>
  getListing(deal).options.find(({ id }) => id === optionId)!.phrase;

type DealOptions = {
  readonly worlds?: readonly string[];
  readonly length?: number;
  readonly experience?: Experience;
  readonly isHard?: boolean;
};

/** It prefers unseen incidents, then missed ones, and among those, other systems and setups than it already has. */
export function dealShift(
  seed: number,
  { worlds, length = SHIFT_LENGTH, experience, isHard }: DealOptions = {},
): readonly Deal[] {
  const { seen = [], missed = [] } = experience ?? {};
  const candidates = incidentIndex
    .filter(({ world }) => worlds?.includes(world) ?? true)
    .filter(({ canBeHard }) => canBeHard || !isHard);
  const dealt: IncidentListing[] = [];
  while (dealt.length < Math.min(length, candidates.length)) {
    const [next] = sort(
      candidates.filter((incident) => !dealt.includes(incident)),
      // The last incident is dealt first. In a hard shift, it takes two moves.
      ({ world }) => dealt.length === 0 && world !== FINAL_WORLD,
      ({ secondMoves }) => isHard === true && dealt.length === 0 && Object.keys(secondMoves).length === 0,
      ({ id }) => seen.includes(id),
      ({ id }) => !missed.includes(id),
      ({ setup }) => dealt.filter((other) => other.setup === setup).length,
      ({ world }) => dealt.filter((other) => other.world === world).length,
      ({ id }) => draw(seed, id, 0),
    );
    dealt.push(next!);
  }
  return dealt.toReversed().map(({ id, seeds }) => ({
    incidentId: id,
    seed: seeds[Math.floor(draw(seed, id, 1) * seeds.length)]!,
    ...(isHard && { isHard }),
  }));
}

/** Where some tries have led: to the first alert, or with a `firstMove` in force to the second. */
export function getStage(deal: Deal, tries: readonly string[]): Stage & { readonly triedIds: readonly string[] } {
  const index = tries.findIndex((id) => Object.hasOwn(getListing(deal).secondMoves, id));
  return { ...deal, firstMove: tries[index], triedIds: tries.slice(Math.max(0, index)) };
}

function getOptions({ firstMove, ...deal }: Stage): readonly ListedOption[] {
  const { options, secondMoves } = getListing(deal);
  // The first move keeps its place, so that the others keep their numbers.
  return firstMove === undefined
    ? options
    : [...secondMoves[firstMove]!, ...options.filter(({ id }) => id === firstMove)];
}

/** In the same order for everyone with this deal, with "Change nothing" last. */
export const listOptions = (stage: Stage): readonly ListedOption[] =>
  sort(
    getOptions(stage),
    ({ id }) => id === 'nothing',
    ({ id }) => draw(stage.seed, `${stage.incidentId} ${id}`, 0),
  );

/** Undefined for a try that wasn't on offer. */
const listVerdicts = (deal: Deal, tries: readonly string[]): readonly (OptionVerdict | undefined)[] =>
  tries.map((id, index) => {
    const stage = getStage(deal, tries.slice(0, index));
    return stage.triedIds.includes(id) ? undefined : getOptions(stage).find((option) => option.id === id)?.verdict;
  });

export const isSolved = (deal: Deal, tries: readonly string[] = []): boolean =>
  listVerdicts(deal, tries).at(-1) === 'fixes';

/** An incident is right at the first try if it's solved without one. */
export const hasWrongMove = (deal: Deal, tries: readonly string[]): boolean => getPoints(deal, tries) < MAX_POINTS;

export const isShiftSolved = (deals: readonly Deal[], tries: Tries): boolean =>
  deals.every((deal, index) => isSolved(deal, tries[index]));

/** What an incident is worth after some tries. */
export const getPoints = (deal: Deal, tries: readonly string[]): number =>
  Math.max(MIN_POINTS, MAX_POINTS - sumBy(listVerdicts(deal, tries), (verdict) => PENALTIES[verdict!]));

/** The points of the solved incidents. */
export const getScore = (deals: readonly Deal[], tries: Tries): number =>
  sumBy(
    deals.map((deal, index) => (isSolved(deal, tries[index]) ? getPoints(deal, tries[index]!) : 0)),
    (points) => points,
  );

/** Whether a player could have made these tries: each option once at each alert, and none after the one that works. */
export function areValidTries(deal: Deal, tries: readonly string[]): boolean {
  if (tries.length > MAX_TRIES) return false;
  const verdicts = listVerdicts(deal, tries);
  return !verdicts.includes(undefined) && !verdicts.slice(0, -1).includes('fixes');
}
