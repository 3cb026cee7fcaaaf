import { sumBy } from '#common/utils/math.ts';
import { get, getText, type Tree } from '../tree.ts';
import type { Facts, FieldValue, StackKeys } from '../types.ts';
import { absentValue, parseBoolean, REFERENCE, readValue, toDefinition } from '../values.ts';
import { getBranches, type Template } from './templateQueues.ts';
import { resolve } from './templateValues.ts';

/* A function's reserved concurrency in a template, and the triggers that share it. */

export type ConcurrencyKeys = Readonly<Record<'reservation' | 'cap' | 'enabled', string>>;

export type ScalingTrigger = {
  readonly functionName: string;
  readonly event: Tree | undefined;
  readonly keys: ConcurrencyKeys;
  /** The function's properties, and then those that it inherits. */
  readonly functionProperties: readonly (Tree | undefined)[];
  /** The name of its condition, or its branch of `!If`. Undefined if it always exists. */
  readonly condition?: string | Tree | undefined;
};

/** The node at a dotted key, or a reference if an expression stands on the way. `AWS::NoValue` is absent. */
function findNode(owner: Tree | undefined, key: string): Tree | undefined {
  let node = owner;
  for (const name of key.split('.')) {
    if (node !== owner && getText(node)) return { line: node!.line, text: REFERENCE };
    node = get(node, name);
    if (getBranches(node).length === 0) return undefined;
  }
  return node;
}

export function readConcurrency(
  trigger: ScalingTrigger,
  triggers: readonly ScalingTrigger[],
  template: Template,
  stack: StackKeys,
): { values: FieldValue[]; facts: Facts } {
  function read(id: string, key: string, owners: readonly (Tree | undefined)[]): FieldValue {
    const field = stack.optionalGroups!.flat().find((candidate) => candidate.id === id)!;
    const node = owners.map((owner) => findNode(owner, key)).find(Boolean);
    if (node === undefined) return { ...absentValue(field, key), definition: owners[0] && toDefinition(owners[0]) };
    return readValue(field, field.rows[0], { ...resolve(node, template), key });
  }
  const readCap = ({ keys, event }: ScalingTrigger) => read('maximumConcurrency', keys.cap, [event]);
  function isDisabled({ keys, event }: ScalingTrigger): boolean {
    const enabled = get(event, keys.enabled);
    return enabled !== undefined && parseBoolean(resolve(enabled, template).text) === false;
  }

  const { functionName, functionProperties, keys, event, condition } = trigger;
  const values = [read('reservedConcurrency', keys.reservation, functionProperties), readCap(trigger)];
  // An event that is loaded later may have a cap.
  if (getText(event) || values.every(({ origin }) => origin.kind === 'default')) return { values: [], facts: {} };
  const others = triggers
    .filter((other) => other !== trigger && other.functionName === functionName && !isDisabled(other))
    // Triggers under different conditions may never exist together.
    .filter((other) => other.condition === undefined || other.condition === condition);
  const facts = {
    isTriggerDisabled: isDisabled(trigger),
    hasProvisionedPollers: findNode(event, 'ProvisionedPollerConfig') !== undefined,
    otherTriggers: others.length,
    otherTriggersCap: sumBy(others, (other) => Number(readCap(other).value ?? 0)),
  };
  return { values, facts };
}
