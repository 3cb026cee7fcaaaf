import { sort } from 'd3-array';
import { sumBy } from '#common/utils/math.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import { type IncidentListing, incidentIndex } from '#worlds/registry/incidentIndex.prepared.ts';

/* Dealing and scoring. It loads no world, so the page can import it. */

const SHIFT_LENGTH = 5;
export const MAX_POINTS = 100;
export const MIN_POINTS = 20;
export const PENALTIES = { fixes: 0, helps: 20, fails: 40 };

export type Deal = { readonly incidentId: string; readonly seed: number };

/** For each incident that a player has reached, the ids of the options that they chose, in order. */
export type Tries = readonly (readonly string[])[];

/** The incidents that a browser has played, and those among them whose latest play took more than one try. */
export type Experience = { readonly seen: readonly string[]; readonly missed: readonly string[] };

export const findListing = (incidentId: string): IncidentListing | undefined =>
  incidentIndex.find(({ id }) => id === incidentId);

export const getListing = ({ incidentId }: Deal): IncidentListing => findListing(incidentId)!;

type DealOptions = { readonly worlds?: readonly string[]; readonly length?: number; readonly experience?: Experience };

/** It prefers unseen incidents, then missed ones, and among those, other systems and setups than it already has. */
export function dealShift(
  seed: number,
  { worlds, length = SHIFT_LENGTH, experience }: DealOptions = {},
): readonly Deal[] {
  const { seen = [], missed = [] } = experience ?? {};
  const candidates = incidentIndex.filter(({ world }) => worlds?.includes(world) ?? true);
  const dealt: IncidentListing[] = [];
  while (dealt.length < Math.min(length, candidates.length)) {
    const [next] = sort(
      candidates.filter((incident) => !dealt.includes(incident)),
      ({ id }) => seen.includes(id),
      ({ id }) => !missed.includes(id),
      ({ setup }) => dealt.filter((other) => other.setup === setup).length,
      ({ world }) => dealt.filter((other) => other.world === world).length,
      ({ id }) => draw(seed, id, 0),
    );
    dealt.push(next!);
  }
  return dealt.map(({ id, seeds }) => ({ incidentId: id, seed: seeds[Math.floor(draw(seed, id, 1) * seeds.length)]! }));
}

/** In the same order for everyone with this deal, with "Change nothing" last. */
export const listOptions = (deal: Deal): IncidentListing['options'] =>
  sort(
    getListing(deal).options,
    ({ id }) => id === 'nothing',
    ({ id }) => draw(deal.seed, `${deal.incidentId} ${id}`, 0),
  );

const getVerdict = (deal: Deal, optionId: string | undefined) =>
  getListing(deal).options.find(({ id }) => id === optionId)?.verdict;

export const isSolved = (deal: Deal, tries: readonly string[] = []): boolean =>
  getVerdict(deal, tries.at(-1)) === 'fixes';

export const isShiftSolved = (deals: readonly Deal[], tries: Tries): boolean =>
  deals.every((deal, index) => isSolved(deal, tries[index]));

/** What an incident is worth after some tries. */
export const getPoints = (deal: Deal, tries: readonly string[]): number =>
  Math.max(MIN_POINTS, MAX_POINTS - sumBy(tries, (id) => PENALTIES[getVerdict(deal, id)!]));

/** The points of the solved incidents. */
export const getScore = (deals: readonly Deal[], tries: Tries): number =>
  sumBy(
    deals.map((deal, index) => (isSolved(deal, tries[index]) ? getPoints(deal, tries[index]!) : 0)),
    (points) => points,
  );

/** Whether a player could have made these tries: each option once, and none after the one that works. */
export function areValidTries(deal: Deal, tries: readonly string[]): boolean {
  const verdicts = tries.map((id) => getVerdict(deal, id));
  return (
    new Set(tries).size === tries.length && !verdicts.includes(undefined) && !verdicts.slice(0, -1).includes('fixes')
  );
}
