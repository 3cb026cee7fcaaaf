import { parseAddress } from '../../kernel/addresses.ts';
import { microsOfMs } from '../../kernel/time.ts';
import { isKind } from '../../kernel/trace.ts';
import type { Address, Micros, TraceEntry } from '../../kernel/types.ts';
import { isObject } from '../../scenarios/json.ts';
import type { Scenario, World } from '../../scenarios/types.ts';
import { startRun } from '../run.ts';

/** Something that happened to a process. Moments with the same `situation` are alike. */
export type Moment = {
  readonly address: Address;
  readonly atMicros: Micros;
  /** The kind of entry in the trace. */
  readonly kind: string;
  readonly situation: string;
  /** Neither crashed nor paused. */
  readonly isUp: boolean;
};

/** The faults that can come again, by the entry in the trace: what the script calls them. */
export const FAULTS: { readonly [entry: string]: string } = {
  crashed: 'crash',
  paused: 'pause',
  linkCut: 'cut',
  messageAwaited: 'drop',
  partitioned: 'partition',
};

/** All that happened to the processes of a run, what the others sent to them, and the faults that hit them. */
export function momentsOf(
  scenario: Scenario,
  world: World,
): { readonly moments: readonly Moment[]; readonly sent: readonly Moment[]; readonly faults: readonly TraceEntry[] } {
  const moments: Moment[] = [];
  const sent: Moment[] = [];
  const faults: TraceEntry[] = [];
  const simulation = startRun(
    scenario,
    { ...world, watchers: [], measures: [] },
    {
      onEntry(entry, view) {
        const { atMicros, kind, data } = entry;
        if (kind in FAULTS) faults.push(entry);
        if (kind in FAULTS || kind === 'stateEntered') return;
        const isSent = isKind(entry, 'messageSent');
        const address = isSent ? entry.data.to : entry.address;
        const process = view.process(address);
        const about = isObject(data.message) ? data.message.kind : (data.name ?? '');
        // The same timer or message of another job is alike.
        const situation = `${parseAddress(address).kind} ${process?.state} ${kind} ${about}`.replace(/\d+/g, '');
        (isSent ? sent : moments).push({ address, atMicros, kind, situation, isUp: process?.status === 'up' });
      },
    },
  );
  simulation.runUntil(microsOfMs(scenario.untilMs));
  return { moments, sent, faults };
}
