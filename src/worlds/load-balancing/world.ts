import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import { kernelCommands } from '#engine/simulation/scenarios/commands.ts';
import { withMayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { CommandDescription, Terms, World } from '#engine/simulation/scenarios/types.ts';
import { createPlannedStopCommands } from '../common/model/plannedStop.ts';
import { describeDistributionEntry } from './explanations/eventLog.ts';
import { distributionCheckers } from './model/invariants/index.ts';
import { distributionKernelWorld } from './model/kernelWorld.ts';
import { MAY_BREAK } from './model/mayBreak.ts';
import { distributionMetric } from './model/metrics/index.ts';
import { distributionParameters, getDispatchPolicy, hasNodes, isParameterUsed } from './model/parameters.ts';
import { processes } from './model/processes.ts';
import { getUnassignedJobs } from './model/protocol/index.ts';
import type { DistributionCommand } from './model/protocol/messages.ts';
import { getService } from './model/services.ts';
import type { Distribution } from './model/types.ts';
import { distributionActions } from './model/userActions.ts';
import { formatDistributionHeadline } from './picture/headlines.ts';

const commands: readonly (CommandDescription & Pick<DistributionCommand, 'do'>)[] = [
  {
    do: 'submit',
    label: 'Upload a job',
    sentence: 'A client uploads one more job.',
    fields: [
      {
        name: 'inSequence',
        kind: 'boolean',
        optional: true,
        sentence: 'It takes the place and the number of the next regular arrival. Otherwise numbers start at 9001.',
      },
    ],
    on: ['clients'],
  },
  {
    do: 'assign',
    label: 'Give it the next job',
    sentence: 'This worker gets the oldest job that has no worker. Only with the policy "By hand".',
    fields: [{ name: 'target', kind: 'target', sentence: 'The worker.' }],
    on: ['worker'],
  },
];

const kernelCrash = kernelCommands.find((command) => command.do === 'crash')!;

/** A load balancer sees silence and a refused connection differently, so this world has both kinds of crash. */
const crashCommand: CommandDescription = {
  ...kernelCrash,
  sentence: 'Takes its machine down, as a power cut does. It goes silent.',
  fields: [
    ...kernelCrash.fields,
    {
      name: 'processOnly',
      kind: 'boolean',
      optional: true,
      label: 'Crash the process',
      sentence: 'Like kill -9. Its machine stays up and refuses connections immediately.',
    },
  ],
};

const KUBERNETES_TERMS: Terms = {
  worker: 'node',
  job: 'pod',
  video: 'large pod',
  photo: 'small pod',
  uploaded: 'created',
  'load balancer': 'scheduler',
  album: 'result store',
};

/** Clients → dispatcher → workers, each with its own queue → album. */
export const world: World<Distribution> = {
  id: 'distribution',
  title: 'Load balancing',
  teaches: 'Round robin, least outstanding requests, circuit breakers, backpressure and retry storms.',
  parameters: withMayBreak(distributionParameters, MAY_BREAK),
  // A preStop hook can come before the signal, so the label does not name it.
  commands: [crashCommand, ...commands, ...createPlannedStopCommands('worker', 'Planned stop')],
  isParameterUsed,
  getService,
  getTerms: (parameters) => (hasNodes(parameters) ? KUBERNETES_TERMS : getService(parameters)?.terms),
  neutralTerms: { photo: 'regular job', video: 'large job', 'upload photo': 'submit regular job' },
  actions: distributionActions,
  roles: [
    { name: 'busy-worker', sentence: 'The first worker that has a job.' },
    { name: 'idle-worker', sentence: 'The first worker that has none.' },
    { name: 'longest-queue', sentence: 'The worker with the most jobs.' },
    { name: 'any-worker', sentence: 'A worker that is up, at random.' },
    { name: 'holder-of:<item>', sentence: 'The worker that has this job.' },
  ],
  processes,
  getClickCommands(address, view) {
    const isByHand = getDispatchPolicy(view.parameters) === 'byHand' && view.process(address)?.kind === 'worker';
    if (!isByHand) return undefined;
    return getUnassignedJobs(view).length === 0 ? [] : [{ do: 'assign', target: address }];
  },
  kernel: distributionKernelWorld,
  metrics: [distributionMetric, faultPeriodsMetric],
  panels: [],
  headline: formatDistributionHeadline,
  checkers: distributionCheckers,
  tracedMessages: { upload: 'messageDelivered', job: 'messageDelivered' },
  describeEntry: describeDistributionEntry,
};
