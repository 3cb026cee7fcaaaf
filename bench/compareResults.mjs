// Compares the run results of two versions, in the fields that both versions have.

/**
 * @typedef {{ readonly world: string, readonly old: unknown, readonly now: unknown }} ResultPair
 * @typedef {{ readonly old: Set<string>, readonly now: Set<string> }} FieldsBySide
 */

/** A key such as `17` or `worker-2` is data, not the name of a field. */
const TRAILING_ID = /(^|[-:])\d+$/;
/** A metric for each process, such as `answered:client-1`, has a name as well, so it can be a new field. */
const PER_PROCESS_METRIC = /\.measures\.\w+:/;

/** @param {unknown} value @returns {value is Record<string, unknown>} */
const isContainer = (value) => typeof value === 'object' && value !== null;

/**
 * The members of an object or array. Promises are keyed by id, so that a new one doesn't shift the others.
 * @param {Record<string, unknown>} value
 * @param {string} field
 * @returns {Map<string, unknown>}
 */
const getMembers = (value, field) =>
  Array.isArray(value) && /^[^.]+\.promises$/.test(field)
    ? new Map(value.map((promise) => [promise.id, promise]))
    : new Map(Object.entries(value));

/** A member's field: its path from the world on, with `*` for each id. @param {string} field @param {string} key */
const getField = (field, key) => `${field}.${key.replace(TRAILING_ID, '$1*')}`;

/** @param {unknown} value @param {string} field @param {Set<string>} fields */
function collectFields(value, field, fields) {
  fields.add(field);
  if (!isContainer(value)) return;
  for (const [key, member] of getMembers(value, field)) collectFields(member, getField(field, key), fields);
}

/**
 * Finds the first difference in each pair of results. A field is skipped only if one side has it in none of its
 * results: a field that is merely absent from one run is a difference, and so is a missing process, job or list item.
 * @param {readonly ResultPair[]} pairs
 * @returns {{ differences: (string | undefined)[], skippedFields: string[] }} for each pair, the path of its difference
 */
export function compareResults(pairs) {
  /** @type {FieldsBySide} */
  const fields = { old: new Set(), now: new Set() };
  for (const { world, old, now } of pairs) {
    collectFields(old, world, fields.old);
    collectFields(now, world, fields.now);
  }
  /** @type {Set<string>} */
  const skipped = new Set();

  /** @param {unknown} old @param {unknown} now @param {string} field @returns {string[] | undefined} */
  function findDifference(old, now, field) {
    if (!isContainer(old) || !isContainer(now)) return old === now ? undefined : [];
    if (Array.isArray(old) !== Array.isArray(now)) return [];
    const [oldMembers, newMembers] = [getMembers(old, field), getMembers(now, field)];
    for (const key of new Set([...oldMembers.keys(), ...newMembers.keys()])) {
      const member = getField(field, key);
      const isNamed = !TRAILING_ID.test(key) || PER_PROCESS_METRIC.test(member);
      if (isNamed && fields.old.has(member) !== fields.now.has(member)) {
        skipped.add(member);
        continue;
      }
      const path = findDifference(oldMembers.get(key), newMembers.get(key), member);
      if (path !== undefined) return [key, ...path];
    }
    return undefined;
  }

  const differences = pairs.map(({ world, old, now }) => findDifference(old, now, world)?.join('.'));
  return { differences, skippedFields: [...skipped].sort() };
}
