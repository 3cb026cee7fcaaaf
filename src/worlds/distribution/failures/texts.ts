import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { Distribution } from '../types.ts';
import { fixTexts } from './fixTexts.ts';

export const failureTexts = {
  failures: {
    'deregistration-race': {
      name: 'Traffic to a stopped instance',
      symptoms: [
        'We get a few 502 Bad Gateway errors during every deploy, although all pods are healthy',
        'A Kubernetes rolling update drops requests: the 5xx rate spikes at each rollout or release',
        'Connection refused or reset for some seconds whenever a pod restarts or scales down',
        'The ALB or nginx ingress keeps sending traffic to a terminating pod',
        'Our zero-downtime deployment has downtime, in spite of graceful shutdown and connection draining',
        'Users see 503 or 504 errors when we ship a new version, even with a preStop sleep',
      ],
      errorTexts: [
        {
          text: 'connect() failed (111: Connection refused) while connecting to upstream',
          source: 'https://github.com/nginx/docker-nginx/issues/283',
        },
      ],
      settings: ['preStopMs'],
      fixes: ['prestop-wait'],
      example: 'errors-at-deploy',
    },
    'killed-mid-request': {
      name: 'Grace period too short',
      symptoms: [
        'Long HTTP requests, uploads and downloads are cut off when we deploy, but short ones are fine',
        'In-flight requests fail with 502 when the autoscaler scales in',
        'The API pod gets SIGKILL 30 seconds after SIGTERM, with exit code 137, while it is still serving',
        'The HPA scales down and removes a busy pod in the middle of a request',
        'ECS or Fargate stops the task before its open connections have drained',
      ],
      settings: ['gracePeriodMs'],
      fixes: ['longer-grace-period', 'drain-one-job'],
      example: 'scale-in',
    },
    'failing-backend': {
      name: 'Traffic sinkhole',
      symptoms: [
        'One bad instance returns 500 errors, and gets more traffic than all the others',
        'Some requests fail at once with an error, and work when you refresh',
        'A broken pod passes its health check, and stays in the load balancer',
        'The error rate went up after we switched to least connections',
        'The circuit breaker keeps opening and closing, or outlier detection never ejects the failing host',
      ],
      errorTexts: [
        {
          text: 'BrokenCircuitException',
          source: 'https://github.com/dotnet-architecture/eShopOnContainers/issues/278',
        },
        {
          text: 'The circuit is now open and is not allowing calls',
          source: 'https://github.com/dotnet-architecture/eShopOnContainers/issues/278',
        },
        { text: 'CallNotPermittedException', source: 'https://github.com/resilience4j/resilience4j/issues/1740' },
        { text: 'is OPEN and does not permit further calls', source: 'Resilience4j, CallNotPermittedException' },
      ],
      settings: ['breakerFailures', 'breakerOpenMs'],
      fixes: ['circuit-breaker', 'longer-break'],
      example: 'broken-worker',
    },
    'client-timeout-too-short': {
      name: 'Timeout shorter than the request',
      symptoms: [
        'A slow endpoint runs several times for one call, and the caller still gets a timeout',
        'The client reports a timeout, but the server log says that the request succeeded',
        'Long HTTP requests always fail after exactly 10, 30 or 60 seconds, even without load',
        'Polly or the HttpClient resilience handler cancels a long API call, and sends it again',
        'A big report or export ends in 504 Gateway Timeout from nginx or the API gateway, while the backend keeps working',
        'A gRPC or REST call exceeds its deadline on every retry',
      ],
      errorTexts: [
        {
          text: 'TimeoutRejectedException',
          source: 'https://github.com/dodopizza/httpclient-resilience-policies/issues/70',
        },
        {
          text: 'The delegate executed asynchronously through TimeoutPolicy did not complete within the timeout',
          source: 'https://github.com/dodopizza/httpclient-resilience-policies/issues/70',
        },
        {
          text: "The operation didn't complete within the allowed timeout",
          source: 'Polly 8, TimeoutRejectedException',
        },
        {
          text: 'The request was canceled due to the configured HttpClient.Timeout',
          source: 'https://github.com/microsoft/CromwellOnAzure/issues/452',
        },
      ],
      fixes: ['longer-client-timeout', 'longer-timeout-and-workers'],
      example: 'client-timeout',
    },
    'pending-pod': {
      name: 'Pod stays Pending',
      symptoms: [
        'A pod is stuck in Pending, although the cluster has enough free CPU in total',
        'Small pods are scheduled at once, but the large one never finds a node',
        'The nodes are half empty, and the scheduler still says that none fits',
        'An ECS task can’t be placed, because no instance has enough CPU left',
      ],
      errorTexts: [
        { text: 'Insufficient cpu', source: 'kube-scheduler 1.34, noderesources/fit.go' },
        { text: 'FailedScheduling', source: 'kube-scheduler 1.34, schedule_one.go' },
      ],
      settings: ['nodeScoring'],
      fixes: ['pack-nodes', 'more-workers'],
      example: 'pending-pod',
    },
    'hung-worker': {
      name: 'Hung instance',
      symptoms: [
        'A frozen pod stays Running and not ready for hours, until somebody deletes it',
        'An unhealthy instance is out of the load balancer, but is never replaced',
        'We lose capacity one instance at a time, and only a manual restart brings it back',
      ],
      fixes: ['liveness-probe'],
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
        { text: 'Liveness probe failed', source: 'https://github.com/kubernetes/kubernetes/issues/115469' },
        { text: 'failed liveness probe, will be restarted', source: 'Kubernetes, kuberuntime_manager.go' },
      ],
      settings: ['unhealthyAfter', 'healthTimeoutMs'],
      fixes: ['tolerant-checks', 'readiness-only'],
      recipes: { 'tolerant-checks': 'liveness-probe' },
      example: 'liveness-kills-busy',
    },
    'no-ready-worker': {
      name: 'No ready instance',
      symptoms: [
        'Our only replica is busy for a moment, and every request gets 503',
        'The Kubernetes Service has no endpoints, although the pod is running',
        'Requests are refused for some seconds after one slow request',
      ],
      errorTexts: [
        { text: 'No server is available to handle this request', source: 'HAProxy, its page for status 503' },
      ],
      fixes: ['tolerant-checks', 'more-workers'],
      example: 'no-ready-worker',
    },
    'sticky-connections': {
      name: 'Long-lived connections skip new instances',
      symptoms: [
        'We scaled out, but the new pods get no traffic',
        'All gRPC calls go to one pod behind a Kubernetes Service',
        'The old instances are overloaded while the new ones idle, until we restart the clients',
        'The load is uneven with HTTP/2 or keep-alive connections behind a Network Load Balancer',
      ],
      settings: ['connectionMaxAgeMs'],
      fixes: ['connection-max-age', 'balance-requests'],
      example: 'sticky-connections',
    },
    'probe-cascade': {
      name: 'Health checks eject busy instances',
      symptoms: [
        'Pods flap between ready and not ready under load, although nothing has crashed',
        'During a traffic spike the load balancer marks the targets unhealthy, one after another',
        'The whole service returns 503 at peak times, and recovers when traffic drops',
        'One server drops out of rotation, the rest get overloaded, and the failure cascades',
        'The health endpoint is slow whenever all threads are busy with requests',
      ],
      errorTexts: [
        { text: 'Readiness probe failed', source: 'https://github.com/projectcontour/contour/issues/5771' },
        {
          text: 'probe failed: … context deadline exceeded',
          source: 'https://github.com/kubernetes/kubernetes/issues/115469',
        },
        { text: 'failed_to_pick_backend', source: 'https://github.com/datacommonsorg/website/pull/6624' },
        {
          text: 'no live upstreams while connecting to upstream',
          source: 'https://github.com/evertramos/nginx-proxy-automation/issues/350',
        },
        { text: 'No available destinations after load balancing for cluster', source: 'YARP, LoadBalancingMiddleware' },
      ],
      settings: ['healthTimeoutMs', 'unhealthyAfter'],
      fixes: ['tolerant-checks'],
      example: 'busy-or-dead',
    },
    'slow-readmission': {
      name: 'Recovered instance stays out',
      symptoms: [
        'The server is back up, but the load balancer sends it no traffic for minutes',
        'A restarted target takes very long to become healthy again',
        'The circuit stays open long after the backend has recovered',
      ],
      fixes: ['shorter-break', 'lower-healthy-threshold'],
      example: {
        untilMs: 180_000,
        parameters: {
          dispatchPolicy: 'sharedQueue',
          workers: 3,
          arrivalRatePerSecond: 0.55,
          processingMs: 4_000,
          breakerFailures: 1,
          breakerOpenMs: 300_000,
          clientTimeoutMs: 12_000,
        },
        script: [
          { atMs: 3_000, do: 'set', parameter: 'brokenWorkers', value: [2] },
          { atMs: 8_000, do: 'set', parameter: 'brokenWorkers', value: [] },
        ],
        speed: 6,
      },
    },
    'retry-storm': {
      name: 'Retry storm (metastable failure)',
      symptoms: [
        'After a short blip the service stays down, although the original problem is gone',
        'The backend gets several times its normal traffic, but we have no more users than usual',
        'All requests time out and the CPU is at 100%, until we switch the traffic off',
        'The API never recovers by itself after a slowdown, and falls over again after each restart',
        'Client retries make the outage worse, even with exponential backoff',
      ],
      fixes: ['retry-budget', 'shed-load'],
      example: 'slow-spell',
    },
    'dead-backend': {
      name: 'Traffic to a dead instance',
      symptoms: [
        'One server crashed, and the load balancer keeps sending requests to it',
        'Every third or fourth request hangs or times out, and the others are fine',
        'After a node goes down, we see 504 errors for minutes until the target is marked unhealthy',
        'A frozen or OOMKilled pod still gets traffic',
        'It takes too long for nginx, HAProxy or the ALB to notice that a backend is unreachable',
      ],
      settings: ['healthCheckMs'],
      fixes: ['health-checks', 'health-checks-and-retries', 'shared-queue', 'client-retries'],
      example: 'dead-worker',
    },
    'no-workers': {
      name: 'No instance left',
      symptoms: [
        'All backends are down at once, and every request hangs or fails',
        'Our only server crashed, and the site stayed down until somebody restarted it',
        'The load balancer has no healthy targets after a zone outage',
      ],
      example: {
        untilMs: 20_000,
        parameters: { workers: 2, arrivalRatePerSecond: 1 },
        script: [
          { atMs: 4_000, do: 'crash', target: 'worker-1' },
          { atMs: 6_000, do: 'crash', target: 'worker-2' },
        ],
      },
    },
    'ack-before-store': {
      name: 'Success reported before the write',
      symptoms: [
        'The API answered 200 OK, but the upload was never saved',
        'Users were told that it worked while the storage was down, and their files are missing',
        'Our fire-and-forget writes disappear without any error',
      ],
      example: {
        untilMs: 20_000,
        parameters: {},
        script: [
          { atMs: 5_000, do: 'crash', target: 'results' },
          { atMs: 9_000, do: 'restart', target: 'results' },
        ],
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
      fixes: ['least-outstanding', 'two-choices', 'shared-queue', 'more-workers', 'warm-capacity'],
      example: 'one-slow-worker',
    },
    'limit-too-low': {
      name: 'Concurrency limit too low',
      symptoms: [
        'Requests are rejected with 503 although the servers are almost idle',
        'Throughput is stuck and the CPU is low, and adding instances changes nothing',
        'The bulkhead or the connection limit of Envoy or Istio is full at normal traffic',
      ],
      errorTexts: [
        { text: 'BulkheadFullException', source: 'https://github.com/resilience4j/resilience4j/issues/791' },
        {
          text: 'is full and does not permit further calls',
          source: 'https://github.com/resilience4j/resilience4j/issues/791',
        },
      ],
      fixes: ['higher-limit'],
      example: { untilMs: 20_000, parameters: { openJobsLimit: 2 } },
    },
    'no-spare-capacity': {
      name: 'No spare instance (N+1)',
      symptoms: [
        'Response times go up during every deploy, but there are no errors',
        'When one server is out for maintenance, the others can’t keep up',
        'We run a single replica, and requests stall whenever it restarts',
      ],
      fixes: ['more-workers', 'warm-capacity'],
      example: {
        untilMs: 40_000,
        parameters: { workers: 2, arrivalRatePerSecond: 1.6, dispatchPolicy: 'leastBusy' },
        script: [{ atMs: 4_000, do: 'deploy', downMs: 8_000, gapMs: 500 }],
        speed: 2,
      },
    },
    'balancer-unreachable': {
      name: 'Load balancer unreachable',
      symptoms: [
        'The site is down, but all backends are healthy and idle',
        'No request reaches any server while the proxy or the ingress controller restarts',
        'Our only nginx or HAProxy is a single point of failure',
      ],
      example: {
        untilMs: 20_000,
        parameters: { clientTimeoutMs: 3_000 },
        script: [
          { atMs: 5_000, do: 'crash', target: 'dispatcher' },
          { atMs: 10_000, do: 'restart', target: 'dispatcher' },
        ],
      },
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
          source: 'https://github.com/kubernetes/kubernetes/issues/79773',
        },
      ],
      fixes: ['higher-maximum', 'warm-capacity', 'more-workers'],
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
      fixes: ['lower-target'],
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
      fixes: ['longer-scale-in-delay'],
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
    'autoscaling-lag': {
      name: 'Autoscaling lag',
      symptoms: [
        'When traffic spikes, requests time out for the first minutes, until new pods are ready',
        'The autoscaler reacts too slowly: the new instances arrive after the peak is over',
        'Cold starts make the service slow every morning, or when a campaign begins',
        'The HPA overshoots, and orders far more replicas than we need',
      ],
      fixes: ['warm-capacity', 'more-workers'],
      example: 'short-rush',
    },
    overload: {
      name: 'Overload',
      symptoms: [
        'At peak traffic the response time keeps growing until every request times out',
        'All servers are at 100% CPU, but hardly any request succeeds',
        'The API can’t keep up with the load, and the request queue grows without end',
        'The service returns 503 Service Unavailable when too many users come at once',
        'In the load test, latency explodes above a certain number of requests per second',
      ],
      errorTexts: [
        {
          text: 'upstream connect error or disconnect/reset before headers. reset reason: overflow',
          source: 'https://github.com/istio/istio/issues/19454',
        },
        { text: 'RateLimiterRejectedException', source: 'Polly 8, RateLimiterRejectedException' },
        { text: 'it was rejected by the rate limiter', source: 'Polly 8, RateLimiterRejectedException' },
      ],
      fixes: ['more-workers', 'shed-load', 'warm-capacity'],
      example: 'more-than-they-can-do',
    },
    'uneven-load': {
      name: 'Head-of-line blocking',
      symptoms: [
        'Quick requests are stuck behind a slow, expensive one',
        'One server is overloaded while the others are idle, although each gets the same number of requests',
        'The load is uneven with round robin: the CPU differs a lot between pods',
        'A few large uploads or reports make small requests slow',
      ],
      fixes: ['shared-queue', 'least-outstanding'],
      example: 'every-fourth-a-video',
    },
    burst: {
      name: 'Burst of requests',
      symptoms: [
        'The API is slow at the top of every hour, when all clients call at the same moment',
        'The average load is low, but a batch of parallel requests takes very long',
        'Latency spikes for a moment whenever a script fires many calls at once',
      ],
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
      fixes: ['warm-capacity', 'more-workers', 'longer-client-timeout'],
      example: {
        untilMs: 60_000,
        parameters: { dispatchPolicy: 'leastBusy', arrivals: 'poisson', arrivalRatePerSecond: 3.6 },
        speed: 2,
      },
    },
  },
  fixes: fixTexts,
} as const satisfies FailureTexts<Distribution>;
