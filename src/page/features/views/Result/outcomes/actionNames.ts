import type { MarkedAction } from '#engine/scene/result/outcomes/outcomeHistory.ts';
import type { Command, Micros, Parameters, WorldView } from '#engine/simulation/kernel/types.ts';
import { isSwitch, readOption, setsRow } from '#engine/simulation/scenarios/fixRows.ts';
import { formatCommand, formatTarget } from '#engine/simulation/scenarios/formatCommand.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { PlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { getPressCommands } from '#runs/playback/pressCommands.ts';

/** One use of one control. */
export type NamedAction = MarkedAction & { readonly commands: readonly Command[] };

/** A control that may have been used at some instant. */
type Candidate = { readonly label: string; issues(command: Command): boolean };

/** Names commands by the controls that issue them. That replays the run, so a name is kept until its past changes. */
export function createActionNamer() {
  const cache = new Map<Micros, { readonly count: number; readonly actions: readonly NamedAction[] }>();
  let last: PlaygroundRun | undefined;
  return (run: PlaygroundRun, atMicros: Micros, commands: readonly Command[]): readonly NamedAction[] => {
    if (run !== last) {
      const changedMicros = last ? getFirstChangeMicros(last, run) : 0;
      for (const micros of cache.keys()) if (micros >= changedMicros) cache.delete(micros);
      last = run;
    }
    if (cache.get(atMicros)?.count !== commands.length)
      cache.set(atMicros, { count: commands.length, actions: nameActions(run, atMicros, commands) });
    return cache.get(atMicros)!.actions;
  };
}

function getFirstChangeMicros(a: PlaygroundRun, b: PlaygroundRun): Micros {
  if (a.history !== b.history) return 0;
  const findChange = (run: PlaygroundRun, other: PlaygroundRun) =>
    run.scenario.script.find((entry, index) => entry !== other.scenario.script[index]) ?? [];
  return Math.min(...[findChange(a, b), findChange(b, a)].flat().map(getEntryMicros));
}

/** One instant can have several actions, as after *Try it*, and one action several commands. */
function nameActions(run: PlaygroundRun, atMicros: Micros, commands: readonly Command[]): readonly NamedAction[] {
  // A scenario doesn't show the playground's controls.
  const candidates = run.isPlayground ? listCandidates(run, atMicros) : [];
  const byLabel = new Map<string, readonly Command[]>();
  for (const command of commands) {
    const label = candidates.find(({ issues }) => issues(command))?.label ?? nameToolUse(command, commands, run.world);
    byLabel.set(label, [...(byLabel.get(label) ?? []), command]);
  }
  return [...byLabel].map(([label, issued]) => ({ atMicros, label: applyTerms(run.world, label), commands: issued }));
}

const isOneOf = (commands: readonly Command[]) => (command: Command) =>
  commands.some((other) => sortedJson(other) === sortedJson(command));

function listCandidates(run: PlaygroundRun, atMicros: Micros): readonly Candidate[] {
  // A view is valid only until the next `peek`.
  const after = run.history.peek(atMicros).view;
  const { parameters } = after;
  const positions = run.playground.sliders.flatMap((slider) => {
    const value = slider.read(after)?.value;
    return value === undefined ? [] : { slider, value, label: `${slider.label}: ${slider.format(value, after)}` };
  });
  const before = run.history.peek(atMicros - 1).view;
  return [
    ...listButtons(run, before),
    ...listChangedFixes(run, before.parameters, parameters),
    ...positions.map(({ slider, value, label }) => ({ label, issues: isOneOf(slider.commands(value, before)) })),
  ];
}

function listButtons({ playground }: PlaygroundRun, before: WorldView): readonly Candidate[] {
  return playground.buttons.flatMap((button) => {
    const commands = getPressCommands(button, before);
    // The tool issues the same command as *Kill a worker*, and its words say which worker.
    if (commands.some((command) => command.do === 'crash')) return [];
    return { label: button.getCurrentLabel?.(before) ?? button.label, issues: isOneOf(commands) };
  });
}

function listChangedFixes({ playground }: PlaygroundRun, before: Parameters, after: Parameters): readonly Candidate[] {
  return playground.fixes.flatMap((row) => {
    const option = readOption(row, after);
    if (option === undefined || option === readOption(row, before)) return [];
    const label = `${row.label}: ${isSwitch(row) ? option.label.toLowerCase() : option.label}`;
    return { label, issues: (command: Command) => setsRow(command, row) };
  });
}

function nameToolUse(command: Command, together: readonly Command[], world: World): string {
  if (command.do === 'slow')
    return `${command.factor === 1 ? 'Speed up' : 'Slow down'} ${formatTarget(String(command.target), world)}`;
  if (command.do !== 'cut' && command.do !== 'mend') return formatCommand(command, world);
  const links = together.filter((other) => other.do === command.do);
  const shared = [command.from, command.to].find((end) => links.every(({ from, to }) => from === end || to === end));
  if (links.length === 1 || shared === undefined) return formatCommand(command, world);
  return `${command.do === 'cut' ? 'Cut' : 'Restore'} ${links.length} links of ${formatTarget(String(shared), world)}`;
}
