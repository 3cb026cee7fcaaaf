import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { PendingCall } from '#engine/simulation/programs/protocol.ts';
import type { Check } from '../../../common/programs/program.ts';
import { getCoordinators } from '../../model/protocol/addresses.ts';
import type { LeaderElection } from '../../model/types.ts';
import { formatCoordinator, listProgramFacts, type Run } from './history.ts';

/** One is enough, but those of earlier leases may still be running. */
const MAX_RENEWAL_TIMERS = 3;

/** A call, with the calls that the program made when it ended. */
type TracedCall = Pick<PendingCall, 'name' | 'line'> & {
  readonly startMicros: Micros;
  endMicros?: Micros;
  readonly next: TracedCall[];
};

function traceCalls(run: Run, process: Address): readonly TracedCall[] {
  const calls: TracedCall[] = [];
  const byId = new Map<number, TracedCall>();
  let ended: TracedCall | undefined;
  for (const fact of listProgramFacts(run, process)) {
    if (fact.kind === 'programCalled') {
      const call = { name: fact.name, line: fact.line, startMicros: fact.atMicros, next: [] };
      if (ended?.endMicros === fact.atMicros) ended.next.push(call);
      byId.set(fact.id, call);
      calls.push(call);
    } else if (fact.kind === 'programResumed' && fact.value !== 'cancelled') {
      ended = byId.get(fact.id)!;
      ended.endMicros = fact.atMicros;
    }
  }
  return calls;
}

/** One round of an interval or a loop: a wait that leads to a renewal, and then to the same wait again. */
function isRenewalRound({ name, line, next }: TracedCall): boolean {
  const renewal = next.find((call) => call.name === 'lock.renew');
  if (name !== 'sleep' || renewal === undefined) return false;
  return [...next, ...renewal.next].some((call) => call.name === 'sleep' && call.line === line);
}

/** The first round that ends while too many are running. */
function findExcessRound(run: Run, process: Address): TracedCall | undefined {
  const rounds = traceCalls(run, process).filter(isRenewalRound);
  const countRunningAt = (atMicros: Micros) =>
    rounds.filter(({ startMicros, endMicros }) => startMicros < atMicros && atMicros <= endMicros!).length;
  return rounds
    .toSorted((a, b) => a.endMicros! - b.endMicros!)
    .find(({ endMicros }) => countRunningAt(endMicros!) > MAX_RENEWAL_TIMERS);
}

export const noLeakedTimers: Check<LeaderElection> = {
  title: 'Renewals don’t pile up',
  findHarm(run) {
    const [first] = getCoordinators(run.end.parameters)
      .flatMap((process) => {
        const round = findExcessRound(run, process);
        return round ? [{ process, atMicros: round.endMicros!, fromMicros: round.startMicros }] : [];
      })
      .sort((a, b) => a.atMicros - b.atMicros);
    if (first === undefined) return undefined;
    const { process, atMicros, fromMicros } = first;
    const advice = 'Start one for each lease, or stop each one when its job is done.';
    return {
      atMicros,
      sentence: `${formatCoordinator(process)} has more than ${MAX_RENEWAL_TIMERS} timers that keep renewing its lease, and each adds load on the lock service. ${advice}`,
      cause: { id: 'leaked-timers', sentence: advice },
      processes: [process],
      related: { names: ['lock.renew'], fromMicros },
    };
  },
};
