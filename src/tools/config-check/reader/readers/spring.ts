import { normalizeKey } from '#engine/vendors/lookup.ts';
import type { ParsedFile } from '../parseFile.ts';
import { takeWithinLimit } from '../parseFile.ts';
import type { Definition, Field, FieldValue, IgnoredKey, StackKeys, Subject } from '../types.ts';
import { absentValue, agreeOn, type Found, readValue, resolvePlaceholder, toDefinition, toName } from '../values.ts';
import { checkGroupProtocol, findIntendedField, getClientRow, getKafkaNotes, getReferencedNames } from './kafka.ts';
import { type FileEntry, getEntries, readEntries } from './loose.ts';

/* Spring Boot, by its reference's chapter “Externalized Configuration”, and by KafkaProperties.java. */

const CONSUMER = 'spring.kafka.consumer.';
const CONSUMER_KEY = /^spring\.kafka\.(consumer\.|listener\.|properties\.(max.poll|session|heartbeat))/;
const PROFILE_KEY = /^spring\.(config\.activate\.on-?profile|profiles)$/i;
const MAX_PROFILES = 50;

const IMPORT_KEY = 'spring.config.import';

type Document = {
  readonly entries: readonly FileEntry[];
  /** The profile in its file's name. */
  readonly fileProfile: string | undefined;
  /** The profiles under which it applies, such as "prod | staging". */
  readonly condition: string | undefined;
  /** A higher one wins. */
  readonly rank: number;
};

const isConsumerKey = ({ key }: FileEntry) => CONSUMER_KEY.test(key);

export function readSpringConsumers(files: readonly ParsedFile[], stack: StackKeys): Subject[] {
  if (!files.some(({ text }) => /spring/.test(text) && /kafka/.test(text))) return [];
  // Two files of one name belong to two applications.
  const hasTwins = new Set(files.map(({ baseName }) => baseName)).size < files.length;
  const getApplication = ({ name, baseName }: ParsedFile) => (hasTwins ? name.slice(0, -baseName.length) : '');
  return [...new Set(files.map(getApplication))].flatMap((application) =>
    readApplication(
      files.filter((file) => getApplication(file) === application),
      stack,
    ),
  );
}

function getDocuments(file: ParsedFile): Document[] {
  const fileProfile = /^application-([\w-]+)\./.exec(file.baseName)?.[1];
  return file.getDocuments().map((document) => {
    const entries = document
      .filter(({ isEmbedded, owner }) => !isEmbedded && owner === undefined)
      .map((entry) => ({ ...entry, file: file.name, key: entry.key.replace(/\.?\[(\D.*)\]$/, '.$1') }));
    return {
      entries,
      fileProfile,
      condition: entries.find(({ key }) => PROFILE_KEY.test(key))?.text,
      rank: (fileProfile === undefined ? 0 : 2) + (file.baseName.endsWith('.properties') ? 1 : 0),
    };
  });
}

const splitProfiles = (text: string): string[] => text.split(/[,|]/).map((part) => part.trim());

const holds = (condition: string, active: readonly string[]): boolean =>
  splitProfiles(condition).some((alternative) =>
    alternative.split('&').every((term) => {
      const name = term.replace(/[!()\s]/g, '');
      return active.includes(name) !== term.includes('!');
    }),
  );

/** Each choice is a list of active profiles. The empty one is the base. */
function getProfileChoices(documents: readonly Document[]): string[] {
  const named = documents.flatMap(({ fileProfile }) => fileProfile ?? []);
  if (named.length > 0) return named;
  const setting = documents
    .flatMap(({ condition, entries }) => (condition === undefined ? entries : []))
    .findLast(({ key }) => key === 'spring.profiles.active');
  const active = setting && resolvePlaceholder(setting, () => undefined).text;
  if (active !== undefined && /^[\w, -]+$/.test(active)) return [active];
  const conditions = documents.flatMap(({ condition, entries }) => (entries.some(isConsumerKey) && condition) || []);
  return ['', ...conditions.flatMap(splitProfiles).map((term) => term.replace(/^!|[()\s]/g, '').replaceAll('&', ','))];
}

function readApplication(files: readonly ParsedFile[], stack: StackKeys): Subject[] {
  const documents = files.flatMap(getDocuments).sort((a, b) => a.rank - b.rank);
  // Variables from a manifest or an environment file beat every file of the application.
  const variables = new Map<string, FileEntry[]>();
  for (const entry of files.flatMap(getEntries).filter(({ key }) => /^[A-Z\d_]+$/.test(key)))
    variables
      .set(normalizeKey(entry.key), variables.get(normalizeKey(entry.key)) ?? [])
      .get(normalizeKey(entry.key))!
      .push(entry);
  const givenNames = files.map(({ baseName }) => baseName);
  const hasBase =
    givenNames.some((name) => /^application\.(ya?ml|properties)$/.test(name)) ||
    documents.some(({ fileProfile, entries }) => !fileProfile && entries.some(({ key }) => key.includes('.')));

  const profiles = takeWithinLimit(files[0]!, [...new Set(getProfileChoices(documents))], MAX_PROFILES, 'profiles');
  const choices = profiles.flatMap((choice) => {
    const active = choice === '' ? ['default'] : splitProfiles(choice);
    const entries = documents
      .filter(
        ({ fileProfile, condition }) =>
          (!fileProfile || active.includes(fileProfile)) && (!condition || holds(condition, active)),
      )
      .flatMap((document) => document.entries);
    return entries.some(isConsumerKey) ? { choice, entries } : [];
  });
  return choices.flatMap(({ choice, entries }) =>
    readConsumers({ application: toDefinition(documents), entries, variables, hasBase, givenNames }, stack).map(
      (subject) =>
        choice !== '' && choices.length > 1
          ? { ...subject, name: `${subject.name}/${toName(choice) ?? 'profile'}` }
          : subject,
    ),
  );
}

type Environment = {
  /** The same for all profiles of one application. */
  readonly application: Definition;
  /** In the order in which they override each other. */
  readonly entries: readonly FileEntry[];
  readonly variables: ReadonlyMap<string, readonly FileEntry[]>;
  /** Not only files of profiles were given. */
  readonly hasBase: boolean;
  readonly givenNames: readonly string[];
};

/** Relaxed binding ignores case, dashes and underscores, but not dots. */
const toBoundName = (key: string): string => key.toLowerCase().replace(/[-_]/g, '');

function readConsumers(
  { application, entries, variables, hasBase, givenNames }: Environment,
  stack: StackKeys,
): Subject[] {
  const byBoundName = new Map(entries.map((entry) => [toBoundName(entry.key), entry]));
  const byKey = new Map(entries.map((entry) => [entry.key, entry]));
  const findVariable = (key: string) => agreeOn(variables.get(normalizeKey(key)) ?? []);
  const findBound = (key: string) => findVariable(key) ?? byBoundName.get(toBoundName(key));
  const resolve = (found: Found | undefined) => found && resolvePlaceholder(found, findBound);
  /** Kafka gets the keys of a `properties` map as they are written. */
  const findInMap = (prefix: string, key: string) =>
    findVariable(`${prefix}properties.${key}`) ?? byKey.get(`${prefix}properties.${key}`);

  const imports = [findVariable(IMPORT_KEY) ?? [], entries.filter(({ key }) => key.startsWith(IMPORT_KEY))].flat();
  const isGiven = (location: string) => givenNames.includes(location.trim().split(/[:/]/).at(-1)!);
  const importDoubt = imports.every(({ text }) => text.split(',').every(isGiven))
    ? undefined
    : 'an imported file may set it';
  const elsewhere = hasBase ? importDoubt : 'application.yml may set it, so give that file too';
  function read(field: Field): FieldValue {
    const clientRow = getClientRow(field);
    const clientKey = clientRow.keys[0]!;
    const bootRow = field.rows.find((row) => row !== clientRow);
    const candidates = [
      [clientRow, findInMap(CONSUMER, clientKey)],
      [bootRow, bootRow && findBound(bootRow.keys[0]!)],
      [clientRow, findInMap('spring.kafka.', clientKey)],
    ] as const;
    const [row, found] = candidates.find(([, candidate]) => candidate !== undefined) ?? [];
    // A missing key is most likely added to the base file, which all profiles share.
    if (!row || !found)
      return { ...absentValue(field, stack.spell(field.rows[0], []), elsewhere), definition: application };
    return readValue(field, row, row.unit === 'presence' ? found : resolve(found)!);
  }

  const referenced = getReferencedNames(entries);
  const unreferenced = entries.filter(({ key }) => !referenced.has(normalizeKey(key)));
  const { file, line } = entries.find(isConsumerKey)!;
  const names = [
    findInMap(CONSUMER, 'group.id'),
    findBound(`${CONSUMER}group-id`),
    findBound('spring.application.name'),
  ];
  const consumer: Subject = {
    stack: stack.id,
    name: names.map((found) => toName(resolve(found)?.text)).find(Boolean) ?? 'consumer',
    file,
    line,
    values: stack.fields.map(read),
    facts: { hasManualAcks: /^manual/i.test(resolve(findBound('spring.kafka.listener.ack-mode'))?.text ?? '') },
    ignoredKeys: unreferenced.flatMap((entry) => findIgnoredKey(entry, stack) ?? []),
    notes: getKafkaNotes(entries, stack),
    refusal: checkGroupProtocol(
      resolve(findInMap(CONSUMER, 'group.protocol') ?? findInMap('spring.kafka.', 'group.protocol')),
      stack,
    ),
  };
  // An application may build further consumers from keys of its own.
  const ownKeys = unreferenced.flatMap((entry) => (entry.key.startsWith('spring.kafka.') ? [] : resolve(entry)!));
  return [consumer, ...readEntries(ownKeys, stack, (fieldId) => fieldId.startsWith('maxPoll'))];
}

function findIgnoredKey({ key, file, line }: FileEntry, stack: StackKeys): IgnoredKey | undefined {
  const [, map, name] = /^spring\.kafka\.(?:((?:consumer\.)?properties)|consumer)\.(.+)$/.exec(key) ?? [];
  const field = name === undefined ? undefined : findIntendedField(stack, name);
  if (field === undefined) return undefined;
  const clientKey = getClientRow(field).keys[0]!;
  const isRead = map ? name === clientKey : field.rows.some(({ keys }) => toBoundName(keys[0]!) === toBoundName(key));
  return isRead ? undefined : { fieldId: field.id, key, rightKey: `${CONSUMER}properties.${clientKey}`, file, line };
}
