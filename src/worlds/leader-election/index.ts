import { troubles } from '../../measures/troubles.ts';
import { naming } from '../../scenarios/mayBreak.ts';
import type { World } from '../../scenarios/types.ts';
import { leaderElectionActions } from './actions.ts';
import { cast } from './cast.ts';
import { leaderElectionCommands } from './commands.ts';
import { headlineOfLeaderElection } from './headlines.ts';
import { leaderElectionKernelWorld } from './kernelWorld.ts';
import { MAY_BREAK } from './mayBreak.ts';
import { leaderElectionMeasure } from './measures/index.ts';
import { leadershipLanes } from './measures/lanes.ts';
import { electionTape } from './measures/tape.ts';
import { notModelled } from './notModelled.ts';
import { leaderElectionParameters } from './parameters.ts';
import { electionWatchers } from './promises/index.ts';
import { randomFaultsOfLeaderElection } from './randomFaults.ts';
import { leaderElectionRoles } from './roles.ts';
import { tellLeaderElection } from './sentences.ts';
import type { LeaderElection } from './types.ts';

/**
 * Coordinators elect a leader, usually through a lock service. The leader assigns jobs through a storage that can
 * refuse stale writes.
 */
export const world: World<LeaderElection> = {
  id: 'leader-election',
  title: 'Leader election',
  teaches: 'Leases, sessions, failure detection, failover, split brain, zombies, fencing tokens.',
  parameters: naming(leaderElectionParameters, MAY_BREAK),
  commands: leaderElectionCommands,
  actions: leaderElectionActions,
  roles: leaderElectionRoles,
  cast,
  kernel: leaderElectionKernelWorld,
  randomFaults: randomFaultsOfLeaderElection,
  measures: [leaderElectionMeasure, leadershipLanes, electionTape, troubles],
  panels: ['leadership'],
  headline: headlineOfLeaderElection,
  watchers: electionWatchers,
  notModelled,
  tell: tellLeaderElection,
};
