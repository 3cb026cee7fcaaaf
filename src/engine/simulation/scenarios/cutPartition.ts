import { parseAddress } from '../kernel/addresses.ts';
import { findBlockingRule } from '../kernel/network.ts';
import type { Address, Command, Rule, WorldTypes, WorldView } from '../kernel/types.ts';

/* Cut links that add up to a network partition are shown as one. The run itself keeps its single cuts. */

type Link = readonly [Address, Address];
type Sides = readonly (readonly Address[])[];

/** More islands are harder to read than the cuts themselves. */
const MAX_SIDES = 3;

/** The network's rules, preceded by the partition that its cuts add up to. Undefined if there is no such partition. */
export function findRulesWithCutPartition(
  view: WorldView,
  getClusterLinks: () => readonly Link[] | undefined,
): readonly Rule[] | undefined {
  const rules = view.rules();
  const hasRule = (kind: Rule['kind']) => rules.some((rule) => rule.kind === kind);
  if (!hasRule('cut') || hasRule('partition')) return undefined;
  // A link that still works in one direction keeps its ends together.
  const isSevered = (a: Address, b: Address) =>
    findBlockingRule(rules, a, b) !== undefined && findBlockingRule(rules, b, a) !== undefined;
  const links = getClusterLinks() ?? [];
  const members = view.addresses().filter((address) => links.some((link) => link.includes(address)));
  const intact = links.filter(([a, b]) => !isSevered(a, b));
  const components = getConnectedComponents(members, intact);
  if (intact.length === links.length || components.length > MAX_SIDES || !separatesPeers(components)) return undefined;
  // An outsider that reaches several sides, or none, is on no side.
  const outsiders = view.addresses().filter((address) => !members.includes(address));
  const reachesOnly = (outsider: Address, side: readonly Address[]) =>
    components.every((other) => other.some((member) => !isSevered(outsider, member)) === (other === side));
  const sides = components
    .toSorted((a, b) => a.length - b.length)
    .map((side) => [...side, ...outsiders.filter((outsider) => reachesOnly(outsider, side))]);
  return [{ id: 'cuts', kind: 'partition', sides }, ...rules];
}

function getConnectedComponents(members: readonly Address[], links: readonly Link[]): Sides {
  const components: Address[][] = [];
  for (const start of members) {
    if (components.some((component) => component.includes(start))) continue;
    const reached = new Set([start]);
    for (const address of reached)
      for (const end of links.filter((link) => link.includes(address)).flat()) reached.add(end);
    components.push(members.filter((member) => reached.has(member)));
  }
  return components;
}

/** Whether processes of one kind are on different sides. A lone client that has lost its link is no partition. */
function separatesPeers(sides: Sides): boolean {
  const kinds = sides.flatMap((side) => [...new Set(side.map((address) => parseAddress(address).kind))]);
  return new Set(kinds).size < kinds.length;
}

/** The same view with other network rules, if there are any. */
export function withRules<W extends WorldTypes>(view: WorldView<W>, rules: readonly Rule[] | undefined): WorldView<W> {
  if (rules === undefined) return view;
  return {
    nowMicros: view.nowMicros,
    parameters: view.parameters,
    addresses: () => view.addresses(),
    process: (address) => view.process(address),
    inFlight: () => view.inFlight(),
    rules: () => rules,
  };
}

export const listPairs = (members: readonly Address[]): readonly Link[] =>
  members.flatMap((a, i) => members.slice(i + 1).map((b) => [a, b] as const));

/** The commands that end all cuts among these rules. */
export const getMendCommands = (rules: readonly Rule[]): Command[] =>
  rules
    .filter((rule) => rule.kind === 'cut')
    .map(({ from, to, bothWays }) => ({ do: 'mend', from, to, ...(!bothWays && { bothWays: false }) }));
