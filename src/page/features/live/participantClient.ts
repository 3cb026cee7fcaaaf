import { createStore, type StoreApi } from 'zustand';
import { shallow } from 'zustand/vanilla/shallow';
import { isObject } from '#common/utils/values.ts';
import { PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { formatCardSubject, parseCardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import type {
  Actors,
  ArmedButtons,
  ClosedBets,
  Poll,
  PresenterClock,
  PresenterLocation,
  PresenterRun,
  PresenterView,
  PresenterVotes,
  Refusal,
  RemoteAction,
  SessionUpdate,
  Submission,
  SubmissionChange,
  SubmittedProgram,
} from '#runs/live-protocol/messages.ts';
import { DARE_ID_PATTERN, packGesture } from '#runs/live-protocol/messages.ts';
import { applyChange, EMPTY_SUBMISSION, findSubmittedProgram } from '#runs/live-protocol/submissions.ts';
import type { Tries } from '#runs/on-call/shift.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { type EditableScenario, getEntryMicros } from '#runs/playback/editableScenario.ts';
import { followPresenter } from '#runs/playback/followPresenter.ts';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import { toPlaygroundState } from '#runs/playback/playground.ts';
import type { RemoteControl } from '#runs/playback/remoteControl.ts';
import type { Session } from '#runs/playback/session.ts';
import { getLoadedPreset, getLoadedWorld } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import {
  getLessonPosition,
  getLessonState,
  type LessonPosition,
  type StepState,
  setLessonState,
} from '../../state/lessonPosition.ts';
import { createLink, toLessonLink } from '../../state/links.ts';
import { openLink } from '../../state/openLink.ts';
import { PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import { setPresentedPosition, usePositionStore } from '../../state/positionStore.ts';
import { to } from '../../state/route.ts';
import { discardCard, useSidePanel } from '../../state/sidePanel/sidePanel.ts';
import { getSolvedDares, subscribeToSolvedDares } from '../../state/solvedDares.ts';
import { readTabValue, writeTabValue } from '../../state/tabStorage.ts';
import { lazyModule } from '../../ui/index.ts';
import { reloadPage } from '../../ui/reloadPage.ts';
import { retryWithBackoff } from '../../ui/retryWithBackoff.ts';
import { sleep } from '../../ui/sleep.ts';
import { getSettingKey } from '../lessons/tallies.ts';
import { getQuestionKey } from '../room/questionKey.ts';
import { openCard } from '../session/cards/openCard.ts';
import { getSelectedSession } from '../session/sides.ts';
import { getOtherActors } from './actors.ts';
import { createArmRequest, unpackArmed } from './armedButtons.ts';
import { browserStorage, readTabText, writeTabText } from './browserStorage.ts';
import { getCountedBets, getCurrentBets } from './closedBets.ts';
import { getServerId, isUnanswered, openLiveConnection } from './connection.ts';
import { isRefusalCurrent, REFUSAL_NOTICES, type RefusalReason, UNANSWERED_NOTICE } from './followerNotices.ts';
import { getOpenPoll } from './openPoll.ts';
import { findOfferedGesture } from './participantActions.ts';
import { exposeRunDigest } from './runDigest.ts';
import { createSubmitter } from './submitter.ts';

type ParticipantState = {
  readonly isConnected: boolean;
  /** The server knows no session of this name. */
  readonly isSessionUnknown: boolean;
  /** The session has no place for this participant. */
  readonly isFull: boolean;
  /** The presenter has a run to follow. */
  readonly hasRun: boolean;
  /** Whether the participant follows the presenter's run. The buttons “On my own” and “With the screen” switch it. */
  readonly isFollowing: boolean;
  /** The presenter is at a workshop's last step, where there is no run to follow. */
  readonly isProjectorAtPlayground: boolean;
  /** The participant's bets in this session, by question. For a closed question, it's the one that was counted. */
  readonly bets: Submission['bets'];
  /** The presenter's question, if it takes no more bets. */
  readonly closedQuestion: string | undefined;
  /** The participant's latest answer to that question reached the presenter after it had closed. */
  readonly isBetLate: boolean;
  /** What the server has accepted from this page. */
  readonly delivered: Submission;
  /** The presenter's goal or choice, while it takes answers. */
  readonly openPoll: Poll | undefined;
  /** What the participant has sent to the presenter, by text field. */
  readonly sentences: Submission['sentences'];
  /** The result of the participant's latest exercise. */
  readonly tried: SubmissionChange['tried'];
  /** The programs as they were sent, so without code that was too long. */
  readonly programs: Submission['programs'];
  /** Empty until the server has assigned one. */
  readonly name: string;
  /** A name that is being typed. The waiting screen stays until it's saved. */
  readonly nameDraft: string | undefined;
  readonly isNameDraftUnsaved: boolean;
  /** Participants may act on the presenter's run. */
  readonly areActionsAllowed: boolean;
  /** When the rate limit allows the next action, by this device's clock. */
  readonly nextActionAtMs: number;
  /** Describes the latest action of any participant; empty if there is none. */
  readonly lastAction: string;
  /** Which participants answer for which server of the cluster. */
  readonly votes: PresenterVotes;
};

export type ParticipantClient = {
  readonly workshop: string;
  readonly store: StoreApi<ParticipantState>;
  readonly attach: (session: Session) => () => void;
  readonly getBaseUrl: () => string;
  readonly placeBet: (scenario: Scenario, answerIndex: number) => void;
  readonly answerPoll: (poll: Poll, answerIndex: number) => void;
  readonly reportScore: (roundKey: string, seconds: number) => void;
  readonly reportTry: (goal: Poll, actionId: string, value: number) => void;
  readonly reportShift: (shiftKey: string, tries: Tries) => void;
  /** Updates the store and sends the change to the server. */
  readonly submit: (change: Partial<Pick<ParticipantState, 'name' | 'sentences' | 'tried'>>) => void;
  readonly setNameDraft: (text: string | undefined) => void;
  readonly submitProgram: (program: SubmittedProgram) => void;
  readonly findSentProgram: (programId: string) => SubmittedProgram | undefined;
  readonly vote: (number: number, isGranted: boolean) => void;
  readonly startFollowing: () => void;
  readonly stopFollowing: () => void;
  /** Stops following until the presenter goes to another step. */
  readonly stepAside: () => void;
  readonly keepPlace: () => void;
};

const customLessons = lazyModule(() => import('../authoring/lessons/presentedLesson.ts'));

const NAME_DRAFT_KEY = 'lockstep.nameDraft';

const HTTP_OK = 200;
const RETRY_DELAY_MS = 1_000;
const MAX_CACHED_SCENARIOS = 20;

/** Holds a `Detachment` while the page updates itself or a shift is open, so that the presenter's run doesn't replace the participant's own. */
const DETACHMENT_KEY = 'lockstep.detached';

type Detachment = { readonly leftStep: string | undefined; readonly isTryingGoal: boolean };

function takeDetachment(): Detachment | undefined {
  const detachment = readTabValue(DETACHMENT_KEY, (value): value is Detachment => isObject(value));
  writeTabValue(DETACHMENT_KEY, undefined);
  return detachment;
}

const INITIAL_STATE: ParticipantState = {
  isConnected: true,
  isSessionUnknown: false,
  isFull: false,
  hasRun: false,
  isFollowing: true,
  isProjectorAtPlayground: false,
  bets: {},
  closedQuestion: undefined,
  isBetLate: false,
  delivered: EMPTY_SUBMISSION,
  openPoll: undefined,
  sentences: {},
  tried: undefined,
  programs: undefined,
  name: '',
  nameDraft: undefined,
  isNameDraftUnsaved: false,
  areActionsAllowed: false,
  nextActionAtMs: 0,
  lastAction: '',
  votes: { servers: {} },
};

/** Follows the presenter: opens the same run and shows the same moment. Sends the participant's bets, texts and actions. */
export function createParticipantClient(name: string, key: string): ParticipantClient {
  const submitter = createSubmitter({
    workshop: name,
    storage: browserStorage,
    post: (verb, message) => connection.post(verb, message),
    onName: (assigned) => store.setState({ name: assigned }),
    onDelivered(submission, id) {
      participantId = id;
      delivered = submission;
      showBets();
    },
  });
  const { name: savedName, sentences = {}, tried, programs } = submitter.read();
  const { bets } = applyChange(EMPTY_SUBMISSION, submitter.read());
  const detachment = takeDetachment();
  const store = createStore<ParticipantState>(() => ({
    ...INITIAL_STATE,
    isFollowing: detachment === undefined,
    name: savedName,
    nameDraft: readTabText(NAME_DRAFT_KEY),
    bets,
    sentences,
    tried,
    programs,
  }));
  const isFollowing = () => store.getState().isFollowing;
  let serverId = '';
  let participantId: string | undefined;
  let delivered = EMPTY_SUBMISSION;
  let closedBets: ClosedBets = { ask: '' };
  let run: PresenterRun | undefined;
  let presenterLocation: PresenterLocation | undefined;
  let actors: Actors = [];
  let armed: ArmedButtons = [];
  /** The latest request, unless the presenter has refused it. */
  let requested: RemoteAction | undefined;
  /** The number of the last refusal that was received, whoever it was for. */
  let lastRefusal = 0;
  let shownRefusal: { readonly reason: RefusalReason; readonly step: string } | undefined;
  let clock: PresenterClock | undefined;
  let view: PresenterView | undefined;
  /** The presenter's view as last applied. Until the presenter changes it, the participant may look at another one. */
  let appliedView: PresenterView | undefined;
  /** Identifies the user-written lesson that was synced last. */
  let syncedLesson = '';
  let cancelLessonSync = () => {};
  /** The participant's own position in a lesson, held while the code that follows lessons loads. */
  let ownPosition: LessonPosition | undefined;
  /** The URL fragment of the presenter's run. */
  let fragment: string | undefined;
  /** While the participant has stepped aside: the presenter's step at that time. */
  let leftStep = detachment?.leftStep;
  /** The link of a game that the participant began before the presenter had named its step. */
  let earlyGame: string | undefined;
  /** The participant has stepped aside to try the presenter's goal, and returns when that closes. */
  let isTryingGoal = detachment?.isTryingGoal ?? false;
  let attached: { readonly session: Session; readonly show: (run: EditableScenario) => void } | undefined;

  let isLoading = false;
  /** Loads the world of the presenter's run. */
  async function loadWorld(load: () => Promise<unknown>): Promise<void> {
    if (isLoading) return;
    isLoading = true;
    const isLoaded = await load().then(
      () => true,
      () => false,
    );
    // Browsers cache a failed import until the page is reloaded, so reload as soon as the server answers.
    while (!isLoaded && isFollowing()) {
      await sleep(RETRY_DELAY_MS);
      const response = await fetch(location.href, { cache: 'no-store' }).catch(() => undefined);
      if (response?.ok && isFollowing()) return reloadPage();
    }
    isLoading = false;
    sync();
  }

  const linkCache = new Map<string, OpenedLink>();
  /** Returns the scenario of a link from the presenter, or undefined if the link is invalid. */
  function resolveLink(link: string): Scenario | 'loading' | undefined {
    const known = linkCache.get(link);
    if (known !== undefined) return known.scenario;
    const opening = openLink(link);
    if (opening.ok === undefined) {
      loadWorld(opening.missingWorld.load);
      return 'loading';
    }
    if (!opening.ok) return undefined;
    if (linkCache.size > MAX_CACHED_SCENARIOS) linkCache.clear();
    linkCache.set(link, opening.value);
    return opening.value.scenario;
  }

  /** The last pair of scenarios found to be equal, to avoid a deep comparison for every message. */
  let known: readonly [inSession: Scenario, original: Scenario] | undefined;
  function openInSession(session: Session, original: Scenario, isPlayground: boolean): void {
    const state = session.getState();
    const isSame = (known?.[0] === state.opened && known[1] === original) || isSameScenario(state.opened, original);
    if (!isSame || state.isPlayground !== isPlayground) state.open(original, { isPlayground, isUrlNavigation: true });
    known = [session.getState().opened, original];
  }

  function applyView(session: Session): void {
    if (!isFollowing() || view === undefined) return;
    appliedView = view;
    const { setStageView, select, selectSide, setShowsBoth } = session.getState();
    select(view.selected === undefined ? undefined : { kind: 'address', id: view.selected });
    setStageView(view.stageView);
    selectSide(view.selectedSide ?? 'first');
    setShowsBoth(view.showsBoth);
    session.setState({ dareIndex: view.dareIndex });
    const card = parseCardSubject(view.card ?? '');
    if (card === undefined) discardCard();
    else openCard(getSelectedSession(session), card);
  }

  /** It would hide the projector's next question. The trainer's card stays. */
  function discardOwnCard(): void {
    const { card } = useSidePanel.getState();
    if (card && formatCardSubject(card) !== view?.card) discardCard();
  }

  /** Everyone plays a workshop's playground by themselves. A run that is already open there, as after a reload, stays. */
  function openOwnPlayground({ lesson, stage, plan }: PresenterLocation): void {
    const link = to.lesson(lesson, stage, PLAYGROUND_STEP_ID, plan);
    stepAside();
    if (!location.hash.startsWith(link)) location.replace(link);
    store.setState({ hasRun: true });
  }

  /** Brings this page to the presenter's run, view and moment. */
  function sync(): void {
    if (!isFollowing() || run === undefined) return;
    if (presenterLocation?.step === PLAYGROUND_STEP_ID) return openOwnPlayground(presenterLocation);
    const original = resolveLink(run.opened);
    const current = run.now === undefined ? original : resolveLink(run.now);
    // Leave the page unchanged until the world has loaded.
    if (original === 'loading' || current === 'loading') return;
    const isPlayground = run.hasDesk === true;
    if (attached !== undefined && original !== undefined) openInSession(attached.session, original, isPlayground);
    if (attached !== undefined && appliedView !== view) applyView(attached.session);
    const { lesson, stage, step = '', phase, own, poll, tried, plan } = presenterLocation ?? {};
    const { presented } = usePositionStore.getState();
    if (phase && (presented?.step !== step || presented.phase !== phase)) discardOwnCard();
    setPresentedPosition(phase && { step, phase });
    const needsPlaygroundKey = isPlayground && original !== undefined && !isPlaygroundPreset(original);
    const playgroundLink = needsPlaygroundKey ? createLink(original, { panel: PLAYGROUND_PANEL_ID }) : undefined;
    const nextFragment = toLessonLink(playgroundLink ?? run.opened, lesson || undefined, stage, step, plan);
    // Read before `location.replace` clears it.
    const before = getLessonPosition();
    if (fragment !== nextFragment) {
      fragment = nextFragment;
      location.replace(fragment);
      syncedLesson = '';
    }
    // The page reads the URL only later, and would show the new run in the old step until then.
    const stepState = {
      id: step,
      tried: poll?.kind === 'choice' ? (tried ?? []) : undefined,
      isSolution: poll?.kind === 'goal',
    };
    if (!isSameProgress(getLessonState().step, stepState))
      setLessonState({ lesson: getLessonPosition() ?? (own && before), step: step === '' ? undefined : stepState });
    // Load the code for user-written lessons only if one is involved.
    const lessonKey = JSON.stringify(own) ?? 'none';
    if (lessonKey !== syncedLesson && (own || syncedLesson || before)) {
      syncedLesson = lessonKey;
      cancelLessonSync();
      ownPosition ??= before;
      cancelLessonSync = retryWithBackoff(customLessons.load, ({ followCustomLesson }) => {
        if (isFollowing()) followCustomLesson(own, ownPosition);
        ownPosition = undefined;
      });
    }
    if (!store.getState().hasRun) store.setState({ hasRun: true });
    if (attached === undefined || original === undefined || current === undefined) return;
    const otherActors = getOtherActors(current, actors, store.getState().name);
    for (const side of [attached.session, getComparison(attached.session).getState().second])
      if (!shallow(side?.getState().otherActors, otherActors)) side?.setState({ otherActors });
    const lastOwnAction = current.script.findLast((entry) => !otherActors.has(getEntryMicros(entry)));
    if (lastOwnAction !== undefined) attached.session.setState({ lastOwnAction });
    attached.show(
      isPlayground
        ? {
            ...toPlaygroundState(current, getLoadedWorld(current.world)!, getLoadedPreset(current.preset)),
            tried: linkCache.get(run.now ?? run.opened)?.view.tried,
          }
        : toOwnedScenario(current, original),
    );
    showArmed(attached.session);
  }

  function showArmed(session: Session): void {
    const state = session.getState();
    if (armed.length + state.armed.length > 0)
      session.setState({ armed: unpackArmed(state, armed, store.getState().name) });
  }

  function showBets(): void {
    const own = getCurrentBets(applyChange(EMPTY_SUBMISSION, submitter.read()).bets, closedBets);
    const counted = participantId === undefined ? own : getCountedBets(own, closedBets, participantId);
    const { ask, answers } = closedBets;
    if (!shallow(counted, store.getState().bets)) store.setState({ bets: counted });
    store.setState({
      closedQuestion: answers && ask,
      isBetLate: own[ask] !== counted[ask],
      delivered: { ...delivered, bets: getCurrentBets(delivered.bets, closedBets) },
    });
  }

  function sendBet(ask: string, answerIndex: number): void {
    const { bets, closedQuestion } = store.getState();
    if (bets[ask] === answerIndex || ask === closedQuestion) return;
    const roundKey = ask === closedBets.ask ? closedBets.roundKey : undefined;
    submitter.submit({ bet: { ask: roundKey ?? ask, place: answerIndex } });
    showBets();
  }

  function answerPoll(poll: Poll, answerIndex: number): void {
    // A goal is met in a run of one's own. A vote counts only while following, like a bet.
    if (poll.key !== store.getState().openPoll?.key || isFollowing() !== (poll.kind === 'choice')) return;
    sendBet(poll.key, answerIndex);
  }

  function reportScore(roundKey: string, seconds: number): void {
    // One invalid score would make the server reject the whole submission.
    if (seconds >= 0 && seconds <= LIVE_LIMITS.maxScoreSeconds) submitter.submit({ scores: { [roundKey]: seconds } });
  }

  function reportTry(goal: Poll, actionId: string, value: number): void {
    const key = getSettingKey(goal, actionId);
    const isNew = !submitter.read().triedValues?.[key]?.includes(value);
    if (isNew && goal.key === store.getState().openPoll?.key) submitter.submit({ triedValues: { [key]: [value] } });
  }

  function placeBet(opened: Scenario, answerIndex: number): void {
    if (isFollowing()) sendBet(getQuestionKey(opened), answerIndex);
  }

  const findSentProgram = (programId: string) => findSubmittedProgram(submitter.read(), programId);

  function submitProgram(program: SubmittedProgram): void {
    const sent = findSentProgram(program.program);
    const isNew =
      sent?.code !== program.code ||
      sent?.link !== program.link ||
      JSON.stringify(sent?.failure) !== JSON.stringify(program.failure) ||
      program.passed.some((id) => !sent?.passed.includes(id));
    if (isNew) submitter.submit({ programs: [program] });
    store.setState({ programs: submitter.read().programs });
  }

  function showRefusal(session: Session, reason: RefusalReason): void {
    shownRefusal = { reason, step: getPresentedStep() };
    session.setState({ notice: REFUSAL_NOTICES[reason] });
  }

  function dismissOutdatedRefusal(): void {
    if (attached === undefined || shownRefusal === undefined) return;
    const { areActionsAllowed } = store.getState();
    const { reason, step } = shownRefusal;
    const isAtSameStep = isFollowing() && step === getPresentedStep();
    if (isAtSameStep && isRefusalCurrent(reason, { areActionsAllowed, isPlaying: !!clock?.speed })) return;
    const wasReplaced = attached.session.getState().notice !== REFUSAL_NOTICES[reason];
    if (!wasReplaced) attached.session.setState({ notice: undefined });
    shownRefusal = undefined;
  }

  /** Asks the presenter's page to perform an action. The result arrives with its next update. */
  async function requestAction(session: Session, action: RemoteAction): Promise<void> {
    if (!clock?.speed) return showRefusal(session, 'paused');
    if (store.getState().nextActionAtMs > Date.now()) return;
    store.setState({ nextActionAtMs: Date.now() + 1_000 });
    requested = action;
    session.setState({ notice: undefined });
    const result = await connection.post('act', action);
    // The presenter's refusal can overtake the server's reply.
    if (requested !== action) return;
    store.setState({ nextActionAtMs: Date.now() + (result.reply?.waitMs ?? 0) });
    // Not retried, because it may have arrived, and would then happen twice.
    if (isUnanswered(result)) session.setState({ notice: UNANSWERED_NOTICE });
  }

  function onRefusals(refusals: readonly Refusal[]): void {
    const refusal = refusals.findLast(({ number, by }) => number > lastRefusal && by === store.getState().name);
    lastRefusal = refusals.at(-1)?.number ?? lastRefusal;
    if (refusal === undefined || requested === undefined) return;
    requested = undefined;
    store.setState({ nextActionAtMs: 0 });
    attached?.session.setState({ notice: refusal.notice });
  }

  /** Votes for the participant's server, and retries while the question is open. */
  async function vote(number: number, isGranted: boolean): Promise<void> {
    while (store.getState().votes.asked?.number === number) {
      const { status } = await connection.post('act', { do: 'vote', number, isGranted });
      if (status === HTTP_OK) return;
      await sleep(RETRY_DELAY_MS);
    }
  }

  function onMessage(update: SessionUpdate): void {
    // A restarted server has lost all participants.
    if (serverId !== getServerId(update)) {
      submitter.resend();
      lastRefusal = 0;
      armed = [];
    }
    serverId = getServerId(update);
    run = update.run ?? run;
    presenterLocation = update.place ?? presenterLocation;
    actors = update.actors ?? actors;
    armed = update.armed ?? armed;
    view = update.view ?? view;
    clock = update.clock ?? clock;
    closedBets = update.closedBets ?? closedBets;
    if (update.closedBets !== undefined) showBets();
    if (update.deed !== undefined) store.setState({ lastAction: update.deed });
    if (update.votes !== undefined) store.setState({ votes: update.votes });
    if (update.isOpen !== undefined) store.setState({ areActionsAllowed: update.isOpen });
    dismissOutdatedRefusal();
    if (update.place !== undefined)
      store.setState({
        openPoll: getOpenPoll(update.place),
        isProjectorAtPlayground: update.place.step === PLAYGROUND_STEP_ID,
      });
    // The presenter sends a run before its lesson has loaded. The step that follows is the game's own, not the next.
    if (earlyGame !== undefined && earlyGame === run?.opened) leftStep = getPresentedStep();
    if (presenterLocation?.phase !== undefined) earlyGame = undefined;
    // Without a phase, the presenter's panel is loading, as after a reload.
    const hasGoalClosed = isTryingGoal && presenterLocation?.phase !== undefined && !isGoalOpen();
    // A restarted server has no run until the presenter returns.
    const hasMovedOn = run !== undefined && leftStep !== undefined && leftStep !== getPresentedStep();
    if (hasGoalClosed || hasMovedOn) startFollowing();
    else sync();
    onRefusals(update.refusals ?? []);
  }

  /** Outside a lesson, each run counts as a step. */
  function getPresentedStep(): string {
    const { lesson, own, step } = presenterLocation ?? {};
    return step ? `${own?.id ?? lesson} ${step}` : (run?.opened ?? '');
  }

  const isGoalOpen = () => store.getState().openPoll?.kind === 'goal';

  function startFollowing(): void {
    writeTabValue(DETACHMENT_KEY, undefined);
    leftStep = undefined;
    earlyGame = undefined;
    isTryingGoal = false;
    fragment = undefined;
    appliedView = undefined;
    store.setState({ isFollowing: true });
    sync();
  }

  const stopFollowing = () => store.setState({ isFollowing: false });

  function stepAside(): void {
    leftStep = getPresentedStep();
    const isGame = attached !== undefined && isRound(attached.session.getState().opened);
    earlyGame = isGame && presenterLocation?.phase === undefined ? run?.opened : undefined;
    isTryingGoal = isGoalOpen();
    stopFollowing();
  }

  const onFullChange = (isFull: boolean) => store.setState({ isFull });
  function saveDetachment(): void {
    if (!isFollowing()) writeTabValue(DETACHMENT_KEY, { leftStep, isTryingGoal } satisfies Detachment);
  }
  const connection = openLiveConnection(
    { name, key, onFullChange, onBeforeReload: saveDetachment },
    onMessage,
    (isConnected, isSessionUnknown = false) => {
      const before = store.getState();
      if (isConnected !== before.isConnected || isSessionUnknown !== before.isSessionUnknown)
        store.setState({ isConnected, isSessionUnknown });
    },
  );
  // One malformed id in the browser's storage would make the server reject the whole submission.
  const submitDares = () => submitter.submit({ dares: getSolvedDares().filter((id) => DARE_ID_PATTERN.test(id)) });
  subscribeToSolvedDares(submitDares);
  if (getSolvedDares().length > 0) submitDares();
  else submitter.resend();
  function stopIfElsewhere(url: string): void {
    if (!isFollowing() || fragment === undefined) return;
    const { hash } = new URL(fragment, location.href);
    if (location.hash !== hash && !url.endsWith(hash)) stopFollowing();
  }
  // Navigating to another page stops following, on either event that the router answers, and before it does.
  window.addEventListener('popstate', () => stopIfElsewhere(location.href));
  // This event is late: the URL may have been rewritten since.
  window.addEventListener('hashchange', ({ newURL }) => stopIfElsewhere(newURL));

  function createRemoteControl(session: Session): RemoteControl {
    const explain = () => showRefusal(session, store.getState().areActionsAllowed ? 'faultsOnly' : 'readOnly');
    function request(commands: readonly Command[]): void {
      if (commands.length === 0) return;
      // A request that the presenter refuses would still start the cooldown.
      const isOffered = findOfferedGesture(session.getState(), commands) !== undefined;
      if (store.getState().areActionsAllowed && isOffered) requestAction(session, packGesture(commands));
      else explain();
    }
    /** At an open goal, the first press starts the participant's own attempt. */
    const takeControl = () => {
      stepAside();
      return session.getState();
    };
    return {
      onPerform: (commands) => (isGoalOpen() ? takeControl().performAll(commands) : request(commands)),
      onToggleArmed(button) {
        if (store.getState().areActionsAllowed) requestAction(session, createArmRequest(session.getState(), button));
        else explain();
      },
      onSetParameter: (parameter, value) =>
        isGoalOpen() ? takeControl().setParameter(parameter, value) : request([{ do: 'set', parameter, value }]),
      onPlay() {
        if (isGoalOpen()) takeControl().play();
        else if (!store.getState().areActionsAllowed) explain();
      },
      onBlocked: explain,
      // For example by an exercise: that run is not the presenter's.
      onOpen: stepAside,
    };
  }

  return {
    workshop: name,
    store,
    getBaseUrl: () => `${location.origin}${location.pathname}`,
    placeBet,
    answerPoll,
    reportScore,
    reportTry,
    reportShift: (shiftKey, tries) => submitter.submit({ shifts: { [shiftKey]: tries } }),
    submit(change) {
      submitter.submit(change);
      // The submitter merges the sentences, also those of other tabs.
      store.setState({ ...change, sentences: submitter.read().sentences ?? {} });
    },
    setNameDraft: (nameDraft) =>
      store.setState({ nameDraft, isNameDraftUnsaved: !writeTabText(NAME_DRAFT_KEY, nameDraft) }),
    submitProgram,
    findSentProgram,
    vote,
    stopFollowing,
    startFollowing,
    stepAside,
    keepPlace() {
      leftStep = undefined;
      stopFollowing();
      saveDetachment();
    },
    attach(session) {
      const comparison = getComparison(session);
      let frameLoop: ReturnType<typeof startFrameLoop> | undefined;
      let follower: ReturnType<typeof followPresenter> | undefined;
      const updatePlayer = () => {
        frameLoop?.destroy();
        dismissOutdatedRefusal();
        // The presenter's armed buttons must not fire in the participant's own run.
        session.setState({ armed: [] });
        session.setRemoteControl(isFollowing() ? createRemoteControl(session) : undefined);
        follower = isFollowing() ? followPresenter(session, comparison, Date.now) : undefined;
        frameLoop = startFrameLoop(follower?.playable ?? comparison.playable);
      };
      updatePlayer();
      const unsubscribeStore = store.subscribe((state, previous) => {
        if (state.isFollowing !== previous.isFollowing) updatePlayer();
      });
      const attachment = { session, show: (next: EditableScenario) => follower?.update(next, clock) };
      attached = attachment;
      appliedView = undefined;
      // Opening a run resets the view, even if the presenter's has not changed.
      const unsubscribe = session.subscribe((state, before) => state.opened !== before.opened && applyView(session));
      const cleanups = [unsubscribeStore, exposeRunDigest(session), unsubscribe];
      sync();
      return () => {
        if (attached === attachment) attached = undefined;
        for (const stop of cleanups) stop();
        frameLoop?.destroy();
        session.setRemoteControl(undefined);
      };
    },
  };
}

const toProgressKey = ({ id = '', tried, isSolution = false }: Partial<StepState> = {}) =>
  JSON.stringify([id, tried, isSolution]);

const isSameProgress = (a: StepState | undefined, b: StepState): boolean => toProgressKey(a) === toProgressKey(b);

/** Marks the script entries that the original scenario lacks as user actions. */
function toOwnedScenario(scenario: Scenario, original: Scenario): EditableScenario {
  const unmatched = original.script.map((entry) => JSON.stringify(entry));
  const own = scenario.script.map((entry) => {
    const at = unmatched.indexOf(JSON.stringify(entry));
    if (at >= 0) unmatched.splice(at, 1);
    return at < 0;
  });
  return { scenario, own, off: [] };
}
