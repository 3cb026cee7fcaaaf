import { getLessonPlaceKey } from '../../state/customLessonPlace.ts';
import { MAX_OWN_TESTS } from '../../state/ownTests.ts';
import { readLessons } from '../../state/savedLessons.ts';
import { formatCounted } from '../../ui/index.ts';
import { type EntryKind, findEntryKind, KIND_ORDER } from './entries.ts';
import { entryNames } from './entryNames.prepared.ts';
import type { Conflict, MergeResult } from './merge.ts';
import styles from './Work.module.css';

type Noun = readonly [singular: string, plural?: string];

/** Undefined for bookkeeping that the user never sees. */
const NOUNS: { readonly [Kind in EntryKind]: Noun | undefined } = {
  code: ['program'],
  versions: ['version of a program', 'versions of programs'],
  file: ['file from your own editor', 'files from your own editor'],
  passed: ['passed level'],
  revealed: ['question seen in Build', 'questions seen in Build'],
  level: ['place in Build', 'places in Build'],
  faults: ['run with your own faults', 'runs with your own faults'],
  tests: ['test of your own', 'tests of your own'],
  ruleCode: ['rule'],
  ruleVersions: ['version of a rule', 'versions of rules'],
  rule: ['exercise’s result', 'exercises’ results'],
  place: ['place in a workshop or lesson', 'places in workshops or lessons'],
  progress: ['workshop stage'],
  outsideWorkshops: undefined,
  bet: ['bet'],
  choice: ['chosen fix', 'chosen fixes'],
  guessVersions: ['version of a written answer', 'versions of written answers'],
  guess: ['written answer'],
  chosen: ['set of sliders', 'sets of sliders'],
  dares: ['solved dare'],
  seen: ['played incident'],
  missed: undefined,
  shifts: ['finished shift'],
  tours: ['finished tour'],
  lessonCode: ['lesson of your own', 'lessons of your own'],
  lessonVersions: ['version of a lesson', 'versions of lessons'],
  storyCode: ['story', 'stories'],
  storyVersions: ['version of a story', 'versions of stories'],
  lessons: ['opened lesson'],
  copy: ['saved run'],
  drafts: ['saved run'],
};

const listCounts = (getCount: (kind: EntryKind) => number | undefined) =>
  KIND_ORDER.flatMap((kind) => {
    const count = getCount(kind);
    const noun = NOUNS[kind];
    return count && noun ? [<li key={kind}>{formatCounted(count, ...noun)}</li>] : [];
  });

/** Undefined if the entry is only counted. */
function findName(key: string): string | undefined {
  const lesson = readLessons().find((saved) => getLessonPlaceKey(saved.key) === key)?.lesson;
  return lesson ? `place in the lesson “${lesson.title}”` : entryNames[key.replace('lockstep.', '')];
}

/** What a work file has added, and where it differs from the browser. */
export function MergeReport({ writes, added, conflicts, newCode }: MergeResult) {
  const named = [...writes.keys()].filter(findName);
  const additions = [
    ...named.map((key) => <li key={key}>{`Your ${findName(key)}`}</li>),
    ...listCounts((kind) => (added[kind] ?? 0) - named.filter((key) => findEntryKind(key) === kind).length),
  ];
  const written = conflicts.filter(({ key, isKept, text }) => isKept || text !== undefined || findName(key));
  const others = conflicts.filter((conflict) => !written.includes(conflict));
  return (
    <>
      {additions.length === 0 ? (
        <p>The file has nothing new to add to this browser.</p>
      ) : (
        <>
          <h3>Added to this browser</h3>
          <ul>{additions}</ul>
        </>
      )}
      {newCode.length > 0 && <p>The file’s code won’t run until you open it and press “Run this code”.</p>}
      {added.file && <p>To get the file from your own editor, open the recap of its workshop.</p>}
      {conflicts.length > 0 && (
        <>
          <h3>Different in the file</h3>
          <p>For these, you keep what this browser already had.</p>
          <ul>
            {written.map((conflict) => (
              <WrittenConflict key={conflict.key} conflict={conflict} />
            ))}
            {listCounts((kind) => others.filter((conflict) => conflict.kind === kind).length)}
          </ul>
          {conflicts.some(({ kind }) => kind === 'tests') && (
            <p>{`You can keep ${MAX_OWN_TESTS} tests. To add the file’s others, remove some under “Your tests” in Build, then open the file again.`}</p>
          )}
        </>
      )}
    </>
  );
}

function WrittenConflict({ conflict: { kind, key, isKept, text } }: { readonly conflict: Conflict }) {
  return (
    <li>
      {`Your ${findName(key) ?? NOUNS[kind]?.[0]}. `}
      {isKept && (
        <span>To get the file’s code, press “Versions” {kind === 'code' ? 'in Build' : 'below the rule'}.</span>
      )}
      {text !== undefined && (
        <details>
          <summary>Show the file’s text</summary>
          <pre className={styles.text} translate="no">
            {text}
          </pre>
        </details>
      )}
    </li>
  );
}
