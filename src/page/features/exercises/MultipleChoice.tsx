import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { GradedTestCase } from '#runs/grader/gradeVersion.ts';
import {
  type Exercise,
  getFunctionBody,
  getRuleVersions,
  type RuleVersion,
  withStopAtFailure,
} from '#worlds/common/exercises/exercise.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { releaseCode } from '../../state/heldCode.ts';
import { useParticipant } from '../../state/liveSession.ts';
import { Button, cx, StatusIcon } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { useLessonHost } from '../lessons/lessonContext.ts';
import { usePlan } from '../lessons/planContext.ts';
import { RUN_CHECKS_LABEL, useStepTask } from '../lessons/stepTask.ts';
import { ApiReference } from './ApiReference.tsx';
import { gradeInWorker } from './gradeInWorker.ts';
import styles from './MultipleChoice.module.css';
import { OwnRule } from './OwnRule.tsx';
import { RuleVersions, UnsavedRule } from './RuleVersions.tsx';
import { StressTest } from './StressTest.tsx';
import { getRuleDraft, readSavedRule, replaceRule, saveGradedVersion, useRuleCode } from './savedRule.ts';
import { TweakSolution } from './TweakSolution.tsx';

const LETTERS = ['A', 'B', 'C', 'D'];
const GRADING_FAILED_MESSAGE = 'The page couldn’t run this version. Run the checks again in a moment.';

/** Results by exercise and version. Module-level, so that they are still there when the learner returns to the step. */
const resultCache = new Map<string, ReadonlyMap<string, VersionResult>>();

type VersionResult = {
  readonly testCases: readonly GradedTestCase[];
  /** `failed` means that the grader couldn't run, not that a check failed. */
  readonly status: 'running' | 'finished' | 'failed';
};

/** Grades one version at a time, and returns the results by version id. */
function useVersionResults(exerciseId: string) {
  const [results, setResults] = useState(resultCache.get(exerciseId) ?? new Map<string, VersionResult>());
  const cancelGrading = useRef(() => {});
  useEffect(() => () => cancelGrading.current(), []);

  function grade(versionId: string, onFinished?: (testCases: readonly GradedTestCase[]) => void): void {
    cancelGrading.current();
    // Drop the results of any grading that this one cancels.
    const finished = [...results].filter(([, { status }]) => status === 'finished');
    let testCases: readonly GradedTestCase[] = [];
    const show = (status: VersionResult['status']) =>
      setResults(new Map(finished).set(versionId, { status, testCases }));
    show('running');
    cancelGrading.current = gradeInWorker({ exercise: exerciseId, version: versionId }, (event) => {
      if (event.kind === 'graded') testCases = [...testCases, event.testCase];
      const status = event.kind === 'graded' ? 'running' : event.kind;
      show(status);
      if (status !== 'finished') return;
      onFinished?.(testCases);
      resultCache.set(exerciseId, new Map(resultCache.get(exerciseId)).set(versionId, { status, testCases }));
    });
  }
  return { results, grade };
}

/** Four versions of the rule, of which one passes every check. The step's button grades the selected one. */
export function MultipleChoice({ exercise }: { readonly exercise: Exercise }) {
  const { results, grade } = useVersionResults(exercise.id);
  const [selectedId, setSelectedId] = useState<string>();
  const participant = useParticipant();
  const { onOpen } = useLessonHost();
  const { language } = usePlan();
  const versions = exercise.multipleChoiceIds.map(
    (versionId) => getRuleVersions(exercise).find(({ id }) => id === versionId)!,
  );
  const usedApi = exercise.api.filter(({ signature }) =>
    versions.some(({ code }) => code.includes(getIdentifier(signature))),
  );
  const { solution } = exercise;
  const wrongVersions = versions.filter((version) => version !== solution);
  const code = useRuleCode(exercise);
  const savedVersion = versions.find((version) => version.code === code);
  const hasOwnCode = code !== undefined && savedVersion === undefined;

  /** Saves the choice as the learner's rule, unless they have written their own. */
  const save = (version: RuleVersion) => {
    if (!hasOwnCode) replaceRule(exercise, version.code);
  };
  const saveResult = (version: RuleVersion, testCases: readonly GradedTestCase[]) => {
    const isRule = getRuleDraft(exercise).read() === version.code;
    saveGradedVersion(exercise, version.id, !testCases.some(hasFailedCheck), isRule);
  };
  const submit = (version: RuleVersion) => {
    save(version);
    grade(version.id, (testCases) => {
      saveResult(version, testCases);
      participant?.reportChecks(exercise.id, testCases);
    });
  };
  // Results aren't stored, so a reload grades the version again. So does a change of the rule in another tab.
  const showSaved = useEffectEvent(() => {
    const version = hasOwnCode ? versions.find(({ id }) => id === findLastChoice(exercise)) : savedVersion;
    setSelectedId(version?.id);
    // It may have come in a work file, but the code is ours.
    if (savedVersion) releaseCode(savedVersion.code);
    if (version !== undefined && !results.has(version.id))
      grade(version.id, (testCases) => saveResult(version, testCases));
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: it follows each change of the saved code.
  useEffect(() => showSaved(), [code]);
  const select = (version: RuleVersion) => {
    setSelectedId(version.id);
    const result = results.get(version.id);
    if (result?.status !== 'finished') return;
    save(version);
    saveResult(version, result.testCases);
  };

  const selectedResult = selectedId === undefined ? undefined : results.get(selectedId);
  const isSubmitted = selectedResult !== undefined && selectedResult.status !== 'failed';
  const offersStressTest = passesAllChecks(selectedResult);
  const runChecks = {
    label: RUN_CHECKS_LABEL,
    isDisabled: selectedId === undefined || isSubmitted,
    isDone: false,
    onPress: () => submit(versions.find(({ id }) => id === selectedId)!),
  };
  useStepTask(offersStressTest ? undefined : runChecks);
  const selectedCard = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (selectedResult !== undefined) selectedCard.current?.scrollIntoView?.({ block: 'nearest' });
  }, [selectedResult]);
  const openRun = ({ scenario, checks }: GradedTestCase) => {
    allowCode(scenario.code!);
    onOpen(withStopAtFailure(scenario, checks.find(({ fault }) => fault)?.fault));
  };

  return (
    <section className={styles.multipleChoice} aria-label={exercise.question}>
      <p>{renderInlineCode(exercise.task)}</p>
      <ApiReference api={usedApi} />
      <p className={styles.prompt}>
        Which one of these four rules meets every guarantee?{' '}
        {language === 'csharp'
          ? 'They’re TypeScript, but on a computer you can write your own in C#.'
          : 'On a computer, you can write your own.'}
      </p>
      <ol className={styles.cards}>
        {versions.map((version, index) => {
          const result = results.get(version.id);
          const isRight = result !== undefined && passesAllChecks(result);
          const isWrong = result?.testCases.some(hasFailedCheck);
          const others = version === solution ? wrongVersions : [solution];
          return (
            <li
              key={version.id}
              ref={selectedId === version.id ? selectedCard : undefined}
              className={cx(styles.card, isRight && styles.right, isWrong && styles.wrong)}
            >
              <button type="button" aria-pressed={selectedId === version.id} onClick={() => select(version)}>
                <strong className={styles.letter}>{LETTERS[index]}</strong>
                <VersionCode version={version} comparedWith={result?.status === 'finished' ? others : undefined} />
              </button>
              {result && <CheckList result={result} onOpenRun={openRun} />}
              {isRight && (
                <>
                  <p className={styles.success}>
                    This one meets every guarantee. {exercise.lesson}{' '}
                    <Button size="small" onClick={() => openRun(result.testCases[0]!)}>
                      Watch it
                    </Button>
                  </p>
                  <div className={styles.stressTest}>
                    <StressTest exercise={exercise} code={version.code} isStepTask={offersStressTest} />
                  </div>
                  <TweakSolution exercise={exercise} code={version.code} />
                </>
              )}
            </li>
          );
        })}
      </ol>
      {hasOwnCode && <OwnRule exercise={exercise} code={code} />}
      <UnsavedRule exercise={exercise} />
      <div className={styles.actions}>
        <RuleVersions exercise={exercise} hidden={versions.map((version) => version.code)} />
      </div>
    </section>
  );
}

/** For a learner whose rule isn't one of the versions. */
function findLastChoice(exercise: Exercise): string | undefined {
  const { version, passedVersion } = readSavedRule(exercise);
  return version ?? passedVersion;
}

type VersionCodeProps = { readonly version: RuleVersion; readonly comparedWith: readonly RuleVersion[] | undefined };

/** Highlights the lines that none of the versions in `comparedWith` has. */
function VersionCode({ version, comparedWith }: VersionCodeProps) {
  const getLines = ({ code }: RuleVersion) => getFunctionBody(code).split('\n');
  const isUnique = (line: string) => comparedWith?.every((other) => !getLines(other).includes(line));
  return (
    <code translate="no">
      {getLines(version).map((line, row) => (
        <span key={row} className={cx(isUnique(line) && styles.highlighted)}>
          {line}
        </span>
      ))}
    </code>
  );
}

type CheckListProps = { readonly result: VersionResult; readonly onOpenRun: (testCase: GradedTestCase) => void };

function CheckList({ result, onOpenRun }: CheckListProps) {
  return (
    <ul className={styles.checks} aria-live="polite">
      {getCheckRows(result.testCases).map(({ id, title, fault, testCase }) => (
        <li key={id}>
          <StatusIcon state={fault ? 'broken' : 'kept'} />
          <span>
            {title}
            {fault && <span className={styles.reason}>{` ${fault.because}`}</span>}
            {fault && (
              <Button size="small" onClick={() => onOpenRun(testCase)}>
                See it happen
              </Button>
            )}
          </span>
        </li>
      ))}
      {result.status !== 'finished' && <li>{result.status === 'failed' ? GRADING_FAILED_MESSAGE : 'Trying it …'}</li>}
    </ul>
  );
}

const passesAllChecks = (result: VersionResult | undefined): boolean =>
  result?.status === 'finished' && !result.testCases.some(hasFailedCheck);

const hasFailedCheck = ({ checks }: GradedTestCase): boolean => checks.some(({ fault }) => fault !== undefined);

/** One row for each check, with the first test case in which it fails. */
function getCheckRows(testCases: readonly GradedTestCase[]) {
  const rows = testCases.flatMap((testCase) => testCase.checks.map((check) => ({ ...check, testCase })));
  return [...new Set(rows.map(({ id }) => id))].map((id) => {
    const results = rows.filter((row) => row.id === id);
    return results.find(({ fault }) => fault !== undefined) ?? results[0]!;
  });
}

/** The bare identifier of an API entry: `worker.waiting` → `waiting`, `retryAfter(ms)` → `retryAfter`. */
const getIdentifier = (signature: string): string => signature.replace(/\(.*/, '').replace(/.*\./, '');
