import { formatCounted } from '#common/format/format.ts';
import { MAX_LINK_LENGTH, refuseLongLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { normaliseLink } from '#engine/simulation/scenarios/normaliseLink.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '#engine/simulation/scenarios/validation.ts';
import { areValidTries, type Deal, findListing, getListing, isHardShift, isSolved, type Tries } from './shift.ts';

/*
 * `#/on-call?beat=ca_b&shift=2_queue-1.3_raft-2.1`. `shift` has the number of incidents, and then each with its seed.
 * `beat` has a challenger's tries, `repeat` says that they knew an incident, and `play` lets their own browser recognise
 * the link. These come first, so that a link that is cut short lacks an incident. A hard shift has `shift=hard-2_…`,
 * which an older page refuses, whereas it would ignore another key.
 */

const MAX_INCIDENTS = 10;
const HARD_PREFIX = 'hard-';
const LETTERS = 'abcd';
const KEYS = ['repeat', 'play', 'beat', 'shift'];

/** A shift, and the tries of whoever sent it as a challenge. */
export type LinkedShift = {
  readonly deals: readonly Deal[];
  readonly rival?: Tries | undefined;
  /** The challenger had seen some of its incidents before. */
  readonly isRivalsRepeat?: boolean | undefined;
  readonly rivalsPlayId?: string | undefined;
};

export function formatShift(deals: readonly Deal[]): string {
  const parts = deals.map((deal) => `${deal.incidentId}.${deal.seed}`);
  return `${isHardShift(deals) ? HARD_PREFIX : ''}${[deals.length, ...parts].join('_')}`;
}

/** A try is a letter for its option's place in this list, because an id would give the answer away. */
const listOptionIds = (deal: Deal): readonly string[] =>
  getListing(deal)
    .options.map(({ id }) => id)
    .toSorted();

const formatTries = (deal: Deal, tries: readonly string[]): string =>
  tries.map((id) => LETTERS[listOptionIds(deal).indexOf(id)]).join('');

const parseTries = (deal: Deal, letters: string): readonly string[] =>
  Array.from(letters, (letter) => listOptionIds(deal)[LETTERS.indexOf(letter)] ?? '');

export function writeShiftLink({ deals, rival, isRivalsRepeat, rivalsPlayId }: LinkedShift): string {
  const beat = rival && `beat=${rival.map((tries, index) => formatTries(deals[index]!, tries)).join('_')}&`;
  const play = rivalsPlayId ? `play=${encodeURIComponent(rivalsPlayId)}&` : '';
  return `#/on-call?${isRivalsRepeat ? 'repeat=1&' : ''}${play}${beat ?? ''}shift=${formatShift(deals)}`;
}

/** Undefined if the address names no shift. It undoes what happens to links in transit. */
export function readShiftLink(sent: URLSearchParams): Checked<LinkedShift> | undefined {
  // A query that an app has encoded arrives as one key without a value.
  const link = `#/on-call?${Array.from(sent, ([key, value]) => (value === '' ? key : `${key}=${value}`)).join('&')}`;
  if (link.length > MAX_LINK_LENGTH) return refuseLongLink(link);
  const query = new URLSearchParams(normaliseLink(link).split('?').slice(1).join('&'));
  const [shift, beat] = [query.get('shift'), query.get('beat')];
  if (shift === null) {
    const isCutShort = [...query.keys()].some((key) => KEYS.some((known) => known.startsWith(key)));
    return isCutShort ? refuse('shift', 'shift is missing: expected a list of incidents') : undefined;
  }
  const deals = readDeals(shift);
  if (!deals.ok) return deals;
  if (beat === null) return accept({ deals: deals.value });
  const parts = beat.split('_');
  const count = deals.value.length;
  if (parts.length !== count)
    return refuse('beat', `beat has the tries of ${formatCounted(parts.length, 'incident')}: expected ${count}`);
  const rival = deals.value.map((deal, index) => parseTries(deal, parts[index]!));
  const wrong = deals.value.findIndex(
    (deal, index) => !areValidTries(deal, rival[index]!) || !isSolved(deal, rival[index]),
  );
  const rivalsPlayId = query.get('play') ?? undefined;
  if (wrong < 0) return accept({ deals: deals.value, rival, isRivalsRepeat: query.has('repeat'), rivalsPlayId });
  const tries = describeValue(parts[wrong]);
  return refuse(
    'beat',
    `beat has ${tries} for incident ${wrong + 1}: expected its options’ letters, ending with one that works`,
  );
}

function readDeals(shift: string): Checked<readonly Deal[]> {
  const isHard = shift.startsWith(HARD_PREFIX);
  const [count = '', ...parts] = shift.slice(isHard ? HARD_PREFIX.length : 0).split('_');
  if (!/^[1-9]\d*$/.test(count) || Number(count) > MAX_INCIDENTS)
    return refuse('shift', `shift begins with ${describeValue(count)}: expected a number from 1 to ${MAX_INCIDENTS}`);
  if (parts.length !== Number(count))
    return refuse('shift', `shift has ${formatCounted(parts.length, 'incident')}: expected ${count}`);
  const deals: Deal[] = [];
  for (const part of parts) {
    const [incidentId = '', ...seedParts] = part.split('.');
    const seeds = findListing(incidentId)?.seeds;
    const seed = seeds?.find((known) => String(known) === seedParts.join('.'));
    if (seeds === undefined)
      return refuse('shift', `shift has ${describeValue(incidentId)}: expected an incident that this version knows`);
    if (seed === undefined)
      return refuse('shift', `shift has ${describeValue(part)}: expected one of the seeds ${seeds.join(', ')}`);
    if (deals.some((deal) => deal.incidentId === incidentId))
      return refuse('shift', `shift has ${describeValue(incidentId)} twice: expected each incident once`);
    deals.push({ incidentId, seed, ...(isHard && { isHard }) });
  }
  return accept(deals);
}
