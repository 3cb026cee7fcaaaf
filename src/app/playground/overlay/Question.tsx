import { type ReactNode, useCallback, useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { Signed } from '../../../features/authoring/Signed.tsx';
import type { Show } from '../../../features/panels/Stage/index.ts';
import { deferPanelUpdates } from '../../../features/panels/sessionThrottle.ts';
import { useSession, useTheSession } from '../../../features/panels/useSession.ts';
import { lastAction } from '../../../playback/hasShown.ts';
import type { SessionState } from '../../../playback/types.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { markAnswered } from '../../../state/answeredStore.ts';
import { hasBet, keepBet, readBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/isRound.ts';
import { hasBegun, isShown } from '../../../state/isShown.ts';
import { useFollowing, useLiveSession } from '../../../state/liveSession.ts';
import { CloseIcon, cx, IconButton, useEscape, VisuallyHidden } from '../../../ui/index.ts';
import { Outcome } from './Outcome.tsx';
import { Place } from './Place.tsx';
import styles from './Question.module.css';

export type QuestionProps = {
  readonly isPhone?: boolean;
  /** The stage shows the system, so one can say what to watch there. */
  readonly hasPicture?: boolean;
  /** The picture of which the card hides nobody; on a phone it takes the place that it can get. */
  readonly show?: Pick<Show, 'quietPlace'> | undefined;
  /** Where on a phone the chip stands; null while there is no such place. */
  readonly line?: HTMLElement | null | undefined;
  /** Somebody reads about something else: it waits as a chip. */
  readonly isLater?: boolean;
};

/**
 * The scenario's question: a card on the stage until somebody bets or plays, and again when the run has shown the answer. Where
 * it would hide what happens, as always on a phone, a chip says the outcome, and opens the card when it is pressed.
 */
export function Question({ isPhone = false, hasPicture = true, ...rest }: QuestionProps) {
  const opened = useSession((state) => state.opened);
  // A twin or another scenario is another question, with a bet of its own. A round asks its player on a card of its own.
  return hasBet(opened) && !isRound(opened) ? (
    <Asked key={`${opened.preset} ${opened.question}`} scenario={opened} {...{ isPhone, hasPicture }} {...rest} />
  ) : null;
}

/** As long as one can bet, while the run goes on, and once it has shown the answer. */
type Phase = 'asking' | 'running' | 'answered';

function Asked({
  scenario,
  isPhone = false,
  hasPicture,
  show,
  line,
  isLater = false,
}: QuestionProps & { readonly scenario: Scenario }) {
  const session = useTheSession();
  const live = useLiveSession();
  const { isFollowing } = useFollowing();
  const { question = '', answers = [] } = scenario;
  const [bet, setBet] = useState(() => readBet(scenario, live));
  const present = useSession((state) => state.scenario);
  const isOn = useMemo(() => hasBet(scenario, present), [scenario, present]);
  const isBegun = useSession(hasBegun);
  const isPlaying = useSession((state) => state.playing && present.compare === undefined);
  const hasShown = useSession((state) => isShown(scenario, state));
  const [answered, setAnswered] = useState<{ readonly by: Scenario; readonly againFrom: Micros }>();
  // What is changed after the run has shown it takes nothing back.
  if (answered === undefined && isOn && isBegun && hasShown)
    setAnswered({ by: present, againFrom: beforeIt(scenario, session.getState()) });
  const phase: Phase = answered !== undefined ? 'answered' : isBegun ? 'running' : 'asking';

  useEffect(() => {
    if (answered !== undefined) markAnswered(scenario);
  }, [answered, scenario]);

  // It is open as long as it is news; what a person opens or closes stays so until the run brings something new or is set up again.
  const [wish, setWish] = useState<{ readonly of: Scenario; readonly phase: Phase; readonly isOpen: boolean }>();
  // While the run goes on, its picture says more than the card.
  const isNews =
    phase === 'asking' ? bet === undefined && !isLater : !isPhone && answered?.by === present && !isPlaying;
  const [isHere, setHere] = useState(false);
  const onOutcomeShown = useCallback(() => setHere(true), []);
  const [crowded, setCrowded] = useState<QuestionProps['show']>();
  // Below two full stages it has a place of its own.
  const isBelow = !isPhone && present.compare !== undefined;
  const hasRoom = isBelow || show === undefined || crowded !== show;
  const isOpen = wish?.of === scenario && wish.phase === phase ? wish.isOpen : isNews && hasRoom;
  const open = (next: boolean) => setWish({ of: scenario, phase, isOpen: next });

  const chosen = bet === undefined ? undefined : answers[bet];
  const right = answers.find((answer) => answer.right);
  const outcome = chosen && (chosen.right ? 'You were right.' : 'You were wrong.');
  const news = phase === 'answered' && `The answer: ${right?.text} ${outcome ?? ''}`;
  const spoken = (
    <VisuallyHidden>
      <span role="status">{news}</span>
    </VisuallyHidden>
  );

  // A changed run has no bet. Only people who have placed one need to know.
  if (phase !== 'answered' && !isOn && (phase === 'asking' || chosen === undefined)) return null;
  if (!isOpen) {
    const chip = (
      <button
        type="button"
        className={cx(styles.chip, line && styles.inLine, phase === 'asking' && chosen === undefined && styles.open)}
        aria-expanded="false"
        data-next={phase === 'asking' || undefined}
        onClick={() => open(true)}
      >
        <span className={styles.asked}>{question}</span>{' '}
        <strong className={styles.bet}>
          {phase === 'answered'
            ? (outcome ?? 'The answer')
            : !isOn
              ? 'You changed this run'
              : chosen
                ? `You bet “${bare(chosen.text)}”`
                : phase === 'asking'
                  ? 'Place your bet'
                  : 'The question'}
        </strong>{' '}
        {phase === 'answered' && <span className={styles.read}>Read it</span>}
      </button>
    );
    return (
      <>
        {spoken}
        {line === undefined ? chip : line && createPortal(chip, line)}
      </>
    );
  }
  // A card looks for its place with all that stands in it.
  const filled = phase === 'asking' || isHere ? show : undefined;
  // On a phone the answer comes up from the row in which it was asked for, over the controls: the picture stays free.
  const isSheet = line != null && phase === 'answered';
  const card = (
    <Card
      key={phase}
      question={question}
      place={isSheet ? 'sheet' : isBelow ? 'below' : 'stage'}
      isNext={phase === 'asking'}
      show={isBelow ? undefined : filled}
      isWaiting={!isPhone && !isBelow && filled === undefined}
      onCrowded={setCrowded}
      onClose={() => open(false)}
    >
      {phase === 'asking' && live?.role === 'presenter' ? (
        <live.Bets answers={answers} />
      ) : phase === 'asking' ? (
        <>
          <div className={styles.answers} data-answers="">
            {answers.map((answer, place) => (
              <button
                key={answer.text}
                type="button"
                className={styles.answer}
                aria-pressed={bet === place}
                aria-keyshortcuts={String(place + 1)}
                onClick={() => {
                  setBet(place);
                  keepBet(scenario, place);
                  if (live?.role === 'participant') live.placeBet(scenario, place);
                  setWish(undefined);
                  if (!isFollowing) deferPanelUpdates(session.getState().play);
                }}
              >
                <Place at={place} />
                {answer.text}
              </button>
            ))}
          </div>
          {!isFollowing && <p className={styles.hint}>Choose an answer to start the run.</p>}
          {isPhone && <Signed />}
        </>
      ) : (
        <Outcome
          isAnswered={phase === 'answered'}
          onHere={onOutcomeShown}
          {...{ scenario, isOn, bet, hasPicture, isFollowing }}
          onAgain={() => {
            open(false);
            session.getState().seek(answered!.againFrom);
            session.getState().play();
          }}
        />
      )}
    </Card>
  );
  return (
    <>
      {spoken}
      {isSheet ? createPortal(card, line) : card}
    </>
  );
}

/** How wide a card may be, in rem: as the first one for which the picture has a place. The last ones have their answers in a row. */
const WIDTHS = [29, 27, 25, 23, 21, 19, 17, 16, 15, 14, 13, 48, 60];

function Card({
  question,
  place,
  isNext,
  show,
  isWaiting,
  onCrowded,
  onClose,
  children,
}: {
  readonly question: string;
  /** On the picture, below two of them, or over the controls of a phone. */
  readonly place: 'stage' | 'below' | 'sheet';
  /** The run waits for an answer: the keys go on here. */
  readonly isNext: boolean;
  readonly show: QuestionProps['show'];
  /** For the picture. */
  readonly isWaiting: boolean;
  readonly onCrowded: (show: QuestionProps['show']) => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const id = useId();
  const card = useRef<HTMLElement>(null);
  // It looks for its place once, and stays there while it stands.
  useLayoutEffect(() => {
    if (show === undefined) return;
    const element = card.current!;
    const sizes = WIDTHS.map((width) => {
      element.style.cssText = `inset: 0 auto auto 0; width: ${width}rem; max-height: none`;
      return { width: element.offsetWidth, height: element.offsetHeight };
    });
    const place = show.quietPlace(sizes);
    element.style.cssText = place
      ? `inset: ${place.y}px auto auto ${place.x}px; width: ${place.width}px; min-height: ${place.height}px; max-height: calc(100% - ${place.y}px); --row: 4.5rem`
      : '';
    // Where such high answers would make it larger than its place, they share what room there is.
    if (place && element.offsetHeight > place.height + 1) element.style.setProperty('--row', '1fr');
    if (place === undefined) onCrowded(show);
  }, [show, onCrowded]);
  useEscape(onClose);
  return (
    <section
      ref={card}
      className={cx(styles.card, place !== 'stage' && styles[place], isWaiting && styles.waiting)}
      data-place={place}
      aria-labelledby={id}
      tabIndex={-1}
      data-next={isNext || undefined}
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

/** Where the replay of the answer begins: a second in front of the page before the action, or some before the end. */
function beforeIt({ shownWhen }: Scenario, state: SessionState): Micros {
  const secondMicros = 1_000_000 * state.speed;
  const action = shownWhen?.after === undefined ? undefined : lastAction(shownWhen.after, state);
  return action === undefined ? state.viewMicros - 4 * secondMicros : action.atMicros - secondMicros;
}

/** An answer within a sentence: without its full stop. */
const bare = (text: string): string => text.replace(/\.$/, '');
