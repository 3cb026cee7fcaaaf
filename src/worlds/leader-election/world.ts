import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import { withMayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { describeLeaderElectionEntry } from './explanations/eventLog.ts';
import { leaderElectionCommands } from './model/commands.ts';
import { leaderElectionCheckers } from './model/invariants/index.ts';
import { leaderElectionKernelWorld } from './model/kernelWorld.ts';
import { MAY_BREAK } from './model/mayBreak.ts';
import { leaderElectionMetric } from './model/metrics/index.ts';
import { leadershipLanes } from './model/metrics/leadershipBands.ts';
import { electionTimelineMarkers } from './model/metrics/timelineMarkers.ts';
import { leaderElectionParameters } from './model/parameters.ts';
import { processes } from './model/processes.ts';
import { generateLeaderElectionFaults } from './model/randomFaults.ts';
import { leaderElectionRoles } from './model/roles.ts';
import type { LeaderElection } from './model/types.ts';
import { leaderElectionActions } from './model/userActions.ts';
import { formatLeaderElectionHeadline } from './picture/headlines.ts';

/**
 * Coordinators elect a leader, usually through a lock service. The leader assigns jobs through a storage that can
 * refuse stale writes.
 */
export const world: World<LeaderElection> = {
  id: 'leader-election',
  title: 'Leader election',
  teaches: 'Leases, sessions, failure detection, failover, split brain, zombies, fencing tokens.',
  parameters: withMayBreak(leaderElectionParameters, MAY_BREAK),
  commands: leaderElectionCommands,
  actions: leaderElectionActions,
  roles: leaderElectionRoles,
  processes,
  kernel: leaderElectionKernelWorld,
  randomFaults: generateLeaderElectionFaults,
  metrics: [leaderElectionMetric, leadershipLanes, electionTimelineMarkers, faultPeriodsMetric],
  panels: [],
  headline: formatLeaderElectionHeadline,
  checkers: leaderElectionCheckers,
  describeEntry: describeLeaderElectionEntry,
};
