import { appliesTo, type NetworkFault, type SlowLink } from '../narration/activeFaults.ts';
import { getEntryMs } from '../narration/runEvents.ts';
import type { RunHistory } from '../narration/runHistory.ts';
import { getRecoveryMicros } from '../narration/timelineQueries.ts';
import { formatProcesses, timeLink } from '../narration/wording.ts';
import { getCutOffAddresses, getCutOffSides } from '../simulation/kernel/partitionSides.ts';
import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import { isKind } from '../simulation/kernel/trace.ts';
import type { Address, CommandOf, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import { getCommands } from '../simulation/scenarios/commands.ts';
import { sortedJson } from '../simulation/scenarios/json.ts';
import { getFaultEnd, isRecoveryOf } from '../simulation/scenarios/recoveries.ts';
import type { ScenarioEntry } from '../simulation/scenarios/types.ts';

/** A command that can cause trouble. The command's description says how that ends; without an `end`, it lasts for ever. */
export type FaultCommand = {
  /** A noun phrase, given the target's name: "the crash of server 1". `isOneWay` is about a link. */
  describe(target: string, isOneWay: boolean): string;
  /** Scripts mostly use it to set the scene, so it is a trigger only if no other fault is. */
  readonly isSetup?: true;
  readonly isInstant?: true;
  /** Offers the recovery of a world's own fault as an operator's action. It must need no target. */
  readonly repair?: { readonly verb: string; readonly object: string };
};

export type FaultCommandName<W extends WorldTypes> = CommandOf<W>['do'];

/** A fault command that took effect. */
export type Fault<W extends WorldTypes = WorldTypes, Kind extends FaultCommandName<W> = FaultCommandName<W>> = {
  /** Its entry in the scenario's script. */
  readonly command: ScenarioEntry<W> & { readonly do: Kind };
  /** The process that it hit, the ends of a link (its source first), or the processes that a partition cut off. */
  readonly addresses: readonly Address[];
  /** The network rules that it created. */
  readonly rules: readonly (NetworkFault | SlowLink)[];
  readonly fromMs: number;
  /** The end of the run, unless `hasEnded`. */
  readonly toMs: number;
  readonly durationMs: number;
  readonly hasEnded: boolean;
  readonly isSetup: boolean;
  /** A noun phrase with a time link: "the crash of server 1 at {700000}". */
  readonly text: string;
};

/** The faults after which the others hear nothing from a process. */
export const SILENCING_FAULTS = ['crash', 'pause', 'cut', 'partition'] as const;

/** Whether a network fault applies to the messages in one direction. */
export const isOnLink = ({ rules }: Pick<Fault, 'rules'>, from: Address, to: Address): boolean =>
  rules.some((rule) => appliesTo(rule, from, to));

/** Whether a fault keeps one process from hearing another. */
export function blocks(fault: Fault, from: Address, to: Address): boolean {
  const { command, addresses } = fault;
  if (command.do === 'crash' || command.do === 'pause') return addresses.includes(from) || addresses.includes(to);
  return command.do !== 'slowLink' && isOnLink(fault, from, to);
}

/** Whether a fault keeps two processes from talking to each other. */
export const separates = (fault: Fault, a: Address, b: Address): boolean => blocks(fault, a, b) || blocks(fault, b, a);

const KERNEL_FAULTS: { readonly [verb: string]: FaultCommand } = {
  crash: { describe: (target) => `the crash of ${target}` },
  terminate: { describe: (target) => `the planned stop of ${target}` },
  deploy: { describe: () => 'the deploy' },
  pause: { describe: (target) => `the freeze of ${target}` },
  wipeDisk: { describe: (target) => `the wiped disk of ${target}` },
  skew: { describe: (target) => `the wrong clock of ${target}` },
  slow: { describe: (target) => `the slowdown of ${target}` },
  partition: { describe: (target) => `the network partition that cut off ${target}` },
  cut: { describe: (target, isOneWay) => `the ${isOneWay ? 'one-way ' : ''}link failure ${target}` },
  slowLink: { describe: (target) => `the slow link ${target}` },
  drop: { describe: () => 'the dropped message', isInstant: true },
  delay: { describe: () => 'the delayed message', isInstant: true },
};

/** The faults of a run's script that took effect, in time order. `worldFaults` has the world's own verbs. */
export function findScriptedFaults(
  run: RunHistory,
  worldFaults: { readonly [verb: string]: FaultCommand },
): readonly Fault[] {
  const { script, untilMs } = run.recorded.scenario;
  const descriptions = getCommands(run.recorded.world);
  return script.flatMap((command) => {
    const kind = worldFaults[command.do] ?? KERNEL_FAULTS[command.do];
    const isRecovery = isRecoveryOf(command.do, command, descriptions);
    const effect = kind === undefined || isRecovery ? undefined : findFirstEffect(command, run);
    if (kind === undefined || effect === undefined) return [];
    const fromMs = getEntryMs(effect);
    const rules = (['partitioned', 'linkCut', 'linkSlowed'] as const).flatMap((ruleKind) =>
      run.all(ruleKind, ({ causeId }) => causeId === effect.causeId),
    );
    const faultKind = getFaultEnd(command.do, descriptions)?.faultKind;
    const endMicros = getRecoveryMicros(run.timeline, rules.length > 0 ? rules : [effect], faultKind);
    const endMs = kind.isInstant ? fromMs : microsToMs(endMicros);
    const toMs = Math.min(endMs, untilMs);
    const addresses = getAddresses(effect, run);
    return {
      command,
      addresses,
      rules,
      fromMs,
      toMs,
      durationMs: toMs - fromMs,
      hasEnded: endMs <= untilMs,
      isSetup: kind.isSetup === true,
      text: `${kind.describe(formatTarget(effect, addresses, run), effect.data.bothWays === false)} ${timeLink(effect)}`,
    };
  });
}

/** Undefined if the command missed, or if its time has not come. */
export function findFirstEffect({ atMs, ...command }: ScenarioEntry, run: RunHistory): TraceEntry | undefined {
  const given = run.first(
    'commandGiven',
    ({ atMicros, data }) => atMicros === msToMicros(atMs) && sortedJson(data.command) === sortedJson(command),
  );
  const effects = given === undefined ? [] : run.getDirectEffects(given);
  return effects.some(({ kind }) => kind === 'commandMissed') ? undefined : effects[0];
}

function getAddresses(effect: TraceEntry, run: RunHistory): readonly Address[] {
  if (isKind(effect, 'partitioned')) return getCutOffAddresses(effect.data.sides);
  if (isKind(effect, 'linkCut') || isKind(effect, 'linkSlowed')) {
    // One command changes several links if it names a group.
    const links = run.all(effect.kind, ({ causeId }) => causeId === effect.causeId);
    return [effect.data.from, ...links.map(({ data }) => data.to)];
  }
  // A world's command may be delivered to another process than its target.
  const command = isKind(effect, 'commanded') ? effect.data.command : undefined;
  const target = command?.server ?? command?.to ?? command?.target;
  return [typeof target === 'string' && run.recorded.end.process(target) !== undefined ? target : effect.address];
}

function formatTarget(effect: TraceEntry, addresses: readonly Address[], run: RunHistory): string {
  const sides = isKind(effect, 'partitioned') ? getCutOffSides(effect.data.sides) : [];
  if (sides.length > 1) return `${formatProcesses(addresses, run.name)} in ${sides.length} separate groups`;
  if (!isKind(effect, 'linkCut') && !isKind(effect, 'linkSlowed'))
    return formatProcesses(addresses, run.name) || 'nobody';
  const from = run.name(effect.data.from);
  const to = formatProcesses(addresses.slice(1), run.name);
  return effect.data.bothWays ? `between ${from} and ${to}` : `from ${from} to ${to}`;
}
