import { createStore, type StoreApi } from 'zustand';
import { shallow } from 'zustand/vanilla/shallow';
import { formatCardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type {
  PresenterClock,
  PresenterLocation,
  PresenterRun,
  PresenterUpdate,
  PresenterView,
  QueuedAction,
  SessionUpdate,
} from '#runs/live-protocol/messages.ts';
import { collectPrograms, collectSentences, countSolvedDares } from '#runs/live-protocol/submissions.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import type { Session } from '#runs/playback/session.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import { isHolding } from '#runs/playback/stops.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { hasBet } from '../../state/bets.ts';
import { isCustomLessonId } from '../../state/lessonPosition.ts';
import { openLink } from '../../state/openLink.ts';
import { usePollStore } from '../../state/pollStore.ts';
import { type LessonPlace, usePositionStore } from '../../state/positionStore.ts';
import { hasBegun } from '../../state/runProgress.ts';
import { hideSecretFragment } from '../../state/secretFragment.ts';
import { getCardKeys } from '../../state/sidePanel/cardKeys.ts';
import { useSidePanel } from '../../state/sidePanel/sidePanel.ts';
import { getSideKeys } from '../../state/viewLink.ts';
import { reloadPage } from '../../ui/reloadPage.ts';
import { sleep } from '../../ui/sleep.ts';
import { resetChallengeSettings } from '../lessons/challengeSettings.ts';
import { isProgramShown } from '../lessons/panelStore.ts';
import { executeNotesCommand, getNotesUpdate, subscribeToPresentation } from '../presenter/notesChannel.ts';
import type { LiveNotes } from '../presenter/notesContext.ts';
import type { NotesCommand, NotesUpdate as ToldNotes } from '../presenter/notesProtocol.ts';
import { getLessonClock, getProjectedLesson, setJoining, subscribeToProjector } from '../presenter/projectorStore.ts';
import { resetProjectorEditors } from '../presenter/resetProjectorEditors.ts';
import { getAskedKey } from '../room/questionKey.ts';
import { getRunLinks } from '../room/recordedRuns.ts';
import { createActionArbiter } from './actionArbiter.ts';
import { packActors, unpackActors } from './actors.ts';
import { packArmed } from './armedButtons.ts';
import { browserStorage } from './browserStorage.ts';
import { countRecordedBets, findBettingStatus, findClosedBets, getBetRoundKey } from './closedBets.ts';
import { applyShiftReveal, listCountedSubmissions } from './closedShifts.ts';
import { getServerId, openLiveConnection } from './connection.ts';
import { createLiveNotes } from './liveNotes.ts';
import { acceptsParticipantActions, findActionObstacle } from './participantActions.ts';
import type { PresenterState } from './presenterState.ts';
import { createRecorder, type Recorder } from './recorder.ts';
import { exposeRunDigest } from './runDigest.ts';
import { createVoteCoordinator } from './voteCoordinator.ts';

export type PresenterClient = {
  readonly name: string;
  readonly store: StoreApi<PresenterState>;
  readonly notes: LiveNotes;
  readonly attach: (session: Session) => () => void;
  readonly getBaseUrl: () => string;
  readonly getVoters: (server: string) => readonly string[];
  readonly recordQuestion: (opened: Scenario) => void;
  readonly recordGame: Recorder['recordGame'];
  readonly recordSetting: Recorder['recordSetting'];
  readonly recordShiftReveal: (shift: string, isRevealed: boolean) => void;
  /** Starts a new round of bets on the current question, although the room has seen its answer. */
  readonly askAgain: () => void;
  /** Makes this window the presenter again after another one has replaced it. */
  readonly takeOver: () => void;
  /** Leaves this session for a new one. Returns false if the server doesn't answer. */
  readonly startFresh: () => Promise<boolean>;
};

/** The clock is sent when the participants' estimate is off by this much real time. */
const MAX_DRIFT_MS = 40;
/** The clock is sent at once when the speed changes by this fraction, as at the edges of a slowdown. */
const MAX_SPEED_CHANGE = 0.2;
/** While the run plays, the clock is sent at least this often. */
const CLOCK_INTERVAL_MS = 500;
const RETRY_DELAY_MS = 500;

/** A page that takes over by itself claims to be the oldest, so it yields to one that returns or is opened. */
const STAND_IN_SINCE_MS = 1;

const MAX_RECENT_ACTIONS = 2;

/** The playground replaces the panel, so it belongs to no lesson and asks nothing. */
const PLAYGROUND_LOCATION: PresenterLocation = { lesson: '', stage: '', step: '', phase: 'run' };

const HTTP_NO_CONTENT = 204;
const TOO_LONG_NOTICE = 'The phones can’t follow this run, because it is too long for a link.';

const HTTP_CONFLICT = 409;
const REJECTED_STATUSES = [400, 413];

const INITIAL_STATE: PresenterState = {
  participantCount: 0,
  totalCount: 0,
  isRecordSaved: true,
  participantNames: [],
  question: '',
  bets: [],
  areBetsFinal: false,
  revealedQuestion: undefined,
  sentences: {},
  shownSentences: [],
  dareCounts: new Map(),
  submissions: [],
  board: [],
  programs: [],
  programBoard: [],
  areActionsAllowed: false,
  isRunOpen: false,
  actionObstacle: undefined,
  recentActions: [],
  joinUrls: [],
  notesKey: '',
  isConnected: true,
  isReplaced: false,
};

/** Broadcasts this page's run and playback position to the participants, and applies the actions that they send. */
export function createPresenterClient(
  name: string,
  secret: string,
  { isNewSession, isReplaced }: { readonly isNewSession: boolean; readonly isReplaced: boolean },
): PresenterClient {
  setJoining(isNewSession);
  const recorder = createRecorder({
    workshop: name,
    storage: browserStorage,
    post: (verb, message) => connection.post(verb, message),
    onWrite: (isRecordSaved) => isRecordSaved !== store.getState().isRecordSaved && store.setState({ isRecordSaved }),
  });
  const readChoices = () => {
    const { areActionsAllowed, revealedQuestion, shownSentences } = recorder.read();
    return { areActionsAllowed, revealedQuestion, shownSentences };
  };
  const store = createStore<PresenterState>(() => ({ ...INITIAL_STATE, ...readChoices(), isReplaced }));
  /** The key of the question, goal or choice that the presenter asks. */
  let ask = '';
  /** The key and its betting status. */
  let sentAsk: string | undefined;
  const tab = crypto.getRandomValues(new Uint32Array(2)).join('-');
  let sinceMs = Date.now();
  /** The `sinceMs` of the latest page that has replaced another. Its computer's clock may be ahead of this one. */
  let latestSinceMs = 0;
  let session: Session | undefined;
  let serverId = '';
  let sentClock: PresenterClock | undefined;
  let sentRun: Pick<SessionState, 'opened' | 'scenario' | 'tried'> | undefined;
  let sentPlace: PresenterLocation | undefined;
  /** The panel's latest position, and the run that was open when the panel reported it. */
  let reported: { readonly shown: LessonPlace | undefined; readonly opened: Scenario } | undefined;
  let sentView: PresenterView | undefined;
  let links: PresenterRun | undefined;
  let recorded: { readonly links: PresenterRun; readonly isPlaying: boolean } | undefined;
  let canFollow = true;
  let sentOpen: boolean | undefined;
  let shownObstacle: string | undefined;
  let sentNotes: string | undefined;
  const votes = createVoteCoordinator();
  let sentVotes: string | undefined;
  const arbiter = createActionArbiter(() => performance.now());
  let sentActors: string | undefined = '[]';
  let sentArmed: SessionState['armed'] | undefined;
  /** Who acted before this page's session existed, as before a reload. */
  let inheritedActors: SessionState['otherActors'];
  /** The number of the last remote action that was applied. */
  let lastAppliedAction = 0;
  let pending: Omit<PresenterUpdate, 'sinceMs' | 'tab'> = {};
  let isSending = false;
  const getBaseUrl = () => `${store.getState().joinUrls[0] ?? location.origin}/`;
  const liveNotes = createLiveNotes(store, recorder, () => session, { getBaseUrl });

  /** Sends pending changes, one request at a time, so that they arrive in order. */
  async function send(): Promise<void> {
    if (isSending) return;
    isSending = true;
    // Batch the changes of one `sync`.
    await Promise.resolve();
    while (Object.keys(pending).length > 0 && !store.getState().isReplaced) {
      // Let the panel render a new run first, so that the run and its step arrive together.
      if (pending.run !== undefined) await sleep(0);
      const message = pending;
      pending = {};
      const update: PresenterUpdate = { sinceMs, tab, ...message };
      const { status } = await connection.post('lead', update);
      // A conflict is out of date if this page has taken over in the meantime.
      if (status === HTTP_CONFLICT && update.sinceMs === sinceMs) store.setState({ isReplaced: true });
      // Retry, unless the server rejected the message.
      else if (!REJECTED_STATUSES.includes(status) && status !== HTTP_NO_CONTENT) {
        pending = { ...message, ...pending };
        await sleep(RETRY_DELAY_MS);
      }
    }
    isSending = false;
  }

  function sync(): void {
    sendNotes();
    if (session === undefined) return;
    const state = session.getState();
    const { shown } = usePositionStore.getState();
    if (reported === undefined || reported.shown !== shown) reported = { shown, opened: state.opened };
    // The previous run's verdict would give away this one's answer.
    const phase = reported.opened === state.opened ? shown?.phase : undefined;
    // The participants keep their step while the panel is loading.
    const lesson = shown === undefined ? sentPlace : { ...getLessonLocation(shown), ...usePollStore.getState() };
    const place = state.isPlayground ? PLAYGROUND_LOCATION : lesson && { ...lesson, phase };
    if (place !== undefined && JSON.stringify(sentPlace) !== JSON.stringify(place)) {
      sentPlace = place;
      pending = { ...pending, place };
      if (place.poll && !store.getState().isReplaced) recorder.recordPoll(place.poll);
      // Send now: a paused run causes no further update.
      send();
    }
    if (sentRun?.opened !== state.opened || sentRun.scenario !== state.scenario || sentRun.tried !== state.tried) {
      links = getRunLinks(state);
      // The link encoder is still loading.
      if (links === undefined) return;
      const isNewRun = sentRun !== undefined && sentRun.opened !== state.opened;
      sentRun = { opened: state.opened, scenario: state.scenario, tried: state.tried };
      // The recent actions belong to the previous run.
      if (isNewRun) setRecentActions([]);
      // A short link can still unpack to more than a page accepts.
      canFollow = [links.opened, links.now].every((link) => link === undefined || openLink(link).ok);
      if (canFollow) pending = { ...pending, run: links };
      else session.setState({ notice: TOO_LONG_NOTICE });
      sentClock = undefined;
      sendActors(state);
    }
    sendQuestion(state, place);
    showActionObstacle(canFollow ? findActionObstacle(session) : TOO_LONG_NOTICE);
    const isOpen = canFollow && store.getState().areActionsAllowed && acceptsParticipantActions(session);
    if (isOpen !== sentOpen) {
      sentOpen = isOpen;
      pending = { ...pending, isOpen };
      send();
      // Later, because a change of the store calls `sync` again.
      queueMicrotask(() => store.setState({ isRunOpen: isOpen }));
    }
    // The participants stay where they are.
    if (!canFollow) return;
    // Until the panel reports a phase, it is unknown whether a program hides this run.
    if (links !== undefined && (state.playing || phase !== undefined)) recordRun(state, links);
    sendVotes(session);
    sendView(state);
    sendArmed(state);
    const clock = getClock(session);
    if (sentClock !== undefined && !shouldSendClock(clock, sentClock)) return;
    sentClock = clock;
    pending = { ...pending, clock };
    send();
  }

  function recordRun({ opened, playing }: SessionState, runLinks: PresenterRun): void {
    if (store.getState().isReplaced || (recorded?.links === runLinks && recorded.isPlaying === playing)) return;
    // Later, because a program leaves the panel a moment before the next program or run takes its place.
    queueMicrotask(() => {
      if (isProgramShown() || session?.getState().opened !== opened) return;
      recorded = { links: runLinks, isPlaying: playing };
      recorder.recordRun(opened, runLinks, playing);
    });
  }

  function showActionObstacle(obstacle: string | undefined): void {
    const actionObstacle = store.getState().areActionsAllowed ? obstacle : undefined;
    if (actionObstacle === shownObstacle) return;
    shownObstacle = actionObstacle;
    // Later, because a change of the store calls `sync` again.
    queueMicrotask(() => store.setState({ actionObstacle }));
  }

  function sendQuestion(state: SessionState, place: PresenterLocation | undefined): void {
    ask = getAskedKey(state.opened);
    const isUnchanged = place?.phase === 'verdict' && hasBet(state.opened, state.scenario);
    // Another browser that takes over has no bets until the server's first update.
    const knowsBets = serverId !== '' || store.getState().submissions.length > 0;
    const run = { hasBegun: hasBegun(state), isUnchanged };
    const status = knowsBets && place !== undefined ? findBettingStatus(place, run) : undefined;
    if (`${ask} ${status}` === sentAsk) return;
    sentAsk = `${ask} ${status}`;
    const roundKey = getBetRoundKey(recorder.read(), ask);
    if (status !== undefined && !store.getState().isReplaced) recorder.recordBettingStatus(roundKey, status);
    const answers = findClosedBets(recorder.read(), roundKey)?.answers;
    pending = { ...pending, ask: roundKey, closedBets: { ask, answers, ...(roundKey !== ask && { roundKey }) } };
    send();
    // Later, because a change of the store calls `sync` again.
    queueMicrotask(showSubmissions);
  }

  function sendView(state: SessionState): void {
    const { stageView, selection, dareIndex } = state;
    const selected = selection?.kind === 'address' ? selection.id : undefined;
    const { card } = getCardKeys(state);
    const view = { stageView, selected, dareIndex, card: card && formatCardSubject(card), ...getSideKeys(state) };
    if (shallow(sentView, view)) return;
    sentView = view;
    pending = { ...pending, view: sentView };
    send();
  }

  function sendArmed(state: SessionState): void {
    if (shallow(sentArmed, state.armed)) return;
    sentArmed = state.armed;
    pending = { ...pending, armed: packArmed(state) };
    send();
  }

  function sendActors(state: SessionState): void {
    const actors = packActors(state);
    const text = JSON.stringify(actors);
    if (text === sentActors) return;
    sentActors = text;
    pending = { ...pending, actors };
  }

  function setRecentActions(actions: readonly string[]): void {
    pending = { ...pending, deed: actions[0] ?? '' };
    store.setState({ recentActions: actions.slice(0, MAX_RECENT_ACTIONS) });
  }

  /** Sends who answers for which server, and the open question. */
  function sendVotes(session: Session): void {
    const next = votes.update(session, store.getState().participantNames);
    const text = JSON.stringify(next);
    if (text === sentVotes) return;
    sentVotes = text;
    pending = { ...pending, votes: next };
    send();
  }

  /** Sends the notes for the presenter's phone if they have changed. */
  function sendNotes(): void {
    const notes = omitLongFields(getNotesUpdate(session, liveNotes));
    const text = JSON.stringify(notes);
    if (text === sentNotes) return;
    sentNotes = text;
    pending = { ...pending, notes };
    send();
  }

  /** Applies the actions from participants and from the presenter's phone, in order and once each. */
  function applyActions(presses: readonly QueuedAction[]): void {
    const last = presses.at(-1)?.number;
    if (last === undefined || store.getState().isReplaced) return;
    for (const { number, press, by } of presses) {
      if (number <= lastAppliedAction) continue;
      lastAppliedAction = number;
      if (by === undefined) executeNotesCommand(press as unknown as NotesCommand, session, liveNotes);
      else if (session !== undefined && press.do === 'vote') votes.handleVote(session, press);
      else if (session !== undefined) {
        const outcome = arbiter.performForParticipant(session, press, by);
        if ('deed' in outcome) setRecentActions([outcome.deed, ...store.getState().recentActions]);
        else pending = { ...pending, refusals: [...(pending.refusals ?? []), { number, by, ...outcome }] };
      }
    }
    pending = { ...pending, done: lastAppliedAction };
    sync();
    send();
  }

  function resendAll(): void {
    sentRun = undefined;
    sentActors = undefined;
    sentArmed = undefined;
    sentAsk = undefined;
    sentPlace = undefined;
    sentView = undefined;
    sentClock = undefined;
    sentOpen = undefined;
    sentNotes = undefined;
    sentVotes = undefined;
    sync();
  }

  /** Bets, sentences, dares and programs come from the record, which is complete even while a restarted server is not. */
  function showSubmissions(): void {
    const record = recorder.read();
    const submissions = listCountedSubmissions(record);
    const roundKey = getBetRoundKey(record, ask);
    store.setState({
      question: ask,
      submissions,
      bets: countRecordedBets(record, roundKey),
      areBetsFinal: findClosedBets(record, roundKey)?.isFinal ?? false,
      sentences: collectSentences(submissions),
      programs: collectPrograms(submissions),
      dareCounts: countSolvedDares(submissions),
    });
  }

  function saveChoices(): void {
    const { isReplaced, areActionsAllowed, revealedQuestion, shownSentences } = store.getState();
    const lesson = getLessonClock().lesson || recorder.read().lesson;
    if (!isReplaced) recorder.update({ areActionsAllowed, revealedQuestion, shownSentences, lesson });
  }

  function takeOver(claimedSinceMs: number): void {
    sinceMs = claimedSinceMs;
    store.setState({ ...readChoices(), isReplaced: false });
    resendAll();
  }

  function followControl({ presenterSinceMs = 0, presenterTab = tab }: SessionUpdate): void {
    latestSinceMs = Math.max(latestSinceMs, presenterSinceMs);
    if (presenterSinceMs > sinceMs) store.setState({ isReplaced: true });
    if (presenterTab === tab) return;
    // A page that still counts itself in control sends its state again: the server either restores or refuses it.
    if (!store.getState().isReplaced) resendAll();
    else if (presenterTab === '') takeOver(STAND_IN_SINCE_MS);
  }

  function onMessage(update: SessionUpdate): void {
    const { counts, total, people, board, programBoard, ways, presses } = update;
    // The page in control is the source of the actors, so it ignores their echo.
    if (update.actors?.length && (serverId === '' || store.getState().isReplaced)) {
      inheritedActors = unpackActors(update.actors);
      sentActors = undefined;
      session?.setState({ otherActors: inheritedActors });
    }
    followControl(update);
    recorder.onUpdate(update);
    if (update.submissions !== undefined) showSubmissions();
    if (counts !== undefined) store.setState({ participantCount: counts.here });
    if (total !== undefined) store.setState({ totalCount: total });
    if (board !== undefined) store.setState({ board });
    if (programBoard !== undefined) store.setState({ programBoard });
    if (people !== undefined) store.setState({ participantNames: people });
    if (ways !== undefined) store.setState({ joinUrls: ways.addresses, notesKey: ways.notesKey });
    const currentServerId = getServerId(update);
    if (serverId !== currentServerId) {
      lastAppliedAction = 0;
      // A restarted server has lost its state.
      if (serverId !== '') resendAll();
    }
    const isFirstUpdate = serverId === '';
    serverId = currentServerId;
    if (isFirstUpdate) sync();
    applyActions(presses ?? []);
  }

  const connection = openLiveConnection(
    // The record must go on while the trainer looks at another window.
    { name, key: secret, tab, isNeededWhileHidden: () => !store.getState().isReplaced },
    onMessage,
    (isConnected) => isConnected !== store.getState().isConnected && store.setState({ isConnected }),
  );
  // Playback stops while the page is hidden.
  document.addEventListener('visibilitychange', sync);
  subscribeToPresentation(sync);
  store.subscribe(sync);
  subscribeToProjector(saveChoices);
  store.subscribe(saveChoices);
  showSubmissions();

  return {
    name,
    store,
    notes: liveNotes,
    getBaseUrl,
    getVoters: votes.getVoters,
    recordQuestion(opened) {
      if (!store.getState().isReplaced) recorder.recordQuestion(opened);
    },
    recordGame(game) {
      if (!store.getState().isReplaced) recorder.recordGame(game);
    },
    recordSetting(setting) {
      if (!store.getState().isReplaced) recorder.recordSetting(setting);
    },
    recordShiftReveal(shift, isRevealed) {
      if (store.getState().isReplaced) return;
      recorder.update({ closedShifts: applyShiftReveal(recorder.read(), shift, isRevealed) });
      showSubmissions();
    },
    attach(next) {
      session = next;
      next.setState({ otherActors: inheritedActors });
      const frameLoop = startFrameLoop(getComparison(next).playable);
      const cleanups = [
        getComparison(next).playable.subscribe(sync),
        useSidePanel.subscribe(sync),
        exposeRunDigest(next),
        arbiter.guardPresenter(next),
        frameLoop.destroy,
      ];
      sync();
      return () => {
        // Stop the participants' playback when the presenter leaves the run.
        next.getState().pause();
        for (const stop of cleanups) stop();
        inheritedActors = next.getState().otherActors;
        if (session === next) session = undefined;
        sendNotes();
      };
    },
    askAgain() {
      if (store.getState().isReplaced) return;
      recorder.update({ askedAgain: [...(recorder.read().askedAgain ?? []), ask] });
      sentAsk = undefined;
      store.setState({ revealedQuestion: undefined });
    },
    takeOver: () => takeOver(Math.max(Date.now(), latestSinceMs + 1)),
    async startFresh() {
      const { location: url } = await connection.post('fresh', {});
      if (url === undefined) return false;
      // Stop saving this session's position, which would otherwise hold the new secret.
      store.setState({ isReplaced: true });
      resetProjectorEditors(exercises.map(({ id }) => id));
      resetChallengeSettings(recorder.read().lesson);
      history.replaceState(null, '', url);
      hideSecretFragment();
      reloadPage();
      return true;
    },
  };
}

function getLessonLocation({ lesson, stage, step, plan }: LessonPlace): PresenterLocation {
  if (!isCustomLessonId(lesson)) return { lesson, stage, step, ...((plan?.steps || plan?.language) && { plan }) };
  const link = getProjectedLesson()?.lesson.own?.link;
  return { lesson: '', stage: '', step: link ? step : '', ...(link && { own: { id: lesson, link } }) };
}

/** The server sends the sentences and the boards to the presenter's phone itself. */
const omitLongFields = (notes: ToldNotes): ToldNotes =>
  notes.do === 'follow' && notes.room
    ? { ...notes, room: { ...notes.room, sentences: {}, board: [], programBoard: [] } }
    : notes;

function getClock(session: Session): PresenterClock {
  const state = session.getState();
  const { playing, pendingSeekMicros, viewMicros, effectiveSpeed } = state;
  const isMoving = playing && !isHolding(state) && pendingSeekMicros === undefined && !document.hidden;
  const speedSetting = state.isAutoSpeed ? ('auto' as const) : state.speed;
  const timestamp = { viewMicros: pendingSeekMicros ?? viewMicros, atMs: Date.now(), speedSetting };
  if (isMoving) return { ...timestamp, speed: Number((effectiveSpeed * getSpeedFactor(state)).toPrecision(3)) };
  const { second } = getComparison(session).getState();
  return { ...timestamp, speed: 0, event: getSettledEvent(session), secondEvent: second && getSettledEvent(second) };
}

const getSettledEvent = (session: Session): number | undefined =>
  session.getState().pendingSeekMicros === undefined ? session.getViewEventCount() : undefined;

function shouldSendClock(clock: PresenterClock, sent: PresenterClock): boolean {
  if (clock.speedSetting !== sent.speedSetting) return true;
  if (clock.speed === 0 || sent.speed === 0)
    return (
      clock.speed !== sent.speed ||
      clock.viewMicros !== sent.viewMicros ||
      clock.event !== sent.event ||
      clock.secondEvent !== sent.secondEvent
    );
  if (Math.abs(clock.speed - sent.speed) > MAX_SPEED_CHANGE * sent.speed) return true;
  const sinceMs = clock.atMs - sent.atMs;
  const estimatedMicros = sent.viewMicros + sinceMs * 1000 * sent.speed;
  return sinceMs > CLOCK_INTERVAL_MS || Math.abs(estimatedMicros - clock.viewMicros) > MAX_DRIFT_MS * 1000 * sent.speed;
}
