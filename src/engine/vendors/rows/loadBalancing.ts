import type { VendorRow } from '../row.ts';

const OUTLIER_DETECTION = 'Envoy API, config/cluster/v3/outlier_detection.proto';
const PROBE = 'Kubernetes API reference, “Probe”';

export const loadBalancingRows: readonly VendorRow[] = [
  {
    stacks: ['alb'],
    setting: 'dispatchPolicy',
    keys: ['load_balancing.algorithm.type'],
    unit: 'word',
    default: 'roundRobin',
    values: { round_robin: 'roundRobin', least_outstanding_requests: 'leastBusy' },
    source: 'Elastic Load Balancing, “Target groups for your Application Load Balancers”',
  },
  {
    stacks: ['yarp'],
    setting: 'dispatchPolicy',
    keys: ['LoadBalancingPolicy'],
    unit: 'word',
    default: 'twoChoices',
    values: { RoundRobin: 'roundRobin', Random: 'random', PowerOfTwoChoices: 'twoChoices', LeastRequests: 'leastBusy' },
    source: 'https://learn.microsoft.com/aspnet/core/fundamentals/servers/yarp/load-balancing',
  },
  {
    stacks: ['kube-scheduler'],
    setting: 'nodeScoring',
    keys: ['scoringStrategy.type'],
    unit: 'word',
    default: 'leastAllocated',
    values: { LeastAllocated: 'leastAllocated', MostAllocated: 'mostAllocated' },
    caveat: 'in the scheduler’s configuration, which a managed cluster may not offer',
    source: 'Kubernetes documentation, “Resource Bin Packing”',
  },
  {
    stacks: ['grpc'],
    setting: 'connectionMaxAgeMs',
    keys: ['grpc.max_connection_age_ms'],
    unit: 'ms',
    default: 0,
    caveat: 'an argument of gRPC’s C core, which grpc-java and grpc-dotnet don’t have',
    source: 'gRPC proposal A9, “Server-side Connection Management”',
  },
  // Envoy's defaults apply once a cluster has `outlier_detection`. Its `circuit_breakers` are concurrency limits.
  {
    stacks: ['envoy'],
    setting: 'breakerFailures',
    keys: ['consecutive_5xx'],
    unit: 'count',
    default: 5,
    caveat: 'also raise max_ejection_percent',
    source: OUTLIER_DETECTION,
  },
  // Envoy multiplies it by the number of ejections. Ours stays the same.
  {
    stacks: ['envoy'],
    setting: 'breakerOpenMs',
    keys: ['base_ejection_time'],
    unit: 'goDuration',
    default: 30_000,
    source: OUTLIER_DETECTION,
  },
  // The defaults of a probe apply once a container has one.
  {
    stacks: ['kubernetes-service'],
    setting: 'healthCheckMs',
    keys: ['periodSeconds'],
    unit: 's',
    default: 10_000,
    range: { min: 1_000 },
    source: PROBE,
  },
  {
    stacks: ['kubernetes-service'],
    setting: 'healthTimeoutMs',
    keys: ['timeoutSeconds'],
    unit: 's',
    default: 1_000,
    range: { min: 1_000 },
    source: PROBE,
  },
  {
    stacks: ['kubernetes-service'],
    setting: 'unhealthyAfter',
    keys: ['failureThreshold'],
    unit: 'count',
    default: 3,
    source: PROBE,
  },
  {
    stacks: ['kubernetes-service'],
    setting: 'preStopMs',
    keys: ['preStop.sleep.seconds'],
    unit: 's',
    default: 0,
    source: 'Kubernetes API reference, “Lifecycle”',
  },
];
