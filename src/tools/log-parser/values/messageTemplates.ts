/* Groups error messages that differ only in ids, or in values that vary widely. */

/** What stands for the part that differs within a group. */
const MASK = '*';

/** An address, a quoted word, a path, a prefixed id, or a word with a digit. It is captured, so `split` keeps it. */
const SLOT =
  /(\b[a-z]{2,12}:\/\/[^\s'"),]+|\b[\w.+-]{1,64}@[\w.-]+|(?<=['"`])[^\s'"`(),:]{1,200}(?=['"`])|(?<![\w/])\/[\w.%/?=&-]+|\b[a-z]{2,8}_(?=(?:[a-z]*[A-Z]){5})[A-Za-z]{12,}\b|\b[a-f]{8,}\b|(?<![\w-])(?![\w-]{0,60}(?:Error|Exception)\b)[\w-]{0,60}\d(?:[\w-]|[.:,](?=\d))*)/;
const RANDOM_ID = /^(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{16,})$/i;
const ID_OR_MEASUREMENT = /[\da-f]{8}|\d{6}|^0x|\d[.:,]\d|^\w+Worker-|^[a-z]{2,8}_[A-Za-z]{12,}$/i;
const CODE_LABEL = /(?:status|code|errno|SQLSTATE|signal)\W{0,4}$/i;
/** After these, only three digits are a code. */
const STATUS_LABEL = /(?:HTTP|error|response|returned)\W{0,4}$/i;
const PROCESS_LABEL = /(?:pid|process|thread|^)\W{0,4}$/i;
const CREDENTIALS = /(?<=:\/\/)[^\s/@]*:[^\s/@]+@/g;
/** A place with more values than this holds data, and not a kind of error. */
const MAX_TELLING_VALUES = 4;
/** The end of a very long message may have been cut off at any place. */
const MAX_TEMPLATE_LENGTH = 500;

export function groupBy<Item, Key>(items: Iterable<Item>, getKey: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = getKey(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return groups;
}

/** One distinct message. Its parts with odd indexes are slots. `ownerCount` is the number of jobs that had it. */
type Variant<Item> = {
  readonly parts: readonly string[];
  readonly items: readonly Item[];
  readonly ownerCount: number;
};

/** Whether the values in one slot tell different errors apart. */
function isTelling(variants: readonly Variant<unknown>[], slot: number): boolean {
  const values = [...new Set(variants.map(({ parts }) => parts[slot] ?? ''))];
  const before = variants[0]!.parts[slot - 1]!;
  if (CODE_LABEL.test(before) && values.every((value) => /^-?\d{1,5}$/.test(value))) return true;
  if (STATUS_LABEL.test(before) && values.every((value) => /^[1-5]\d\d$/.test(value))) return true;
  if (values.length > MAX_TELLING_VALUES || values.some((value) => ID_OR_MEASUREMENT.test(value))) return false;
  if (values.every((value) => /^[^\d@/]*$/.test(value))) return true;
  // Small numbers count attempts, seconds or rows. A value that only one job has may be its id.
  const ownerCount = variants.reduce((sum, variant) => sum + variant.ownerCount, 0);
  return (
    values.every((value) => /^[1-5]\d\d$/.test(value)) && !PROCESS_LABEL.test(before) && ownerCount >= 2 * values.length
  );
}

function merge(variants: readonly Variant<unknown>[]): string {
  const isKept = (part: string, index: number) =>
    index % 2 === 0 || (!RANDOM_ID.test(part) && variants.every(({ parts }) => parts[index] === part));
  return variants[0]!.parts.map((part, index) => (isKept(part, index) ? part : MASK)).join('');
}

export const hideCredentials = (message: string): string => message.replace(CREDENTIALS, '***@');

/** `getOwner` names an item's job, so that a job's retries don't make its id look like a frequent code. */
export function groupByTemplate<Item>(
  items: readonly Item[],
  getMessage: (item: Item) => string,
  getOwner: (item: Item) => unknown,
): readonly { readonly message: string; readonly items: readonly Item[] }[] {
  const variants = Array.from(groupBy(items, getMessage), ([message, same]) => ({
    parts: hideCredentials(message).split(SLOT),
    items: same,
    ownerCount: new Set(same.map(getOwner)).size,
  }));
  const getTemplate = ({ parts }: Variant<Item>) =>
    parts
      .filter((_, index) => index % 2 === 0)
      .join('\0')
      .slice(0, MAX_TEMPLATE_LENGTH);
  return [...groupBy(variants, getTemplate).values()].flatMap((similar) => {
    const slots = similar[0]!.parts.flatMap((_, index) => (index % 2 === 1 && isTelling(similar, index) ? index : []));
    const groups = groupBy(similar, ({ parts }) => slots.map((slot) => parts[slot]).join('\0'));
    return Array.from(groups.values(), (same) => ({ message: merge(same), items: same.flatMap(({ items }) => items) }));
  });
}
