import { useContext, useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ShrunkRun } from '../../../analysis/worker.ts';
import type { Diagnosis, Fix } from '../../../narration/fix.ts';
import type { Answer } from '../../../narration/why.ts';
import { plainText } from '../../../narration/wording.ts';
import { msToMicros } from '../../../simulation/kernel/time.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';
import type { StageChoice } from '../../../simulation/scenarios/linkFormat.ts';
import { isOnCall } from '../../../simulation/scenarios/onCall.ts';
import type { Scenario, SideName } from '../../../simulation/scenarios/types.ts';
import { isRound } from '../../../state/gameRound.ts';
import { Button, CloseIcon, cx, IconButton, useEscape } from '../../../ui/index.ts';
import { requestAnalysis } from '../../panels/analysisClient.ts';
import { CanRevealAnswersContext } from '../../panels/answerReveal.ts';
import { isSwitch } from '../../panels/deskAnswers.ts';
import { highlightStore } from '../../panels/highlightStore.ts';
import { SideSwitch } from '../../panels/parts/SideSwitch.tsx';
import { TimedText } from '../../panels/parts/TimedText.tsx';
import { positionOverlay } from '../../panels/positionOverlay.ts';
import { compareWithFix, FIXED_SIDE } from '../../panels/RunAnalysis/compareWithFix.ts';
import { describeError } from '../../panels/RunAnalysis/describeError.ts';
import { CauseAndFixes, OtherFailures } from '../../panels/RunAnalysis/diagnosisParts.tsx';
import { FailureName } from '../../panels/RunAnalysis/FailureName.tsx';
import { FixCard } from '../../panels/RunAnalysis/FixCard.tsx';
import { performAt } from '../../panels/RunAnalysis/performAt.ts';
import { queryFixes } from '../../panels/RunAnalysis/runAnalysisQueries.ts';
import type { SceneController } from '../../panels/Stage/index.ts';
import { getSideSession, isViolated } from '../../panels/sides.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import { askWhy, closeWhy, type WhyQuery } from '../../panels/whyStore.ts';
import styles from './Why.module.css';

export type WhyProps = {
  /** The open *Why?* query: its subject, its loading state and its answer. */
  readonly query: WhyQuery;
  /** The picture, used to position the card where it covers the least. */
  readonly sceneController?: Pick<SceneController, 'findFreeArea'> | undefined;
  /** An embed has no panel. There the answer is a card on the stage, or a sheet if the embed is small. */
  readonly place: 'panel' | 'card' | 'sheet';
  /** Opens another run in a new history entry, optionally at a given time. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros, choice?: StageChoice) => void;
};

/** Candidate card widths, widest first. */
const CARD_WIDTHS_REM = [27, 24, 21, 18];

/** The answer to *Why?*: the failure's name, up to three steps whose times are seek links, the cause, and the fixes. */
export function Why({ query, sceneController, place, onOpen }: WhyProps) {
  const { about, answer, isLoading, hasFailed, scenario, side, knownMicros } = query;
  const canRevealAnswers = useContext(CanRevealAnswersContext);
  const session = useSessionStore();
  // Decided once for each question, because a link to a time seeks back to before the run's outcome.
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above.
  const isOutcomeKnown = useMemo(canRevealAnswers, [about]);
  // An embed has no bet to give away, and no room for the list of fixes.
  const showsFixes = !isRound(scenario) && (place === 'panel' ? isOutcomeKnown : !isOnCall(scenario));
  const invariantId = about.kind === 'promise' ? about.id : answer?.invariantId;
  const [first, ...others] = (answer?.failures ?? []).map((diagnosis) =>
    !showsFixes ? withoutFixes(diagnosis) : place === 'panel' ? diagnosis : withFirstFix(diagnosis),
  );
  const action = showsFixes ? answer?.action : undefined;
  // The failure's page would give the fix away. An embed has no Back, so its link opens a new tab.
  const nameProps = { hidesLink: !showsFixes, opensNewTab: place !== 'panel' };
  const period = answer?.period ?? { knownMicros, untilMicros: msToMicros(scenario.untilMs) };
  function perform({ commands }: Fix) {
    performAt(session, knownMicros, commands);
    closeWhy();
  }
  function tryFix(fix: Fix) {
    if (isSwitch(fix)) return perform(fix);
    const comparison = compareWithFix(getSideScenario(scenario, side), fix, answer?.period);
    onOpen(comparison, answer?.period?.knownMicros ?? session.getState().frontierMicros, FIXED_SIDE);
    closeWhy();
  }
  const renderFix = (fix: Fix) => <FixCard fix={fix} onPress={() => tryFix(fix)} />;
  const noHarm = session.getState().hasDesk ? 'Nothing has gone wrong lately.' : 'Nothing has gone wrong so far.';
  const id = useId();
  const card = useRef<HTMLElement>(null);
  const hasAnswer = answer !== undefined;
  useLayoutEffect(() => {
    if (hasAnswer) card.current!.focus({ preventScroll: true });
  }, [hasAnswer]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the card grows with each part of the answer, and may outgrow its place.
  useLayoutEffect(() => {
    if (sceneController !== undefined) positionOverlay(card.current!, sceneController, CARD_WIDTHS_REM);
  }, [sceneController, answer]);
  useEscape(closeWhy);
  return (
    <section
      ref={card}
      className={cx(styles.why, place !== 'panel' && styles.card, place === 'sheet' && styles.sheet)}
      aria-labelledby={id}
      tabIndex={-1}
      data-why=""
    >
      <div className={styles.head}>
        <h2 id={id} className={styles.question}>
          {answer?.question ?? (isLoading ? 'Looking for the reason …' : 'No answer')}
        </h2>
        <IconButton label="Close the answer" size="small" icon={<CloseIcon />} onClick={closeWhy} />
      </div>
      {scenario.compare && <Side query={query} />}
      {answer === undefined && !isLoading && !hasFailed && (
        <p>{about.kind === 'run' ? noHarm : 'Nothing went wrong here at this moment.'}</p>
      )}
      <div className={styles.result} aria-live="polite">
        {first && <FailureName diagnosis={first} {...nameProps} />}
        {answer && isLoading && !first && <p className={styles.pending}>Looking for the cause …</p>}
      </div>
      {answer && <Steps steps={answer.steps} side={side} />}
      <div className={styles.result} aria-live="polite">
        {first && <CauseAndFixes diagnosis={first} period={period} renderFix={renderFix} />}
        <OtherFailures diagnoses={others} period={period} {...nameProps} renderFix={renderFix} />
        {action && <FixCard fix={action} buttonLabel="Do it now" onPress={() => perform(action)} />}
        {hasFailed && <p>{describeError(query)}</p>}
      </div>
      {answer && !isLoading && !isRound(scenario) && (
        <div className={styles.next}>
          {showsFixes && place === 'panel' && (first || invariantId) && (
            <Button size="small" onClick={() => queryFixes(getSideSession(session, side), invariantId)}>
              What would have saved it?
            </Button>
          )}
          {invariantId !== undefined && scenario.rule === undefined && (
            <MinimalRun scenario={scenario} side={side} promise={invariantId} onOpen={onOpen} />
          )}
        </div>
      )}
    </section>
  );
}

const withFirstFix = (diagnosis: Diagnosis): Diagnosis => ({
  ...diagnosis,
  fixes: diagnosis.fixes.slice(0, 1),
  foldedFixes: [],
  rejectedFixes: [],
});

const withoutFixes = (diagnosis: Diagnosis): Diagnosis => ({
  ...withFirstFix(diagnosis),
  advice: undefined,
  fixes: [],
});

/** The answer's steps. While one is selected, the stage highlights what it mentions. */
function Steps({ steps, side }: Pick<Answer, 'steps'> & { readonly side: SideName }) {
  const [chosen, setChosen] = useState<string>();
  const selected = steps.find(({ text }) => text === chosen)?.text;
  useLayoutEffect(() => {
    if (selected === undefined) return;
    highlightStore.setState({ step: { text: plainText(selected), side } });
    return () => highlightStore.setState({ step: undefined });
  }, [selected, side]);
  return (
    <ol className={styles.steps}>
      {steps.map(({ text }, index) => (
        <li key={text}>
          <button
            type="button"
            className={styles.selectStep}
            aria-label={`Highlight step ${index + 1} in the picture`}
            aria-pressed={text === selected}
            onClick={() => setChosen(text === selected ? undefined : text)}
          />
          <TimedText text={text} onSeek={() => setChosen(text)} />
        </li>
      ))}
    </ol>
  );
}

/** Says which side of a comparison the answer is about. A question about a whole run can switch to the other. */
function Side({ query: { about, scenario, side } }: Pick<WhyProps, 'query'>) {
  const session = useSessionStore();
  if (about.kind !== 'run' && about.kind !== 'promise')
    return <p className={styles.side}>{`In “${scenario.compare?.[side].label}”`}</p>;
  const askAbout = (next: SideName) => {
    const other = getSideSession(session, next);
    askWhy(other, about.kind === 'promise' && isViolated(other, about.id) ? about : { kind: 'run' });
  };
  return <SideSwitch session={session} value={side} isInline onChange={askAbout} />;
}

type MinimalRunProps = Pick<WhyProps, 'onOpen'> & {
  readonly scenario: Scenario;
  readonly side: SideName;
  readonly promise: string;
};

/** Shrinks the run to a minimal one that still violates the invariant. */
function MinimalRun({ onOpen, ...request }: MinimalRunProps) {
  const [shrunk, setShrunk] = useState<ShrunkRun | 'none' | 'looking'>('none');
  const cancel = useRef(() => {});
  useEffect(() => () => cancel.current(), []);
  if (typeof shrunk === 'string')
    return (
      <Button
        size="small"
        disabled={shrunk === 'looking'}
        onClick={() => {
          setShrunk('looking');
          cancel.current = requestAnalysis({ kind: 'shrink', ...request }, (message) =>
            setShrunk((message.kind === 'shrunk' && message.short) || 'none'),
          );
        }}
      >
        {shrunk === 'looking' ? 'Leaving out what is not needed …' : 'Minimal repro'}
      </Button>
    );
  return (
    <div className={styles.minimalRun}>
      {shrunk.words.map((text) => (
        <p key={text}>{text}</p>
      ))}
      <Button size="small" onClick={() => onOpen(shrunk.scenario)}>
        Watch the minimal repro
      </Button>
    </div>
  );
}
