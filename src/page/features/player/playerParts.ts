import { STAGE_VIEWS, type StageView } from '#engine/simulation/scenarios/stageView.ts';

export type PlayerMode = 'playground' | 'scenario' | 'comparison' | 'text' | 'goal' | 'game' | 'build';

/** Everything that decides which parts the player shows. */
export type PlayerSituation = {
  readonly mode: PlayerMode;
  /** An `exercise` plays its runs beside an editor or a table, and has no verdict. */
  readonly phase: 'question' | 'run' | 'verdict' | 'exercise';
  /** A `tablet` is any window between a phone and a laptop. */
  readonly screen: 'laptop' | 'tablet' | 'projector' | 'phone';
  /** A `facilitator` is a projector after *Tools*. A `spectator` follows the presenter, and a `follower` may also act. */
  readonly role: 'user' | 'projector' | 'facilitator' | 'follower' | 'spectator' | 'embed';
  /** Set in a lesson. A step is `undecided` while a fault would spoil its verdict. */
  readonly step?: 'undecided' | 'decided' | undefined;
  /** The run is decided by a learner's rule or by votes, which its actions put to the test. */
  readonly hasRule?: boolean;
  /** The learner chooses among fixes. The status line's *Why?* would name the right one. */
  readonly isChoice?: boolean;
  readonly isPaused?: boolean;
  /** The side panel has something to read: a question, a verdict, *Why?* or a card. */
  readonly hasText?: boolean;
  /** *Why?*, a card or *Details* has the side panel's place. */
  readonly isCovered?: boolean;
};

export type PlayerParts = {
  readonly title: 'tabs' | 'menu' | 'lesson' | 'none';
  /** The site's menu, the views, *Details*, *Share* and ⋯. */
  readonly hasMenus: boolean;
  /** ⋯ lists the scenarios, because a lesson's title doesn't. */
  readonly hasScenarioList: boolean;
  /** The title has a button to the next workshop. */
  readonly hasNextWorkshop: boolean;
  /** On a projector, the bar has the presenter's controls for a playground. */
  readonly hasPlaygroundProjector: boolean;
  /** The run can be changed in its first frame, so the tools and the URL sync don't wait for the stage's first paint. */
  readonly isInteractiveAtOnce: boolean;
  /** With `onDemand`, the row takes no room until it has to lead back to the picture. */
  readonly toolRow: 'shown' | 'onDemand' | 'none';
  /** Without tools, the stage offers no fault menus either. With `ifChosen`, they show only to warn of a chosen fault. */
  readonly tools: 'all' | 'folded' | 'docked' | 'ifChosen' | 'none';
  readonly hasCaption: boolean;
  readonly views: readonly StageView[];
  readonly hasStatus: boolean;
  readonly figure: 'meters' | 'headline' | 'none';
  readonly time: 'full' | 'track' | 'following' | 'none';
  /** A phone's last row, with Play, *Step* and *Undo*. */
  readonly hasDock: boolean;
  /** The dock keeps its room, but shows nothing until the run has started. */
  readonly isDockEmpty: boolean;
  readonly panel: 'controls' | 'guide' | 'page' | 'program' | 'none';
  /** The scenario's actions. The `offered` ones keep its bet. */
  readonly actions: 'all' | 'folded' | 'offered' | 'none';
};

type Changes = Partial<PlayerParts>;

const SCENARIO: PlayerParts = {
  title: 'tabs',
  hasMenus: true,
  hasScenarioList: false,
  hasNextWorkshop: false,
  hasPlaygroundProjector: false,
  isInteractiveAtOnce: false,
  toolRow: 'shown',
  tools: 'all',
  hasCaption: true,
  views: STAGE_VIEWS,
  hasStatus: true,
  figure: 'headline',
  time: 'full',
  hasDock: false,
  isDockEmpty: false,
  panel: 'guide',
  actions: 'all',
};

const NO_FAULTS: Changes = { tools: 'none', actions: 'none' };
const NO_READOUT: Changes = { hasStatus: false, figure: 'none' };
const NO_ROWS: Changes = { ...NO_FAULTS, ...NO_READOUT, toolRow: 'none', hasCaption: false, time: 'none' };

/** How each mode differs from a scenario. */
const MODES: { readonly [mode in PlayerMode]: Changes } = {
  scenario: {},
  playground: {
    figure: 'meters',
    panel: 'controls',
    actions: 'none',
    hasPlaygroundProjector: true,
    isInteractiveAtOnce: true,
  },
  comparison: { views: ['picture', 'result'], figure: 'none' },
  text: { ...NO_ROWS, views: [], panel: 'page' },
  goal: NO_FAULTS,
  game: { ...NO_ROWS, views: ['picture'], panel: 'none' },
  build: { ...NO_FAULTS, title: 'lesson', views: [], panel: 'program' },
};

type Restriction = (parts: PlayerParts, situation: PlayerSituation) => Changes;

const fold = <Shown extends string>(shown: Shown) => (shown === 'all' ? 'folded' : shown);

const byPhase: Restriction = ({ actions }, { phase, isChoice }) => ({
  ...(phase !== 'run' && { actions: fold(actions) }),
  ...(isChoice && { hasStatus: false, actions: 'none' }),
});

const byLesson: Restriction = ({ tools, actions }, { step, mode, role, hasRule }) => {
  if (step === undefined) return {};
  if (mode === 'playground') return { title: 'lesson', hasNextWorkshop: true };
  const lesson: Changes = { title: 'lesson', hasScenarioList: true };
  const isUnlocked = role === 'facilitator' || role === 'follower';
  if (step === 'decided' || isUnlocked) return { ...lesson, tools: fold(tools) };
  const offered = actions === 'all' ? 'offered' : 'none';
  return { ...lesson, tools: 'none', actions: hasRule ? actions : offered };
};

const byRole: Restriction = ({ title, tools, time, actions }, { role, mode, phase, isPaused, hasRule }) => {
  const following: Changes = { title: title === 'lesson' ? title : 'menu', time: 'following' };
  const isWatching = phase === 'run' || phase === 'exercise' || !isPaused;
  switch (role) {
    case 'user':
    case 'facilitator':
      return {};
    case 'follower':
      return { ...following, tools: fold(tools) };
    case 'spectator':
      return { ...following, ...NO_FAULTS };
    case 'projector':
      return {
        hasMenus: false,
        hasStatus: false,
        tools: 'none',
        actions: hasRule ? actions : 'none',
        ...(!isWatching && time === 'full' && { time: 'none', hasCaption: false }),
      };
    case 'embed':
      return {
        ...NO_READOUT,
        title: 'none',
        hasMenus: false,
        panel: 'none',
        tools: mode === 'playground' ? tools : fold(tools),
      };
  }
};

const byWidth: Restriction = ({ title, tools }, { screen }) =>
  screen === 'laptop' ? {} : { title: title === 'tabs' ? 'menu' : title, tools: fold(tools) };

/** A phone's question or verdict has its own buttons in the dock's place. A goal keeps its room, so that its controls never move. */
const byDock: Restriction = ({ time, tools }, { screen, role, mode, phase, hasText, isCovered = false }) => {
  if (screen !== 'phone' || role === 'embed') return {};
  const hasDock = time === 'full' && (isCovered || !hasText || mode === 'goal');
  if (tools === 'none') return { hasDock, isDockEmpty: mode === 'goal' && phase === 'question' && !isCovered };
  if (hasDock) return { hasDock, tools: 'docked' };
  return hasText ? { tools: 'ifChosen' } : {};
};

/** Below its picture, a phone has room either for text, or for the readout, the timeline and the controls. */
const byPhoneHeight: Restriction = ({ time, actions }, { screen, role, mode, hasText, isPaused }) => {
  if (screen !== 'phone' || role === 'embed') return {};
  const withoutTimeline = time === 'full' ? 'none' : time;
  if (hasText) {
    const text: Changes = { ...NO_READOUT, time: withoutTimeline, actions: 'none' };
    // A goal's controls and a comparison's tabs each need the tool row's height.
    if (mode === 'goal' || mode === 'comparison') return { ...text, toolRow: 'onDemand', hasCaption: false };
    return text;
  }
  if (mode === 'goal') return { hasStatus: false, time: withoutTimeline };
  if (mode === 'playground' && !isPaused) return { time: withoutTimeline };
  return { time: time === 'full' ? 'track' : time, actions: actions === 'folded' ? 'all' : actions };
};

/** What the player shows. A mode may hide or fold a part, but never moves or renames it. */
export function getPlayerParts(situation: PlayerSituation): PlayerParts {
  let parts: PlayerParts = { ...SCENARIO, ...MODES[situation.mode] };
  // A program's step has the same parts for everyone.
  if (situation.mode === 'build') return parts;
  for (const restrict of [byPhase, byLesson, byRole, byWidth, byDock, byPhoneHeight])
    parts = { ...parts, ...restrict(parts, situation) };
  return parts;
}
