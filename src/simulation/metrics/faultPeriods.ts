import { type ChunkedVector, emptyVector } from '../kernel/chunkedVector.ts';
import type { Address, EntryOf, Micros, WorldWith } from '../kernel/types.ts';
import type { Band, Metric } from './metric.ts';

/** A fault that lasts for a while: a network partition, a cut link, a process that is down, paused or draining. */
type FaultPeriod = Band & { readonly kind: 'split' | 'cut' | 'paused' | 'down' | 'draining' | 'stopped' };

export type FaultPeriods = {
  /** Faults that have ended, in the order in which they ended. */
  readonly over: ChunkedVector<FaultPeriod>;
  /** Active faults, by key. */
  readonly lasting: ReadonlyMap<string, FaultPeriod>;
  /** The process that was just told to shut down cleanly. Its `crashed` entry looks like any other. */
  readonly stopping?: Address;
};

/** Besides the kernel's faults, a world may report outages and hung disks. */
type FaultWorld = WorldWith<{ kind: 'outageBegan' | 'outageEnded' | 'diskHung' | 'diskFreed' }>;

const KINDS = [
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'commanded',
  'terminated',
  'crashed',
  'paused',
  'resumed',
  'restarted',
  'left',
  'outageBegan',
  'outageEnded',
  'diskHung',
  'diskFreed',
] as const;

type Kind = (typeof KINDS)[number];

/** Tracks all fault periods as timeline bands, with the same labels in every world. */
export const faultPeriodsMetric: Metric<FaultPeriods, FaultWorld, Kind> = {
  id: 'troubles',
  entryKinds: KINDS,
  start: { over: emptyVector(), lasting: new Map() },
  step,
  getValues: () => [],
  bands: ({ over, lasting }) => [...over, ...lasting.values()].sort((a, b) => a.fromMicros - b.fromMicros),
};

function step(state: FaultPeriods, { kind, address, atMicros, data }: EntryOf<FaultWorld, Kind>): FaultPeriods {
  const disk = `disk ${address}`;
  const drain = `drain ${address}`;
  const begin = (key: string, what: FaultPeriod['kind'], words: string, ...short: readonly string[]): FaultPeriods => {
    // A process that crashes is no longer paused or draining, and its disk no longer hangs.
    const before = kind === 'crashed' ? end(end(state, disk, atMicros), drain, atMicros) : state;
    const { over, lasting } = end(before, key, atMicros);
    const period: FaultPeriod = {
      kind: what,
      fromMicros: atMicros,
      toMicros: undefined,
      words,
      short: [words, ...short],
    };
    return { over, lasting: new Map(lasting).set(key, period) };
  };
  switch (kind) {
    case 'partitioned':
      return begin(`rule ${data.id}`, 'split', 'the network is partitioned', 'network partition', 'split');
    case 'linkCut':
      return begin(`rule ${data.id}`, 'cut', `the link between ${data.from} and ${data.to} is cut`, 'cut');
    case 'commanded':
      return data.command.do === 'stop' ? { ...state, stopping: address } : state;
    case 'terminated':
      return begin(drain, 'draining', `${address} is draining`, 'draining');
    case 'left':
      return end(end(state, drain, atMicros), address, atMicros, true);
    case 'crashed':
      if (data.stop === 'exited') return begin(address, 'stopped', `${address} is stopped`, 'stopped');
      if (data.stop === 'killed') return begin(address, 'down', `${address} was killed`, 'killed');
      if (data.isProcessOnly) return begin(address, 'down', `${address} refuses connections`, 'refusing');
      if (state.stopping === address) return begin(address, 'down', `${address} is shut down`, 'stopped', 'down');
      return begin(address, 'down', `${address} is crashed`, 'crashed', 'down');
    case 'paused':
      return begin(address, 'paused', `${address} is paused`, 'paused');
    case 'outageBegan':
      return begin(`outage ${address}`, 'down', `${address} refuses every call`, 'outage');
    case 'diskHung':
      return begin(disk, 'paused', `the disk of ${address} hangs`, 'disk hangs');
    case 'diskFreed':
      return end(state, disk, atMicros);
    case 'healed':
    case 'linkMended':
      return end(state, `rule ${data.id}`, atMicros);
    case 'outageEnded':
      return end(state, `outage ${address}`, atMicros);
    default:
      return end(state, address, atMicros);
  }
}

/** A step of a planned stop that takes no time gets no band, and nor does the downtime of a process that is removed at once. */
function end(state: FaultPeriods, key: string, toMicros: Micros, isRemoved = false): FaultPeriods {
  const period = state.lasting.get(key);
  if (period === undefined) return state;
  const lasting = new Map(state.lasting);
  lasting.delete(key);
  if (period.fromMicros === toMicros && (isRemoved || period.kind === 'draining' || period.kind === 'stopped'))
    return { ...state, lasting };
  return { lasting, over: state.over.append({ ...period, toMicros }) };
}
