import type { Address } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import type { RuleWarning } from '../../../../../common/programs/program.ts';
import type { RaftRun } from '../../../../model/types.ts';
import { type Call, getClusterAt, getStateAfter, listCalls } from '../history.ts';
import { formatSubject } from '../report.ts';
import type { RaftState } from '../state.ts';

/** All that a server did for one message or timer. Between two of its assignments, a state may break any rule. */
export type Step = {
  readonly run: RaftRun;
  readonly calls: readonly Call[];
  readonly before: RaftState;
  readonly after: RaftState;
};

/** `fact` continues a sentence that begins with the server of `call`, whose line gets the warning. */
type Breach = { readonly call: Call; readonly fact: string };

export type Rule = {
  /** It appears in JSON output. */
  readonly id: string;
  /** The id of the level that teaches it. */
  readonly level: string;
  readonly advice: string;
  findBreach(call: Call, step: Step): Breach | undefined;
};

/** A server's state when the message of this call first reached it. An async handler may reply in a later state. */
export const getStateOnArrival = (run: RaftRun, { deliveryId, sent }: Call): RaftState =>
  getClusterAt(run, deliveryId!)[sent!.to]!.state;

function groupIntoSteps(run: RaftRun, allCalls: readonly Call[]): readonly Step[] {
  const groups: Call[][] = [];
  for (const call of allCalls) {
    if (call.name === 'crash') continue;
    const first = groups.at(-1)?.[0];
    if (first?.eventId === call.eventId && first.server === call.server) groups.at(-1)!.push(call);
    else groups.push([call]);
  }
  return groups.map((calls) => ({ run, calls, before: calls[0]!.before, after: getStateAfter(calls.at(-1)!) }));
}

/** The first breach of each rule. */
export function listBreaches(run: RaftRun, rules: readonly Rule[]): readonly RuleWarning[] {
  // Raft assumes that disks keep their data.
  const endId = listEntries(run, 'diskWiped')[0]?.id ?? Infinity;
  const steps = groupIntoSteps(
    run,
    listCalls(run).filter(({ entryId }) => entryId <= endId),
  );
  return rules.flatMap(({ id, advice, findBreach }) => {
    for (const step of steps)
      for (const call of step.calls) {
        const breach = findBreach(call, step);
        if (breach === undefined) continue;
        const { line, caller, server } = breach.call;
        return {
          rule: id,
          line,
          ...(caller !== undefined && { caller }),
          sentence: `${formatSubject(server)} ${breach.fact}. ${advice}`,
        };
      }
    return [];
  });
}

/** Follows a run while it is recorded. The returned function lists who has breached which rule since its last call. */
export function watchBreaches(run: RaftRun, rules: readonly Rule[]) {
  let seenCount = listCalls(run).length;
  return (): readonly { readonly rule: string; readonly server: Address }[] => {
    const calls = listCalls(run).slice(seenCount);
    seenCount += calls.length;
    return groupIntoSteps(run, calls).flatMap((step) =>
      rules
        .filter((rule) => step.calls.some((call) => rule.findBreach(call, step)))
        .map(({ id }) => ({ rule: id, server: step.calls[0]!.server })),
    );
  };
}
