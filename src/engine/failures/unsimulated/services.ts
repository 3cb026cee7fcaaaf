import type { UnsimulatedFailures } from '../failureTexts.ts';
import { PRODUCT_SOURCES } from '../productSources.ts';
import { ALB_ACCESS_LOGS, ENVOY_CLUSTER_STATS } from '../serviceSources.ts';

export const services: UnsimulatedFailures = {
  'distribution/dead-idle-connection': {
    name: 'Idle connection dropped by a gateway',
    symptoms: [
      'The first request after a quiet period fails or hangs, and the next one works',
      'Connections to the database, Redis or the broker are reset after some idle minutes, only in the cloud',
      'A consumer looks connected, but receives nothing until we restart it',
      'The first database query in the morning fails, after a night without traffic',
    ],
    errorTexts: [
      {
        text: 'Possibly consider using a shorter maxLifetime value',
        product: 'HikariCP',
        source:
          'https://github.com/brettwooldridge/HikariCP/blob/604d7d58/src/main/java/com/zaxxer/hikari/pool/PoolBase.java#L181',
      },
      {
        text: 'The last packet successfully received from the server was',
        product: 'MySQL',
        source:
          'https://github.com/mysql/mysql-connector-j/blob/cf2917ea/src/main/resources/com/mysql/cj/LocalizedErrorMessages.properties#L697',
        isGeneric: true,
      },
      {
        text: 'Exception while reading from stream',
        product: 'Npgsql',
        source: 'https://github.com/npgsql/npgsql/blob/3cb5804b7/src/Npgsql/Internal/NpgsqlReadBuffer.cs#L185',
        isGeneric: true,
      },
      { text: 'ECONNRESET', product: 'TCP', source: 'seen on Node 20', isGeneric: true },
      {
        text: 'Connection reset by peer',
        product: 'TCP',
        source: 'the C library’s text for `ECONNRESET`',
        isGeneric: true,
      },
      {
        text: 'SSL SYSCALL error: EOF detected',
        product: 'PostgreSQL',
        source: 'https://github.com/laravel/framework/pull/32696',
        isGeneric: true,
      },
      {
        text: 'MySQL server has gone away',
        product: 'MySQL',
        source: 'https://github.com/eclecticiq/OpenTAXII/issues/116',
        isGeneric: true,
      },
    ],
    page: {
      group: 'errors',
      names: [
        'dead connection',
        'idle connection',
        'stale connection',
        'half-open connection',
        'TCP keepalive',
        'NAT timeout',
      ],
      cause:
        'A NAT gateway, a firewall or a load balancer forgets a connection that has been idle for some minutes, without telling either end. The client’s pool still holds the connection, so the next call on it is reset or hangs until TCP gives up.',
      confirm: [
        'A connection fails only after it has been idle for longer than a fixed time.',
        'That fixed time matches the gateway’s idle timeout: 350 s for an AWS NAT gateway, which counts such cases in `IdleTimeoutCount`, and 4 min by default for Azure’s.',
      ],
      confirmSources: [
        'https://github.com/awsdocs/amazon-vpc-user-guide/blob/1542be3226/doc_source/vpc-nat-gateway-cloudwatch.md',
      ],
      confusedWith: [
        'distribution/keep-alive-race',
        'distribution/dead-backend',
        'shared-state/idle-timeout-too-short',
      ],
      fixes: ['send-keepalives', 'close-idle-sooner', 'retry-on-new-connection'],
    },
    nearest: 'sticky-connections',
  },
  'distribution/keep-alive-race': {
    name: 'Server closes a keep-alive connection first',
    symptoms: [
      'A few requests a day get 502 from the load balancer, without any deploy, and the app logs nothing',
      'Sporadic connection resets between the proxy and a healthy backend',
      'Random, intermittent 502 or 503 responses from the ALB or Envoy in front of Node, Gunicorn or Uvicorn',
      'The ALB’s access log has elb_status_code 502, but no target_status_code',
    ],
    errorTexts: [
      {
        text: 'upstream prematurely closed connection',
        product: 'nginx',
        source: 'https://github.com/nginx/nginx/blob/3f6f7824d/src/http/ngx_http_upstream.c#L2549',
        isGeneric: true,
      },
      { text: 'socket hang up', product: 'Node.js', source: 'seen on Node 20', isGeneric: true },
      { text: 'ECONNRESET', product: 'TCP', source: 'seen on Node 20', isGeneric: true },
      {
        text: 'reset reason: connection termination',
        product: 'Envoy',
        source: 'https://github.com/istio/istio/issues/55138',
      },
      {
        text: 'upstream_reset_before_response_started{connection_termination}',
        product: 'Envoy',
        source: 'https://github.com/envoyproxy/envoy/issues/14981',
      },
    ],
    page: {
      group: 'errors',
      names: ['keepAliveTimeout', 'keep-alive timeout'],
      cause:
        'The server closes idle connections sooner than the load balancer or the client does. Now and then a request is sent on a connection just as the server closes it.',
      confirm: [
        'The failures are rare and immediate, and the server’s keep-alive timeout is shorter than its caller’s idle timeout.',
        'An ALB keeps idle connections for 60 s by default, and a Node 20 server for 5 s. The ALB logs these requests with an `elb_status_code` of 502 and a `target_status_code` of `-`.',
        'Envoy logs these requests as `503 UC`, and counts the connections in `upstream_cx_destroy_remote_with_active_rq`.',
      ],
      confirmSources: ['https://github.com/envoyproxy/envoy/issues/1979', ALB_ACCESS_LOGS, ENVOY_CLUSTER_STATS],
      confusedWith: ['distribution/deregistration-race', 'distribution/dead-idle-connection'],
      fixes: ['longer-keep-alive'],
      productNotes: [
        {
          product: 'nginx',
          check:
            '`keepalive_timeout` in the `upstream` block (60 s by default) is at least as long as the backend’s timeout.',
          fix: 'You can also lower it to below the backend’s.',
          sources: [PRODUCT_SOURCES.nginxUpstream],
        },
        {
          product: 'Envoy',
          fix: 'It keeps idle connections for an hour by default. Lower `idle_timeout` in the cluster’s `common_http_protocol_options`, or Istio’s `idleTimeout`, to below the backend’s.',
          sources: [PRODUCT_SOURCES.istioRules, PRODUCT_SOURCES.envoyProtocol],
        },
      ],
    },
    nearest: 'errors-at-deploy',
  },
  'distribution/circuit-open': {
    name: 'Circuit breaker is open',
    symptoms: [
      'All calls to one dependency fail at once, without reaching it',
      'The errors come in blocks of equal length, with a few real attempts between them',
    ],
    errorTexts: [
      {
        text: 'The circuit is now open and is not allowing calls',
        product: 'Polly',
        source:
          'https://github.com/App-vNext/Polly/blob/173d6d1d/src/Polly.Core/CircuitBreaker/BrokenCircuitException.cs#L15',
        certainBecause: 'The circuit breaker reports its own state.',
      },
      {
        text: 'BrokenCircuitException',
        product: 'Polly',
        source:
          'https://github.com/App-vNext/Polly/blob/173d6d1d/src/Polly.Core/CircuitBreaker/BrokenCircuitException.cs#L15',
        certainBecause: 'The circuit breaker reports its own state.',
      },
      {
        text: 'is OPEN and does not permit further calls',
        product: 'Resilience4j',
        source:
          'https://github.com/resilience4j/resilience4j/blob/1759cbd424aeace50a0cc87af883882c90045571/resilience4j-circuitbreaker/src/main/java/io/github/resilience4j/circuitbreaker/CallNotPermittedException.java',
        certainBecause: 'The circuit breaker reports its own state.',
      },
      {
        text: 'CallNotPermittedException',
        product: 'Resilience4j',
        source:
          'https://github.com/resilience4j/resilience4j/blob/1759cbd424aeace50a0cc87af883882c90045571/resilience4j-circuitbreaker/src/main/java/io/github/resilience4j/circuitbreaker/CallNotPermittedException.java',
      },
    ],
    page: {
      group: 'errors',
      names: ['open circuit'],
      cause:
        'Too many recent calls to a dependency failed, so the breaker refuses further calls for a while. The exception is only a consequence: the real cause is in the failures just before the breaker opened.',
      confirm: [
        'The calls fail in the caller within microseconds, and the dependency sees almost none of them.',
        'You’ll find errors from the dependency just before the first refusal, or slow calls, which Resilience4j counts too. Check the dependency directly to see whether it has recovered.',
        'When the refusals begin, `resilience4j.circuitbreaker.state` becomes 1 for the state `open`. Polly reports `OnCircuitOpened` in `resilience.polly.strategy.events`.',
      ],
      confirmSources: [
        'https://github.com/resilience4j/resilience4j/issues/1109',
        'https://github.com/App-vNext/Polly/blob/0048e0ab50/docs/advanced/telemetry.md',
      ],
      confusedWith: [
        'distribution/failing-backend',
        'distribution/slow-readmission',
        'distribution/overload',
        'distribution/all-backends-ejected',
      ],
      fixes: ['repair-dependency', 'check-breaker-rule'],
    },
    nearest: 'breaker',
  },
  'distribution/oom-killed': {
    name: 'Out of memory (OOMKilled)',
    symptoms: [
      'A worker or a pod vanishes in the middle of a job, with exit code 137 and no exception',
      'The same large job kills one worker after another',
      'Memory grows for hours, and then the container restarts',
    ],
    errorTexts: [
      {
        text: 'OOMKilled',
        product: 'Kubernetes',
        source:
          'https://github.com/containerd/containerd/blob/196b610d90f67b2e614f7aa3c4a829d7bb6f8ec8/internal/cri/server/helpers.go',
      },
      {
        text: 'Memory cgroup out of memory',
        product: 'Linux',
        source: 'https://github.com/torvalds/linux/blob/82c1388f1d80463287f6d2e4a1afbdbe4e3b536f/mm/oom_kill.c',
        certainBecause: 'The kernel names a cgroup’s memory limit as its reason.',
      },
      {
        text: 'Worker exited prematurely: signal 9 (SIGKILL)',
        product: 'Celery',
        source: 'https://github.com/celery/billiard/blob/bd2f803/billiard/pool.py#L1266',
        isGeneric: true,
      },
      {
        text: 'WorkerLostError',
        product: 'Celery',
        source: 'https://github.com/celery/billiard/blob/bd2f803/billiard/pool.py#L1266',
        isGeneric: true,
      },
      {
        text: 'OutOfMemoryError: Container killed due to memory usage',
        product: 'ECS',
        source: 'https://github.com/aws/amazon-ecs-agent/issues/1187',
      },
      {
        text: 'Memory limit of … exceeded with … used',
        product: 'Cloud Run',
        source: 'https://github.com/dart-lang/pub-dev/issues/9554',
      },
    ],
    page: {
      group: 'restarts',
      names: ['out of memory', 'OOM', 'CrashLoopBackOff', 'memory limit', 'memory leak'],
      cause:
        'The container used more memory than its limit, and the kernel killed a process in it. There is no SIGTERM, so no handler runs. If one job needs that much, each of its deliveries kills another worker.',
      confirm: [
        'The process ends just as its memory reaches the limit, without logging a shutdown.',
        '`kubectl describe pod` shows `OOMKilled` as the last state’s reason. Exit code 137 alone means only SIGKILL. If only a child process was killed, or you don’t use Kubernetes, look for the kill in the Linux kernel’s log.',
      ],
      confusedWith: ['work-queue/killed-mid-job', 'distribution/liveness-kills-busy', 'work-queue/poison-message'],
      fixes: ['hold-less', 'higher-memory-limit', 'limit-deliveries'],
      productNotes: [
        {
          product: 'ECS',
          check: '`DescribeTasks` gives `OutOfMemoryError` in the container’s `reason`.',
          fix: 'Raise the container’s `memory`, and the task’s with it.',
          sources: [PRODUCT_SOURCES.ecsApi],
        },
        {
          product: 'Cloud Run',
          check:
            'The message shows that memory use went over the limit. If memory use rises and falls with the number of parallel requests, each instance is taking too many.',
          fix: 'Raise the `memory` limit, or lower the concurrency of each instance.',
          sources: [PRODUCT_SOURCES.cloudRunContainer],
        },
        {
          product: 'Celery',
          check:
            'The error names the signal, but not its sender. Look in the host’s kernel log for an out-of-memory kill at that time.',
          sources: [PRODUCT_SOURCES.celeryPool],
        },
      ],
    },
    nearest: 'worker-dies',
  },
};
