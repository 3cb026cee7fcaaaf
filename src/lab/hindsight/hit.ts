import { parseAddress } from '../../kernel/addresses.ts';
import { microsOfMs, msOfMicros } from '../../kernel/time.ts';
import { isKind } from '../../kernel/trace.ts';
import type { Address, KernelEntry, Micros, TraceEntry } from '../../kernel/types.ts';
import type { ScenarioEntry } from '../../scenarios/types.ts';
import { unitsOf } from '../shrink.ts';
import { FAULTS, momentsOf } from './moments.ts';
import type { LostRun, Question } from './trial.ts';

/** The fault that led to the break. */
export type Hit = {
  /** What the script says of it, with the entry that ends it. */
  readonly unit: readonly ScenarioEntry[];
  /** The situation that the victim was in, and for how long. */
  readonly situation: string;
  readonly sinceMicros: Micros;
  /** The same fault at another moment, with another victim. It hits no process that is not there. */
  readonly again: (
    victim: Address,
    atMicros: Micros,
    isThere: (address: Address) => boolean,
  ) => readonly ScenarioEntry[];
};

/** The last fault of the script before the promise broke, if it hit a process that has others beside it. */
export function hitOf({ world, hindsight }: Question, { scenario, breaksMicros }: LostRun): Hit | undefined {
  const { moments, faults } = momentsOf(scenario, world);
  const fault = faults.findLast(({ atMicros }) => atMicros <= breaksMicros);
  if (fault === undefined) return undefined;
  const unit = unitsOf(scenario.script).find(
    ([first]) => first?.do === FAULTS[fault.kind] && microsOfMs(first!.atMs) === fault.atMicros,
  );
  const ends = endsOf(fault);
  const victim = ends.find((address) => hindsight.replaceable.includes(parseAddress(address).kind)) ?? ends[0];
  const before = moments.findLast(({ address, atMicros }) => address === victim && atMicros < fault.atMicros);
  if (unit === undefined || victim === undefined || before === undefined) return undefined;
  return {
    unit,
    situation: before.situation,
    sinceMicros: fault.atMicros - before.atMicros,
    again: (other, atMicros, isThere) => {
      const swapped = (address: Address) => (address === victim ? other : address === other ? victim : address);
      return unit.map((entry) => ({
        ...entry,
        ...aimedAt(fault, entry, swapped, isThere),
        atMs: entry.atMs - unit[0]!.atMs + msOfMicros(atMicros),
      }));
    },
  };
}

/** The processes that a fault hits; of a partition, those that are not on the largest side. */
const endsOf = (fault: TraceEntry): readonly Address[] => {
  if (isKind(fault, 'linkCut') || isKind(fault, 'messageAwaited'))
    return [fault.data.from, fault.data.to].filter((end) => end !== undefined);
  return isKind(fault, 'partitioned') ? smallerSides(fault).flat() : [fault.address];
};

const smallerSides = ({ data }: KernelEntry<'partitioned'>): readonly (readonly Address[])[] =>
  data.sides.toSorted((one, other) => other.length - one.length).slice(1);

/** The fields that say whom an entry means, by address: a role may mean somebody else at another moment. */
function aimedAt(
  fault: TraceEntry,
  entry: ScenarioEntry,
  swapped: (address: Address) => Address,
  isThere: (address: Address) => boolean,
): Partial<ScenarioEntry> {
  const { kind, address, data } = fault;
  if (kind === 'crashed' || kind === 'paused') return { target: swapped(address) };
  if (!isKind(fault, 'partitioned'))
    return Object.fromEntries(
      ['from', 'to'].flatMap((end) => (typeof data[end] === 'string' ? [[end, swapped(data[end])]] : [])),
    );
  if (entry.do !== 'partition') return {};
  return { sides: [...smallerSides(fault).map((side) => side.map(swapped).filter(isThere)), ['rest']] };
}
