import { complete, toLines } from '../../scripts/diagnosis/forkAnswers.ts';
import { describeHelp } from '../../src/forks/help/describeHelp.ts';
import { findWhatHelps } from '../../src/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../../src/forks/playgroundRun.ts';
import { describeTwin } from '../../src/forks/twin/describeTwin.ts';
import { Twin } from '../../src/forks/twin/twin.ts';
import { readLink } from '../../src/simulation/scenarios/link.ts';
import { catalogue } from '../../src/worlds/registry/library.ts';
import { PlaygroundDriver } from '../support/playground/driver.ts';

export function openLink(hash: string): PlaygroundDriver {
  const link = readLink(hash, catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  return new PlaygroundDriver(link.value.scenario, Math.round(Number(/&t=([\d.]+)/.exec(hash)![1]) * 1_000));
}

export const getRun = ({ session, playground }: PlaygroundDriver) => toPlaygroundRun(session, playground);

const twins = new WeakMap<PlaygroundDriver, Twin | undefined>();

/** Keeps the twin between calls, as the page does. */
export function readTwin(player: PlaygroundDriver) {
  const { viewMicros } = player.state;
  const twin = Twin.of(getRun(player), viewMicros, twins.get(player));
  twins.set(player, twin);
  if (twin !== undefined) complete(twin.catchUp(viewMicros));
  return twin?.read(viewMicros);
}

export function readTwinSentence(player: PlaygroundDriver): string | undefined {
  const result = readTwin(player);
  const text = result && describeTwin(result, player.state.world);
  return text && `${text.headline} ${text.detail}`.trim();
}

const getPreset = ({ state }: PlaygroundDriver) =>
  catalogue.presets.find(({ preset }) => preset === state.scenario.preset)!;

/** Asks at the status line. */
export function askWhatHelps(
  player: PlaygroundDriver,
  alarm = player.read().status!.alarm,
  usual = getPreset(player).parameters,
) {
  const { viewMicros, world } = player.state;
  const sections = complete(findWhatHelps(getRun(player), { alarm, nowMicros: viewMicros, usual }));
  const texts = describeHelp(sections, world);
  return {
    sections,
    offers: sections.flatMap(({ offers }) => offers),
    titles: texts.flatMap(({ offers }) => offers.map(({ title }) => title)),
    lines: toLines(texts),
  };
}

/** Lowers the event limit of the forks whose script matches. */
export function limitForks(player: PlaygroundDriver, maxEvents: number, script = /./): PlaygroundDriver {
  const history = player.session.history();
  const fork = history.fork.bind(history);
  history.fork = (micros, options) =>
    fork(micros, script.test(JSON.stringify(options.script)) ? { ...options, maxEvents } : options);
  return player;
}
