import { isObject, tryParseJson } from '#common/utils/values.ts';
import { decodeText } from '#engine/simulation/scenarios/encoding.ts';
import { getFirstVersion, WORK_VERSION } from '#engine/simulation/scenarios/migrations/workVersions.ts';
import { MAX_SCENARIO_FILE_CHARACTERS, parseScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '#engine/simulation/scenarios/validation.ts';
import { isWorkFile, WORK_FORMAT } from '#engine/simulation/scenarios/workFileFormat.ts';
import { migrateWorkEntry } from '../../state/migrations/legacyTexts.ts';
import { ENTRY_KINDS, type Entry, findEntryKind, parseEntry } from './entries.ts';
import { extractWorkFile } from './workPage.ts';

/** A browser stores about 5 million characters for a site, and each takes at most three bytes in UTF-8. */
export const MAX_WORK_BYTES = 20_000_000;
/** A limit on the entries and their lists' items together, so that merging can't freeze the page. */
export const MAX_WORK_ITEMS = 10_000;

/** A chosen or dropped file. */
export type InputFile = Pick<File, 'name' | 'size' | 'arrayBuffer'> & {
  slice(start: number, end: number): Pick<Blob, 'arrayBuffer'>;
};

function checkBytes(bytes: number, name: string): Checked<true> {
  if (bytes <= MAX_WORK_BYTES) return accept(true);
  return refuse('size', `${name} is ${Math.ceil(bytes / 1e6)} MB: expected at most ${MAX_WORK_BYTES / 1e6} MB`);
}

function checkItemCount(values: readonly unknown[], name: string): Checked<true> {
  const count = values.reduce<number>((sum, value) => sum + 1 + (Array.isArray(value) ? value.length : 0), 0);
  if (count <= MAX_WORK_ITEMS) return accept(true);
  return refuse('size', `${name} has ${count} items: expected at most ${MAX_WORK_ITEMS}`);
}

/** Writes one entry on each line. It refuses work that `readWorkFile` would refuse. */
export function formatWorkFile(entries: readonly Entry[]): Checked<string> {
  const lines = entries.map(({ key, value }) => `    ${JSON.stringify(key)}: ${JSON.stringify(value)}`);
  const version = Math.max(1, ...entries.map(getFirstVersion));
  const text = `{\n  "format": "${WORK_FORMAT}",\n  "version": ${version},\n  "work": {\n${lines.join(',\n')}\n  }\n}\n`;
  const size = checkBytes(new TextEncoder().encode(text).length, 'your work');
  if (!size.ok) return size;
  const values = entries.map(({ value }) => value);
  const count = checkItemCount(values, 'your work');
  return count.ok ? accept(text) : count;
}

/** Accepts all of a file's entries, or none. Never throws. */
export async function readWorkFile(file: InputFile): Promise<Checked<readonly Entry[]>> {
  const name = `the file ${file.name}`;
  const size = checkBytes(file.size, name);
  if (!size.ok) return size;
  const buffer = await file.arrayBuffer().catch(() => undefined);
  if (buffer === undefined) return refuse('file', `${name} could not be read: choose it again`);
  const text = decodeText(new Uint8Array(buffer), name);
  if (!text.ok) return text;
  if (!text.value.trimStart().startsWith('<')) return parseWork(text.value, name);
  const work = extractWorkFile(text.value);
  if (work !== undefined) return parseWork(work, name);
  if (!isWorkFile(text.value)) return refuseFormat(text.value, name);
  return refuse(
    'syntax',
    `${name} is a take-home whose progress is missing or damaged. Try the copy that you first saved`,
  );
}

const refuseFormat = (text: string, name: string) =>
  refuse(
    'format',
    `${name} ${text.trim() === '' ? 'is empty' : 'isn’t saved work'}: expected a file from “Download my work” or “Save my take-home”`,
  );

function refuseSyntax(text: string, name: string) {
  // The scenarios' parser finds the line, but its limits are too low for the largest work files.
  const parsed = text.length > MAX_SCENARIO_FILE_CHARACTERS ? undefined : parseScenarioText(text, name);
  const place = parsed?.ok === false ? ` at ${parsed.problem.where}` : '';
  return refuse('syntax', `${name} is damaged or cut off${place}: expected complete JSON. Try another copy of it`);
}

function parseWork(text: string, name: string): Checked<readonly Entry[]> {
  const content = tryParseJson(text);
  if (content === undefined && isWorkFile(text)) return refuseSyntax(text, name);
  if (!isObject(content) || content.format !== WORK_FORMAT) return refuseFormat(text, name);

  const refuseDamage = (where: string, detail: string) => refuse(where, `${name} is damaged. ${detail}`);
  const { version, work } = content;
  if (typeof version === 'number' && version > WORK_VERSION)
    return refuse(
      'version',
      `${name} comes from a newer Lockstep. Its format is version ${version}, but this page reads up to version ${WORK_VERSION}. Reload the page, or open the file on an up-to-date site`,
    );
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1)
    return refuseDamage('version', `Its version is ${describeValue(version)}: expected 1 to ${WORK_VERSION}`);
  if (!isObject(work)) return refuseDamage('work', `Its field “work” is ${describeValue(work)}: expected an object`);
  const count = checkItemCount(Object.values(work), name);
  if (!count.ok) return count;

  const entries: Entry[] = [];
  for (const [key, value] of Object.entries(work)) {
    const kind = findEntryKind(key);
    if (kind === undefined)
      return refuseDamage(key, `It has the entry ${describeValue(key)}, which “Download my work” never writes`);
    const parts = migrateWorkEntry(key, value).map((part) => parseEntry(...part));
    if (!parts.every((part) => part !== undefined))
      return refuseDamage(key, `Its entry ${describeValue(key)} is invalid: expected ${ENTRY_KINDS[kind].expected}`);
    entries.push(...parts);
  }
  return accept(entries);
}
