import { useEffect, useMemo, useState } from 'react';
import { formatDuration } from '../../format/format.ts';
import {
  type Column,
  type ColumnRole,
  columnRoleLabels,
  type ImportChoices,
  type ImportQuestion,
  type QueueLog,
  readLog,
} from '../../log-parser/index.ts';
import { countFailedJobs, summarizeLog } from '../../log-parser/summary.ts';
import type { Checked, Scenario } from '../../simulation/scenarios/types.ts';
import { asSentence } from '../../simulation/scenarios/validation.ts';
import type { GivenLog } from '../../state/givenLog.ts';
import { Button, Dialog, PlayIcon, Select, Switch } from '../../ui/index.ts';
import { keepTrying } from '../../ui/keepTrying.ts';
import styles from './LogCard.module.css';
import { openRun, playablePartOf, playRun, runOfLog } from './playLog.ts';
import { savedQuestion } from './savedQuestion.ts';
import { isTrusted, type Trust, trustIn } from './trust.ts';

export type LogCardProps = {
  readonly given: GivenLog;
  readonly onClose: () => void;
  readonly onOpened?: (() => void) | undefined;
};

/** How we understood the log of somebody's queue, to be corrected before it plays. */
export default function LogCard({ given, onClose, onOpened }: LogCardProps) {
  const [choices, setChoices] = useState<ImportChoices>({});
  const [keepNames, setKeepNames] = useState(false);
  const [hasDeadLetters, setDeadLetters] = useState(false);
  const reading = useMemo(() => readLog(given.bytes, choices), [given, choices]);
  const log = useMemo(() => (reading.ok ? playablePartOf(reading.log) : undefined), [reading]);
  const checked = useScenario(log, given.name, keepNames, hasDeadLetters);
  const scenario = checked?.ok ? checked.value : undefined;
  const trust = useTrust(log, scenario);

  const mean = (column: number, meaning: ColumnRole | undefined) => {
    const before = choices.meanings ?? reading.columns.map((one) => one.meaning);
    // A meaning has one column.
    setChoices({
      ...choices,
      meanings: before.map((one, place) => (place === column ? meaning : one === meaning ? undefined : one)),
    });
  };
  const play = () => {
    if (scenario === undefined) return;
    playRun(scenario);
    onClose();
    onOpened?.();
  };
  const ask = () => {
    if (scenario === undefined) return;
    savedQuestion.ask(scenario);
    openRun(scenario);
    onClose();
    onOpened?.();
  };
  return (
    <Dialog
      title="Is this right?"
      onClose={onClose}
      actions={
        <>
          {log && countFailedJobs(log) > 0 && !hasDeadLetters && (
            <Button disabled={scenario === undefined} onClick={ask}>
              What would have saved them?
            </Button>
          )}
          <Button kind="primary" icon={<PlayIcon />} disabled={scenario === undefined} onClick={play}>
            Play what happened
          </Button>
        </>
      }
    >
      {reading.ok && log ? (
        <Found log={log} odd={reading.odd} isPart={log !== reading.log} />
      ) : (
        !reading.ok && (
          <div className={styles.problem} role="alert">
            <p>{asSentence(reading.problem.sentence)}</p>
            {reading.question && (
              <Answers
                question={reading.question}
                onAnswer={(answer) => setChoices({ ...choices, ...answer })}
                words={choices.words}
              />
            )}
          </div>
        )
      )}
      {checked?.ok === false && (
        <p className={styles.problem} role="alert">
          {asSentence(checked.problem.sentence)}
        </p>
      )}
      {trust && <Trusted trust={trust} />}
      {log && countFailedJobs(log) > 0 && (
        <Switch
          label="Jobs that fail for good are kept somewhere"
          description="In a dead-letter queue, buried, or in a list of failed jobs. No log says so. Then they are not lost."
          checked={hasDeadLetters}
          onChange={setDeadLetters}
        />
      )}
      {reading.columns.length > 0 && <Columns columns={reading.columns} onMean={mean} />}
      {reading.ok && (
        <Switch
          label="Keep the names"
          description="Links and files then hold the ids of your jobs. Otherwise they have numbers. Your log itself never leaves this page."
          checked={keepNames}
          onChange={setKeepNames}
        />
      )}
    </Dialog>
  );
}

/** The run that the log makes, as soon as its world is here. */
function useScenario(
  log: QueueLog | undefined,
  name: string,
  keepNames: boolean,
  hasDeadLetters: boolean,
): Checked<Scenario> | undefined {
  const [scenario, setScenario] = useState<Checked<Scenario>>();
  useEffect(() => {
    setScenario(undefined);
    if (log === undefined) return;
    return keepTrying(
      () => runOfLog(log, { title: keepNames ? name : undefined, keepNames, hasDeadLetters }),
      setScenario,
    );
  }, [log, name, keepNames, hasDeadLetters]);
  return scenario;
}

function useTrust(log: QueueLog | undefined, scenario: Scenario | undefined): Trust | undefined {
  const [trust, setTrust] = useState<Trust>();
  useEffect(() => {
    let isGone = false;
    setTrust(undefined);
    if (log && scenario)
      trustIn(log, scenario, () => isGone).then(
        (next) => !isGone && setTrust(next),
        () => {},
      );
    return () => {
      isGone = true;
    };
  }, [log, scenario]);
  return trust;
}

function Found({
  log,
  odd,
  isPart,
}: {
  readonly log: QueueLog;
  readonly odd: readonly string[];
  readonly isPart: boolean;
}) {
  return (
    <>
      <p className={styles.found} role="status">
        {summarizeLog(log)}
      </p>
      <ul className={styles.odd}>
        {isPart && <li>The log is long. You see up to an hour of it, from where the longest queue began.</li>}
        {log.outages.map(({ fromMs, toMs }) => (
          <li key={fromMs}>
            {`An outage: nearly everything failed from ${formatDuration(fromMs * 1_000)} to ${formatDuration(toMs * 1_000)}.`}
          </li>
        ))}
        {odd.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </>
  );
}

function Trusted({ trust }: { readonly trust: Trust }) {
  const [simulated, real] = [trust.simulatedMs, trust.reallyMs].map((ms) => formatDuration(Math.round(ms) * 1_000));
  return (
    <p className={styles.trust} data-trusted={isTrusted(trust)}>
      <strong>Can you trust it?</strong> {isTrusted(trust) ? 'Yes: ' : 'Hardly: '}
      {`with the settings that we found, the simulation lets your jobs wait ${simulated} on average. They really waited ${real}. `}
      {!isTrusted(trust) &&
        'So don’t rely on what it says about other settings. Perhaps your workers share something, or other work kept them busy.'}
    </p>
  );
}

function Answers({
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
          {answer.charAt(0).toUpperCase() + answer.slice(1)}
        </Button>
      ))}
    </p>
  );
}

const NOTHING = '';

function Columns({
  columns,
  onMean,
}: {
  readonly columns: readonly Column[];
  readonly onMean: (column: number, meaning: ColumnRole | undefined) => void;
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
        {columns.map(({ name, meaning, values, mayMean }, place) => (
          <tr key={place}>
            <th scope="row">{name}</th>
            <td>
              <Select
                label={`What ${name} means`}
                hideLabel
                value={meaning ?? NOTHING}
                options={[
                  { value: NOTHING, label: 'Not needed' },
                  ...mayMean.map((one) => ({ value: one, label: columnRoleLabels[one] })),
                ]}
                onChange={(next) =>
                  onMean(
                    place,
                    mayMean.find((one) => one === next),
                  )
                }
              />
            </td>
            <td className={styles.values}>{values.join(' · ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
