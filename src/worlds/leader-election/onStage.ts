import { troubles } from '../../measures/troubles.ts';
import { naming } from '../../scenarios/mayBreak.ts';
import type { WorldOnStage } from '../../scenarios/types.ts';
import { leaderElectionActions } from './actions.ts';
import { cast } from './cast.ts';
import { leaderElectionCommands } from './commands.ts';
import { headlineOfLeaderElection } from './headlines.ts';
import { leaderElectionKernelWorld } from './kernelWorld.ts';
import { MAY_BREAK } from './mayBreak.ts';
import { leaderElectionMeasure } from './measures/index.ts';
import { leadershipLanes } from './measures/lanes.ts';
import { electionTape } from './measures/tape.ts';
import { leaderElectionParameters } from './parameters.ts';
import { randomFaultsOfLeaderElection } from './randomFaults.ts';
import { leaderElectionRoles } from './roles.ts';
import type { LeaderElection } from './types.ts';

/** What runs and is drawn: the page has it before the library, which brings what is promised and told (`index.ts`). */
export const onStage: WorldOnStage<LeaderElection> = {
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
};
