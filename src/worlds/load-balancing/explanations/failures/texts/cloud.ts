import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import type { Distribution } from '../../../model/types.ts';

export const cloud = {
  'cold-start': {
    name: 'Cold start',
    symptoms: [
      'The first request after a quiet period takes seconds, and the next ones are fast',
      'A serverless function is slowest in the morning, when hardly anybody uses it',
      'Cloud Run or Azure Functions is slow to wake up after being idle',
      'Cold starts of a Lambda function delay an API with little traffic',
    ],
    errorTexts: [
      {
        text: 'The request was aborted because there was no available instance',
        product: 'Cloud Run',
        source: 'Cloud Run, as quoted by its users. It also appears at the maximum number of instances',
      },
    ],
    page: {
      group: 'slow',
      names: ['scale to zero', 'minInstanceCount', 'min instances', 'always ready instances'],
      cause:
        'The platform removes idle instances, down to zero. The next request waits until a new instance has started and loaded the app.',
      confirm: [
        'The number of instances was zero just before the slow request.',
        'The app’s startup lines appear in the log between that request’s arrival and its answer.',
        'In Cloud Run, the metric `container/instance_count` rises around that time, and `container/startup_latencies` shows how long new instances took to start. The data can take a few minutes to appear.',
      ],
      confirmSources: ['https://cloud.google.com/run/docs/monitoring'],
      confusedWith: [
        'distribution/autoscaling-lag',
        'distribution/autoscaler-ceiling',
        'distribution/dead-idle-connection',
      ],
      fixes: ['minimum-instance', 'start-faster'],
      productNotes: [
        {
          product: 'Lambda',
          check: 'The slow request’s `REPORT` line has an `Init Duration`.',
          fix: 'Call the version or alias that has the provisioned concurrency. SnapStart shortens the start instead, for published versions.',
          sources: [PRODUCT_SOURCES.lambdaApi],
        },
      ],
    },
    example: 'cold-start',
  },
  'slow-start-killed': {
    name: 'Probe kills a slow start',
    symptoms: [
      'A new pod restarts again and again, and never becomes ready',
      'The app starts on a laptop, but is killed in the cluster during its migrations or its warm-up',
      'CrashLoopBackOff without any error in the log since we lowered the CPU limit',
      'ECS keeps replacing new tasks before they have started',
      'A managed instance group recreates each VM while it boots',
    ],
    errorTexts: [
      { text: 'failed startup probe, will be restarted', product: 'Kubernetes', source: 'kubelet 1.34.3' },
      { text: 'Startup probe failed', product: 'Kubernetes', source: 'kubelet 1.34.3', isGeneric: true },
      {
        text: 'Liveness probe failed: … connection refused',
        product: 'Kubernetes',
        source: 'kubelet 1.34.3, and the system’s error text',
      },
      {
        text: 'failed liveness probe, will be restarted',
        product: 'Kubernetes',
        source: 'kubelet 1.34.3',
        isGeneric: true,
      },
      { text: 'Task failed ELB health checks', product: 'ECS', source: 'https://github.com/rocicorp/mono/pull/3830' },
      {
        text: 'Back-off restarting failed container',
        product: 'Kubernetes',
        source: 'kubelet 1.34.3',
        isGeneric: true,
      },
      {
        text: 'container failed to start and listen on the port',
        product: 'Cloud Run',
        source: 'https://github.com/googlecodelabs/feedback/issues/1814',
        isGeneric: true,
      },
    ],
    page: {
      group: 'restarts',
      names: [
        'startup probe',
        'initialDelaySeconds',
        'CrashLoopBackOff',
        'healthCheckGracePeriodSeconds',
        'initialDelaySec',
      ],
      cause:
        'The liveness or startup probe gives up before the app has opened its port. The kubelet restarts the container, so the app has to start all over again. With the defaults, the third failed probe comes after about 20 to 30 s. ECS and Google’s managed instance groups replace a slow starter in the same way.',
      confirm: [
        'The container is killed at the same age each time, before it has ever been ready.',
        '`kubectl describe pod` shows probes that fail with `connection refused`, and `kubectl logs --previous` ends while the app is still starting, without an error.',
        'The app takes longer to start than `healthCheckGracePeriodSeconds` in ECS, or `initialDelaySec` in a managed instance group. Both are 0 by default in the API.',
      ],
      confusedWith: ['distribution/liveness-kills-busy', 'distribution/oom-killed'],
      fixes: ['startup-probe', 'health-grace', 'start-faster'],
      productNotes: [
        {
          product: 'Cloud Run',
          check:
            'The revision’s log shows that the app was still starting. Check this, because a crash, or an app that doesn’t listen on the port in `PORT`, gives the same error.',
          fix: 'If it was still starting, allow more time in the container’s `startupProbe`.',
          sources: [PRODUCT_SOURCES.cloudRunContainer],
        },
      ],
    },
    example: 'slow-start',
  },
  'scale-in-kills-busy': {
    name: 'Scale-in removes a busy instance',
    symptoms: [
      'Long jobs break off when the load falls, although nobody deployed',
      'The Auto Scaling group terminates an EC2 instance that is still working',
      'A scale set deletes a busy VM and keeps an idle one',
    ],
    errorTexts: [
      {
        text: 'taken out of service in response to a difference between desired and actual capacity',
        product: 'EC2',
        source: 'the activity history of EC2 Auto Scaling, as quoted by its users',
        isGeneric: true,
      },
    ],
    page: {
      group: 'failing',
      names: ['scale-in protection', 'SetInstanceProtection', 'protectFromScaleIn'],
      cause:
        'The group shrinks because an average metric is below its target. It chooses which instance to remove by rules such as zone or id, without knowing which ones are running a job.',
      confirm: [
        'The group’s history shows a scale-in of the job’s instance just as the job’s log ends.',
        'In EC2, `aws autoscaling describe-scaling-activities` lists each termination with its cause. For the job’s instance, the cause includes `shrinking the capacity`.',
      ],
      confusedWith: [
        'work-queue/killed-mid-job',
        'distribution/killed-mid-request',
        'distribution/autoscaler-flapping',
      ],
      fixes: ['scale-in-protection', 'durable-queue'],
    },
    example: 'busy-scale-in',
  },
  'stale-dns': {
    name: 'Cached address of a stopped instance',
    symptoms: [
      'Callers still connect to the old IP address after a task has stopped',
      'With ECS Service Discovery or Cloud Map, calls time out for a while after each update',
      'The DNS record is gone, but traffic still goes to its address',
      'nginx returns 502 after the backend’s IP address has changed, until we reload it',
    ],
    errorTexts: [
      {
        text: '(113: No route to host) while connecting to upstream',
        product: 'nginx',
        source: 'https://github.com/kubernetes/ingress-nginx/issues/759',
        isGeneric: true,
      },
    ],
    page: {
      group: 'errors',
      names: ['stale DNS', 'DNS TTL', 'DNS cache'],
      cause:
        'Callers and resolvers keep a DNS answer until its TTL runs out. If an instance exits as soon as its record is removed, they keep calling an address where nothing is listening.',
      confirm: [
        'The unanswered calls go straight to a stopped instance’s IP address, and end about one TTL after the stop.',
        'If those calls continue for much longer, the caller ignores the TTL or looks the name up only once. nginx looks it up only once if an upstream’s `server` lacks `resolve`, so a reload ends its errors.',
        'On the JVM, the security property `networkaddress.cache.ttl` decides how long an address is kept, so the calls can continue for that long.',
      ],
      confirmSources: [PRODUCT_SOURCES.nginxUpstream],
      confusedWith: ['distribution/deregistration-race', 'distribution/dead-backend', 'shared-state/demoted-writer'],
      fixes: ['resolve-again', 'outlast-ttl', 'client-retries'],
    },
    example: 'cached-address',
  },
} as const satisfies FailureTexts<Distribution>['failures'];
