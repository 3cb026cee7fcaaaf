import { isKernelEntry, type KernelEntryKind } from '../../simulation/kernel/trace.ts';
import type { Address, Micros, TraceEntry } from '../../simulation/kernel/types.ts';
import type { ResultFact } from './fact.ts';
import { Periods } from './periods.ts';

/** The kinds of fact that every world has. */
export const FAULT_KINDS = ['crash', 'down', 'pause', 'partition', 'heal', 'linkFault', 'outage'] as const;

const ENTRY_KINDS: ReadonlySet<string> = new Set([
  ...(['crashed', 'restarted', 'left', 'paused', 'resumed', 'partitioned', 'healed'] satisfies KernelEntryKind[]),
  ...(['linkCut', 'linkSlowed', 'linkMended', 'commanded', 'terminated'] satisfies KernelEntryKind[]),
  ...['outageBegan', 'outageEnded'],
]);

export const isFaultEntry = ({ kind }: TraceEntry): boolean => ENTRY_KINDS.has(kind);

/** Whether a fact is a period in which this process is down or paused. */
export const isFaultOf = (process: Address | undefined, fact: ResultFact): boolean =>
  fact.process === process && (fact.kind === 'down' || fact.kind === 'pause');

export function getFaultFacts(
  trace: readonly TraceEntry[],
  untilMicros: Micros,
  getName: (address: Address) => string,
): ResultFact[] {
  const periods = new Periods();
  const moments: ResultFact[] = [];
  const stopping = new Set<Address>();
  const signalledAt = new Map<Address, Micros>();
  const firstLinks = new Map<string, { isAlone: boolean }>();
  for (const entry of trace) {
    const { address: process, atMicros } = entry;
    if (entry.kind === 'outageBegan')
      periods.begin(`outage ${process}`, atMicros, () => ({ kind: 'outage', label: 'outage', tone: 'failed' }));
    if (entry.kind === 'outageEnded') periods.end(`outage ${process}`, atMicros);
    if (!isKernelEntry(entry)) continue;
    switch (entry.kind) {
      case 'commanded':
        if (entry.data.command.do === 'stop') stopping.add(process);
        break;
      case 'terminated':
        if (entry.data.graceMicros) signalledAt.set(process, atMicros);
        break;
      case 'crashed': {
        const signalMicros = signalledAt.get(process);
        signalledAt.delete(process);
        if (entry.data.stop === 'killed' && signalMicros !== undefined) {
          const describe = () =>
            ({ kind: 'expiredGrace', process, label: 'grace period', tone: 'suspect', shape: 'bracket' }) as const;
          periods.begin(`grace ${process}`, signalMicros, describe);
          periods.end(`grace ${process}`, atMicros);
        }
        const isPlanned = stopping.delete(process) || entry.data.stop !== undefined;
        const tone = isPlanned ? 'waiting' : 'failed';
        const label = isPlanned ? 'stops' : 'crashes';
        const cross: ResultFact = { kind: 'crash', process, label, tone, shape: 'cross', fromMicros: atMicros };
        moments.push(entry.data.stop === 'killed' ? { ...cross, label: 'is killed', tone: 'failed' } : cross);
        periods.begin(process, atMicros, () => ({
          kind: 'down',
          process,
          label: isPlanned ? 'stopped' : entry.data.isProcessOnly ? 'process crashed' : 'crashed',
          shortLabel: 'down',
          tone,
          shape: 'dashed',
        }));
        break;
      }
      case 'paused':
        periods.begin(process, atMicros, (length) => ({
          kind: 'pause',
          process,
          label: `paused for ${length}`,
          shortLabel: 'paused',
          tone: 'delayed',
          shape: 'dashed',
        }));
        break;
      case 'restarted':
      case 'left':
      case 'resumed':
        periods.end(process, atMicros);
        break;
      case 'partitioned':
        periods.begin(`rule ${entry.data.id}`, atMicros, () => ({
          kind: 'partition',
          label: 'network partition',
          shortLabel: 'partition',
          tone: 'failed',
        }));
        break;
      case 'healed':
        periods.end(`rule ${entry.data.id}`, atMicros);
        moments.push({ kind: 'heal', label: 'the network heals', tone: 'waiting', fromMicros: atMicros });
        break;
      case 'linkCut':
      case 'linkSlowed': {
        const { id, from, to } = entry.data;
        const state = entry.kind === 'linkCut' ? 'cut' : 'slow';
        // One command can break several links of a process.
        const key = `${atMicros} ${from} ${state}`;
        const first = firstLinks.get(key);
        if (first !== undefined) {
          first.isAlone = false;
          break;
        }
        const link = { isAlone: true };
        firstLinks.set(key, link);
        periods.begin(`rule ${id}`, atMicros, () => ({
          kind: 'linkFault',
          label: link.isAlone ? `link ${getName(from)}–${getName(to)} ${state}` : `links of ${getName(from)} ${state}`,
          shortLabel: `${link.isAlone ? 'link' : 'links'} ${state}`,
          tone: entry.kind === 'linkCut' ? 'failed' : 'delayed',
        }));
        break;
      }
      case 'linkMended':
        periods.end(`rule ${entry.data.id}`, atMicros);
        break;
    }
  }
  return [...moments, ...periods.getFacts(untilMicros)];
}
