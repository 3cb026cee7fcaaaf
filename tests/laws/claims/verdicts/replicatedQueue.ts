import { acknowledgementOracles } from './answers.ts';
import { electionOracles } from './elections.ts';
import { linearizable } from './linearizable.ts';
import { logOracles } from './logs.ts';
import { raftLivenessOracles } from './raftInTime.ts';
import type { InvariantOracles } from './reading.ts';
import { requestOracles } from './requests.ts';

export const replicatedQueueOracles: InvariantOracles = {
  ...electionOracles,
  ...logOracles,
  ...acknowledgementOracles,
  ...requestOracles,
  ...raftLivenessOracles,
  linearizable,
};
