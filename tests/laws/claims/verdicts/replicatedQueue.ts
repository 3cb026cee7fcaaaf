import { acknowledgementOracles } from './acknowledgements.ts';
import { electionOracles } from './elections.ts';
import { linearizable } from './linearizable.ts';
import { logOracles } from './logs.ts';
import type { InvariantOracles } from './oracle.ts';
import { raftLivenessOracles } from './raftLiveness.ts';
import { requestOracles } from './requests.ts';

export const replicatedQueueOracles: InvariantOracles = {
  ...electionOracles,
  ...logOracles,
  ...acknowledgementOracles,
  ...requestOracles,
  ...raftLivenessOracles,
  linearizable,
};
