import { clamp } from '#common/utils/math.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Command, Micros, ProcessView, Rule } from '#engine/simulation/kernel/types.ts';
import { withoutStory } from '#engine/simulation/scenarios/authorsText.ts';
import { MAX_BLOB_BYTES } from '#engine/simulation/scenarios/blob.ts';
import { DAY_MS, HOUR_MS, hasEffect } from '#engine/simulation/scenarios/commands.ts';
import { MAX_CAPTIONED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { createRecovery } from '#engine/simulation/scenarios/recoveries.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from './editableScenario.ts';
import { getResolvedCommands, isIssuedByEntry } from './folds.ts';
import { getExtendedUntilMs, viewingToMicros } from './playground.ts';
import type { SessionCore } from './sessionCore.ts';
import type { SessionState } from './types.ts';

/* A playground starts again from time to time, which bounds its memory and keeps it within the limits. */

export const PLAYGROUND_RESTARTED = 'The playground has started again with the same settings.';

export const RESTART_AFTER_VIEWING_MS = 30 * 60_000;
/** A busy run restarts earlier: at this share of the limits for captions, links and simulated time. */
export const RESTART_AT_SHARE = 0.9;

type RunState = Pick<SessionState, 'world' | 'scenario' | 'frame' | 'viewMicros'>;

/** Restarts or pauses the run if it has crossed a threshold, and returns whether it did. Undo returns to the old run. */
export function restartIfDue(core: SessionCore): boolean {
  const { recording, playhead, undoStack, state } = core;
  const crossed = countCrossedThresholds(state);
  // A run that Undo or a link opens beyond a threshold goes on until the next one.
  core.initiallyCrossedThresholds ??= crossed;
  if (crossed <= core.initiallyCrossedThresholds) return false;
  if (state.neverRestarts) {
    core.initiallyCrossedThresholds = crossed;
    core.store.setState({ playing: false });
    return true;
  }
  const { opened, current } = recording;
  const { undone } = undoStack.withStep({ state: current, atMicros: playhead.micros, opened });
  const previousRestart = undone.slice(0, -1).findLastIndex((step) => step.opened !== undefined);
  undoStack.steps = { undone: undone.slice(previousRestart + 1), redone: [] };
  core.load(opened, recording.createInitialState(createRestartedScenario(state, recording.preset), true));
  const selection = state.selection?.kind === 'address' ? state.selection : undefined;
  core.seek({ toMicros: recording.openingMicros }, { notice: PLAYGROUND_RESTARTED, previousRun: undefined, selection });
  return true;
}

/** Each multiple of a threshold counts: of 30 minutes, of the events, and so on. */
function countCrossedThresholds({ scenario, frame, viewMicros }: RunState): number {
  const viewedMicros = Math.max(0, viewMicros - msToMicros(scenario.opensAtMs ?? 0));
  return [
    viewedMicros / viewingToMicros(scenario, RESTART_AFTER_VIEWING_MS),
    viewMicros / (RESTART_AT_SHARE * msToMicros(DAY_MS)),
    frame.eventCount / (RESTART_AT_SHARE * MAX_CAPTIONED_EVENTS),
    // A reload and the phones in a live room get the run from its link. That is full before a script has too many entries.
    getScriptBytes(scenario) / (RESTART_AT_SHARE * MAX_BLOB_BYTES),
  ].reduce((count, share) => count + Math.floor(share), 0);
}

/** Cached, because every frame asks for it. */
const scriptBytes = new WeakMap<Scenario['script'], number>();

function getScriptBytes({ script }: Scenario): number {
  if (!scriptBytes.has(script)) scriptBytes.set(script, JSON.stringify(script).length);
  return scriptBytes.get(script)!;
}

/** The run that follows a restart: the current settings as parameters, and the faults that are still in force. */
function createRestartedScenario(state: RunState, preset: Scenario | undefined): Scenario {
  const { scenario, frame } = state;
  const { view } = frame;
  const { poisonItems } = scenario.parameters;
  const faults = [
    ...view.addresses().flatMap((address) => getProcessFaults(view.process(address)!, state)),
    ...view.rules().flatMap(toNetworkFault),
    ...getWorldFaults(state),
  ];
  const { expects: _expects, stops: _stops, ...run } = withoutStory(scenario, preset);
  return {
    ...run,
    // Jobs are numbered from 1 again, so the numbers of poisoned ones would hit other jobs.
    parameters: { ...view.parameters, ...(poisonItems !== undefined && { poisonItems }) },
    script: faults.map((fault) => ({ atMs: 0, ...fault })),
    untilMs: getExtendedUntilMs({ ...scenario, untilMs: 0 }, msToMicros(scenario.opensAtMs ?? 0)),
  };
}

function getProcessFaults(process: ProcessView, state: RunState): readonly Command[] {
  const { address: target, status, slowFactor, clock } = process;
  if (status === 'crashed') return [{ do: 'crash', target, ...(process.refusesConnections && { processOnly: true }) }];
  const faults: Command[] = [];
  if (slowFactor !== 1) faults.push({ do: 'slow', target, factor: slowFactor, ...getSlowdownRemainder(target, state) });
  if (clock.ratePpm !== TRUE_RATE_PPM) faults.push({ do: 'skew', target, ratePpm: clock.ratePpm });
  else if (clock.readingMicros !== clock.anchorMicros) {
    const offsetMs = clamp(microsToMs(clock.readingMicros - clock.anchorMicros), -HOUR_MS, HOUR_MS);
    faults.push({ do: 'skew', target, offsetMs });
  }
  if (status === 'paused') faults.push({ do: 'pause', target, ...toRemainder(process.pausedUntilMicros, state) });
  return faults;
}

/** What is left of a slowdown that ends by itself. */
function getSlowdownRemainder(address: Address, state: RunState): { readonly forMs?: number } {
  const entry = getExecutedEntries(state).findLast((other) => other.do === 'slow' && other.target === address);
  return toRemainder(typeof entry?.forMs === 'number' ? msToMicros(entry.atMs + entry.forMs) : undefined, state);
}

const toRemainder = (endMicros: Micros | undefined, { viewMicros }: RunState) =>
  endMicros === undefined ? {} : { forMs: Math.max(1, Math.ceil(microsToMs(endMicros - viewMicros))) };

/** The script up to the playhead, with addresses in place of roles. */
function getExecutedEntries({ scenario, frame, viewMicros }: RunState): Scenario['script'] {
  const resolved = getResolvedCommands(frame);
  return scenario.script
    .filter((entry) => getEntryMicros(entry) <= viewMicros)
    .map((entry) => {
      const target = resolved.find((command) => isIssuedByEntry(entry, command))?.address;
      return target === undefined ? entry : { ...entry, target };
    });
}

function toNetworkFault(rule: Rule): readonly Command[] {
  if (rule.kind === 'awaitedMessage') return [];
  if (rule.kind === 'partition') return [{ do: 'partition', sides: rule.sides }];
  const link = { from: rule.from, to: rule.to, ...(!rule.bothWays && { bothWays: false }) };
  return [rule.kind === 'cut' ? { do: 'cut', ...link } : { do: 'slowLink', ...link, byMs: microsToMs(rule.byMicros) }];
}

/** A fault of the world's own, such as an outage, is in force while the command that ends it would have an effect. */
function getWorldFaults(state: RunState): readonly Command[] {
  const { world, frame } = state;
  const faults = new Map<string, Command>();
  for (const { atMs: _, ...fault } of getExecutedEntries(state)) {
    const verb = world.commands.find((command) => command.do === fault.do)?.end?.recovery?.do;
    // The kernel's recoveries restart a process, and `getProcessFaults` covers those that are down.
    if (fault.forMs !== undefined || !world.commands.some((command) => command.do === verb)) continue;
    const recovery = createRecovery(fault as Command, world.commands)!;
    if (hasEffect(world, frame.view, recovery)) faults.set(JSON.stringify(recovery), fault as Command);
  }
  return [...faults.values()];
}
