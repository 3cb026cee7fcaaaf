import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { POD_LIFECYCLE } from '#engine/failures/serviceSources.ts';
import type { Distribution } from '../../../model/types.ts';

export const instances = {
  'pending-pod': {
    name: 'Pod stays Pending',
    symptoms: [
      'A pod is stuck in Pending, although the cluster has enough free CPU in total',
      'Small pods are scheduled at once, but the large one never finds a node',
      'The nodes are half empty, and the scheduler still says that none fits',
      'An ECS task can’t be placed, because no instance has enough CPU left',
    ],
    errorTexts: [
      {
        text: 'Insufficient cpu',
        product: 'Kubernetes',
        source:
          'https://github.com/kubernetes/kubernetes/blob/007f7ae7dc217d27dad994dce003cfe1c5bc6706/pkg/scheduler/framework/plugins/noderesources/fit.go',
      },
      {
        text: 'FailedScheduling',
        product: 'Kubernetes',
        source:
          'https://github.com/kubernetes/kubernetes/blob/003b4460edb52bc9a9fe6cf54294e5b3e4681610/pkg/scheduler/schedule_one.go',
        isGeneric: true,
      },
      {
        text: 'was unable to place a task because no container instance met all of its requirements',
        product: 'ECS',
        source: 'https://github.com/aws/containers-roadmap/issues/331',
      },
    ],
    settings: ['nodeScoring'],
    page: {
      group: 'stuck',
      cause:
        'No single node has enough unreserved CPU or memory for the pod’s request. The free capacity of several nodes can’t be added up.',
      confirm: [
        '`kubectl describe pod` reports `Insufficient cpu` or `Insufficient memory` for the nodes that the pod may use. The same event can list taints or affinity for the other nodes.',
      ],
      confusedWith: ['distribution/autoscaler-ceiling'],
      fixes: ['lower-request', 'larger-node', 'node-pool', 'pack-nodes'],
      productNotes: [
        {
          product: 'ECS',
          check:
            'Compare the task’s CPU, memory and ports with each instance’s `remainingResources` in `DescribeContainerInstances`. No single instance has everything that the task needs. The CPU and memory listed there are free, but the listed ports are taken.',
          fix: 'Lower the task’s `cpu` or `memory`, or add an instance. The placement strategy `binpack` leaves room for large tasks.',
          sources: [PRODUCT_SOURCES.ecsApi],
        },
      ],
    },
    example: 'pending-pod',
  },
  'hung-worker': {
    name: 'Hung instance',
    symptoms: [
      'A frozen pod stays Running and not ready for hours, until somebody deletes it',
      'An unhealthy instance is out of the load balancer, but is never replaced',
      'We lose capacity one instance at a time, and only a manual restart brings it back',
      'The process is alive but has stopped responding and logging, and is never restarted',
    ],
    page: {
      group: 'stuck',
      cause:
        'The process is frozen but has not exited. A readiness check takes it out of rotation, but nothing restarts it.',
      confirm: [
        'One pod is running but not ready for a long time while the others are ready, and its restart count doesn’t rise.',
        '`kubectl describe pod` shows the state `Running` and failing readiness probes. The container has no liveness probe, or one that still passes.',
      ],
      confirmSources: [POD_LIFECYCLE],
      confusedWith: ['distribution/liveness-kills-busy', 'work-queue/hung-job'],
      fixes: ['restart-hung-instance', 'liveness-probe'],
    },
    example: 'hung-worker',
  },
  'liveness-kills-busy': {
    name: 'Liveness probe kills busy instances',
    symptoms: [
      'Kubernetes restarts busy pods because the liveness probe times out',
      'One heavy request restarts a pod, and its retry restarts the next one',
      'The restart count rises under load, although the application logs no crash',
    ],
    errorTexts: [
      {
        text: 'Liveness probe failed',
        product: 'Kubernetes',
        source:
          'https://github.com/kubernetes/kubernetes/blob/0048eae8ebd4311f66de786f24ae56ec97bc0040/pkg/kubelet/prober/prober.go',
        isGeneric: true,
      },
      {
        text: 'failed liveness probe, will be restarted',
        product: 'Kubernetes',
        source: 'kubelet 1.34.3',
        isGeneric: true,
      },
      {
        text: 'Liveness probe failed: … context deadline exceeded',
        product: 'Kubernetes',
        source: 'kubelet 1.34.3, and Go’s `context` package',
      },
    ],
    settings: ['unhealthyAfter', 'healthTimeoutMs'],
    page: {
      group: 'restarts',
      names: ['CrashLoopBackOff'],
      cause:
        'The liveness probe is answered by the same threads or CPU as the real work, so it times out when the instance is busy. After several misses in a row, the kubelet restarts a container that was healthy. Its requests and their retries move to the other instances, which can then miss their probes too.',
      confirm: [
        'Containers that have been serving for a while restart under load, after probes that timed out.',
        '`kubectl describe pod` has the event `failed liveness probe, will be restarted`, and the probe failures before it are timeouts. The last state’s reason is not `OOMKilled`.',
        '`kubectl logs --previous` shows normal work up to the shutdown. If the work stopped earlier, the process may really be hanging, in which case the probe is right. A probe tolerates a stall of (failureThreshold − 1) × periodSeconds + timeoutSeconds, which is 21 s by default.',
      ],
      confusedWith: [
        'distribution/slow-start-killed',
        'distribution/oom-killed',
        'distribution/probe-cascade',
        'distribution/deep-health-check',
      ],
      fixes: ['probe-outside-queue', 'tolerant-liveness-probe', 'readiness-only'],
    },
    example: 'liveness-kills-busy',
  },
  'balancer-unreachable': {
    name: 'Load balancer unreachable',
    symptoms: [
      'The site is down, but all backends are healthy and idle',
      'No request reaches any server while the proxy or the ingress controller restarts',
      'Our only nginx or HAProxy is a single point of failure',
    ],
    page: 'leader-election/no-standby',
    example: {
      untilMs: 20_000,
      parameters: { clientTimeoutMs: 3_000 },
      script: [
        { atMs: 5_000, do: 'crash', target: 'dispatcher' },
        { atMs: 10_000, do: 'restart', target: 'dispatcher' },
      ],
    },
  },
} as const satisfies FailureTexts<Distribution>['failures'];
