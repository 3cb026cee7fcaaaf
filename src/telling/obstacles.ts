import type { KernelCommand } from '../kernel/kernelCommand.ts';
import { blockedBy } from '../kernel/network.ts';
import type { Address, KernelEntry, WorldTypes } from '../kernel/types.ts';
import type { Because, Chronicle } from './chronicle.ts';
import type { Remedy } from './why.ts';

/** What is in somebody's way at the end of a run, and the command that ends it. */
export type Obstacle = Because & {
  readonly act: Extract<KernelCommand, { do: 'restart' | 'resume' | 'heal' | 'mend' }>;
  readonly label: string;
};

/** Somebody is down or paused, or the network is split or broken: how to end that. */
export function obstacle(
  fault: KernelEntry<'crashed' | 'paused' | 'partitioned' | 'linkCut'>,
  run: Chronicle,
): Obstacle {
  const { address } = fault;
  const is = run.fault(fault);
  switch (fault.kind) {
    case 'crashed':
      return { ...is, act: { do: 'restart', target: address }, label: `Restart ${run.name(address)}` };
    case 'paused':
      return { ...is, act: { do: 'resume', target: address }, label: `Resume ${run.name(address)}` };
    case 'partitioned':
      return { ...is, act: { do: 'heal' }, label: 'Heal the network' };
    case 'linkCut': {
      const { from, to, bothWays } = fault.data;
      return { ...is, act: { do: 'mend', from, to, bothWays }, label: 'Restore the link' };
    }
  }
}

/** Somebody is down or paused. */
export function isOut(who: Address, run: Chronicle): Obstacle | undefined {
  const status = run.run.end.process(who)?.status;
  if (status !== 'crashed' && status !== 'paused') return undefined;
  const fault = run.last(status, ({ address }) => address === who);
  return fault && obstacle(fault, run);
}

/** The partition or broken link that keeps two from talking, in one direction at least. */
export function apart(one: Address, other: Address, run: Chronicle): Obstacle | undefined {
  const rules = run.run.end.rules();
  const rule = blockedBy(rules, one, other) ?? blockedBy(rules, other, one);
  const fault = rule && run.last(['partitioned', 'linkCut'], ({ data }) => data.id === rule.id);
  return fault && obstacle(fault, run);
}

/** What keeps somebody from getting an answer of another one: that one is out, or the network is in the way. */
export const hindrance = (who: Address, of: Address, run: Chronicle): Obstacle | undefined =>
  isOut(of, run) ?? apart(who, of, run);

/** A remedy that ends an obstacle. Its command is the kernel's, so it fits any world that has what `proves` reads. */
export type ObstacleRemedy<W extends WorldTypes> = Pick<Obstacle, 'act' | 'label'> & Pick<Remedy<W>, 'proves'>;

export const ending = <W extends WorldTypes>(
  { act, label }: Obstacle,
  proves: Remedy<W>['proves'],
): ObstacleRemedy<W> => ({ act, label, proves });
