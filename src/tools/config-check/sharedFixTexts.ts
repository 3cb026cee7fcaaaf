import { formatList } from '#common/utils/text.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { groupBy } from './reader/groupBy.ts';
import { type FieldValue, formatPlace, type Subject } from './reader/types.ts';
import type { Sharer } from './sharedFixes.ts';

/* What a fix says about the other subjects that it reaches. */

/** A template's globals can apply to dozens of functions. */
const MAX_NAMES = 4;

const getName = (other: Subject, subject: Subject): string =>
  other.name === subject.name ? `${other.name} (${formatPlace(other)})` : other.name;

function abbreviateNames(others: readonly Subject[], subject: Subject): string {
  const names = others.map((other) => getName(other, subject));
  if (names.length <= MAX_NAMES) return formatList(names);
  return formatList([...names.slice(0, MAX_NAMES - 1), `${names.length - MAX_NAMES + 1} others`]);
}

const formatKeyList = (fields: readonly FieldValue[]): string =>
  formatList([...new Set(fields.map(({ origin }) => origin.key))]);

const formatChanges = ({ changes }: Sharer): string =>
  formatList(changes.map(({ row, value, origin }) => `${origin.key} to ${writeVendorValue(row, value!)}`));

/** Empty if the fix reaches nobody else. */
export function describeSharers(subject: Subject, sharers: readonly Sharer[]): string {
  const getSubjects = (some: readonly Sharer[]) => some.map((sharer) => sharer.subject);
  const abbreviate = (some: readonly Sharer[]) => abbreviateNames(getSubjects(some), subject);
  const sentences: string[] = [];

  const direct = sharers.filter(({ shared }) => shared.length > 0);
  for (const [keys, group] of groupBy(direct, ({ shared }) => formatKeyList(shared))) {
    const [verb, pronoun] = group.length === 1 ? ['shares', 'both'] : ['share', 'all of them'];
    const fits = group.some(({ stillFails }) => stillFails) ? '' : `, and this fix works for ${pronoun}`;
    sentences.push(`${abbreviate(group)} ${verb} the same ${keys}${fits}.`);
  }

  const changing = sharers.filter(({ changes }) => changes.length > 0);
  for (const [changes, group] of groupBy(changing, formatChanges))
    sentences.push(`For ${formatList(group.map((sharer) => getName(sharer.subject, subject)))}, also set ${changes}.`);

  const failing = sharers.filter(({ stillFails }) => stillFails);
  if (failing.length > 0) sentences.push(`That isn’t enough for ${abbreviate(failing)}.`);

  const unsure = sharers.filter(({ unchecked }) => unchecked.length > 0);
  if (unsure.length > 0) {
    const keys = formatKeyList(unsure.flatMap(({ unchecked }) => unchecked));
    sentences.push(`Check ${keys} for ${abbreviate(unsure)} as well, because your files don’t give its value.`);
  }
  return sentences.join(' ');
}

export const describeConflict = (subject: Subject, broken: readonly Subject[]): string =>
  `This would break ${abbreviateNames(broken, subject)}, so first give ${subject.name} a setting that isn’t shared.`;
