import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { isPlaygroundId } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Json } from '#engine/simulation/scenarios/types.ts';
import { getTestKey, MAX_OWN_TESTS } from '../../state/ownTests.ts';
import { findTextKey } from '../../state/texts/textKeys.ts';
import { type Entry, type EntryKind, type EntryValue, findEntryKind, KIND_ORDER, parseStoredEntry } from './entries.ts';

/** An entry that differs between the browser and the file. The browser's value always stays. */
export type Conflict = {
  readonly kind: EntryKind;
  readonly key: string;
  /** The file's code is stored as an earlier version. */
  readonly isKept?: boolean;
  /** What the user wrote in the file, if the browser has no second place for it. */
  readonly text?: string | undefined;
};

export type MergeResult = {
  readonly writes: ReadonlyMap<string, unknown>;
  /** Code that is now where the page would run it without asking. */
  readonly newCode: readonly string[];
  readonly added: { readonly [Kind in EntryKind]?: number };
  readonly conflicts: readonly Conflict[];
};

type DocumentKind = 'lessonCode' | 'storyCode';
type Run = EntryValue<'copy'>;

const toText = (value: unknown): string => sortedJson(value as Json);
const identifyRun = ({ title, link }: Run): string => toText([title, link]);
const identifyLesson = ({ lesson }: EntryValue<'lessons'>[number]): string => toText(lesson);
const identifyPlay = ({ shift, play }: EntryValue<'shifts'>[number]): string => `${shift} ${play.playId}`;

/** Returns `wanted`, or else `wanted-2` and so on, and marks it as taken. */
function claimKey(wanted: string, taken: Set<unknown>): string {
  let key = wanted;
  for (let suffix = 2; taken.has(key); suffix++) key = `${wanted}-${suffix}`;
  taken.add(key);
  return key;
}

/** Plans how a file's entries join the stored values. It only adds, so merging the same file again writes nothing. */
export function mergeWork(stored: ReadonlyMap<string, unknown>, entries: readonly Entry[], nowMs: number): MergeResult {
  const merge = new Merge(stored, nowMs);
  for (const kind of KIND_ORDER) for (const entry of entries) if (entry.kind === kind) merge.add(entry);
  const { writes, newCode, added, conflicts } = merge;
  return { writes, newCode, added, conflicts };
}

class Merge {
  readonly writes = new Map<string, unknown>();
  readonly newCode: string[] = [];
  readonly added: { [Kind in EntryKind]?: number } = {};
  readonly conflicts: Conflict[] = [];
  private readonly knownRuns: Set<string>;
  private readonly runKeys: Set<string>;
  /** The text keys of the browser's own lessons and stories, by their content. */
  private readonly knownDocuments = new Map<string, string>();
  private readonly takenDocumentKeys = new Set<string>();
  /** Where each of the file's lessons and stories is in the browser. */
  private readonly documentKeys = new Map<string, string>();

  constructor(
    private readonly stored: ReadonlyMap<string, unknown>,
    private readonly nowMs: number,
  ) {
    const keys = [...stored.keys()].filter((key) => ['copy', 'drafts'].includes(findEntryKind(key) ?? ''));
    const runs = keys.flatMap((key) => this.read<'copy' | 'drafts'>(key) ?? []);
    this.knownRuns = new Set(runs.map(identifyRun));
    this.runKeys = new Set([...runs.map(({ key }) => key), ...keys.map((key) => key.replace('lockstep.copy.', ''))]);
    for (const key of stored.keys()) {
      if (!['lessonCode', 'storyCode'].includes(findEntryKind(key) ?? '')) continue;
      this.takenDocumentKeys.add(findTextKey(key)!);
      const code = this.read<DocumentKind>(key);
      if (code !== undefined) this.knownDocuments.set(toText(JSON.parse(code)), findTextKey(key)!);
    }
  }

  add(entry: Entry): void {
    const { kind, key, value } = entry;
    switch (kind) {
      case 'code':
      case 'ruleCode':
        return this.addCode(kind, key, value);
      case 'versions':
      case 'ruleVersions':
      case 'guessVersions':
        return this.addVersions(kind, findTextKey(key)!, value);
      case 'lessonCode':
      case 'storyCode':
        return this.addDocument(kind, findTextKey(key)!, value);
      case 'lessonVersions':
      case 'storyVersions':
        return this.addVersions(kind, this.documentKeys.get(findTextKey(key)!) ?? findTextKey(key)!, value);
      case 'tests':
        return this.addTests(key, value);
      case 'rule':
        return this.addRuleResults(key, value);
      case 'place':
        return this.addPlace(key, value);
      case 'lessons':
        return this.addLessons(key, value);
      case 'shifts':
        return this.addShifts(key, value);
      case 'copy':
        return this.addRuns([value]);
      case 'drafts':
        return this.addRuns(value);
      case 'passed':
      case 'revealed':
      case 'dares':
      case 'seen':
      case 'missed':
      case 'tours':
        return this.addIds(kind, key, value);
      case 'outsideWorkshops': {
        // It says where the file's work began, which doesn't apply to work that the browser already has.
        const newKeys = value.filter((listed) => !this.stored.has(listed));
        return this.addIds(kind, key, newKeys);
      }
      case 'guess':
        return this.addIfMissing(entry, value);
      case 'file':
        return this.addIfMissing(entry, value.code);
      default:
        return this.addIfMissing(entry);
    }
  }

  private readRaw(key: string): unknown {
    return this.writes.get(key) ?? this.stored.get(key);
  }

  private read<Kind extends EntryKind>(key: string): EntryValue<Kind> | undefined {
    return parseStoredEntry(key, this.readRaw(key))?.value as EntryValue<Kind> | undefined;
  }

  /** With the items and fields that this version can't read, which must survive. */
  private readList(key: string) {
    const list = this.readRaw(key);
    return Array.isArray(list) ? list : [];
  }

  private write(kind: EntryKind, key: string, value: unknown, count = 1): void {
    this.writes.set(key, value);
    this.added[kind] = (this.added[kind] ?? 0) + count;
  }

  private append(kind: EntryKind, key: string, items: readonly unknown[]): void {
    if (items.length > 0) this.write(kind, key, [...this.readList(key), ...items], items.length);
  }

  private addIfMissing({ kind, key, value }: Entry, text?: string): void {
    const own = this.read(key);
    if (own === undefined) this.write(kind, key, value);
    else if (toText(own) !== toText(value)) this.conflicts.push({ kind, key, text });
  }

  private addIds(kind: EntryKind, key: string, ids: readonly string[]): void {
    const own = new Set(this.readList(key));
    const missing = [...new Set(ids)].filter((id) => !own.has(id));
    this.append(kind, key, missing);
  }

  private addCode(kind: 'code' | 'ruleCode', key: string, code: string): void {
    const own = this.read<typeof kind>(key);
    if (own === undefined) {
      this.write(kind, key, code);
      this.newCode.push(code);
    } else if (own !== code) {
      this.addVersions(kind === 'code' ? 'versions' : 'ruleVersions', findTextKey(key)!, [
        { code, savedAtMs: this.nowMs },
      ]);
      this.conflicts.push({ kind, key, isKept: true });
    }
  }

  private addVersions(kind: EntryKind, textKey: string, versions: EntryValue<'versions'>): void {
    const key = `${textKey}.versions`;
    const known = new Set(this.read<'versions'>(key)?.map(({ code }) => code));
    const byCode = new Map(versions.map((version) => [version.code, { ...version, keptFrom: 'file' }]));
    const missing = [...byCode.values()].filter(({ code }) => !known.has(code));
    this.append(kind, key, missing);
  }

  /** Another lesson or story under the same key gets a key of its own. */
  private addDocument(kind: DocumentKind, textKey: string, code: string): void {
    const content = toText(JSON.parse(code));
    const known = this.knownDocuments.get(content);
    const key = known ?? claimKey(textKey, this.takenDocumentKeys);
    this.documentKeys.set(textKey, key);
    if (known === undefined) this.write(kind, `${key}.code`, code);
  }

  /** Each test that doesn't fit is a conflict. */
  private addTests(key: string, tests: EntryValue<'tests'>): void {
    const own = this.read<'tests'>(key) ?? [];
    const known = new Set(own.map(({ plan }) => getTestKey(plan)));
    const byKey = new Map(tests.map((test) => [getTestKey(test.plan), test]));
    const missing = [...byKey.values()].filter(({ plan }) => !known.has(getTestKey(plan)));
    const room = MAX_OWN_TESTS - own.length;
    this.append('tests', key, missing.slice(0, room));
    this.conflicts.push(...missing.slice(room).map((): Conflict => ({ kind: 'tests', key })));
  }

  private addRuleResults(key: string, results: EntryValue<'rule'>): void {
    // The file's results are about its own code, so they stay out if that only becomes a version.
    if (this.conflicts.some((conflict) => conflict.key === `${key}.code`)) return;
    const own = this.read<'rule'>(key);
    const merged = { ...results, ...own };
    if (toText(merged) !== toText(own)) this.write('rule', key, merged, Math.min(1, Object.keys(merged).length));
  }

  private addPlace(key: string, place: EntryValue<'place'>): void {
    const own = this.read<'place'>(key);
    if (own === undefined) return this.write('place', key, place);
    if (place.isFinished && !own.isFinished) this.write('place', key, { ...own, isFinished: true });
    if (own.step !== place.step) this.conflicts.push({ kind: 'place', key });
  }

  private addLessons(key: string, lessons: EntryValue<'lessons'>): void {
    const known = new Set(this.read<'lessons'>(key)?.map(identifyLesson));
    const taken = new Set(this.readList(key).map((saved) => saved?.key));
    const missing = lessons.filter((saved) => !known.has(identifyLesson(saved)));
    const withFreeKeys = missing.map((saved) => ({ ...saved, key: claimKey(saved.key, taken), isKept: true }));
    this.append('lessons', key, withFreeKeys);
  }

  private addShifts(key: string, shifts: EntryValue<'shifts'>): void {
    const missing = new Map(shifts.map((shift) => [identifyPlay(shift), shift]));
    for (const own of this.read<'shifts'>(key) ?? []) missing.delete(identifyPlay(own));
    this.append('shifts', key, [...missing.values()]);
  }

  /** Drafts become copies, because the list of drafts evicts its oldest. */
  private addRuns(runs: readonly Run[]): void {
    for (const run of runs) {
      if (this.knownRuns.has(identifyRun(run))) continue;
      this.knownRuns.add(identifyRun(run));
      // A playground's id may be the key of a draft.
      const isUsable = /^[\w-]+$/.test(run.key) && !isPlaygroundId(run.key);
      const key = claimKey(isUsable ? run.key : `file-${run.savedAtMs.toString(36)}`, this.runKeys);
      this.write('copy', `lockstep.copy.${key}`, { ...run, key });
    }
  }
}
