import { requestPersistentStorage } from '../persistentStorage.ts';
import { deleteStoredVersions, isTextUnsaved, readSavedText, writeSavedText } from './savedText.ts';
import type { Version } from './types.ts';

export const MAX_VERSIONS = 50;
export const MAX_MINOR_VERSIONS = 20;
/** A tenth of a browser's storage, so that one long text's versions leave room for other work. */
export const MAX_VERSION_CHARACTERS = 500_000;
/** A keystroke that removes this many characters has removed a passage, and not a typo. */
const MIN_PASSAGE_LENGTH = 10;

/** Drops the oldest versions beyond the limits, and for lack of room the minor ones first. Kept versions don't count. */
function evictOldest(versions: readonly Version[]): readonly Version[] {
  const counted = versions.filter(({ keptFrom }) => keptFrom === undefined);
  const candidates = [
    ...counted.filter(({ isMinor }) => !isMinor).slice(0, MAX_VERSIONS),
    ...counted.filter(({ isMinor }) => isMinor).slice(0, MAX_MINOR_VERSIONS),
  ];
  const fitting = new Set<Version>();
  let characters = 0;
  for (const version of candidates) {
    if (characters > MAX_VERSION_CHARACTERS) break;
    fitting.add(version);
    characters += version.code.length;
  }
  return versions.filter((version) => version.keptFrom !== undefined || fitting.has(version));
}

const findVersion = (versions: readonly Version[], wanted: string): Version | undefined =>
  versions.find(({ code, linkEntry }) => code === wanted && linkEntry === undefined);

/** Puts the text first in the list. If it was listed already, it's never easier to evict than before. */
function addVersion(versions: readonly Version[], added: Omit<Version, 'savedAtMs'>): readonly Version[] {
  const listed = findVersion(versions, added.code);
  const isMinor = listed === undefined || listed.isMinor ? added.isMinor : undefined;
  return [{ ...listed, ...added, isMinor, savedAtMs: Date.now() }, ...versions.filter((version) => version !== listed)];
}

/** The length of the part of `before` that lies between the two texts' common start and common end. */
function countRemovedCharacters(before: string, after: string): number {
  const maxShared = Math.min(before.length, after.length);
  let start = 0;
  while (start < maxShared && before[start] === after[start]) start++;
  let end = 0;
  while (start + end < maxShared && before.at(-1 - end) === after.at(-1 - end)) end++;
  return before.length - start - end;
}

export type DraftOptions = {
  readonly key: string;
  /** Texts that the page offers anyway, so they must not push the user's own out of the versions. */
  readonly provided?: readonly string[];
  /** Edits to a link's text are a version of their own, and don't touch the user's draft until they adopt it. */
  readonly link?: { readonly code: string; readonly entry: string } | undefined;
};

export type Draft = ReturnType<typeof openDraft>;

/**
 * The one way to change a text that the user writes: a program, a rule, a lesson, a story or an answer. Whatever it overwrites
 * becomes a version, unless the user has only typed on from there.
 */
export function openDraft({ key, provided = [], link }: DraftOptions) {
  const isOfThisLink = ({ linkEntry }: Version) => link !== undefined && linkEntry === link.entry;
  const isOwn = (code: string | undefined): code is string =>
    code !== undefined && code.trim().length > 1 && !provided.includes(code);
  /** What the user has last typed here. */
  let lastTyped: string | undefined;
  let lastReplacement: { readonly before: string | undefined; readonly after: string | undefined } | undefined;

  function read(): string | undefined {
    const { code, versions } = readSavedText(key);
    return versions.find(isOfThisLink)?.code ?? link?.code ?? code;
  }

  function protect(code: string | undefined): void {
    if (isOwn(code) && !isTextUnsaved(key)) void requestPersistentStorage();
  }

  function save(code: string | undefined, overwrittenAs: 'version' | 'minorVersion' | 'nothing'): void {
    const saved = readSavedText(key);
    const overwritten = read();
    const isChange = code !== overwritten;
    let versions: readonly Version[] = saved.versions.filter((version) => !isOfThisLink(version));
    if (isChange && overwrittenAs !== 'nothing' && isOwn(overwritten))
      versions = addVersion(versions, {
        code: overwritten,
        ...(overwrittenAs === 'minorVersion' && { isMinor: true }),
      });
    if (link && code !== undefined) versions = [{ code, savedAtMs: Date.now(), linkEntry: link.entry }, ...versions];
    writeSavedText(key, { code: link ? saved.code : code, versions: evictOldest(versions) });
    if (isChange) protect(code);
  }

  /** For typing. */
  function edit(code: string): void {
    const before = read() ?? '';
    if (code === read()) return;
    const removed = countRemovedCharacters(before, code);
    const isMostlyRemoved = removed > Math.max(1, before.length / 2);
    const wasTypedHere = before === lastTyped;
    lastTyped = code;
    lastReplacement = undefined;
    if (!wasTypedHere || isMostlyRemoved) save(code, 'version');
    else save(code, removed >= MIN_PASSAGE_LENGTH ? 'minorVersion' : 'nothing');
  }

  /** For any other change. `undefined` removes the text. */
  function replace(code: string | undefined): void {
    const before = read();
    if (code === before) return;
    lastTyped = undefined;
    lastReplacement = { before, after: code };
    save(code, 'version');
  }

  /** Whether the last change was a `replace` of an earlier text, and no tab has changed the text since. */
  const canUndo = (): boolean => lastReplacement?.before !== undefined && lastReplacement.after === read();

  function undo(): void {
    const { before } = lastReplacement!;
    lastReplacement = undefined;
    save(before, 'version');
  }

  /** Keeps a text that has run as a version, because any tab's next keystroke would overwrite it. */
  function markRun(code: string, { isMinor }: Pick<Version, 'isMinor'> = {}): void {
    const saved = readSavedText(key);
    const listed = findVersion(saved.versions, code);
    if (!isOwn(code) || code === link?.code || (listed?.wasRun && !listed.isMinor)) return;
    writeSavedText(key, {
      ...saved,
      versions: evictOldest(addVersion(saved.versions, { code, wasRun: true, isMinor })),
    });
  }

  /** Makes a link's text the user's draft. It evicts no version. */
  function adopt(code: string): void {
    const { code: replaced, versions } = readSavedText(key);
    const isWorthKeeping = isOwn(replaced) && replaced !== code;
    writeSavedText(key, {
      code,
      versions: isWorthKeeping ? addVersion(versions, { code: replaced, keptFrom: 'adoption' }) : versions,
    });
    protect(code);
  }

  return { key, read, edit, replace, canUndo, undo, markRun, adopt };
}

const sharedDrafts = new Map<string, Draft>();

/** One draft for the whole tab, for a text that several components change. */
export function getDraft(key: string): Draft {
  const draft = sharedDrafts.get(key) ?? openDraft({ key });
  sharedDrafts.set(key, draft);
  return draft;
}

/** Deletes the versions that match. Returns a function that brings them back. */
export function deleteVersions(key: string, matches: (version: Version) => boolean): () => void {
  const { code, versions } = readSavedText(key);
  const deleted = versions.filter(matches);
  deleteStoredVersions(key, matches);
  writeSavedText(key, { code, versions: versions.filter((version) => !deleted.includes(version)) });
  return () => {
    const saved = readSavedText(key);
    writeSavedText(key, { ...saved, versions: [...deleted, ...saved.versions] });
  };
}
