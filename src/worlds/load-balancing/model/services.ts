import type { Service } from '#engine/simulation/scenarios/types.ts';

/** What sentences and pictures say about the platform that runs the workers. It never changes a run. */
export type Platform = Readonly<{
  /** What is done to a worker that fails its health checks. */
  replace: Readonly<{ present: string; participle: string; noun: string }>;
  /** With `dns`, the dispatcher is a caller that caches addresses, and the routing delay is their TTL. */
  routing: 'loadBalancer' | 'dns';
  /** The model always scales in the highest numbers. Sentences give that as the reason only where it is the real rule. */
  scaleInOrder: 'highestNumber' | 'unspecified';
  /** Sentences may name probes, the preStop hook, the order of signals and an ingress's HTTP status. */
  followsKubernetes: boolean;
  /** Sentences call an ordinary job a photo. */
  namesPhotos: boolean;
}>;

type ComputeService = Service & Platform;

const DEFAULT_PLATFORM: Platform = {
  replace: { present: 'restarts', participle: 'restarted', noun: 'restart' },
  routing: 'loadBalancer',
  scaleInOrder: 'highestNumber',
  followsKubernetes: true,
  namesPhotos: true,
};

const MANAGED_PLATFORM: Platform = {
  replace: { present: 'replaces', participle: 'replaced', noun: 'replacement' },
  routing: 'loadBalancer',
  scaleInOrder: 'unspecified',
  followsKubernetes: false,
  namesPhotos: false,
};

const MANAGED_TERMS = {
  probe: 'health check',
  'prestop hook': 'shutdown delay',
  prestop: 'shutdown delay',
  liveness: 'autohealing',
  'liveness probe': 'health check',
};
const ECS_TERMS = { ...MANAGED_TERMS, worker: 'task', job: 'request' };

const LOAD_SETTINGS = ['arrivalRatePerSecond', 'processingMs'];

const CLIENT_FIXES = ['longer-client-timeout', 'client-retries', 'retry-budget', 'connection-max-age'];

/** For a service whose customers size the pool, set up its health checks and run their own server. */
const POOL_FIXES = [
  ...CLIENT_FIXES,
  'more-workers',
  'longer-timeout-and-workers',
  'lower-target',
  'longer-scale-in-delay',
  'health-checks',
  'health-checks-and-retries',
  'tolerant-checks',
  'liveness-probe',
  'shed-load',
  'higher-limit',
];

/** These are settings of a load balancer that the customer chooses. */
const BALANCED_POOL_FIXES = [
  ...POOL_FIXES,
  'least-outstanding',
  'balance-requests',
  'lower-healthy-threshold',
  'prestop-wait',
];

const getScalingFixes = (minimum: string, maximum: string) => ({
  'minimum-instance': `set ${minimum} to 1.`,
  'warm-capacity': `raise ${minimum}, and the maximum if that is lower.`,
  'higher-maximum': `raise ${maximum}.`,
});

const getCloudRunFixes = (prefix: string) => ({
  ...getScalingFixes(`\`${prefix}minInstanceCount\``, `\`${prefix}maxInstanceCount\``),
  'more-workers': `raise \`${prefix}maxInstanceCount\`.`,
  'lower-target': `lower \`${prefix}maxInstanceRequestConcurrency\`, if it is above 1.`,
});

const ECS_FIXES = {
  ...getScalingFixes('the scalable target’s `MinCapacity`', 'the scalable target’s `MaxCapacity`'),
  'health-grace': 'set `healthCheckGracePeriodSeconds`. It is 0 by default.',
  'longer-grace-period': 'raise `stopTimeout`. Fargate allows at most 120 s.',
  'scale-in-protection': 'call `UpdateTaskProtection` before long work, and clear it afterwards.',
};

const ALWAYS_READY = 'use always ready instances, on the Flex Consumption or Premium plan.';
const FLEX_MAXIMUM = 'raise `scaleAndConcurrency.maximumInstanceCount`, on the Flex Consumption plan.';

const SLOW_START = {
  preset: 'slow-start',
  generalFixes: BALANCED_POOL_FIXES,
  settings: ['healthGraceMs', 'workerStartMs', 'healthCheckMs', 'unhealthyAfter', ...LOAD_SETTINGS],
};

const BUSY_SCALE_IN = {
  preset: 'busy-scale-in',
  generalFixes: BALANCED_POOL_FIXES,
  settings: ['scaleInProtection', 'gracePeriodMs', 'minWorkers', 'jobsPerWorker', 'processingMs'],
};

const SERVERLESS = {
  ...MANAGED_PLATFORM,
  preset: 'cold-start',
  generalFixes: CLIENT_FIXES,
  settings: ['minWorkers', 'workerStartMs', 'scaleDownAfterMs', ...LOAD_SETTINGS],
  terms: { ...MANAGED_TERMS, worker: 'instance', job: 'request', 'load balancer': 'front end' },
};

export const SERVICES = {
  cloudRun: {
    ...SERVERLESS,
    name: 'Cloud Run',
    fixes: getCloudRunFixes(''),
    generalFixes: [...CLIENT_FIXES, 'tolerant-checks', 'health-grace'],
  },
  cloudFunctions: {
    ...SERVERLESS,
    name: 'Cloud Run functions',
    fixes: getCloudRunFixes('serviceConfig.'),
  },
  azureFunctions: {
    ...SERVERLESS,
    name: 'Azure Functions',
    fixes: {
      'minimum-instance': ALWAYS_READY,
      'warm-capacity': ALWAYS_READY,
      'higher-maximum': FLEX_MAXIMUM,
      'more-workers': FLEX_MAXIMUM,
    },
  },
  ecs: {
    ...MANAGED_PLATFORM,
    name: 'ECS',
    ...SLOW_START,
    terms: ECS_TERMS,
    fixes: ECS_FIXES,
  },
  instanceGroup: {
    ...MANAGED_PLATFORM,
    name: 'Managed Instance Groups',
    ...SLOW_START,
    terms: { ...MANAGED_TERMS, worker: 'VM', job: 'request' },
    replace: { present: 'recreates', participle: 'recreated', noun: 'recreation' },
    fixes: {
      ...getScalingFixes('`autoscalingPolicy.minNumReplicas`', '`autoscalingPolicy.maxNumReplicas`'),
      'health-grace': 'set `initialDelaySec`. The API’s default is 0.',
    },
  },
  autoScalingGroup: {
    ...MANAGED_PLATFORM,
    name: 'Auto Scaling Groups',
    ...BUSY_SCALE_IN,
    terms: { ...MANAGED_TERMS, worker: 'instance' },
    fixes: {
      ...getScalingFixes('`MinSize`', '`MaxSize`'),
      'health-grace': 'set `HealthCheckGracePeriod`.',
      'scale-in-protection': 'call `SetInstanceProtection` before each job, and clear it afterwards.',
    },
  },
  scaleSet: {
    ...MANAGED_PLATFORM,
    name: 'VM Scale Sets',
    ...BUSY_SCALE_IN,
    terms: { ...MANAGED_TERMS, worker: 'VM' },
    generalFixes: [...POOL_FIXES, 'prestop-wait'],
    scaleInOrder: 'highestNumber',
    fixes: {
      ...getScalingFixes('the autoscaler’s minimum', 'the autoscaler’s maximum'),
      'scale-in-protection': 'set `protectFromScaleIn` before each job, and clear it afterwards.',
    },
  },
  serviceDiscovery: {
    ...MANAGED_PLATFORM,
    name: 'ECS Service Discovery',
    preset: 'cached-address',
    settings: ['preStopMs', 'routingDelayMs', 'gracePeriodMs', ...LOAD_SETTINGS],
    terms: {
      ...ECS_TERMS,
      'load balancer': 'caller',
      'routing delay': 'DNS TTL',
      'grace period': 'stop timeout',
      'health check grace period': 'health check grace period',
    },
    routing: 'dns',
    generalFixes: POOL_FIXES,
    fixes: {
      ...ECS_FIXES,
      'outlast-ttl': 'keep `DnsRecords[].TTL` below your shutdown delay, and that below `stopTimeout`.',
    },
  },
} satisfies Record<string, ComputeService>;

type ServiceParameter = { readonly service: keyof typeof SERVICES | 'none' };

export const getService = ({ service }: ServiceParameter): ComputeService | undefined =>
  service === 'none' ? undefined : SERVICES[service];

export const getPlatform = (parameters: ServiceParameter): Platform => getService(parameters) ?? DEFAULT_PLATFORM;
