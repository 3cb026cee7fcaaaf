import { type ReactNode, useCallback, useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { ScenarioByline } from '../../../features/authoring/ScenarioByline.tsx';
import type { SceneController } from '../../../features/panels/Stage/index.ts';
import { deferPanelUpdates } from '../../../features/panels/sessionThrottle.ts';
import { useSession, useSessionStore } from '../../../features/panels/useSession.ts';
import { findLastAction } from '../../../playback/runCondition.ts';
import type { SessionState } from '../../../playback/types.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { markAnswered } from '../../../state/answeredStore.ts';
import { hasBet, readBet, saveBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/gameRound.ts';
import { useFollowing, useLiveSession } from '../../../state/liveSession.ts';
import { hasBegun, isAnswerRevealed } from '../../../state/runProgress.ts';
import { CloseIcon, cx, IconButton, useEscape, VisuallyHidden } from '../../../ui/index.ts';
import { AnswerNumber } from './AnswerNumber.tsx';
import { Outcome } from './Outcome.tsx';
import styles from './Question.module.css';

export type QuestionProps = {
  readonly isPhone?: boolean;
  /** The stage shows the picture view, so the `watch` hint applies. */
  readonly hasPicture?: boolean;
  /** The picture, used to position the card where it covers no process. Not used on a phone. */
  readonly sceneController?: Pick<SceneController, 'findFreeArea'> | undefined;
  /** The portal target for the chip on a phone, or null while there is none. */
  readonly chipSlot?: HTMLElement | null | undefined;
  /** Start collapsed to a chip, because the user is reading about something else. */
  readonly startsCollapsed?: boolean;
};

/**
 * The scenario's question: a card on the stage until the user bets or plays, and again once the run has revealed the
 * answer. Where the card would cover the action, and always on a phone, a chip shows the outcome and opens the card on
 * click.
 */
export function Question({ isPhone = false, hasPicture = true, ...rest }: QuestionProps) {
  const opened = useSession((state) => state.opened);
  // The key resets the state for each question. A game round has its own card.
  return hasBet(opened) && !isRound(opened) ? (
    <QuestionPrompt
      key={`${opened.preset} ${opened.question}`}
      scenario={opened}
      {...{ isPhone, hasPicture }}
      {...rest}
    />
  ) : null;
}

/** Betting is open, the run is in progress, or the run has revealed the answer. */
type Phase = 'asking' | 'running' | 'answered';

function QuestionPrompt({
  scenario,
  isPhone = false,
  hasPicture,
  sceneController,
  chipSlot,
  startsCollapsed = false,
}: QuestionProps & { readonly scenario: Scenario }) {
  const session = useSessionStore();
  const live = useLiveSession();
  const { isFollowing } = useFollowing();
  const { question = '', answers = [] } = scenario;
  const [bet, setBet] = useState(() => readBet(scenario, live));
  const currentScenario = useSession((state) => state.scenario);
  const isBetValid = useMemo(() => hasBet(scenario, currentScenario), [scenario, currentScenario]);
  const isBegun = useSession(hasBegun);
  const isPlaying = useSession((state) => state.playing && currentScenario.compare === undefined);
  const isRevealed = useSession((state) => isAnswerRevealed(scenario, state));
  const [answered, setAnswered] = useState<{ readonly scenario: Scenario; readonly replayFromMicros: Micros }>();
  // Once answered, the question stays answered even if the run is changed.
  if (answered === undefined && isBetValid && isBegun && isRevealed)
    setAnswered({ scenario: currentScenario, replayFromMicros: getReplayStartMicros(scenario, session.getState()) });
  const phase: Phase = answered !== undefined ? 'answered' : isBegun ? 'running' : 'asking';

  useEffect(() => {
    if (answered !== undefined) markAnswered(scenario);
  }, [answered, scenario]);

  // The card opens by itself when it has something new. A manual toggle overrides that until the phase or the scenario
  // changes.
  const [toggle, setToggle] = useState<{
    readonly scenario: Scenario;
    readonly phase: Phase;
    readonly isOpen: boolean;
  }>();
  // During playback, keep the picture clear.
  const opensByDefault =
    phase === 'asking'
      ? bet === undefined && !startsCollapsed
      : !isPhone && answered?.scenario === currentScenario && !isPlaying;
  const [isOutcomeMounted, setOutcomeMounted] = useState(false);
  const onOutcomeShown = useCallback(() => setOutcomeMounted(true), []);
  const [sceneWithoutSpace, setSceneWithoutSpace] = useState<QuestionProps['sceneController']>();
  // In a comparison, the card has its own area below the stages.
  const isBelow = !isPhone && currentScenario.compare !== undefined;
  const hasSpace = isBelow || sceneController === undefined || sceneWithoutSpace !== sceneController;
  const isOpen = toggle?.scenario === scenario && toggle.phase === phase ? toggle.isOpen : opensByDefault && hasSpace;
  const open = (next: boolean) => setToggle({ scenario, phase, isOpen: next });

  const chosen = bet === undefined ? undefined : answers[bet];
  const right = answers.find((answer) => answer.right);
  const outcome = chosen && (chosen.right ? 'You were right.' : 'You were wrong.');
  const announcement = phase === 'answered' && `The answer: ${right?.text} ${outcome ?? ''}`;
  const liveRegion = (
    <VisuallyHidden>
      <span role="status">{announcement}</span>
    </VisuallyHidden>
  );

  // Changing the run voids the bet. Say so only to users who placed one.
  if (phase !== 'answered' && !isBetValid && (phase === 'asking' || chosen === undefined)) return null;
  if (!isOpen) {
    const chip = (
      <button
        type="button"
        className={cx(
          styles.chip,
          chipSlot && styles.inline,
          phase === 'asking' && chosen === undefined && styles.open,
        )}
        aria-expanded="false"
        data-next={phase === 'asking' || undefined}
        onClick={() => open(true)}
      >
        <span className={styles.chipQuestion}>{question}</span>{' '}
        <strong className={styles.bet}>
          {phase === 'answered'
            ? (outcome ?? 'The answer')
            : !isBetValid
              ? 'You changed this run'
              : chosen
                ? `You bet “${stripFullStop(chosen.text)}”`
                : phase === 'asking'
                  ? 'Place your bet'
                  : 'The question'}
        </strong>{' '}
        {phase === 'answered' && <span className={styles.readPrompt}>Read it</span>}
      </button>
    );
    return (
      <>
        {liveRegion}
        {chipSlot === undefined ? chip : chipSlot && createPortal(chip, chipSlot)}
      </>
    );
  }
  // Position the card only once its content has mounted.
  const placementScene = phase === 'asking' || isOutcomeMounted ? sceneController : undefined;
  // On a phone, the answer slides up from the chip's row over the controls, leaving the picture visible.
  const isSheet = chipSlot != null && phase === 'answered';
  const card = (
    <Card
      key={phase}
      question={question}
      place={isSheet ? 'sheet' : isBelow ? 'below' : 'stage'}
      isNextFocus={phase === 'asking'}
      sceneController={isBelow ? undefined : placementScene}
      isWaiting={!isPhone && !isBelow && placementScene === undefined}
      onNoSpace={setSceneWithoutSpace}
      onClose={() => open(false)}
    >
      {phase === 'asking' && live?.role === 'presenter' ? (
        <live.Bets answers={answers} />
      ) : phase === 'asking' ? (
        <>
          <div className={styles.answers} data-answers="">
            {answers.map((answer, index) => (
              <button
                key={answer.text}
                type="button"
                className={styles.answer}
                aria-pressed={bet === index}
                aria-keyshortcuts={String(index + 1)}
                onClick={() => {
                  setBet(index);
                  saveBet(scenario, index);
                  if (live?.role === 'participant') live.placeBet(scenario, index);
                  setToggle(undefined);
                  if (!isFollowing) deferPanelUpdates(session.getState().play);
                }}
              >
                <AnswerNumber index={index} />
                {answer.text}
              </button>
            ))}
          </div>
          {!isFollowing && <p className={styles.hint}>Choose an answer to start the run.</p>}
          {isPhone && <ScenarioByline />}
        </>
      ) : (
        <Outcome
          isAnswered={phase === 'answered'}
          onMount={onOutcomeShown}
          isBetValid={isBetValid}
          {...{ scenario, bet, hasPicture, isFollowing }}
          onReplay={() => {
            open(false);
            session.getState().seek(answered!.replayFromMicros);
            session.getState().play();
          }}
        />
      )}
    </Card>
  );
  return (
    <>
      {liveRegion}
      {isSheet ? createPortal(card, chipSlot) : card}
    </>
  );
}

/**
 * Candidate card widths in rem. The first that fits a free area of the picture is used. The last ones lay the answers
 * out in a row.
 */
const CARD_WIDTHS_REM = [29, 27, 25, 23, 21, 19, 17, 16, 15, 14, 13, 48, 60];

function Card({
  question,
  place,
  isNextFocus,
  sceneController,
  isWaiting,
  onNoSpace,
  onClose,
  children,
}: {
  readonly question: string;
  /** On the picture, below a comparison's two stages, or over a phone's controls. */
  readonly place: 'stage' | 'below' | 'sheet';
  /** The run is waiting for an answer, so the card is the next focus target. */
  readonly isNextFocus: boolean;
  readonly sceneController: QuestionProps['sceneController'];
  /** The card can't be positioned yet. */
  readonly isWaiting: boolean;
  readonly onNoSpace: (sceneController: QuestionProps['sceneController']) => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const id = useId();
  const card = useRef<HTMLElement>(null);
  // Position the card once per picture.
  useLayoutEffect(() => {
    if (sceneController === undefined) return;
    const element = card.current!;
    const sizes = CARD_WIDTHS_REM.map((width) => {
      element.style.cssText = `inset: 0 auto auto 0; width: ${width}rem; max-height: none`;
      return { width: element.offsetWidth, height: element.offsetHeight };
    });
    const place = sceneController.findFreeArea(sizes);
    element.style.cssText = place
      ? `inset: ${place.y}px auto auto ${place.x}px; width: ${place.width}px; min-height: ${place.height}px; max-height: calc(100% - ${place.y}px); --row: 4.5rem`
      : '';
    // If full-height answers would overflow the free area, they share the available height.
    if (place && element.offsetHeight > place.height + 1) element.style.setProperty('--row', '1fr');
    if (place === undefined) onNoSpace(sceneController);
  }, [sceneController, onNoSpace]);
  useEscape(onClose);
  return (
    <section
      ref={card}
      className={cx(styles.card, place !== 'stage' && styles[place], isWaiting && styles.waiting)}
      data-place={place}
      aria-labelledby={id}
      tabIndex={-1}
      data-next={isNextFocus || undefined}
    >
      <div className={styles.head}>
        <h2 id={id} className={styles.question}>
          {question}
        </h2>
        <IconButton label="Close the question" size="small" icon={<CloseIcon />} onClick={onClose} />
      </div>
      {children}
    </section>
  );
}

/**
 * Where the replay of the answer starts: one wall-clock second before the triggering action, or four before the current
 * time.
 */
function getReplayStartMicros({ shownWhen }: Scenario, state: SessionState): Micros {
  const secondMicros = 1_000_000 * state.speed;
  const action = shownWhen?.after === undefined ? undefined : findLastAction(shownWhen.after, state);
  return action === undefined ? state.viewMicros - 4 * secondMicros : action.atMicros - secondMicros;
}

const stripFullStop = (text: string): string => text.replace(/\.$/, '');
