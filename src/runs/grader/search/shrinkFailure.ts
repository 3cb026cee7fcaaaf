import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { FaultSearch } from '#worlds/common/programs/program.ts';
import { withLaterSeed } from './retestPlan.ts';
import type { PlanFailure, PlanOutcome } from './tryPlan.ts';

/** The budget is in runs and simulated time, so that the result is the same on every machine. */
const MAX_RUNS = 300;
const MAX_SIMULATED_MS = 3_000_000;
/** Otherwise a long wait for a lucky timeout can replace a move, and the run gets harder to watch. */
const MAX_POSTPONEMENT_MICROS = 3_000_000;

/**
 * Drops moves, and simplifies the settings and the other moves, for as long as the same property fails (delta debugging).
 * Once the plan also fails under a second seed, it must keep doing so, or lucky timeouts would take the place of its causes.
 * `tryPlan` returns undefined once the search is stopped.
 */
export async function shrinkFailure(
  search: FaultSearch,
  found: PlanFailure,
  tryPlan: (plan: FaultPlan) => Promise<PlanOutcome | undefined>,
  onShrunk: (failure: PlanFailure) => void,
): Promise<PlanFailure> {
  const tried = new Set([JSON.stringify(found.plan)]);
  let best = found;
  let runs = 0;
  let simulatedMs = 0;

  async function findSameFailure(plan: FaultPlan): Promise<PlanFailure | undefined> {
    if (runs >= MAX_RUNS || simulatedMs >= MAX_SIMULATED_MS) return undefined;
    const outcome = await tryPlan(plan);
    runs++;
    simulatedMs += outcome?.simulatedMs ?? MAX_SIMULATED_MS;
    return outcome?.kind === 'failed' && outcome.failure.property === found.property ? outcome.failure : undefined;
  }

  const failsUnderSecondSeed = async (plan: FaultPlan) => (await findSameFailure(withLaterSeed(plan, 1))) !== undefined;
  let isRepeatable = await failsUnderSecondSeed(found.plan);

  async function accept(plan: FaultPlan): Promise<boolean> {
    const key = JSON.stringify(plan);
    if (tried.has(key)) return false;
    tried.add(key);
    const failure = await findSameFailure(plan);
    if (failure === undefined || failure.atMicros > found.atMicros + MAX_POSTPONEMENT_MICROS) return false;
    const repeats = await failsUnderSecondSeed(plan);
    if (isRepeatable && !repeats) return false;
    isRepeatable = repeats;
    best = failure;
    onShrunk(best);
    return true;
  }

  async function acceptFirst(plans: readonly FaultPlan[]): Promise<boolean> {
    for (const plan of plans) if (await accept(plan)) return true;
    return false;
  }

  /** From the end, because that leaves the earlier part of the run as it was. */
  async function dropMoves(size: number): Promise<void> {
    for (let end = best.plan.moves.length; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      await accept({ ...best.plan, moves: best.plan.moves.toSpliced(start, end - start) });
    }
  }

  async function simplifyMoves(): Promise<void> {
    for (const index of best.plan.moves.keys()) {
      const { plan } = best;
      const simpler = search.listSimplerMoves(plan.moves[index]!);
      await acceptFirst(simpler.map((move) => ({ ...plan, moves: plan.moves.with(index, move) })));
    }
  }

  for (let previous: PlanFailure | undefined; previous !== best;) {
    previous = best;
    for (let size = best.plan.moves.length >> 1; size > 2; size >>= 1) await dropMoves(size);
    while (await acceptFirst(search.listSimplerSettings(best.plan)));
    await dropMoves(2);
    await dropMoves(1);
    await simplifyMoves();
  }
  return best;
}
