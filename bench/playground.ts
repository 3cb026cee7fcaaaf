import { cpus } from 'node:os';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { shallow } from 'zustand/shallow';
import { getCaptionWindows } from '#engine/narration/captionWindow.ts';
import { layoutTimelineBands } from '#engine/scene/charts/timelineBands.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { createLinkWriter } from '#engine/simulation/scenarios/linkPacking.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { getBands } from '#page/features/session/bands.ts';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import { findRaisedAlarm } from '#page/features/session/score/alarmReading.ts';
import { createScoreReader } from '#page/features/session/score/scoreReading.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { saveUndoHistory } from '#page/state/undoStorage.ts';
import { WindowNarrator } from '#runs/analysis/windowNarrator.ts';
import { getScoreMicros } from '#runs/playback/scoreboard.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import { createSession } from '#runs/playback/session.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { getHeapBytes } from './kernel.ts';
import { measureStepsAndCards } from './playgroundDebugger.ts';
import { createCounterfactualUpdater, measureOffersMs } from './playgroundForks.ts';
import { chooseOther, createRoutine, type Gesture, listSliderFaults } from './playgroundUser.ts';

/* What an action, a frame and the memory cost as a playground grows older. docs/performance.md has the method. */

const MEASURED_MINUTES = [1, 10, 30];
/** The memory is read again just before the second, third and fourth restart. */
const LATER_MINUTES = [60, 90, 120];
/** *What would help* and the counterfactual are measured after this many minutes of play. */
const FORK_MINUTES = [0, 10];
const DEBUGGER_MINUTES = [1, 30];
const FAULT_SECONDS = 10;
const COUNTERFACTUAL_FRAMES = 1_200;
const WARM_UP_MINUTES = 3;
const FRAMES_PER_MINUTE = 3_600;
/** The other minutes are played in fewer, longer frames. */
const FRAMES_PER_SKIPPED_MINUTE = 60;
/** The page throttles the guarantees and the timeline to ten updates a second. */
const FRAMES_PER_PANEL_UPDATE = 6;
const VIEWPORT = { size: { width: 1_000, height: 480 }, unit: 1, insets: { top: 0, bottom: 48 } };

/** Mean CPU milliseconds. */
type Costs = { action: number; saving: number; captions: number; frame: number };

function readCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

function measureCpuMs(work: () => void): number {
  const startMs = readCpuMs();
  work();
  return readCpuMs() - startMs;
}

/** A running playground, with what the page and its worker compute for it. */
async function openPlayground(worldId: string) {
  const { catalogue, stage, playgrounds } = await getLoaders(worldId).play();
  const cards = await loadWorldCards(worldId);
  const base = catalogue.presets.find(isPlaygroundPreset)!;
  const playground = selectPlayground(playgrounds, base);
  const session = createSession({ world: catalogue.worlds[0]!, scenario: base, getPreset: () => base });
  const { world, play, advance, performAll } = session.getState();
  const finishSeek = () => {
    while (session.getState().pendingSeekMicros !== undefined) advance(0);
  };
  finishSeek();
  play();
  const routine = createRoutine(playground, world, session.getState().frame.view);
  const scene = createSceneController(session, stage, VIEWPORT);
  scene.setShapesOnCanvasGetter(() => true);
  const readScore = createScoreReader(session, playground);
  let narrator = new WindowNarrator(base, world);

  let shownInputs: readonly unknown[] = [];
  /** The picture follows every frame that differs, and the scoreboard every edit, sample and state, as on the page. */
  function updateStage(): void {
    scene.renew();
    const state = session.getState();
    const inputs = [state.scenario, getScoreMicros(state), findRaisedAlarm(playground.alarms, state)?.alarm];
    if (!shallow(inputs, shownInputs)) readScore();
    shownInputs = inputs;
  }

  function updatePanels() {
    const { frame, frontier, frontierMicros, untilMicros } = session.getState();
    return [frame.invariants, layoutTimelineBands(getBands(world, frontier), frontierMicros, untilMicros)];
  }

  function save(): void {
    // One link to check that it opens, one for the URL, and one with the time for the draft.
    const writeLink = createLinkWriter(session.getState().scenario, catalogue)!;
    readLink(writeLink({}), catalogue);
    for (const view of [{}, { viewMs: 0 }]) writeLink(view);
    saveUndoHistory(session);
  }

  function narrate(): void {
    const { speed, viewMicros } = session.getState();
    const scenario = structuredClone(session.getState().scenario);
    if (!narrator.canNarrate(scenario)) narrator = new WindowNarrator(scenario, world);
    const [window] = getCaptionWindows(scenario, speed, viewMicros);
    while (narrator.narrate(scenario, window!) === undefined);
  }

  function playFrames(count: number, frameMs: number, updateCounterfactual?: () => void): void {
    for (let frame = 0; frame < count; frame++) {
      advance(frameMs, Number.POSITIVE_INFINITY);
      finishSeek();
      updateStage();
      updateCounterfactual?.();
      if (frame % FRAMES_PER_PANEL_UPDATE === 0) updatePanels();
    }
  }

  function playMinute(isMeasured: boolean): Costs {
    const framesPerGesture = Math.round((isMeasured ? FRAMES_PER_MINUTE : FRAMES_PER_SKIPPED_MINUTE) / routine.length);
    const frameCount = framesPerGesture * routine.length;
    // A millisecond less than a minute, so that rounding can't bring the restart forward.
    const frameMs = 59_999 / frameCount;
    const costs: Costs = { action: 0, saving: 0, captions: 0, frame: 0 };
    for (const gesture of routine) {
      const act = () => {
        performAll(gesture(session.getState().frame.view));
        finishSeek();
        updateStage();
        updatePanels();
      };
      costs.action += measureCpuMs(act) / routine.length;
      if (isMeasured) costs.saving += measureCpuMs(save) / routine.length;
      if (isMeasured || gesture === routine.at(-1)) costs.captions += measureCpuMs(narrate) / routine.length;
      costs.frame += measureCpuMs(() => playFrames(framesPerGesture, frameMs)) / frameCount;
    }
    return costs;
  }

  function perform(gesture: Gesture): void {
    performAll(gesture(session.getState().frame.view));
    finishSeek();
  }

  /** Asks *Why?* during each slider's fault, and then switches on the first fix during the first fault. */
  async function measureForks() {
    const faults = listSliderFaults(playground, session.getState().frame.view);
    const waitsMs: number[] = [];
    for (const [begin, end] of faults) {
      perform(begin);
      playFrames(FAULT_SECONDS, 1_000);
      const waitMs = await measureOffersMs(session, playground);
      if (waitMs !== undefined) waitsMs.push(waitMs);
      perform(end);
      playFrames(FAULT_SECONDS, 1_000);
    }
    perform(faults[0]![0]);
    perform(chooseOther(playground.fixes[0]!));
    const play = () =>
      playFrames(COUNTERFACTUAL_FRAMES, 60_000 / FRAMES_PER_MINUTE, createCounterfactualUpdater(session, playground));
    return { waitsMs, frameMs: measureCpuMs(play) / COUNTERFACTUAL_FRAMES };
  }

  /** The slowest of some steps in each direction, and of some cards. */
  function measureDebugger() {
    return measureStepsAndCards(session, cards, (look) =>
      measureCpuMs(() => {
        look();
        finishSeek();
        updateStage();
        updatePanels();
      }),
    );
  }

  return { id: base.preset!, session, playMinute, measureDebugger, measureForks };
}

async function warmUp(worldId: string): Promise<void> {
  const playground = await openPlayground(worldId);
  for (let minute = 0; minute < WARM_UP_MINUTES; minute++) playground.playMinute(true);
}

async function benchWorld(worldId: string, lastMinute: number): Promise<void> {
  await warmUp(worldId);
  // The stack and V8's background compilation can hold on to earlier runs for a moment.
  await setTimeout(1_000);
  const baseBytes = getHeapBytes();
  const { id, session, playMinute } = await openPlayground(worldId);
  const costs: Costs[] = [];
  const megabytes: number[] = [];
  let entryCount = 0;
  for (let minute = 1; minute <= lastMinute; minute++) {
    const isMeasured = MEASURED_MINUTES.includes(minute);
    const cost = playMinute(isMeasured);
    if (isMeasured) costs.push(cost);
    if (isMeasured) entryCount = session.getState().scenario.script.length;
    if (isMeasured || LATER_MINUTES.includes(minute)) megabytes.push((getHeapBytes() - baseBytes) / 1e6);
  }
  const list = (key: keyof Costs, digits: number) => costs.map((cost) => cost[key].toFixed(digits)).join(', ');
  const memory = megabytes.map((value) => value.toFixed(0)).join(', ');
  const cells = [id, entryCount, list('action', 1), list('saving', 1), list('captions', 0), list('frame', 2), memory];
  console.log(`| ${cells.join(' | ')} |`);
}

async function benchForks(worldId: string, minutes: number): Promise<void> {
  const { id, playMinute, measureForks } = await openPlayground(worldId);
  for (let minute = 0; minute < minutes; minute++) playMinute(false);
  const { waitsMs, frameMs } = await measureForks();
  console.log(`| ${id} | ${minutes} | ${waitsMs.map(Math.round).join(', ')} | ${frameMs.toFixed(2)} |`);
}

async function benchDebugger(worldId: string, minutes: number): Promise<void> {
  const { id, playMinute, measureDebugger } = await openPlayground(worldId);
  for (let minute = 0; minute < minutes; minute++) playMinute(false);
  console.log(`| ${[id, minutes, ...measureDebugger().map(Math.round)].join(' | ')} |`);
}

async function benchDebuggers(worldIds: readonly string[]): Promise<void> {
  console.log('\n| Playground | Minutes played | Slowest step, CPU ms | Step back | Message card | Job card |');
  for (const worldId of worldIds) for (const played of DEBUGGER_MINUTES) await benchDebugger(worldId, played);
}

/**
 * Arguments: the ids of some worlds (all by default), `--no-restarts` to stop after 30 minutes, `--forks` for only
 * *What would help* and the counterfactual, and `--steps` for only steps and cards.
 */
export async function main(argv: readonly string[]): Promise<void> {
  // Node has no storage. Serialising is measured, and the browser's write is not.
  Object.assign(globalThis, { sessionStorage: { setItem() {} } });
  const chosen = WORLD_IDS.filter((id) => argv.includes(id));
  const worldIds = chosen.length > 0 ? chosen : WORLD_IDS;
  const minutes = [...MEASURED_MINUTES, ...(argv.includes('--no-restarts') ? [] : LATER_MINUTES)];
  console.log(`${cpus()[0]?.model ?? 'unknown processor'} · ${cpus().length} cores · Node ${process.version}`);
  if (argv.includes('--steps')) return benchDebuggers(worldIds);
  // This comes before any warm-up, as a visitor's first question does.
  console.log(
    '| Playground | Minutes played | Wait for the offers, ms for each fault | Frame with a comparison run, CPU ms |',
  );
  for (const worldId of worldIds) for (const played of FORK_MINUTES) await benchForks(worldId, played);
  if (argv.includes('--forks')) return;
  console.log(`\nCPU ms in minutes ${MEASURED_MINUTES.join(', ')}; MB after minutes ${minutes.join(', ')}\n`);
  console.log('| Playground | Script entries | Action | Saving | Captions | Frame | Memory |');
  for (const worldId of worldIds) await benchWorld(worldId, minutes.at(-1)!);
  await benchDebuggers(worldIds);
}
