import type { MachineProcess } from '#engine/simulation/machines/machineProcess.ts';
import type { Coordinator, ElectionStrategy, StrategyId } from '../types.ts';
import { bully } from './bully.machine.ts';
import { heartbeat } from './heartbeat.machine.ts';
import { lease, lockDelay } from './lease.machine.ts';
import { session } from './session.machine.ts';
import { staticLeader } from './static.machine.ts';

/** All strategies, in the order of the page. */
export const strategies: readonly ElectionStrategy[] = [lease, session, lockDelay, bully, staticLeader, heartbeat];

export function getCoordinatorProcess(id: StrategyId): MachineProcess<Coordinator> {
  return (strategies.find((strategy) => strategy.id === id) ?? lease).coordinator;
}
