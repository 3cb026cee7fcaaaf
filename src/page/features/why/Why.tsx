import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { timeLink } from '#engine/narration/wording.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isIncompleteReplay, NO_HARM_IN_PART } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import type { StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario, SideName } from '#engine/simulation/scenarios/types.ts';
import type { ShrunkRun } from '#runs/analysis/worker.ts';
import { isRound } from '../../state/gameRound.ts';
import { closeWhy } from '../../state/sidePanel/sidePanel.ts';
import type { WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { Button, CloseIcon, cx, IconButton, useEscape } from '../../ui/index.ts';
import { requestAnalysis } from '../session/analysis/analysisClient.ts';
import { askWhy } from '../session/askWhy.ts';
import { SideSwitch } from '../session/parts/SideSwitch.tsx';
import { getSideSession, isViolated } from '../session/sides.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import type { SceneController } from '../stage/index.ts';
import { CaseAnswer, ScoreAnswer } from './PlaygroundAnswer.tsx';
import { positionOverlay } from './positionOverlay.ts';
import { Steps } from './Steps.tsx';
import { TimedText } from './TimedText.tsx';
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
  const noHarmInRun = isPlayground ? 'Nothing has gone wrong lately.' : 'Nothing has gone wrong so far.';
  const noHarm = isIncompleteReplay(scenario) ? NO_HARM_IN_PART : noHarmInRun;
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
