import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { ShrunkRun } from '../../analysis/worker.ts';
import { toPlaygroundRun } from '../../forks/playgroundRun.ts';
import { listCaseSteps } from '../../narration/caseSteps.ts';
import type { Answer } from '../../narration/why.ts';
import { plainText, timeLink } from '../../narration/wording.ts';
import { findMentions } from '../../scene/mentions.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { StageChoice } from '../../simulation/scenarios/linkFormat.ts';
import type { Scenario, SideName } from '../../simulation/scenarios/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import { closeWhy } from '../../state/sidePanel/sidePanel.ts';
import type { AskedScore, WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { Button, CloseIcon, cx, IconButton, useEscape } from '../../ui/index.ts';
import { getUsualParameters } from '../controls/playgroundMoves.ts';
import { usePlayground } from '../controls/usePlayground.ts';
import { requestAnalysis } from '../session/analysis/analysisClient.ts';
import { askWhy } from '../session/askWhy.ts';
import { highlightStore } from '../session/highlightStore.ts';
import { SideSwitch } from '../session/parts/SideSwitch.tsx';
import { getSideSession, isViolated } from '../session/sides.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import type { SceneController } from '../stage/index.ts';
import { findCaseQuestion } from './caseQuestion.ts';
import { positionOverlay } from './positionOverlay.ts';
import { describeActions, describeLead, listSteps } from './scoreSteps.ts';
import { TimedText } from './TimedText.tsx';
import { TraceButton } from './TraceButton.tsx';
import { useWhatHelps } from './useWhatHelps.ts';
import { WhatHelps } from './WhatHelps.tsx';
import styles from './Why.module.css';
import { WhyDiagnosis } from './WhyDiagnosis.tsx';
import { WhyFailure } from './WhyFailure.tsx';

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

/**
 * The answer to *Why?*: the question, and up to three steps whose times are seek links. A scenario adds its diagnosis, and a
 * playground its offers.
 */
export function Why({ query, sceneController, place, onOpen }: WhyProps) {
  const { about, answer, isLoading, hasFailed, scenario, side } = query;
  const score = query.status?.kind === 'score' ? query.status : undefined;
  const isPlayground = useSession((state) => state.isPlayground);
  const noHarm = isPlayground ? 'Nothing has gone wrong lately.' : 'Nothing has gone wrong so far.';
  const id = useId();
  const card = useRef<HTMLElement>(null);
  const hasAnswer = answer !== undefined || score !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: another question removes the button that asked it.
  useLayoutEffect(() => {
    if (hasAnswer) card.current!.focus({ preventScroll: true });
  }, [hasAnswer, query.id]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the card grows with each part of the answer, and may outgrow its place.
  useLayoutEffect(() => {
    if (sceneController === undefined) return;
    const position = () => positionOverlay(card.current!, sceneController, CARD_WIDTHS_REM);
    position();
    if (!isPlayground) return;
    // The offers arrive apart from the answer.
    const observer = new MutationObserver(position);
    observer.observe(card.current!, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, [sceneController, answer, isPlayground]);
  useEscape(closeWhy);
  const steps = answer && <Steps steps={answer.steps} side={side} subject={answer.question} />;
  const minimalRun = answer?.invariantId !== undefined && scenario.rule === undefined && !isRound(scenario) && (
    <MinimalRun scenario={scenario} side={side} promise={answer.invariantId} onOpen={onOpen} />
  );
  return (
    <section
      ref={card}
      className={cx(styles.why, place !== 'panel' && styles.card, place === 'sheet' && styles.sheet)}
      aria-labelledby={id}
      tabIndex={-1}
      data-why={place}
    >
      <div className={styles.head}>
        <h2 id={id} className={styles.question}>
          {score?.fact ?? answer?.question ?? (isLoading ? 'Looking for the reason …' : 'No answer')}
        </h2>
        {/* The answer stays while the playhead moves, so it names its moment. */}
        <p className={styles.moment}>
          <TimedText text={`Asked ${timeLink({ atMicros: query.askedMicros })}`} />
        </p>
        <IconButton label="Close the answer" size="small" icon={<CloseIcon />} onClick={closeWhy} />
      </div>
      {scenario.compare && <Side query={query} />}
      {!hasAnswer && !isLoading && !hasFailed && (
        <p>{about.kind === 'run' ? noHarm : 'Nothing went wrong here at this moment.'}</p>
      )}
      {isPlayground ? (
        <>
          {score && <ScoreAnswer key={query.id} query={query} score={score} isEmbedded={place !== 'panel'} />}
          {!score && answer && (
            <CaseAnswer key={query.id} query={query} answer={answer} isEmbedded={place !== 'panel'} />
          )}
          <div className={styles.next}>{minimalRun}</div>
        </>
      ) : (
        <WhyDiagnosis
          query={query}
          isEmbedded={place !== 'panel'}
          steps={steps}
          minimalRun={minimalRun}
          onOpen={onOpen}
        />
      )}
      <div className={styles.result} aria-live="polite">
        {hasFailed && <WhyFailure query={query} />}
      </div>
    </section>
  );
}

type AnswerProps = { readonly query: WhyQuery; readonly isEmbedded: boolean };
type ScoreAnswerProps = AnswerProps & { readonly score: AskedScore };

/** The answer about a playground's status line, or about a meter. */
function ScoreAnswer(props: ScoreAnswerProps) {
  const { query, score } = props;
  const { answer, isLoading, side } = query;
  const session = useSessionStore();
  const playground = usePlayground();
  const search = useWhatHelps(score, query.askedMicros);
  const [actions] = useState(() => {
    const { opened } = session.getState();
    const authored = getLoadedPreset(opened.preset)?.script;
    return describeActions(
      toPlaygroundRun(session, playground),
      query.askedMicros,
      getUsualParameters(opened),
      authored,
    );
  });
  const steps = listSteps(score, answer, playground.fixes);
  const question = score.meter.kind === 'case' ? answer?.question : undefined;
  const lead = describeLead(score, actions, steps);
  return (
    <>
      {!isLoading && lead && (
        <p className={styles.lead}>
          <TimedText text={lead} />
        </p>
      )}
      {isLoading && <p className={styles.case}>Looking for the reason …</p>}
      {question && <h3 className={styles.case}>{question}</h3>}
      {!isLoading && steps.length > 0 && <Steps steps={steps} side={side} question={question} subject={question} />}
      <WhatHelps {...props} {...search} />
    </>
  );
}

/** The answer about a job, an event or a guarantee. It has offers if that is a case of a current harm. */
function CaseAnswer({ answer, ...props }: AnswerProps & { readonly answer: Answer }) {
  const session = useSessionStore();
  const playground = usePlayground();
  const { about, side } = props.query;
  const [score] = useState(() => findCaseQuestion(session, playground, about, answer.invariantId));
  return (
    <>
      <Steps steps={listCaseSteps(answer, playground.fixes)} side={side} subject={answer.question} />
      {score && <CaseHelp {...props} score={score} />}
    </>
  );
}

function CaseHelp(props: ScoreAnswerProps) {
  const search = useWhatHelps(props.score, props.query.askedMicros);
  return <WhatHelps {...props} {...search} />;
}

type StepsProps = Pick<Answer, 'steps'> & {
  readonly side: SideName;
  /** It names the job that the steps follow. */
  readonly question?: string | undefined;
  /** The steps link to the trace of the job that this question names, or else of the only job that they name. */
  readonly subject: string | undefined;
};

/** The answer's steps. The stage highlights what the selected step mentions, or else what `question` does. */
function Steps({ steps, side, question, subject = '' }: StepsProps) {
  const world = useSession((state) => state.world);
  const inSteps = findMentions(steps.map(({ text }) => plainText(text)).join(' '), world);
  const job = findMentions(subject, world).firstJob ?? (inSteps.jobCount === 1 ? inSteps.firstJob : undefined);
  const [chosen, setChosen] = useState<string>();
  const selected = steps.find(({ text }) => text === chosen)?.text;
  const highlighted = selected ?? question;
  useLayoutEffect(() => {
    if (highlighted === undefined) return;
    highlightStore.setState({ step: { text: plainText(highlighted), side } });
    return () => highlightStore.setState({ step: undefined });
  }, [highlighted, side]);
  return (
    <>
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
      {job !== undefined && (
        <div className={styles.next}>
          <TraceButton job={job} side={side} />
        </div>
      )}
    </>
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
        {shrunk === 'looking' ? 'Simplifying the run …' : 'Minimal repro'}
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
