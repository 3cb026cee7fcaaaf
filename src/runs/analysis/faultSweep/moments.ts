import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '../run.ts';

/** An event at a process. Events with the same `situation` are treated as equivalent. */
export type ProcessMoment = {
  readonly address: Address;
  readonly atMicros: Micros;
  /** The kind of entry in the trace. */
  readonly kind: string;
  readonly situation: string;
  /** Neither crashed nor paused. */
  readonly isUp: boolean;
};

/** The kinds of entry that record a fault. */
const FAULT_KINDS: readonly string[] = ['crashed', 'paused', 'linkCut', 'messageAwaited', 'partitioned'];

/** Runs a scenario, and collects its process events, its sends (listed under the recipient) and its faults. */
export function collectProcessMoments(
  scenario: Scenario,
  world: World,
): {
  readonly moments: readonly ProcessMoment[];
  readonly sent: readonly ProcessMoment[];
  readonly faults: readonly TraceEntry[];
} {
  const moments: ProcessMoment[] = [];
  const sent: ProcessMoment[] = [];
  const faults: TraceEntry[] = [];
  const simulation = startRun(
    scenario,
    { ...world, checkers: [], metrics: [] },
    {
      maxEvents: MAX_ANALYSED_EVENTS,
      onEntry(entry, view) {
        const { atMicros, kind, data } = entry;
        if (FAULT_KINDS.includes(kind)) faults.push(entry);
        if (FAULT_KINDS.includes(kind) || kind === 'stateEntered') return;
        const isSent = isKind(entry, 'messageSent');
        const address = isSent ? entry.data.to : entry.address;
        const process = view.process(address);
        const about = isJsonObject(data.message) ? data.message.kind : (data.name ?? '');
        // Strip digits, so that the same timer or message for another job is the same situation.
        const situation = `${parseAddress(address).kind} ${process?.state} ${kind} ${about}`.replace(/\d+/g, '');
        (isSent ? sent : moments).push({ address, atMicros, kind, situation, isUp: process?.status === 'up' });
      },
    },
  );
  simulation.runUntil(msToMicros(scenario.untilMs));
  return { moments, sent, faults };
}
