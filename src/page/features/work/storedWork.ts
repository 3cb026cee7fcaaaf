import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '#engine/simulation/scenarios/validation.ts';
import { programLoaders } from '#worlds/registry/programLoaders.ts';
import { HELD_CODE_KEY, readHeldCode } from '../../state/heldCode.ts';
import { listMigrationWrites, withoutLegacyTexts } from '../../state/migrations/legacyTexts.ts';
import { requestPersistentStorage } from '../../state/persistentStorage.ts';
import { getProgramKey, readDraft } from '../../state/programProgress.ts';
import { batchStorageChanges, listStoredKeys, readStored, writeStored } from '../../state/storage.ts';
import { listTextKeys, readSavedText } from '../../state/texts/savedText.ts';
import { findTextKey, getProgramTextKey } from '../../state/texts/textKeys.ts';
import { type Entry, findEntryKind, parseStoredEntry, toTextValues } from './entries.ts';
import { type MergeResult, mergeWork } from './merge.ts';
import { type InputFile, readWorkFile } from './workFile.ts';

const isDefined = (value: unknown): value is unknown => value !== undefined;

/** Includes what only this tab has, because the storage is full or blocked. */
function readStoredWork(): ReadonlyMap<string, unknown> {
  const keys = listStoredKeys('lockstep.').filter((key) => findEntryKind(key) && !findTextKey(key));
  const values = [
    ...keys.map((key) => [key, withoutLegacyTexts(key, readStored(key, isDefined))] as const),
    ...listTextKeys().flatMap((key) => toTextValues(key, readSavedText(key))),
  ];
  return new Map(values.sort(([a], [b]) => (a < b ? -1 : 1)));
}

export const collectWork = (): readonly Entry[] =>
  [...readStoredWork()].flatMap(([key, value]) => parseStoredEntry(key, value) ?? []);

/** Stores all of the values, or none. */
function writeAll(writes: readonly (readonly [string, unknown])[]): boolean {
  const undoLog: (readonly [string, string | null])[] = [];
  try {
    for (const [key, value] of writes) {
      const before = localStorage.getItem(key);
      localStorage.setItem(key, JSON.stringify(value));
      undoLog.push([key, before]);
    }
  } catch {
    // In reverse, each step restores a state that has fitted before.
    for (const [key, before] of undoLog.reverse()) {
      if (before === null) localStorage.removeItem(key);
      else localStorage.setItem(key, before);
    }
    return false;
  }
  // Only now tell this tab's readers, and drop the unsaved values that would hide the merged ones.
  batchStorageChanges(() => {
    for (const [key, value] of new Map(writes)) writeStored(key, value);
  });
  return true;
}

/** The starters of the programs that have a draft, by the draft's key. A program that fails to load has none. */
async function loadStarters(): Promise<ReadonlyMap<string, string | undefined>> {
  const starters = new Map<string, string | undefined>();
  for (const [id, load] of Object.entries(programLoaders)) {
    if (readDraft(id) === undefined) continue;
    const program = await load().catch(() => undefined);
    starters.set(`${getProgramTextKey(id)}.code`, program?.starter);
  }
  return starters;
}

/** Has each program validate the plans of its tests. */
async function checkTests(entries: readonly Entry[], fileName: string): Promise<Checked<true>> {
  for (const [id, load] of Object.entries(programLoaders)) {
    const entry = entries.find(({ key }) => key === getProgramKey(id, 'tests'));
    if (entry?.kind !== 'tests') continue;
    const program = await load().catch(() => undefined);
    if (program === undefined)
      return refuse('file', `the page couldn’t load the program ${id}, so it can’t check the file’s tests. Try again`);
    for (const [index, { plan }] of entry.value.entries()) {
      const checked = program.search?.checkPlan(plan) ?? refuse('plan', `the program ${id} has no “Find bugs”`);
      if (checked.ok) continue;
      const detail = `In test ${index + 1} of its entry ${describeValue(entry.key)}, ${checked.problem.sentence}`;
      return refuse(entry.key, `the file ${fileName} is damaged. ${detail}`);
    }
  }
  return accept(true);
}

/** Merges a work file into this browser. A refusal changes nothing. */
export async function importWork(file: InputFile): Promise<Checked<MergeResult>> {
  const entries = await readWorkFile(file);
  if (!entries.ok) return entries;
  const tests = await checkTests(entries.value, file.name);
  if (!tests.ok) return tests;
  const starters = await loadStarters();
  // A draft that equals its starter isn't anyone's work, so the file's program may take its place.
  const stored = new Map(readStoredWork());
  for (const { key, value } of entries.value) {
    const starter = starters.get(key);
    if (stored.get(key) === starter && value !== starter) stored.delete(key);
  }
  const result = mergeWork(stored, entries.value, Date.now());
  // The merge has seen the migrated values, so those must be stored with its own.
  const writes = result.writes.size > 0 ? [...listMigrationWrites(stored), ...result.writes] : [];
  // The hold comes first, so that no other tab sees the code without it.
  if (result.newCode.length > 0) writes.unshift([HELD_CODE_KEY, [...new Set([...readHeldCode(), ...result.newCode])]]);
  if (writeAll(writes)) {
    if (writes.some(([key]) => findTextKey(key))) void requestPersistentStorage();
    return accept(result);
  }
  return refuse(
    'storage',
    'this browser’s storage is full or switched off. Delete saved runs or versions that you no longer need, or open the file in another browser',
  );
}
