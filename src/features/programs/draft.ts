import { getHistoryEntryId } from '../../state/historyEntries.ts';
import { isString } from '../../state/storage.ts';
import { readTabValue, writeTabValue } from '../../state/tabStorage.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import { type CodeVersion, hasUnsavedCode, readSavedCode, writeSavedCode } from './savedCode.ts';

export const MAX_VERSIONS = 50;

/**
 * Saves one page's code. Whatever it overwrites becomes an earlier version, except for this page's last keystroke.
 * Edits to a link's code are a version of their own, and never touch the user's draft.
 */
export function openDraft(program: Program, linkedCode?: string, entry?: string) {
  const linkEntry = linkedCode === undefined ? undefined : (entry ?? getHistoryEntryId());
  const isOfThisLink = (version: CodeVersion) => linkEntry !== undefined && version.linkEntry === linkEntry;
  /** The page offers these anyway, so they must not push the user's code out of the list. */
  const provided = [program.starter, ...program.levels.flatMap((level) => [level.solution, ...level.wrongEdits])];
  let lastSaved: string | undefined;

  function read(): string {
    const { code, versions } = readSavedCode(program.id);
    return versions.find(isOfThisLink)?.code ?? linkedCode ?? code ?? program.starter;
  }

  function withVersion(versions: readonly CodeVersion[], code: string): readonly CodeVersion[] {
    if (code.trim() === '' || provided.includes(code)) return versions;
    const others = versions.filter((version) => version.code !== code || version.linkEntry !== undefined);
    return [{ code, savedAtMs: Date.now() }, ...others];
  }

  /** `replaced` is the editor's text, if `code` doesn't come from typing in it. */
  function save(code: string, replaced?: string): void {
    const saved = readSavedCode(program.id);
    const overwritten = read();
    let versions: readonly CodeVersion[] = saved.versions.filter((version) => !isOfThisLink(version));
    if (overwritten !== lastSaved) versions = withVersion(versions, overwritten);
    if (replaced !== undefined) versions = withVersion(versions, replaced);
    if (linkEntry !== undefined) versions = [{ code, savedAtMs: Date.now(), linkEntry }, ...versions];
    const draft = linkEntry === undefined ? code : saved.code;
    writeSavedCode(program.id, { code: draft, versions: versions.slice(0, MAX_VERSIONS) });
    lastSaved = code;
  }

  const getStatus = () => ({ versions: readSavedCode(program.id).versions, isUnsaved: hasUnsavedCode(program.id) });

  function retrySaving(): void {
    if (hasUnsavedCode(program.id)) writeSavedCode(program.id, readSavedCode(program.id));
  }

  return { read, save, getStatus, retrySaving };
}

const WALL_KEY = 'lockstep.build.wall';
export const WALL_ENTRY_PREFIX = 'wall-';

/** A wall's edits are kept like a link's, but last through all steps in its tab. */
export function openWallDraft(program: Program, code: string) {
  const entry = readTabValue(WALL_KEY, isString) ?? `${WALL_ENTRY_PREFIX}${getHistoryEntryId()}`;
  writeTabValue(WALL_KEY, entry);
  return openDraft(program, code, entry);
}
