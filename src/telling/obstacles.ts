import type { KernelCommand } from '../kernel/kernelCommand.ts';
import { blockedBy } from '../kernel/network.ts';
import type { Address, KernelEntry, WorldTypes } from '../kernel/types.ts';
import type { Because, Chronicle } from './chronicle.ts';
import type { Remedy } from './why.ts';

/** A fault that still blocks a process at the end of a run, with the command that removes it. */
export type Obstacle = Because & {
  readonly act: Extract<KernelCommand, { do: 'restart' | 'resume' | 'heal' | 'mend' }>;
  readonly label: string;
};

/** The obstacle for a crash, pause, partition or cut link. */
export function obstacle(
  fault: KernelEntry<'crashed' | 'paused' | 'partitioned' | 'linkCut'>,
  run: Chronicle,
): Obstacle {
  const { address } = fault;
  const reason = run.fault(fault);
  switch (fault.kind) {
    case 'crashed':
      return { ...reason, act: { do: 'restart', target: address }, label: `Restart ${run.name(address)}` };
    case 'paused':
      return { ...reason, act: { do: 'resume', target: address }, label: `Resume ${run.name(address)}` };
    case 'partitioned':
      return { ...reason, act: { do: 'heal' }, label: 'Heal the network' };
    case 'linkCut': {
      const { from, to, bothWays } = fault.data;
      return { ...reason, act: { do: 'mend', from, to, bothWays }, label: 'Restore the link' };
    }
  }
}

/** The obstacle if a process is crashed or paused. */
export function isOut(who: Address, run: Chronicle): Obstacle | undefined {
  const status = run.run.end.process(who)?.status;
  if (status !== 'crashed' && status !== 'paused') return undefined;
  const fault = run.last(status, ({ address }) => address === who);
  return fault && obstacle(fault, run);
}

/** The partition or cut link that blocks two processes, in at least one direction. */
export function apart(one: Address, other: Address, run: Chronicle): Obstacle | undefined {
  const rules = run.run.end.rules();
  const rule = blockedBy(rules, one, other) ?? blockedBy(rules, other, one);
  const fault = rule && run.last(['partitioned', 'linkCut'], ({ data }) => data.id === rule.id);
  return fault && obstacle(fault, run);
}

/** What keeps one process from getting a reply from another: the other is down, or the network blocks them. */
export const hindrance = (who: Address, of: Address, run: Chronicle): Obstacle | undefined =>
  isOut(of, run) ?? apart(who, of, run);

/**
 * A remedy that removes an obstacle. Its command is a kernel command, so it suits any world that has what `proves`
 * reads.
 */
export type ObstacleRemedy<W extends WorldTypes> = Pick<Obstacle, 'act' | 'label'> & Pick<Remedy<W>, 'proves'>;

export const ending = <W extends WorldTypes>(
  { act, label }: Obstacle,
  proves: Remedy<W>['proves'],
): ObstacleRemedy<W> => ({ act, label, proves });
