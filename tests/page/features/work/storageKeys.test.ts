import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findEntryKind } from '#page/features/work/entries.ts';

/* A new storage key belongs in `ENTRY_KINDS`, or below. Here, `x` stands for a key's variable part. */

const LEFT_OUT = {
  'a room’s keys and records':
    'lead lead.x notes phone joined detached nameDraft planDraft played said position.x record.x hands.x',
  'this device’s settings': 'theme singleKeys codeWidth stack author lessonOrder chosenDare.x',
  'where this browser has been': 'bookmark.x tourProgress.x playedScenarios shifts',
  'one tab’s state':
    'tabId fileTab fileTab.program steps unload entry.x setup tab.x dare.x ownActions goal projected build.wall withheld.x typed.x.x',
  'the start of a text’s keys, which end in code and versions': 'build.x lesson.x story.x',
  'each browser asks before it runs code': 'heldCode',
  'a channel or a file, not a key': 'presenter.x projected.x html',
};

const read = (path: string) => readFileSync(`src/${path}`, 'utf8');
const findAll = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]!);
const listUnion = (path: string, declaration: RegExp) => findAll(declaration.exec(read(path))![0], /'(\w+)'/g);

/** Two functions build their keys from a union type. */
function expand(name: string): readonly string[] {
  if (name === 'x.x')
    return listUnion('page/state/answerKeys.ts', /type QuestionKind =[^;]+/).map((kind) => `${kind}.x`);
  if (name !== 'build.x.x') return [name];
  return listUnion('page/state/programProgress.ts', /name:[^,]+/).map(
    (part) => `build.raft.${part === 'faults' ? 'faults.x' : part}`,
  );
}

test('every storage key in the page’s source is either exported or deliberately left out', () => {
  const names = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((path) => /^page\b.*\.tsx?$/.test(path))
    .flatMap((path) => findAll(read(path), /['"`]lockstep\.([^'"`]+)/g))
    .flatMap((name) => expand(name.replace(/\$\{[^}]*\}/g, 'x').replace(/\.$/, '.x')));
  const notExported = new Set(names.filter((name) => findEntryKind(`lockstep.${name}`) === undefined));
  expect([...notExported].sort()).toEqual(Object.values(LEFT_OUT).join(' ').split(' ').sort());
});
