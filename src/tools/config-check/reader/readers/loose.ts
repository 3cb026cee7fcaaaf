import { normalizeKey } from '#engine/vendors/lookup.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import { isKafka } from '#engine/vendors/stacks.ts';
import type { ConfigEntry } from '../entry.ts';
import type { ParsedFile } from '../parseFile.ts';
import { type Facts, type Field, type IgnoredKey, type StackKeys, type Subject, UNNAMED } from '../types.ts';
import {
  absentValue,
  type Found,
  parseBoolean,
  readValue,
  resolvePlaceholder,
  toName,
  unknownValue,
} from '../values.ts';
import { getLayer, layerAppSettings } from './appSettings.ts';
import { checkGroupProtocol, findIntendedField, getClientRow, getKafkaNotes, getReferencedNames } from './kafka.ts';
import { listOwnNames, type OwnName, readOwnDuration } from './ownDurations.ts';

/* A stack's keys wherever they stand: in properties, appsettings, variables, Helm values or flags. */

export type FileEntry = ConfigEntry & Found;

type Match = {
  readonly entry: FileEntry;
  readonly field: Field;
  readonly row: VendorRow;
  /** Set if the application has its own name for a duration. */
  readonly ownName?: OwnName;
};

/** The keys of one client. */
type Group = {
  readonly id: string;
  /** The ids of the groups whose prefix may enclose its own, the nearest first. */
  readonly enclosingIds: readonly string[];
  readonly owner: string | undefined;
  readonly prefix: string;
  readonly first: FileEntry;
  readonly matches: Match[];
  groupId?: FileEntry;
  protocol?: FileEntry;
  hasBrokers?: boolean;
};

export const getEntries = (file: ParsedFile): readonly FileEntry[] =>
  file.getDocuments().flatMap((entries) => entries.map((entry) => ({ ...entry, file: file.name })));

/** Each file has its own subjects, except that the layers of appsettings, and the outputs of the AWS CLI, belong together. */
export function readLooseKeys(files: readonly ParsedFile[], stack: StackKeys): Subject[] {
  const together = files.filter((file) => stack.id === 'sqs-lambda' || getLayer(file) !== undefined);
  const sets = [
    stack.id === 'sqs-lambda' ? together.flatMap(getEntries) : layerAppSettings(together),
    ...files.filter((file) => !together.includes(file)).map(getEntries),
  ];
  return sets.flatMap((entries) => readEntries(entries, stack)).map((subject) => ({ ...subject, isLoose: true }));
}

/** The words before `name`, if the key ends with it from a word boundary. */
function getPrefix(key: string, name: string): readonly string[] | undefined {
  const wanted = normalizeKey(name);
  const words = key
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^\p{L}\d]+/u)
    .filter(Boolean);
  let ending = '';
  while (ending.length < wanted.length && words.length > 0) ending = words.pop() + ending;
  return ending === wanted ? words : undefined;
}

/** The prefix as the user wrote it: "Kafka.Orders". */
const getWrittenPrefix = (key: string, words: readonly string[]): string =>
  key.slice(0, new RegExp(`^[\\W_]*${words.join('[\\W_]*')}`, 'i').exec(key)?.[0].length ?? 0).replace(/^\W+/, '');

/** A framework's timeout is left out, because it counts only for a container that starts the framework. */
const getOptionalFields = ({ id, optionalGroups = [] }: StackKeys) =>
  id === 'sqs-lambda' ? optionalGroups.flat() : [];

/** From Terraform's attributes, or the outputs of the AWS CLI. */
function readTriggerFacts(entries: readonly FileEntry[]): Facts {
  const getTexts = (pattern: RegExp) =>
    entries.filter(({ key }) => pattern.test(normalizeKey(key))).map(({ text }) => text.trim());
  const states = getTexts(/^(eventsourcemappings)?(enabled|state)$/);
  return {
    isFifo: getTexts(/^(attributes)?fifoqueue$/).some(parseBoolean),
    isTriggerDisabled: states.some((text) => text === 'Disabled' || parseBoolean(text) === false),
    isOnManagedInstances: getTexts(/capacityprovider/).length > 0,
    hasProvisionedPollers: getTexts(/(min|max)imumpollers$/).length > 0,
  };
}

function findGroups(entries: readonly FileEntry[], stack: StackKeys): Group[] {
  const groups = new Map<string, Group>();
  const brokerClients = new Set<string>();
  const keys = [...stack.fields, ...getOptionalFields(stack)].flatMap((field) =>
    field.rows.flatMap((row) => row.keys.map((name) => ({ field, row, name, ending: normalizeKey(name) }))),
  );
  const ownNames = isKafka(stack.id) ? listOwnNames(stack) : [];
  for (const entry of entries) {
    const normalized = normalizeKey(entry.key);
    // A pod's grace period and its containers' hooks belong together, and so do the outputs of the AWS CLI.
    const owner = isKafka(stack.id) || stack.id === 'client-go' ? entry.owner : undefined;
    const locate = (name: string, row: VendorRow) => {
      const words = normalized.endsWith(normalizeKey(name)) ? getPrefix(entry.key, name) : undefined;
      const findId = (prefix: readonly string[]) => {
        const client = stack.getClient(prefix, entry.key, row);
        return client === undefined ? undefined : `${owner} ${client}`;
      };
      const id = words && findId(words);
      return id === undefined ? undefined : { id, words: words!, findId };
    };
    const join = ({ id, words, findId }: NonNullable<ReturnType<typeof locate>>): Group => {
      if (!groups.has(id)) {
        const enclosingIds = words.flatMap((_, length) => findId(words.slice(0, length)) ?? []).toReversed();
        groups.set(id, {
          id,
          enclosingIds,
          owner,
          prefix: getWrittenPrefix(entry.key, words),
          first: entry,
          matches: [],
        });
      }
      return groups.get(id)!;
    };
    for (const { field, row, name, ending } of keys) {
      const location = normalized.endsWith(ending) ? locate(name, row) : undefined;
      if (location !== undefined) join(location).matches.push({ entry, field, row });
    }
    // Spring Boot binds only its own names.
    for (const ownName of normalized.includes('springkafka') ? [] : ownNames) {
      const { field, row, name, ending, needsKafkaPrefix } = ownName;
      const location = normalized.endsWith(ending) ? locate(name, row) : undefined;
      if (location !== undefined && (!needsKafkaPrefix || /kafka|consumer/.test(location.words.join(''))))
        join(location).matches.push({ entry, field, row, ownName });
    }
    if (!isKafka(stack.id) || !/(groupid|groupprotocol|bootstrapservers)$/.test(normalized)) continue;
    const locateKey = (name: string) => locate(name, { ...stack.fields[0]!.rows[0], keys: [name] });
    const [groupId, protocol, brokers] = ['group.id', 'group.protocol', 'bootstrap.servers'].map(locateKey);
    if (groupId) join(groupId).groupId = entry;
    if (protocol) join(protocol).protocol = entry;
    if (brokers) brokerClients.add(brokers.id);
  }
  for (const group of groups.values()) group.hasBrokers = brokerClients.has(group.id);
  // Many things have a group id.
  const isConsumer = ({ matches, prefix, protocol, hasBrokers }: Group) =>
    matches.length > 0 || protocol !== undefined || hasBrokers || /^$|kafka|consumer/i.test(prefix);
  return mergeLoneGroupId([...groups.values()].filter(isConsumer));
}

/** `KAFKA_GROUP_ID` and `MAX_POLL_RECORDS` are one consumer if they are all there is. Two sibling sections never are. */
function mergeLoneGroupId(groups: Group[]): Group[] {
  const byOwner = new Map<string | undefined, Group[]>();
  for (const group of groups)
    byOwner
      .set(group.owner, byOwner.get(group.owner) ?? [])
      .get(group.owner)!
      .push(group);
  return [...byOwner.values()].flatMap((own) => {
    const named = own.find(({ matches }) => matches.length === 0);
    const unnamed = own.find((group) => group !== named && group.groupId === undefined);
    if (own.length !== 2 || !named || !unnamed) return own;
    const [a, b] = [normalizeKey(named.prefix), normalizeKey(unnamed.prefix)];
    return a.startsWith(b) || b.startsWith(a) ? { ...named, ...unnamed } : own;
  });
}

const INHERITED = { why: 'this group shares the settings of the block that it’s in' };

/**
 * The blocks whose settings a consumer shares, the nearest first: `kafka.replay-group.id` is in the block `kafka`.
 * A consumer with its own brokers is configured separately.
 */
function listEnclosingBlocks(group: Group, groupsById: ReadonlyMap<string, Group>): readonly Group[] {
  if (group.groupId === undefined || group.hasBrokers) return [];
  const blocks = group.enclosingIds.flatMap((id) => groupsById.get(id) ?? []).filter((block) => block !== group);
  const outermost = blocks.findIndex(({ hasBrokers }) => hasBrokers);
  return outermost === -1 ? blocks : blocks.slice(0, outermost + 1);
}

/** One subject for each prefix with a known key or a group id. `isWanted` may ask for certain keys. */
export function readEntries(
  entries: readonly FileEntry[],
  stack: StackKeys,
  isWanted = (_fieldId: string) => true,
): Subject[] {
  const definitions = new Map(entries.map((entry) => [normalizeKey(entry.key), entry]));
  const resolve = (found: Found) => resolvePlaceholder(found, (name) => definitions.get(normalizeKey(name)));
  const referenced = getReferencedNames(entries);
  const notes = isKafka(stack.id) ? getKafkaNotes(entries, stack) : [];
  const isDefinition = ({ key, text }: FileEntry) => referenced.has(normalizeKey(key)) && !text.includes('${');
  const isVariable = ({ first, matches, groupId }: Group) =>
    groupId === undefined &&
    first.owner === undefined &&
    matches.length > 0 &&
    matches.every(({ entry }) => isDefinition(entry));
  const groups = findGroups(entries, stack).filter(({ matches }) =>
    matches.length === 0 ? isWanted('') : matches.some(({ field }) => isWanted(field.id)),
  );
  // A key that another one refers to configures no client of its own.
  const clients = groups.filter((group) => !isVariable(group));
  const clientsById = new Map(clients.map((group) => [group.id, group]));

  return (clients.length > 0 ? clients : groups).map((group): Subject => {
    const { first, prefix, groupId } = group;
    const blocks = listEnclosingBlocks(group, clientsById);
    const protocol = [group, ...blocks].find((block) => block.protocol)?.protocol;
    // Only a properties file is handed to the client as it is.
    const isPropertiesFile = prefix === '' && /\.properties$/i.test(first.file) && !first.isEmbedded;
    const hasDotnetNames = stack.id === 'librdkafka' && /^([A-Z][a-z]+)+$/.test(first.key);
    const isWhole = isKafka(stack.id) && isPropertiesFile && !hasDotnetNames;
    const ignoredKeys = isWhole ? findMisspeltKeys(entries, stack, referenced) : [];
    const matches = group.matches.filter(({ entry }) => !ignoredKeys.some(({ line }) => line === entry.line));
    const usedKeys = [...matches.map(({ entry }) => entry.key), groupId?.key ?? ''];
    const optionalFields = getOptionalFields(stack);
    const hasOptionalFields = matches.some(({ field }) => optionalFields.includes(field));
    const fields = hasOptionalFields ? [...stack.fields, ...optionalFields] : stack.fields;
    const values = fields.map((field) => {
      const isOfField = (match: Match) => match.field === field;
      const block = matches.some(isOfField) ? undefined : blocks.find((outer) => outer.matches.some(isOfField));
      const ofField = (block?.matches ?? matches).filter(isOfField);
      const exact = ofField.filter(({ ownName }) => ownName === undefined);
      const own = exact.length > 0 ? exact : ofField;
      const last = own.at(-1);
      if (last === undefined)
        return absentValue(field, stack.spell(field.rows[0], usedKeys), isWhole ? undefined : stack.elsewhere);
      const read = ({ entry, row, ownName }: Match) => {
        const found = {
          ...(row.unit === 'presence' ? entry : resolve(entry)),
          ...(block && { assumption: INHERITED }),
        };
        return ownName ? readOwnDuration(ownName, found) : readValue(field, row, found);
      };
      // In a flat file, a later line replaces an earlier one with the same key.
      const isRepeated = own.every(
        ({ entry }) => entry.key === last.entry.key && entry.file === last.entry.file && !entry.isEmbedded,
      );
      if (isRepeated || new Set(own.map((match) => read(match).value)).size === 1) return read(last);
      return unknownValue(field, last.entry.key, 'it has different values', last.entry);
    });
    const fileName = first.file === UNNAMED ? stack.id : first.file.replace(/^.*[\\/]/, '');
    return {
      stack: stack.id,
      name: toName(groupId && resolve(groupId).text.trim()) ?? toName(prefix) ?? fileName,
      file: first.file,
      line: first.line,
      values,
      ...(stack.id === 'sqs-lambda' && { facts: readTriggerFacts(entries) }),
      ignoredKeys,
      notes,
      refusal: checkGroupProtocol(protocol && resolve(protocol), stack),
    };
  });
}

const findMisspeltKeys = (
  entries: readonly FileEntry[],
  stack: StackKeys,
  referenced: ReadonlySet<string>,
): IgnoredKey[] =>
  entries.flatMap(({ key, file, line }) => {
    const field = referenced.has(normalizeKey(key)) ? undefined : findIntendedField(stack, key);
    const rightKey = field && getClientRow(field).keys[0]!;
    return field === undefined || key === rightKey ? [] : { fieldId: field.id, key, rightKey: rightKey!, file, line };
  });
