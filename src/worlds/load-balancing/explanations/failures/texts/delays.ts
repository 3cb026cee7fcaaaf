import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { ALB_ACCESS_LOGS, HPA_CONTROLLER } from '#engine/failures/serviceSources.ts';
import type { Distribution } from '../../../model/types.ts';

export const delays = {
  burst: {
    name: 'Burst of requests',
    symptoms: [
      'The API is slow at the top of every hour, when all clients call at the same moment',
      'The average load is low, but a batch of parallel requests takes very long',
      'Latency spikes for a moment whenever a script fires many calls at once',
    ],
    page: 'work-queue/burst',
    example: {
      untilMs: 40_000,
      parameters: { arrivals: 'bursts', burstSize: 20, arrivalRatePerSecond: 2 },
      speed: 2,
    },
  },
  queueing: {
    name: 'Ordinary queueing',
    symptoms: [
      'Latency is high although the servers are only 80% busy',
      'A little more traffic made the response time much worse',
      'Requests sometimes wait, but nothing is broken and no server is slow',
    ],
    page: 'work-queue/queueing',
    example: {
      untilMs: 60_000,
      parameters: { dispatchPolicy: 'leastBusy', arrivals: 'poisson', arrivalRatePerSecond: 3.6 },
      speed: 2,
    },
  },
  'slow-backend': {
    name: 'One slow instance',
    symptoms: [
      'The p99 latency is terrible, but the median is fine',
      'One pod is much slower than the others, and still gets the same share of the traffic',
      'The same request is sometimes fast and sometimes slow, depending on the server that it hits',
      'Requests pile up on one degraded node with a noisy neighbour, under round robin',
    ],
    settings: ['dispatchPolicy'],
    page: {
      group: 'slow',
      cause:
        'One instance is slower than the rest, but round robin still gives it an equal share. Requests queue there and drive up the tail latency.',
      confirm: [
        'The slow requests all went to the same instance.',
        'Group `target_processing_time` by `target:port` in an ALB’s access log, or `$upstream_response_time` by `$upstream_addr` in nginx. One address has much higher times than the rest. Count an ALB’s `-1` separately, because it can mean a timeout.',
      ],
      confirmSources: [ALB_ACCESS_LOGS],
      confusedWith: ['distribution/uneven-load', 'distribution/sticky-connections', 'distribution/cold-instance'],
      fixes: ['replace-slow-instance', 'least-outstanding', 'two-choices', 'shared-queue'],
    },
    example: 'one-slow-worker',
  },
  'uneven-load': {
    name: 'Head-of-line blocking',
    symptoms: [
      'Quick requests are stuck behind a slow, expensive one',
      'One server is overloaded while the others are idle, although each gets the same number of requests',
      'The load is uneven with round robin: the CPU differs a lot between pods',
      'A few large uploads or reports make small requests slow',
    ],
    page: {
      group: 'slow',
      cause:
        'Requests differ greatly in cost, but the load balancer only counts how many there are. Short requests wait behind a long one while other instances are idle.',
      confirm: [
        'The slow instance changes over time, and is always the one with an expensive request.',
        'In an ALB’s access log, each `target:port` gets about the same number of requests. Short ones have a high `target_processing_time` only while a long one runs on the same target.',
      ],
      confirmSources: [ALB_ACCESS_LOGS],
      confusedWith: ['distribution/slow-backend', 'distribution/sticky-connections', 'distribution/sticky-sessions'],
      fixes: ['least-outstanding', 'shared-queue', 'work-stealing'],
    },
    example: 'every-fourth-a-video',
  },
  'sticky-connections': {
    name: 'Long-lived connections skip new instances',
    symptoms: [
      'We scaled out, but the new pods get no traffic',
      'All gRPC calls go to one pod behind a Kubernetes Service',
      'The old instances are overloaded while the new ones idle, until we restart the clients',
      'The load is uneven with HTTP/2 or keep-alive connections behind a Network Load Balancer',
      'WebSocket clients stay on the old servers after autoscaling, and are never rebalanced',
    ],
    settings: ['connectionMaxAgeMs'],
    page: {
      group: 'slow',
      cause:
        'A load balancer that works on TCP, such as a Kubernetes Service, chooses an instance once for each connection, not for each request. gRPC, HTTP/2 and keep-alive clients stay on the instances that existed when they connected.',
      confirm: [
        'The load is uneven, with older instances getting more than newer ones, and it evens out when the clients restart.',
        'If a gRPC client uses the default policy, `pick_first`, you’ll see all its calls go to one address. Even `round_robin` spreads them only over the addresses that DNS gave it.',
      ],
      confirmSources: ['https://github.com/grpc/grpc-go/issues/3795', 'https://github.com/grpc/grpc-go/issues/3353'],
      confusedWith: ['distribution/slow-backend', 'distribution/uneven-load', 'distribution/sticky-sessions'],
      fixes: ['balance-requests', 'connection-max-age'],
    },
    example: 'sticky-connections',
  },
  'autoscaling-lag': {
    name: 'Autoscaling lag',
    symptoms: [
      'When traffic spikes, requests time out for the first minutes, until new pods are ready',
      'The autoscaler reacts too slowly: the new instances arrive after the peak is over',
      'Cold starts make the service slow every morning, or when a campaign begins',
      'Cloud Run rejects requests with 429 or 500 in a sudden spike, until more instances have started',
      'The HPA overshoots, and orders far more replicas than we need',
    ],
    errorTexts: [
      {
        text: 'the desired replica count is increasing faster than the maximum scale rate',
        product: 'Kubernetes',
        source: HPA_CONTROLLER,
      },
    ],
    page: {
      group: 'slow',
      cause:
        'The autoscaler needs time to see the load, and new instances need time to start. Until then the old ones are overloaded.',
      confirm: [
        'The replica count rises minutes after the traffic, and the latency recovers when it does.',
        '`kubectl describe hpa` has a `SuccessfulRescale` event for each step, some time after the traffic rose. That gap is the autoscaler’s delay, and the pods then need more time to start and become ready. `ScaleUpLimit` means that the autoscaler isn’t allowed to grow any faster.',
      ],
      confirmSources: [HPA_CONTROLLER],
      confusedWith: ['distribution/autoscaler-ceiling', 'distribution/overload', 'distribution/cold-instance'],
      fixes: ['warm-capacity', 'scale-sooner'],
    },
    example: 'short-rush',
  },
  'autoscaler-ceiling': {
    name: 'Autoscaler at its maximum',
    symptoms: [
      'The HPA is stuck at max replicas, and latency keeps rising',
      'Autoscaling stopped adding instances although the load is still growing',
      'The Auto Scaling group is at its maximum size, and requests time out',
    ],
    errorTexts: [
      {
        text: 'the desired replica count is more than the maximum replica count',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/kubernetes/issues/79773',
        certainBecause: 'The autoscaler names the limit that it has reached.',
      },
    ],
    page: {
      group: 'slow',
      title: 'Autoscaler doesn’t scale out',
      cause:
        'The autoscaler has reached its maximum, or its target is so high that users are already waiting before the target is exceeded. So it either has no room to add instances or sees no reason to.',
      confirm: [
        '`kubectl describe hpa` shows `TooManyReplicas`, or a metric below its target while requests wait. If it shows `FailedGetResourceMetric`, neither fix helps: repair the metrics, or set the pods’ missing resource requests.',
      ],
      confusedWith: ['distribution/autoscaling-lag', 'distribution/pending-pod'],
      fixes: ['higher-maximum', 'lower-target'],
    },
    example: {
      untilMs: 60_000,
      parameters: {
        dispatchPolicy: 'leastBusy',
        workers: 2,
        arrivalRatePerSecond: 4,
        scaleEveryMs: 2_000,
        maxWorkers: 3,
        workerStartMs: 1_000,
      },
      speed: 2,
    },
  },
  'autoscaler-target-too-high': {
    name: 'Autoscaler target too high',
    symptoms: [
      'Requests are slow, but the autoscaler doesn’t scale up',
      'The HPA or KEDA stays far below its maximum while users wait',
      'Each pod has a long queue, and Knative or Cloud Run adds no instance',
    ],
    page: 'distribution/autoscaler-ceiling',
    example: {
      untilMs: 60_000,
      parameters: {
        dispatchPolicy: 'sharedQueue',
        workers: 2,
        scaleEveryMs: 2_000,
        jobsPerWorker: 10,
        workerStartMs: 1_000,
      },
      speed: 2,
    },
  },
  'autoscaler-flapping': {
    name: 'Autoscaler flapping',
    symptoms: [
      'The number of replicas keeps going up and down',
      'The HPA scales down, and right afterwards has to scale up again',
      'Latency has a sawtooth pattern, because instances are removed and started all the time',
    ],
    errorTexts: [
      { text: 'reason: All metrics below target', product: 'Kubernetes', source: HPA_CONTROLLER, isGeneric: true },
    ],
    page: {
      group: 'slow',
      cause:
        'The autoscaler removes instances as soon as the load dips. The rest are then overloaded, so it adds instances again.',
      confirm: [
        'The replica count rises and falls faster than the traffic does.',
        'In `kubectl describe hpa`, the `SuccessfulRescale` events alternate between `above target` and `below target`. The metric stays below its target for longer than `behavior.scaleDown.stabilizationWindowSeconds`, which is 300 by default.',
      ],
      confirmSources: [HPA_CONTROLLER],
      confusedWith: ['distribution/autoscaling-lag'],
      fixes: ['longer-scale-in-delay'],
    },
    example: {
      untilMs: 120_000,
      parameters: {
        dispatchPolicy: 'sharedQueue',
        workers: 6,
        arrivals: 'poisson',
        arrivalRatePerSecond: 3,
        scaleEveryMs: 2_000,
        scaleDownAfterMs: 0,
      },
      speed: 4,
    },
  },
} as const satisfies FailureTexts<Distribution>['failures'];
