import type { StepRules } from '#engine/narration/stepRules.ts';
import type { CardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import { getJobName } from '#engine/simulation/scenarios/names.ts';
import { isStepOf } from '#runs/playback/lastDecision.ts';
import { endsMessage } from '#runs/playback/messageHistory.ts';
import { getOpenQuestion } from '#runs/playback/openQuestion.ts';
import type { Session } from '#runs/playback/session.ts';
import { seekStep } from '#runs/playback/stepSearch.ts';
import { readStep, type Step } from '#runs/playback/steps.ts';
import { discardCard, useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { formatTime } from '../../../ui/index.ts';
import { isJobOver, isJobStep } from '../cards/jobTraces.ts';
import { openCard } from '../cards/openCard.ts';
import { getWorldCards, getWorldCardsModule, loadWorldCards } from '../cards/worldCards.ts';
import { getSelectedSession } from '../sides.ts';
import { useStepStore } from './stepStore.ts';

/** The caption has room for this many sentences. */
const CAPTION_SENTENCES = 2;

/** For an open card, whose world's code has loaded. */
export const getStepRules = (session: Session): StepRules => getWorldCards(session.getState().world.id).stepRules;

/** Undefined while the playhead is between two events. */
export function findStepInView(session: Session): Step | undefined {
  const event = session.getViewEventCount();
  const isSeeking = session.getState().pendingSeekMicros !== undefined;
  if (!event || isSeeking) return undefined;
  return readStep(session, getStepRules(session), event);
}

/** Goes to the next or previous step. It follows the open card's job until that is over, or its process while that runs. */
export async function step(pageSession: Session, direction: 1 | -1): Promise<void> {
  // Only the page's own session shows notices, whichever side is selected.
  if (refuseBeforeBet(pageSession)) return;
  await loadWorldCards(pageSession.getState().world.id);
  const { card } = useSidePanel.getState();
  const session = card?.session ?? getSelectedSession(pageSession);
  // The user may have opened another world meanwhile.
  if (getWorldCardsModule(session.getState().world.id).get() === undefined) return;
  if (card?.kind === 'job' && (direction < 0 || !isJobOver(session, card.id))) {
    const isAboutJob = ({ entries }: Step) => isJobStep(session, card.id, entries);
    return stepUntil(session, direction, isAboutJob, () => card);
  }
  const { includesRoutine } = useStepStore.getState();
  const matches = ({ entries, isNotable }: Step) => (includesRoutine ? entries.length > 0 : isNotable);
  if (
    card?.kind === 'process' &&
    (direction < 0 || session.getState().frame.view.process(card.address)?.status === 'up')
  ) {
    const isOwn = (found: Step) => isStepOf(found, card.address) || (found.address === card.address && matches(found));
    return stepUntil(session, direction, isOwn, () => card);
  }
  const keepsCard = card?.kind === 'logEntry' || card?.kind === 'election' || card?.kind === 'process';
  stepUntil(session, direction, matches, () => (keepsCard ? card : { kind: 'step' }));
}

/** Goes to the moment at which a message arrives or is lost. If a stop comes first, the message stays open. */
export function stepToArrival(session: Session, id: number): void {
  const isArrival = ({ entries }: Step) => entries.some((entry) => endsMessage(entry, id));
  stepUntil(session, 1, isArrival, (reached) =>
    reached && isArrival(reached) ? { kind: 'step' } : { kind: 'message', id },
  );
}

/** Goes to the end of the disk write that a step began, and opens the message that waited for it. */
export function stepToDeferredMessage(session: Session, cause: Step): void {
  const causeIds = cause.entries.map(({ id }) => id);
  const endsWrite = ({ entries }: Step) =>
    entries.some(({ kind, address, causeId }) =>
      kind === 'diskSynced' ? causeIds.includes(causeId) : kind === 'crashed' && address === cause.address,
    );
  stepUntil(session, 1, endsWrite, (reached) => {
    const sent = reached && endsWrite(reached) ? reached.entries.filter(({ kind }) => kind === 'messageSent') : [];
    return sent.length === 1 ? { kind: 'message', id: sent[0]!.id } : { kind: 'step' };
  });
}

function refuseBeforeBet(session: Session): boolean {
  if (!useStepStore.getState().isBetUnanswered || session.isRemoteControlled()) return false;
  session.setState({ notice: 'Place your bet first. Then you can step through the run.' });
  return true;
}

function stepUntil(
  session: Session,
  direction: 1 | -1,
  matches: (step: Step) => boolean,
  getSubject: (reached: Step | undefined) => CardSubject,
): void {
  if (refuseBeforeBet(session)) return;
  seekStep(session, { direction, matches, rules: getStepRules(session) }, () => {
    // The card would cover the question that the run waits for.
    if (getOpenQuestion(session) !== undefined) return discardCard();
    const reached = findStepInView(session);
    openCard(session, getSubject(reached));
    if (reached) showStep(session, reached);
  });
}

let previousText: string | undefined;

function getCaption(session: Session, { sentences, entries, isNotable, atMicros }: Step): string {
  const { card } = useSidePanel.getState();
  const text = sentences.slice(0, CAPTION_SENTENCES).join(' ');
  const isRepeated = text === previousText;
  previousText = text;
  // Only the time tells a repeated event from the one before.
  const caption = isRepeated || !isNotable ? `${formatTime(atMicros)} · ${text}` : text;
  if (card?.kind !== 'job' || isJobStep(session, card.id, entries)) return caption;
  return `Nothing more has happened to ${getJobName(session.getState().world)} ${card.id} by ${formatTime(atMicros)}.`;
}

let stopWatching: (() => void) | undefined;

/** Has the caption and the views show the step, until the playhead leaves it or the card closes. */
export function showStep(session: Session, shown: Step): void {
  const event = session.getViewEventCount()!;
  if (useStepStore.getState().shown?.event === event) return;
  stopWatching?.();
  const messageIds = shown.entries.flatMap(({ kind, id, causeId, data }) => {
    if (kind === 'messageSent') return id;
    if (kind === 'messageDropped') return Number(data.messageId);
    return kind === 'messageDelivered' ? causeId : [];
  });
  useStepStore.setState({ shown: { event, text: getCaption(session, shown), address: shown.address, messageIds } });
  function hideIfOutdated(): void {
    if (session.getViewEventCount() === event && useSidePanel.getState().card?.session === session) return;
    stopWatching?.();
    useStepStore.setState({ shown: undefined });
  }
  const subscriptions = [session.subscribe(hideIfOutdated), useSidePanel.subscribe(hideIfOutdated)];
  stopWatching = () => {
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}
