import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Command, InFlight, KernelWorld, WorldView } from '#engine/simulation/kernel/types.ts';

/** What a command acts on, and only the user's run has. */
export type MissingTarget = { readonly kind: 'process'; readonly address: Address } | { readonly kind: 'message' };

const ADDRESS_FIELDS = ['target', 'from', 'to'];

/**
 * Aims the user's commands at the counterfactual. The two runs can elect different leaders, and a kill by address would then spare
 * the counterfactual's. So the leaders stand for each other, and a repair follows its fault.
 */
export class CommandTranslator {
  /** By address in the user's run. A process without an entry stands for itself. */
  private readonly counterparts = new Map<Address, Address>();

  constructor(private readonly world: KernelWorld) {}

  /** The views show both runs just before the command. */
  translate(
    command: Command,
    view: WorldView,
    counterfactualView: WorldView,
  ): { readonly command: Command } | { readonly missing: MissingTarget } {
    if (command.message !== undefined) {
      const message = findCounterfactualMessage(command.message, view, counterfactualView)?.id;
      return message === undefined ? { missing: { kind: 'message' } } : { command: { ...command, message } };
    }
    const leader = this.findLeader(view);
    this.pairLeaders(view, counterfactualView);
    const toCounterfactual = (name: string) => this.getCounterpart(name === 'leader' ? (leader ?? name) : name);
    const fields = ADDRESS_FIELDS.filter((field) => typeof command[field] === 'string');
    const sides = command.sides as readonly (readonly string[])[] | undefined;
    const names = [...fields.map((field) => String(command[field])), ...(sides?.flat() ?? [])];
    const address = names.find((name) => view.process(name) && !counterfactualView.process(toCounterfactual(name)));
    if (address !== undefined) {
      // A fix can bring a new kind of process, such as a relay. Its faults miss the counterfactual, and are part of the fix's price.
      const isPartOfFix = !sides && getProcesses(counterfactualView, view.process(address)!.kind).length === 0;
      return isPartOfFix ? { command } : { missing: { kind: 'process', address } };
    }
    // The id of a network rule can differ between the runs, but its position doesn't.
    const rule =
      listNetworkFaults(counterfactualView)[listNetworkFaults(view).findIndex(({ id }) => id === command.id)];
    return {
      command: {
        ...command,
        ...Object.fromEntries(fields.map((field) => [field, toCounterfactual(String(command[field]))])),
        ...(sides && { sides: sides.map((side) => side.map(toCounterfactual)) }),
        ...(rule && { id: rule.id }),
      },
    };
  }

  private getCounterpart(address: Address): Address {
    return this.counterparts.get(address) ?? address;
  }

  private findLeader(view: WorldView): Address | undefined {
    return this.world.resolveRole('leader', view, () => 0);
  }

  private pairLeaders(view: WorldView, counterfactualView: WorldView): void {
    const leader = this.findLeader(view);
    const counterfactualLeader = this.findLeader(counterfactualView);
    if (leader === undefined || counterfactualLeader === undefined) return;
    const previous = this.getCounterpart(leader);
    if (counterfactualView.process(previous) === undefined) return;
    if (getFaultKey(counterfactualView, previous) !== getFaultKey(counterfactualView, counterfactualLeader)) return;
    const displaced = view.addresses().find((address) => this.getCounterpart(address) === counterfactualLeader)!;
    this.counterparts.set(displaced, previous).set(leader, counterfactualLeader);
  }
}

/** The ids of messages differ between the runs. */
function findCounterfactualMessage(id: unknown, view: WorldView, counterfactualView: WorldView): InFlight | undefined {
  const toKey = ({ from, to, sentMicros, message }: InFlight) => JSON.stringify([from, to, sentMicros, message]);
  const original = view.inFlight().find((candidate) => candidate.id === id);
  return original && counterfactualView.inFlight().find((candidate) => toKey(candidate) === toKey(original));
}

const listNetworkFaults = (view: WorldView) => view.rules().filter((rule) => rule.kind !== 'awaitedMessage');

/** Two processes with the same key suffer the same faults, so they can change places. */
function getFaultKey(view: WorldView, address: Address): string {
  const { status, slowFactor, clock } = view.process(address)!;
  const places = listNetworkFaults(view).map((rule) =>
    rule.kind === 'partition'
      ? rule.sides.findIndex((side) => side.includes(address))
      : [rule.from, rule.to].indexOf(address),
  );
  return [status, slowFactor, clock.ratePpm, ...places].join();
}
