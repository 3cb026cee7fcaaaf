import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { describeOtherFiles } from '#tools/log-parser/formats/omission.ts';
import {
  applyPolicy,
  type Column,
  type ColumnRole,
  canReplay,
  columnRoleLabels,
  createScenarioFromLog,
  type ImportChoices,
  type ImportedLog,
  type ImportQuestion,
  type ImportResult,
  type QueuePolicy,
} from '#tools/log-parser/index.ts';
import { withOtherFiles } from '#tools/log-parser/otherFiles.ts';
import { describeScope, getReplayLabel } from '#tools/log-parser/replayScope.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { useFileDialog } from '../../state/fileDialog.ts';
import type { LogFile } from '../../state/logFile.ts';
import { Button, Dialog, PlayIcon, Select, Switch } from '../../ui/index.ts';
import { retryWithBackoff } from '../../ui/retryWithBackoff.ts';
import { type Corrections, NO_CORRECTIONS, useCorrections } from './corrections.ts';
import { ExportQueries } from './ExportQueries.tsx';
import styles from './LogImportDialog.module.css';
import { isGoodFit, type ModelFit, measureModelAccuracy } from './modelAccuracy.ts';
import { PolicyLine } from './PolicyLine.tsx';
import { playScenario } from './playLog.ts';
import { REPORT_TITLE, Report } from './Report.tsx';
import { useLogImport } from './useLogImport.ts';

type LogReviewProps = {
  readonly logFile: LogFile;
  /** The result of reading the file without corrections, if it is known. */
  readonly firstResult: ImportResult | undefined;
  /** About another file that was dropped on this one. */
  readonly notice: ReactNode;
  readonly onClose: () => void;
};

/** Shows a log's report, and then its replay, whose settings the user can correct before playing it. */
export function LogReview({ logFile: given, firstResult, notice, onClose }: LogReviewProps) {
  const [corrections, setCorrections] = useCorrections(given);
  const { choices, edits } = corrections;
  const correct = (change: Partial<Corrections>) => setCorrections({ ...corrections, ...change });
  const setChoices = (next: ImportChoices) => correct({ choices: next });
  // Not a correction: each time, names stay out of links until the user says otherwise.
  const [keepNames, setKeepNames] = useState(false);
  const {
    result: read,
    isReading,
    progress,
  } = useLogImport(given.bytes, choices, choices === NO_CORRECTIONS.choices ? firstResult : undefined);
  const result = useMemo(
    () => (read && given.leftOut ? withOtherFiles(read, given.name, given.leftOut) : read),
    [read, given],
  );
  const imported = result?.ok ? result : undefined;
  const log = imported?.played;
  const hasDeadLetters = corrections.hasDeadLetters ?? false;
  const checked = useScenario(isReading ? undefined : imported, edits, given.name, keepNames, hasDeadLetters);
  const scenario = checked?.ok ? checked.value : undefined;
  const fit = useFit(imported, scenario);
  const isReplay = !log || !scenario || canReplay(log, scenario.parameters);
  const isAccepted = result?.ok || result?.report !== undefined;
  useEffect(() => {
    if (isAccepted) useFileDialog.setState({ lastLog: given });
  }, [given, isAccepted]);

  if (result === undefined)
    return (
      <Dialog title="Reading your log" onClose={onClose} actions={<Button onClick={onClose}>Cancel</Button>}>
        {notice}
        <ReadingProgress bytes={given.bytes.length} progress={progress} />
      </Dialog>
    );

  // The user's choice shows at once, while the file is read again.
  const roles = choices.columnRoles ?? result.columns.map((item) => item.meaning);
  const columns = result.columns.map((column, index) => ({ ...column, meaning: roles[index] }));
  const setColumnRole = (column: number, meaning: ColumnRole | undefined) => {
    // Each role belongs to at most one column.
    setChoices({
      ...choices,
      columnRoles: roles.map((item, index) => (index === column ? meaning : item === meaning ? undefined : item)),
    });
  };
  const play = () => {
    if (scenario === undefined || imported === undefined) return;
    playScenario(scenario, imported, given.name);
    onClose();
  };
  const { report } = result;
  const mayBeMisread = report?.caveats.some(({ kind }) => kind === 'unreadFailures' || kind === 'noOutcomes');
  return (
    <Dialog
      title={report ? REPORT_TITLE : 'Is this right?'}
      size="wide"
      onClose={onClose}
      actions={
        (isReading || imported) && (
          <>
            {isReading && <ReadingProgress bytes={given.bytes.length} progress={progress} />}
            {imported && (
              <Button kind="primary" icon={<PlayIcon />} disabled={scenario === undefined} onClick={play}>
                {isReplay ? getReplayLabel(imported) : 'Play with fewer workers'}
              </Button>
            )}
          </>
        )
      }
    >
      {notice}
      {given.leftOut && !report && <p className={styles.notice}>{describeOtherFiles(given.name, given.leftOut)}</p>}
      {report && <Report name={given.name} report={report} />}
      <section className={styles.replay}>
        {report && <h3>Replay</h3>}
        {result.ok ? (
          <>
            <p>{describeScope(result)}</p>
            <PolicyLine imported={result} edits={edits} onChange={(next) => correct({ edits: next })} />
            {fit && <AccuracyNote {...fit} />}
          </>
        ) : (
          <div className={styles.problem} role="alert">
            <p>{asSentence(result.problem.sentence)}</p>
            {result.question && (
              <QuestionOptions
                question={result.question}
                onAnswer={(answer) => setChoices({ ...choices, ...answer })}
                words={choices.words}
              />
            )}
          </div>
        )}
        {checked?.ok === false && (
          <p className={styles.problem} role="alert">
            {asSentence(checked.problem.sentence)}
          </p>
        )}
        <div>
          {imported && (
            <Fold title="Options">
              {imported.played.jobs.some(({ fate }) => fate === 'failed') && (
                <Switch
                  label="Jobs that fail for good are kept somewhere"
                  description="Your log doesn’t say where its failed jobs go. If your queue keeps them, the replay shows them as dead letters."
                  checked={hasDeadLetters}
                  onChange={(next) => correct({ hasDeadLetters: next })}
                />
              )}
              <Switch
                label="Keep the names"
                description="Everything that you share then has the file’s name, your jobs’ ids, the most frequent errors, and any job class that never succeeds. Otherwise it has only numbers. Your log itself never leaves this page."
                checked={keepNames}
                onChange={setKeepNames}
              />
            </Fold>
          )}
          {imported && imported.overview.notes.length > 0 && (
            <Fold title="What the replay assumes">
              <Sentences sentences={imported.overview.notes} />
            </Fold>
          )}
          {(imported || columns.length > 0) && (
            <Fold
              title="How we read the file"
              needsAttention={imported ? mayBeMisread : !result.ok && !result.question}
            >
              {imported && <Sentences sentences={imported.overview.lines} />}
              {columns.length > 0 && <ColumnTable columns={columns} onRoleChange={setColumnRole} />}
            </Fold>
          )}
          {!result.ok && !result.question && (
            <Fold title="How do I get a log to replay?" needsAttention={!report}>
              <ExportQueries initialSystem={result.system} />
            </Fold>
          )}
        </div>
        {/* Last, because it appears when a field loses the focus, and must not move what is being clicked. */}
        <div>
          <ResetButton corrections={corrections} onChange={setCorrections} />
        </div>
      </section>
    </Dialog>
  );
}

type ResetButtonProps = { readonly corrections: Corrections; readonly onChange: (corrections: Corrections) => void };

/** One button resets and undoes that, so it keeps the focus. */
function ResetButton({ corrections, onChange }: ResetButtonProps) {
  const [beforeReset, setBeforeReset] = useState<Corrections>();
  const isCorrected = corrections !== NO_CORRECTIONS;
  const other = isCorrected ? NO_CORRECTIONS : beforeReset;
  if (other === undefined) return null;
  const swap = () => {
    setBeforeReset(corrections);
    onChange(other);
  };
  return (
    <Button size="small" onClick={swap}>
      {isCorrected ? 'Reset my corrections' : 'Bring back my corrections'}
    </Button>
  );
}

type FoldProps = {
  readonly title: string;
  readonly needsAttention?: boolean | undefined;
  readonly children: ReactNode;
};

/** Opens if it needs attention. It never closes by itself, because the user may still be working in it. */
function Fold({ title, needsAttention, children }: FoldProps) {
  const [hasNeededAttention, setHasNeededAttention] = useState(false);
  if (needsAttention && !hasNeededAttention) setHasNeededAttention(true);
  return (
    <details className={styles.fold} open={hasNeededAttention}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

function Sentences({ sentences }: { readonly sentences: readonly string[] }) {
  return (
    <ul className={styles.list}>
      {sentences.map((sentence, index) => (
        <li key={index}>{sentence}</li>
      ))}
    </ul>
  );
}

/** The log's scenario. Undefined while its world is loading. */
function useScenario(
  log: ImportedLog | undefined,
  edits: Partial<QueuePolicy>,
  name: string,
  keepNames: boolean,
  hasDeadLetters: boolean,
): Checked<Scenario> | undefined {
  const [catalogue, setCatalogue] = useState<Catalogue>();
  useEffect(() => retryWithBackoff(() => loadCatalogue('work-queue'), setCatalogue), []);
  // Derived while rendering: a press on a button first commits an edited field, and must then play the edited scenario.
  return useMemo(() => {
    if (log === undefined || catalogue === undefined) return undefined;
    const options = { title: name, keepNames, hasDeadLetters };
    return checkScenario(createScenarioFromLog(log.played, applyPolicy(log.settings, edits), options), catalogue);
  }, [catalogue, log, edits, name, keepNames, hasDeadLetters]);
}

type FitState = { readonly fit: ModelFit; readonly isStale: boolean };

/** The previous fit stays while the next is measured, so that the buttons don't move under the pointer. */
function useFit(log: ImportedLog | undefined, scenario: Scenario | undefined): FitState | undefined {
  const [measured, setMeasured] = useState<{ readonly fit: ModelFit | undefined; readonly scenario: Scenario }>();
  useEffect(() => {
    let isCancelled = false;
    if (log && scenario)
      measureModelAccuracy(log, scenario, () => isCancelled)
        .catch(() => undefined)
        .then((fit) => !isCancelled && setMeasured({ fit, scenario }));
    return () => {
      isCancelled = true;
    };
  }, [log, scenario]);
  return scenario && measured?.fit && { fit: measured.fit, isStale: measured.scenario !== scenario };
}

function ReadingProgress({ bytes, progress }: { readonly bytes: number; readonly progress: number | undefined }) {
  return (
    <label className={styles.progress}>
      {bytes < 1_000_000 ? 'Reading …' : `Reading ${Math.round(bytes / 1_000_000)} MB …`}
      <progress value={progress} />
    </label>
  );
}

function AccuracyNote({ fit, isStale }: FitState) {
  const { waits, retries } = fit;
  const isTrusted = isGoodFit(fit);

  return (
    <p className={styles.accuracy} data-trusted={isTrusted} aria-live="polite" aria-busy={isStale}>
      <strong>Can you trust a what-if?</strong> {isTrusted ? 'Yes. ' : 'Hardly. '}
      {waits &&
        `With these settings, the simulation lets your jobs wait ${formatMs(waits.simulatedMs)} on average. They really waited ${formatMs(waits.observedMs)}. `}
      {retries &&
        `The simulation makes ${formatCounted(retries.simulated.attempts, 'attempt')} and gives up ${formatCounted(retries.simulated.givenUp, 'job')}. Your queue made ${formatCount(retries.observed.attempts)} and seems to have given up ${formatCount(retries.observed.givenUp)}. `}
      {!isTrusted &&
        'So check the settings above before you rely on a what-if. If they are right, perhaps your workers share something, or other work kept them busy.'}
    </p>
  );
}

function QuestionOptions({
  question,
  words,
  onAnswer,
}: {
  readonly question: ImportQuestion;
  readonly words: ImportChoices['words'];
  readonly onAnswer: (choices: ImportChoices) => void;
}) {
  const options: readonly (readonly [answer: string, choices: ImportChoices])[] =
    question.about === 'word'
      ? question.answers.map((answer) => [answer, { words: { ...words, [question.word]: answer } }])
      : question.answers.map((answer) => [answer, { [question.about]: answer }]);
  return (
    <p className={styles.answers}>
      {options.map(([answer, choices]) => (
        <Button key={answer} onClick={() => onAnswer(choices)}>
          {capitalize(answer)}
        </Button>
      ))}
    </p>
  );
}

const NO_ROLE = '';

function ColumnTable({
  columns,
  onRoleChange,
}: {
  readonly columns: readonly Column[];
  readonly onRoleChange: (column: number, meaning: ColumnRole | undefined) => void;
}) {
  return (
    <table className={styles.columns}>
      <thead>
        <tr>
          <th scope="col">Column</th>
          <th scope="col">Means</th>
          <th scope="col">For example</th>
        </tr>
      </thead>
      <tbody>
        {columns.map(({ name, meaning, values, allowedRoles }, index) => (
          <tr key={index}>
            <th scope="row" translate="no">
              {name}
            </th>
            <td>
              <Select
                label={`What ${name} means`}
                hideLabel
                value={meaning ?? NO_ROLE}
                options={[
                  { value: NO_ROLE, label: 'Not needed' },
                  ...allowedRoles.map((item) => ({ value: item, label: columnRoleLabels[item] })),
                ]}
                onChange={(next) =>
                  onRoleChange(
                    index,
                    allowedRoles.find((item) => item === next),
                  )
                }
              />
            </td>
            <td className={styles.values} translate="no">
              {values.join(' · ')}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
