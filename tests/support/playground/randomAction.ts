import * as fc from 'fast-check';
import { draw } from '#engine/simulation/kernel/random.ts';
import { listOtherSettings } from '#engine/simulation/scenarios/fixRows.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import type { PlaygroundDriver } from './driver.ts';

/** Returns a number from 0 up to 1. */
type Random = () => number;

export function createRandom(subject: string): Random {
  let count = 0;
  return () => draw(fc.readConfigureGlobal().seed!, subject, count++);
}

const pick = <T>(items: readonly T[], random: Random): T | undefined => items[Math.floor(random() * items.length)];

type Action = (player: PlaygroundDriver, random: Random) => void;

const listTargets = ({ view, playground }: PlaygroundDriver) =>
  view
    .addresses()
    .map((address) => view.process(address)!)
    .filter(({ kind }) => !playground.externalKinds.includes(kind));

const pressButton: Action = (player, random) => player.press(pick(player.playground.buttons, random)!.id);

const moveSlider: Action = (player, random) => {
  const { id } = pick(player.playground.sliders, random)!;
  const range = player.readSlider(id);
  if (range === undefined) return;
  // Low values are likelier, or the system would hardly ever recover.
  const steps = Math.round((random() ** 2 * (range.max - range.min)) / range.step);
  player.slide(id, Math.min(range.max, Number((range.min + steps * range.step).toFixed(3))));
};

const changeFix: Action = (player, random) => {
  const setting = pick(listOtherSettings(player.playground.fixes, player.state.world, player.view.parameters), random);
  if (setting !== undefined) player.choose(setting.row.id, setting.option.id);
};

const useTool: Action = (player, random) => {
  const running = listTargets(player).filter(({ status }) => status === 'up');
  const process = pick(running, random);
  if (process === undefined) return;
  const slow = { do: 'slow', factor: process.slowFactor === 1 ? 4 : 1 };
  player.perform({ ...pick([{ do: 'crash' }, { do: 'pause' }, slow], random)!, target: process.address });
};

const reviveProcess: Action = (player, random) => {
  const stopped = listTargets(player).filter(({ status }) => status !== 'up');
  const process = pick(stopped, random);
  if (process) player.perform({ do: process.status === 'paused' ? 'resume' : 'restart', target: process.address });
};

const cutLink: Action = (player, random) => {
  const from = pick(player.view.addresses(), random)!;
  const others = player.view.addresses().filter((address) => address !== from);
  player.perform({ do: 'cut', from, to: pick(others, random)! });
};

const restoreLinks: Action = (player) =>
  player.perform(
    ...player.view
      .rules()
      .map((rule) => (rule.kind === 'cut' ? { do: 'mend', from: rule.from, to: rule.to } : undefined)),
  );

const undo: Action = (player) => player.state.undo();

const rewind: Action = ({ state }, random) =>
  state.seek(Math.max(0, state.viewMicros - viewingToMicros(state.scenario, 4_000 * random())));

const WEIGHTS: readonly (readonly [Action, number])[] = [
  [pressButton, 1],
  [moveSlider, 5],
  [changeFix, 3],
  [useTool, 2],
  [reviveProcess, 5],
  [cutLink, 1],
  [restoreLinks, 1],
  [undo, 1],
  [rewind, 1],
];
const ACTIONS = WEIGHTS.flatMap(([action, weight]) => Array.from({ length: weight }, () => action));

/** Does one thing that the playground, the picture or the transport offers. */
export const actAtRandom: Action = (player, random) => pick(ACTIONS, random)!(player, random);
