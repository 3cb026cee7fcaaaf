import { createStore, type StoreApi } from 'zustand';
import type {
  ClockOnWall,
  News,
  PlaceOnWall,
  RunOnWall,
  Said,
  ViewOnWall,
  VotesOnWall,
} from '../../gathering/messages.ts';
import type { Command } from '../../kernel/types.ts';
import { comparisonOf } from '../../playback/comparison.ts';
import { followWall } from '../../playback/led.ts';
import { createPlayer } from '../../playback/player.ts';
import type { RemoteControl } from '../../playback/remoteControl.ts';
import type { OwnedScenario } from '../../playback/scripts.ts';
import type { Session } from '../../playback/session.ts';
import { isSameScenario } from '../../scenarios/scenario.ts';
import type { Scenario } from '../../scenarios/types.ts';
import { lazyModule } from '../../ui/index.ts';
import { keepTrying } from '../../ui/keepTrying.ts';
import { inLesson, linkOf } from '../address.ts';
import { readBet } from '../bets.ts';
import type { LessonPosition } from '../lesson/own/lessonPosition.ts';
import { openLink } from '../opening.ts';
import { type Chronicle, openChronicle } from './chronicle.ts';
import { openLine } from './line.ts';
import { questionOf } from './questionOf.ts';
import { writeDigest } from './writeDigest.ts';

export type ParticipantState = {
  readonly isConnected: boolean;
  /** The presenter has a run to follow. */
  readonly hasRun: boolean;
  /** False from *On my own* until *With the wall*. */
  readonly isFollowing: boolean;
  /** The participant's latest bet. */
  readonly bet: Said['bet'];
  /** What the participant has sent to the presenter, by text field. */
  readonly sentences: NonNullable<Said['sentences']>;
  /** The result of the participant's latest exercise. */
  readonly tried: Said['tried'];
  /** Empty until the server has assigned one. */
  readonly name: string;
  /** Participants may act on the presenter's run. */
  readonly areActionsAllowed: boolean;
  /** When the rate limit allows the next action, by this device's clock. */
  readonly nextActionAtMs: number;
  /** Describes the latest action of any participant; empty if there is none. */
  readonly lastAction: string;
  /** Which participants answer for which server of the cluster. */
  readonly votes: VotesOnWall;
};

export type ParticipantClient = {
  readonly store: StoreApi<ParticipantState>;
  readonly chronicle: Chronicle;
  readonly attach: (session: Session) => () => void;
  readonly getBaseUrl: () => string;
  readonly placeBet: (scenario: Scenario, answerIndex: number) => void;
  /** Updates the store and sends the change to the server. */
  readonly submit: (change: Partial<Pick<ParticipantState, 'name' | 'sentences' | 'tried'>>) => void;
  readonly vote: (number: number, isGranted: boolean) => void;
  readonly startFollowing: () => void;
  readonly stopFollowing: () => void;
};

const ownLessons = lazyModule(() => import('../lesson/own/ofLink.ts'));

const TAKEN = 200;
const REFUSED = [400, 413];
const RETRY_MS = 1_000;
/** What its owner said of themselves, kept for this tab. */
const SAID = 'lockstep.said';

const READ_ONLY_NOTICE = 'The wall plays this run. To play it yourself, choose “On my own”.';
const STANDS_NOTICE = 'The wall stands still. You can do that as soon as it plays.';

const INITIAL_STATE: ParticipantState = {
  isConnected: true,
  hasRun: false,
  isFollowing: true,
  bet: undefined,
  sentences: {},
  tried: undefined,
  name: '',
  areActionsAllowed: false,
  nextActionAtMs: 0,
  lastAction: '',
  votes: { servers: {} },
};

/** Follows the presenter: opens the same run and shows the same moment. Sends the participant's bets, texts and actions. */
export function createParticipantClient(name: string, key: string): ParticipantClient {
  const store = createStore<ParticipantState>(() => ({ ...INITIAL_STATE, ...saidBefore(name) }));
  const chronicle = openChronicle(name);
  const isAlone = () => !store.getState().isFollowing;
  let boot = '';
  let run: RunOnWall | undefined;
  let place: PlaceOnWall | undefined;
  let clock: ClockOnWall | undefined;
  let view: ViewOnWall | undefined;
  /** The wall's view as last applied here. Until the wall changes it, the phone's owner may look at another one. */
  let appliedView: ViewOnWall | undefined;
  /** Which card of somebody's own lesson was last. */
  let followed = '';
  let stopFollowing = () => {};
  /** Where its owner was in a lesson, until the part that follows lessons is here. */
  let theirPlace: LessonPosition | undefined;
  /** The address of the wall's run, as it stands in this page. */
  let fragment: string | undefined;
  let room: { readonly session: Session; readonly show: (run: OwnedScenario) => void } | undefined;

  let isFetching = false;
  /** Fetches a part of the page that the wall's run needs. */
  async function fetchPart(load: () => Promise<unknown>): Promise<void> {
    if (isFetching) return;
    isFetching = true;
    const isHere = await load().then(
      () => true,
      () => false,
    );
    // What a browser could not fetch once, it never fetches again for the same page. A new page needs a server that answers.
    while (!isHere && !isAlone()) {
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      const answer = await fetch(location.href, { cache: 'no-store' }).catch(() => undefined);
      if (answer?.ok && !isAlone()) return location.reload();
    }
    isFetching = false;
    goOn();
  }

  const opened = new Map<string, Scenario>();
  /** What a link of the wall opens; undefined where nothing does. */
  function scenarioOf(link: string): Scenario | 'coming' | undefined {
    const known = opened.get(link);
    if (known !== undefined) return known;
    const opening = openLink(link);
    if (opening.ok === undefined) {
      fetchPart(opening.missingWorld.load);
      return 'coming';
    }
    if (!opening.ok) return undefined;
    // Only the latest ones are asked for again.
    if (opened.size > 20) opened.clear();
    opened.set(link, opening.value.scenario);
    return opening.value.scenario;
  }

  /** The scenario that a session has opened, and the wall's own form of it. */
  let known: readonly [there: Scenario, first: Scenario] | undefined;
  function openThere(session: Session, first: Scenario): void {
    const there = session.getState().opened;
    if (known?.[0] === there && known[1] === first) return;
    if (!isSameScenario(there, first)) session.getState().open(first, { isByAddress: true });
    known = [session.getState().opened, first];
    // On this question they may have bet before.
    const place = readBet(first);
    if (place !== undefined) bet(first, place);
  }

  function applyView(session: Session): void {
    if (isAlone() || view === undefined) return;
    appliedView = view;
    const { setStageView, select } = session.getState();
    select(view.selected === undefined ? undefined : { kind: 'address', id: view.selected });
    setStageView(view.stageView);
  }

  /** Brings this page to the wall's run, view and moment. */
  function goOn(): void {
    if (isAlone() || run === undefined) return;
    const first = scenarioOf(run.opened);
    const now = run.now === undefined ? first : scenarioOf(run.now);
    // Until all that the run needs is here, this page stays as it is.
    if (first === 'coming' || now === 'coming') return;
    if (room !== undefined && first !== undefined) openThere(room.session, first);
    if (room !== undefined && appliedView !== view) applyView(room.session);
    if (clock?.speed && first !== undefined)
      chronicle.note(first, { opened: linkOf(first) ?? run.opened, now: run.now });
    const here = inLesson(run.opened, place?.lesson || undefined, place?.stage);
    // Somebody may be in a lesson of their own.
    const before: LessonPosition | undefined = history.state?.lesson;
    if (fragment !== here) {
      fragment = here;
      location.replace(fragment);
      followed = '';
    }
    // Where no lesson is led, nothing needs to be fetched for that.
    const own = place?.own;
    const led = JSON.stringify(own) ?? 'none';
    if (led !== followed && (own || followed || before)) {
      followed = led;
      stopFollowing();
      theirPlace ??= before;
      stopFollowing = keepTrying(ownLessons.load, ({ followOwn }) => {
        if (!isAlone()) followOwn(own, theirPlace);
        theirPlace = undefined;
      });
    }
    if (!store.getState().hasRun) store.setState({ hasRun: true });
    if (room !== undefined && first !== undefined && now !== undefined) room.show(ownedOf(now, first));
  }

  let said: Said | undefined;
  let isSaying = false;
  /** Says who and what its owner bets until the server has heard the latest. */
  async function say(): Promise<void> {
    if (isSaying) return;
    isSaying = true;
    for (;;) {
      const { name: called, bet, sentences, tried } = store.getState();
      const news = { name: called, bet, sentences, tried } satisfies Said;
      sessionStorage.setItem(SAID, JSON.stringify({ workshop: name, news }));
      if (said !== undefined && isEqual(said, news)) break;
      const { status, answered } = await line.post('say', news);
      // What the server can't take, it will not take the next time either.
      if (REFUSED.includes(status)) said = news;
      else if (answered === undefined) await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      else {
        said = { ...news, name: answered.name };
        // Somebody may have written another name meanwhile.
        if (store.getState().name === called && answered.name !== called) store.setState({ name: answered.name });
      }
    }
    isSaying = false;
  }

  function bet(opened: Scenario, place: number): void {
    const ask = questionOf(opened);
    const last = store.getState().bet;
    if (isAlone() || (last?.ask === ask && last.place === place)) return;
    store.setState({ bet: { ask, place } });
    chronicle.count(
      ask,
      (opened.answers ?? []).map((_, at) => (at === place ? 1 : 0)),
    );
    say();
  }

  /** Asks the wall to do something to its run: a moment later it is seen there, and here. */
  async function act(session: Session, command: Command): Promise<void> {
    if (!clock?.speed) return session.setState({ notice: STANDS_NOTICE });
    if (store.getState().nextActionAtMs > Date.now()) return;
    store.setState({ nextActionAtMs: Date.now() + 1_000 });
    const { answered } = await line.post('act', command);
    store.setState({ nextActionAtMs: Date.now() + (answered?.waitMs ?? 0) });
  }

  /** Answers for the owner's server, as long as this is what it is asked. */
  async function vote(number: number, isGranted: boolean): Promise<void> {
    while (store.getState().votes.asked?.number === number) {
      const { status } = await line.post('act', { do: 'vote', number, isGranted });
      if (status === TAKEN) return;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }

  function hear(news: News): void {
    const [bootNow = ''] = news.heard.split('.');
    // The server was started anew, and has forgotten everybody.
    if (boot !== bootNow) said = undefined;
    boot = bootNow;
    say();
    run = news.run ?? run;
    place = news.place ?? place;
    view = news.view ?? view;
    clock = news.clock ?? clock;
    if (news.deed !== undefined) store.setState({ lastAction: news.deed });
    if (news.votes !== undefined) store.setState({ votes: news.votes });
    if (news.isOpen !== undefined) store.setState({ areActionsAllowed: news.isOpen });
    goOn();
  }

  const beAlone = () => store.setState({ isFollowing: false });
  const line = openLine(
    { name, key },
    hear,
    (isConnected) => isConnected !== store.getState().isConnected && store.setState({ isConnected }),
  );
  say();
  // Someone who goes to another page wants to read there.
  window.addEventListener('hashchange', () => {
    if (!isAlone() && fragment !== undefined && location.hash !== new URL(fragment, location.href).hash) beAlone();
  });

  function createRemoteControl(session: Session): RemoteControl {
    const explain = () => session.setState({ notice: READ_ONLY_NOTICE });
    const request = (command: Command) => (store.getState().areActionsAllowed ? act(session, command) : explain());
    return {
      onPerform: request,
      onSetParameter: (parameter, value) => request({ do: 'set', parameter, value }),
      onPlay() {
        if (!store.getState().areActionsAllowed) explain();
      },
      onBlocked: explain,
      // For example by a ▶ in a lesson's text: that run is not the presenter's.
      onOpen: beAlone,
    };
  }

  return {
    store,
    chronicle,
    getBaseUrl: () => `${location.origin}${location.pathname}`,
    placeBet: bet,
    submit(change) {
      store.setState(change);
      say();
    },
    vote,
    stopFollowing: beAlone,
    startFollowing() {
      fragment = undefined;
      appliedView = undefined;
      store.setState({ isFollowing: true });
      goOn();
    },
    attach(session) {
      const comparison = comparisonOf(session);
      let player: ReturnType<typeof createPlayer> | undefined;
      let follower: ReturnType<typeof followWall> | undefined;
      const setFollowing = (isFollowing: boolean) => {
        player?.destroy();
        session.setRemoteControl(isFollowing ? createRemoteControl(session) : undefined);
        follower = isFollowing ? followWall(session, comparison, Date.now) : undefined;
        player = createPlayer(follower?.playable ?? comparison.playable);
      };
      setFollowing(store.getState().isFollowing);
      const unsubscribeStore = store.subscribe(({ isFollowing }, previous) => {
        if (isFollowing !== previous.isFollowing) setFollowing(isFollowing);
      });
      const here = { session, show: (next: OwnedScenario) => follower?.hear(next, clock) };
      room = here;
      appliedView = undefined;
      // Opening a run resets the view, also where the wall's has not changed.
      const unsubscribe = session.subscribe((state, before) => state.opened !== before.opened && applyView(session));
      const stops = [unsubscribeStore, writeDigest(session), unsubscribe];
      goOn();
      return () => {
        if (room === here) room = undefined;
        for (const stop of stops) stop();
        player?.destroy();
        session.setRemoteControl(undefined);
      };
    },
  };
}

/** Of an earlier workshop only the name still holds. */
function saidBefore(workshop: string): Said {
  const kept = JSON.parse(sessionStorage.getItem(SAID) ?? '{}');
  return kept.workshop === workshop ? kept.news : { name: kept.news?.name ?? '' };
}

const isEqual = (one: Said, other: Said): boolean =>
  one.name === other.name && one.bet === other.bet && one.sentences === other.sentences && one.tried === other.tried;

/** The wall's run as a session has it: what is not in the scenario that was opened was done by hand. */
function ownedOf(scenario: Scenario, first: Scenario): OwnedScenario {
  const left = first.script.map((entry) => JSON.stringify(entry));
  const own = scenario.script.map((entry) => {
    const at = left.indexOf(JSON.stringify(entry));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return { scenario, own, off: [] };
}
