import { compiled, NOT_RUN, names, run, validated } from '../checks.ts';
import { getRegion } from '../getRegion.ts';
import { POLLY_FEE } from '../notes.ts';
import type { Recipes } from '../recipe.ts';
import { DOTNET, TECH_STACKS } from '../techStack.ts';

/** Little's law. */
const SIZING_RULE =
  'Size the limit for your own service: admit fewer jobs than the rate at which you finish them, times how long a client will wait. At 5 jobs/s and a 2 s timeout, that’s fewer than 10.';

export const loadBalancingRecipes = {
  'least-requests': {
    title: 'Route by least outstanding requests',
    blocks: [
      {
        stacks: ['azure'],
        label: 'YARP, under `ReverseProxy`',
        check: run('YARP 2.3'),
        language: 'json',
        code: `\
"Clusters": {
  "workers": {
    "LoadBalancingPolicy": "LeastRequests",
    "HealthCheck": {
      "Active": { "Enabled": true, "Path": "/healthz", "Interval": "00:00:05", "Policy": "ConsecutiveFailures" }
    },
    "Destinations": { "a": { "Address": "http://worker-a/" }, "b": { "Address": "http://worker-b/" } }
  }
}`,
        trap: 'A worker that fails fast looks idle and attracts the traffic, so add a circuit breaker. YARP’s default is `PowerOfTwoChoices`.',
      },
      {
        stacks: ['aws', 'java'],
        label: 'ALB, in CloudFormation',
        check: names('AWS’s API models'),
        language: 'yaml',
        code: `\
Workers:
  Type: AWS::ElasticLoadBalancingV2::TargetGroup
  Properties:
    VpcId: !Ref Vpc
    Protocol: HTTP
    Port: 8080
    HealthCheckPath: /healthz
    HealthCheckIntervalSeconds: 10
    UnhealthyThresholdCount: 3
    TargetGroupAttributes:
      - { Key: load_balancing.algorithm.type, Value: least_outstanding_requests }`,
        excerpts: [['TargetGroupAttributes', 'least_outstanding_requests']],
        trap: 'A worker that fails fast looks idle and attracts the traffic, and ALB can’t avoid it under this policy. If that’s your bigger risk, choose `weighted_random` with anomaly mitigation instead. ALB’s default is `round_robin`.',
      },
    ],
    related: ['circuit-breaker'],
  },
  'health-check': {
    title: 'Take a crashed worker out of rotation, but not a busy one',
    needsFirstTwoBlocks: true,
    blocks: [
      {
        stacks: TECH_STACKS,
        label: 'Kubernetes, in the container',
        check: validated('a Kubernetes API server'),
        language: 'yaml',
        code: `\
readinessProbe:
  httpGet: { path: /healthz, port: 8080 } # Spring Boot Actuator: /actuator/health/readiness
  periodSeconds: 5
  timeoutSeconds: 3
  failureThreshold: 3`,
        excerpts: [['readinessProbe', 'httpGet', 'periodSeconds', 'timeoutSeconds', 'failureThreshold']],
        trap: 'The default timeout is 1 s, which a busy worker misses. These values take a silent worker out of rotation after 13 s, and the defaults after 21 s. For longer jobs, raise the threshold.',
        details:
          'ALB’s interval is 5 to 300 s (default 30), its timeout 2 to 120 s, and its thresholds 2 to 10. YARP’s defaults are 15 s, 10 s and 2 failures.',
      },
      {
        stacks: DOTNET,
        label: 'ASP.NET Core',
        check: run('.NET 11'),
        language: 'csharp',
        code: getRegion('health-check'),
        trap: 'Don’t check a shared database here: all workers would fail together.',
      },
    ],
  },
  'liveness-probe': {
    title: 'Restart a worker that hangs, but not a busy one',
    related: ['health-check'],
    blocks: [
      {
        stacks: TECH_STACKS,
        label: 'Kubernetes, in the container',
        check: names('Kubernetes’ API types'),
        language: 'yaml',
        code: `\
startupProbe:
  httpGet: { path: /healthz, port: 8080 } # Spring Boot Actuator: /actuator/health/liveness
  periodSeconds: 5
  failureThreshold: 24
livenessProbe:
  httpGet: { path: /healthz, port: 8080 }
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6`,
        excerpts: [
          ['startupProbe', 'httpGet', 'periodSeconds', 'failureThreshold'],
          ['livenessProbe', 'httpGet', 'periodSeconds', 'timeoutSeconds', 'failureThreshold'],
        ],
        trap: 'Make it more tolerant than the readiness probe, and check no database here: its outage would restart every pod.',
        details:
          'The defaults are a period of 10 s, a timeout of 1 s and 3 failures. No other probe runs until the startup probe has passed.',
      },
    ],
  },
  'bin-packing': {
    title: 'Pack pods onto as few nodes as possible',
    blocks: [
      {
        stacks: TECH_STACKS,
        label: 'The configuration of kube-scheduler',
        check: run('kube-scheduler 1.34.3, without RBAC'),
        language: 'yaml',
        code: `\
# First try a PriorityClass or a node pool for the large pods.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection:
  kubeconfig: /etc/kubernetes/scheduler.conf # kubeadm's path; --config overrides --kubeconfig
profiles:
  - schedulerName: default-scheduler
    pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources: [{ name: cpu, weight: 1 }, { name: memory, weight: 1 }]`,
        excerpts: [['NodeResourcesFit', 'args:', 'scoringStrategy', 'MostAllocated']],
        note: 'This changes how all ordinary pods are placed. If your managed cluster doesn’t let you configure its scheduler, run a second one. That needs its own profile (`schedulerName: packing-scheduler`, also in its pods), `leaderElection: { resourceName: packing-scheduler }`, and RBAC for that lease.',
        trap: 'With a second scheduler, the small pods must use it too, or they still fill every gap. Keep a service’s replicas apart with `topologySpreadConstraints`.',
      },
    ],
  },
  'connection-age': {
    title: 'Renew long-lived connections',
    blocks: [
      {
        stacks: DOTNET,
        label: 'Grpc.Net.Client, in the client',
        check: compiled('Grpc.Net.Client 2.85'),
        language: 'csharp',
        code: getRegion('connection-age'),
        trap: 'All calls of one client still go to one worker at a time. With fewer clients than workers, balance each request instead.',
      },
      {
        stacks: ['java'],
        label: 'grpc-java, in the server',
        check: NOT_RUN,
        language: 'java',
        code: `\
Server server = NettyServerBuilder.forPort(8080)
    .maxConnectionAge(2, TimeUnit.MINUTES)
    .maxConnectionAgeGrace(1, TimeUnit.MINUTES)
    .addService(service)
    .build();`,
        excerpts: [['NettyServerBuilder', 'maxConnectionAge(', 'maxConnectionAgeGrace']],
        trap: 'A call that outlasts that grace period is cancelled, so make it longer than your longest call.',
      },
    ],
  },
  'circuit-breaker': {
    title: 'Stop calling a worker that fails',
    blocks: [
      {
        stacks: ['azure'],
        label: 'YARP, in the load balancer',
        check: run('YARP 2.3'),
        language: 'csharp',
        code: getRegion('circuit-breaker-yarp'),
        excerpts: [['var failed', 'AddOrUpdate', 'SetPassive']],
        note: `Register it with \`${getRegion('circuit-breaker-yarp-registration')}\`. Add \`"Passive": { "Enabled": true, "Policy": "FiveErrors" }\` to \`HealthCheck\`.`,
        trap: 'YARP’s own `TransportFailureRate` counts only transport errors, not a 500.',
      },
      {
        stacks: DOTNET,
        label: 'Polly, in the caller',
        check: run('Polly 8.7'),
        language: 'csharp',
        code: getRegion('circuit-breaker-polly'),
        excerpts: [['AddCircuitBreaker', 'FailureRatio', 'MinimumThroughput', 'BreakDuration']],
        note: POLLY_FEE,
        trap: 'By default the breaker needs 100 calls within 30 s, so it never opens for a quiet service. A breaker in front of a load balancer cuts off all workers, not one.',
        details: 'Valid values: `FailureRatio` 0 to 1 (default 0.1); `BreakDuration` 0.5 s to 1 day (default 5 s).',
      },
      {
        stacks: ['java'],
        label: 'Resilience4j, in the caller',
        check: run('Resilience4j 2.4'),
        language: 'java',
        code: `\
var breaker = CircuitBreaker.of("worker-a", CircuitBreakerConfig.custom()
    .slidingWindowSize(20).minimumNumberOfCalls(10).failureRateThreshold(50)
    .waitDurationInOpenState(Duration.ofSeconds(15))
    .build());
var result = breaker.executeCallable(() -> store(photo));`,
        excerpts: [['CircuitBreaker.of', 'failureRateThreshold', 'waitDurationInOpenState']],
        trap: 'By default it needs 100 calls, and then stays open for 60 s.',
      },
      {
        stacks: ['java'],
        label: 'Envoy',
        check: names('Envoy’s API'),
        language: 'yaml',
        code: `\
outlier_detection: # in the cluster
  consecutive_5xx: 5
  base_ejection_time: 30s
  max_ejection_percent: 50`,
        trap: '`max_ejection_percent` is 10 by default, so with four hosts none is ejected.',
      },
    ],
  },
  'load-shedding': {
    title: 'Reject or wait when you are full',
    blocks: [
      {
        stacks: DOTNET,
        label: 'ASP.NET Core',
        check: run('.NET 11'),
        language: 'csharp',
        code: getRegion('load-shedding-limiter'),
        excerpts: [
          ['AddConcurrencyLimiter', '{', 'PermitLimit', 'QueueLimit', '}', 'UseRateLimiter', 'RequireRateLimiting'],
        ],
        note: `${SIZING_RULE} That covers \`PermitLimit\` and \`QueueLimit\` together.`,
        trap: 'The policy does nothing without both `UseRateLimiter` and `RequireRateLimiting`, and nothing warns you.',
      },
      {
        id: 'backpressure',
        stacks: DOTNET,
        label: 'Backpressure with a channel',
        check: run('.NET 11'),
        language: 'csharp',
        code: getRegion('load-shedding-channel'),
        excerpts: [['CreateBounded', 'WriteAsync']],
        trap: '`TryWrite` doesn’t wait; it returns false. The channel is in memory, so a crash loses its jobs.',
      },
      {
        stacks: ['java'],
        label: 'Resilience4j',
        check: run('Resilience4j 2.4'),
        language: 'java',
        code: `\
var bulkhead = Bulkhead.of("work", BulkheadConfig.custom()
    .maxConcurrentCalls(8).maxWaitDuration(Duration.ofMillis(100)).build());
var result = bulkhead.executeCallable(() -> store(photo)); // answer BulkheadFullException with 503`,
        excerpts: [['Bulkhead.of', 'maxConcurrentCalls', 'executeCallable']],
        note: SIZING_RULE,
        trap: 'Share one bulkhead between all requests. Defaults: 25 calls, no wait.',
      },
    ],
  },
  'retry-budget': {
    title: 'Ration the retries',
    blocks: [
      {
        stacks: DOTNET,
        label: 'Polly',
        check: run('Polly 8.7'),
        language: 'csharp',
        code: getRegion('retry-budget'),
        excerpts: [['var budget', 'TokenLimit', 'ShouldHandle', 'AttemptAcquire']],
        note: POLLY_FEE,
        trap: '`AddStandardResilienceHandler()` retries three times with no budget. If you add this on top, the retries multiply.',
      },
      {
        stacks: ['java'],
        label: 'Envoy',
        check: names('Envoy’s API'),
        language: 'yaml',
        code: `\
circuit_breakers: # in the cluster
  thresholds:
    - retry_budget:
        budget_percent: { value: 20 }
        min_retry_concurrency: 3`,
        excerpts: [['retry_budget', 'budget_percent', 'min_retry_concurrency']],
        trap: 'It limits only Envoy’s own retries, not those of your code. The values shown are the defaults.',
      },
    ],
  },
} as const satisfies Recipes;
