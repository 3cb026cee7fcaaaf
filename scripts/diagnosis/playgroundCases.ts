import { draw } from '#engine/simulation/kernel/random.ts';
import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { getSettingCommands, listOtherSettings, readOption } from '#engine/simulation/scenarios/fixRows.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import { SLOW_FACTOR } from '#engine/simulation/scenarios/stageActions.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { createScoreReader } from '#page/features/session/score/scoreReading.ts';
import { selectPlayground } from '#runs/playback/selectPlayground.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getWorld, pick, type Random } from './libraryCases.ts';

/* Plays a playground with its controls, until the status line names a harm. Durations are in viewing time. */

const FRAME_MS = 250;
/** People look at the effect of their last action for this long. */
const MAX_WATCH_MS = 20_000;
const READING_MS = 2_000;
/** People repair most of what they have broken before they try the next thing. */
const REPAIR_SHARE = 0.7;

/** A playground at the moment at which its user asks “Why?”. */
export type PlaygroundCase = {
  readonly session: Session;
  readonly playground: Playground;
  readonly status: string;
};

/** An action, and the one that takes it back. */
type Move = { readonly commands: readonly Command[]; repair(view: WorldView): readonly Command[] };

const toList = (command: Command | undefined): readonly Command[] => (command === undefined ? [] : [command]);

/** What clicks on the processes that are down, frozen or slow would do. */
const repairProcesses = (view: WorldView): readonly Command[] =>
  view.addresses().flatMap((target): readonly Command[] => {
    const { status, slowFactor, stop } = view.process(target)!;
    if (status === 'crashed') return stop === undefined ? [{ do: 'restart', target }] : [];
    if (status === 'paused') return [{ do: 'resume', target }];
    return slowFactor === 1 ? [] : [{ do: 'slow', target, factor: 1 }];
  });

/** 45% sliders, 20% buttons, 20% clicks on the picture, and 15% switches. */
function pickMove(playground: Playground, world: World, view: WorldView, random: Random): Move {
  const source = random();
  if (source < 0.45) {
    const slider = pick(playground.sliders, random)!;
    const { min = 0, max = 0, step = 1, value = 0 } = readSlider(slider, world, view) ?? {};
    const wanted = Number((min + Math.round((random() * (max - min)) / step) * step).toFixed(3));
    return { commands: slider.commands(wanted, view), repair: (later) => slider.commands(value, later) };
  }
  if (source < 0.65)
    return { commands: toList(pick(playground.buttons, random)!.command(view)), repair: repairProcesses };
  if (source < 0.85) {
    const spared = [...playground.externalKinds, ...(playground.queues?.kinds ?? [])];
    const targets = view.addresses().filter((address) => !spared.includes(view.process(address)!.kind));
    const target = pick(targets, random)!;
    const tools: readonly Command[] = [
      { do: 'crash', target },
      { do: 'pause', target },
      { do: 'slow', target, factor: SLOW_FACTOR },
    ];
    return { commands: toList(pick(tools, random)), repair: repairProcesses };
  }
  const { row, option } = pick(listOtherSettings(playground.fixes, world, view.parameters), random)!;
  const previous = readOption(row, view.parameters)!;
  return {
    commands: getSettingCommands({ row, option }, view.parameters),
    repair: (later) => getSettingCommands({ row, option: previous }, later.parameters),
  };
}

function play(session: Session, viewingMs: number): void {
  for (let playedMs = 0; playedMs < viewingMs; playedMs += FRAME_MS) session.getState().advance(FRAME_MS);
}

/** The set-ups take turns. A long run has about thirty actions in ten minutes, and a short one has one or two. */
export async function createPlaygroundCase(seed: number, index: number, isLong: boolean): Promise<PlaygroundCase> {
  let counter = 0;
  // Another name for the random stream would give each seed other cases.
  const random = () => draw(seed, `desk ${index}`, counter++);
  const setups = Object.values(PLAYGROUNDS).flatMap((tab) => tab.setups);
  const scenario = catalogue.presets.find(({ preset }) => preset === setups[index % setups.length]!.preset)!;
  const playground = selectPlayground((await getLoaders(scenario.world).play()).playgrounds, scenario);
  const world = getWorld(scenario);
  for (;;) {
    // The clock stands still, so that no seek runs out of time.
    const session = createSession({ world, scenario, isPlayground: true, now: () => 0 });
    const getView = () => session.getState().frame.view;
    const act = (watchMs: number) => {
      const move = pickMove(playground, world, getView(), random);
      session.getState().performAll(move.commands);
      play(session, watchMs);
      return move;
    };
    session.getState().play();
    play(session, 1_000 + 5_000 * random());
    for (let round = 0; round < (isLong ? 17 : 0); round++) {
      const move = act(5_000 + 25_000 * random());
      if (random() < REPAIR_SHARE) session.getState().performAll(move.repair(getView()));
      play(session, 5_000 + 25_000 * random());
    }
    if (random() < 0.4) act(3_000 + 10_000 * random());
    act(READING_MS);
    const status = waitForStatus(session, playground, random);
    if (status !== undefined) return { session, playground, status };
  }
}

/** People don't ask at the first sign, but some seconds later. */
function waitForStatus(session: Session, playground: Playground, random: Random): string | undefined {
  const read = createScoreReader(session, playground);
  for (let watchedMs = 0; watchedMs < MAX_WATCH_MS; watchedMs += 1_000) {
    const { tone, now } = read(undefined, session.getState().viewMicros);
    if (tone === 'alarm' && random() < 0.3) return now;
    play(session, 1_000);
  }
  return undefined;
}
