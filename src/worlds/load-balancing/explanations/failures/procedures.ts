import type { FixTexts } from '#engine/failures/failureTexts.ts';

export const ROLL_BACK_ADVICE =
  'No healthy worker is left to send the jobs to. Roll back, or repair what the workers depend on.';

/** The fixes that no detector replays, mostly because the simulation has no setting for them. */
export const procedures = {
  backpressure: {
    name: 'Bound the queue, and make senders wait (backpressure)',
    phrase: 'Make new jobs wait while too many are unfinished',
    term: 'backpressure',
    steps: 'Use it for senders that can slow down, such as a bulk import. If they can’t, reject the excess instead.',
    price: 'Jobs still wait, only somewhere else. It adds no capacity, and the senders’ own buffers need a limit too.',
    recipe: 'load-shedding/backpressure',
    shows: ['Writer.WriteAsync'],
  },
  'readiness-gates': {
    name: 'Use pod readiness gates',
    steps:
      'With the AWS Load Balancer Controller, label the namespace with `elbv2.k8s.aws/pod-readiness-gate-inject=enabled`. A rolling update then keeps the old pods until the new ones are healthy in the target group. Check the `READINESS GATES` column of `kubectl get pod -o wide`.',
    price:
      'Rollouts take longer. This works only with `target-type: ip`, and only for pods that are created after the label, the Service and its target group binding exist.',
  },
  'work-stealing': {
    name: 'Let idle workers take waiting jobs from busy ones (work stealing)',
    phrase: 'Let an idle worker take waiting jobs from a busy one',
    term: 'work stealing',
    steps:
      'It suits thread pools and workers that can reach each other’s queues. Behind an HTTP load balancer, use one of the other fixes.',
    price: 'Moving a job takes extra messages, and a job that has started can’t move.',
  },
  'idempotency-key': {
    name: 'Make the request idempotent, or don’t retry it',
    steps:
      'For a POST, send the same idempotency key with each attempt, and store it in the same transaction as the effect.',
    price:
      'A retry can arrive while the first attempt still runs, so the key needs a unique constraint. Keep it as long as a client may retry.',
    recipe: 'idempotency-key',
    shows: ['Idempotency-Key', 'ON CONFLICT (idempotency_key)'],
  },
  'lower-request': {
    name: 'Lower the request to what the pod uses',
    steps:
      'Since Kubernetes 1.35, resizing a running pod is stable: use `kubectl patch` with `--subresource=resize`. That can make room for the pending one.',
    price:
      'Changing the Deployment still replaces its pods. On a full node they get less CPU and are evicted sooner, and an autoscaler that targets a share of the request adds pods.',
  },
  'larger-node': {
    name: 'Add a node that is large enough for the request',
    price: 'It costs more, and takes minutes to start.',
  },
  'node-pool': {
    name: 'Give large pods a node pool or a priority',
    steps: 'Reserve the pool for them, or set their priority above that of the small pods.',
    price: 'A pool can stand idle, and a priority evicts other pods, if need be against their disruption budgets.',
  },
  'restart-hung-instance': {
    name: 'Take a stack dump, then restart the instance',
    price: 'Whatever it holds only in memory is lost.',
    canLoseData: true,
  },
  'replace-slow-instance': {
    name: 'Replace the slow instance',
    steps: 'Until then, every balancing policy gives it some requests. Find out what slows it down.',
    price: 'You need enough capacity to do without it.',
  },
  'scale-sooner': {
    name: 'Start faster, or scale on an earlier signal',
    price: 'A queue length or a schedule is one more thing to maintain.',
  },
  'durable-queue': {
    name: 'Move long work to a durable queue',
    steps: 'Save checkpoints, so that another worker can go on.',
    price: 'The client has to ask for the result.',
  },
  'replace-broken-instance': {
    name: 'Replace the instance, or roll back',
    steps:
      'Let clients retry idempotent requests, because a circuit breaker has to see some failures before it can act.',
    price: 'The others take its load, and you lose the evidence unless you keep its logs.',
  },
  'roll-back': {
    name: 'Roll back the last change, or repair what the check depends on',
    price:
      'The first instance that returns gets all the traffic. The old release must work with the data that the new one wrote.',
  },
  'several-zones': {
    name: 'Run instances in several zones, and replace those that fail',
    steps: 'Let the platform do the replacing. No setting of the load balancer helps while no instance runs.',
    price: 'Spare instances cost money, and a bad release still reaches all of them.',
  },
  'check-outside-queue': {
    name: 'Answer the health check outside the work queue',
    steps: 'Give it a thread of its own.',
    price: 'The check no longer notices a stuck work queue.',
  },
  'answer-at-once': {
    name: 'Answer immediately and do the work from a queue',
    steps: 'Put the job’s id into the answer.',
    price: 'The client has to ask for the result.',
  },
  'send-keepalives': {
    name: 'Send keepalives more often than the idle timeout',
    steps:
      'Use Npgsql’s `Keepalive`, HikariCP’s `keepaliveTime`, or TCP keepalive with a short idle time. Linux waits two hours by default.',
    price: 'It adds a little traffic, and each client needs the setting.',
  },
  'close-idle-sooner': {
    name: 'Close idle connections sooner than the gateway does',
    steps:
      'Lower the pool’s idle lifetime. Npgsql’s default of 300 s is longer than Azure’s 4 min, and it spares the connections of the minimum pool size.',
    price: 'The client reconnects more often.',
  },
  'retry-on-new-connection': {
    name: 'Give each call a timeout, and retry once on a new connection',
    steps: 'This also covers other broken connections.',
    price: 'Only idempotent calls are safe to retry.',
  },
  'longer-keep-alive': {
    name: 'Let the server wait longer than its caller',
    steps:
      'Set its keep-alive timeout some seconds above the load balancer’s idle timeout. In Node, that is `server.keepAliveTimeout`.',
    price: 'The server holds more idle connections.',
  },
  'repair-dependency': {
    name: 'Repair the dependency',
    steps: 'The breaker closes by itself when its trial calls succeed. Until then, answer with a fallback or with 503.',
    price: 'Users get less meanwhile.',
  },
  'check-breaker-rule': {
    name: 'If the dependency is healthy, check what the breaker counts',
    steps: 'Don’t count client errors such as 404, and keep one breaker for each destination.',
    price: 'A narrower rule can miss a real outage.',
  },
  'probe-outside-queue': {
    name: 'Answer the probe outside the work queue',
    steps:
      'Let it check only that the process runs, without a database call, and keep heavy work off the thread or event loop that answers it.',
    price: 'The probe no longer notices stuck work, so give jobs a timeout.',
  },
  'tolerant-liveness-probe': {
    name: 'Make the liveness probe more tolerant',
    steps:
      'Raise `timeoutSeconds` and `failureThreshold` until the tolerated stall is longer than your longest one. The code tolerates 55 s.',
    price:
      'An instance that really hangs is restarted later. Changing a probe replaces the pods, so under load add capacity first.',
    recipe: 'liveness-probe',
    shows: ['failureThreshold: 6'],
  },
  'hold-less': {
    name: 'Hold less in memory at a time',
    steps: 'Lower the concurrency and the prefetch count, and stream large payloads.',
    price: 'Each worker does less in parallel.',
  },
  'higher-memory-limit': {
    name: 'Raise the limit, and keep the runtime’s heap below it',
    steps:
      'Measure the peak first. Since Kubernetes 1.35, resizing a running pod with `--subresource=resize` is stable; changing the Deployment still replaces its pods. Against a leak, replace workers early, for example with Celery’s `worker_max_memory_per_child`.',
    price: 'Fewer pods fit on a node, and the leak is still there.',
  },
  'limit-deliveries': {
    name: 'Limit the deliveries',
    steps:
      'Let the broker count them, because a killed worker can’t. Set up the dead-letter queue before the limit: without one, RabbitMQ discards the message. Only its quorum queues have a limit, and 5 allows six attempts. With `acks_late`, Celery’s task returns if the whole worker is killed. If only the child process is, that also takes `task_reject_on_worker_lost`. Celery limits neither kind of redelivery.',
    price: 'Somebody has to look after the dead letters.',
  },
  'startup-probe': {
    name: 'Add a startup probe',
    steps:
      'Make failureThreshold × periodSeconds twice your slowest start. The other probes wait until it has passed. The code allows 120 s.',
    price: 'A start that hangs is noticed later.',
    recipe: 'liveness-probe',
    shows: ['startupProbe:'],
  },
  'start-faster': {
    name: 'Start faster',
    steps: 'Give the container more CPU, and run migrations in a job of their own.',
    price: 'The deploy has one more step.',
  },
  'check-only-instance': {
    name: 'Check only the instance itself',
    steps:
      'Point the probes and the load balancer at an endpoint that calls nothing shared. Keep the full check on another path, for alerts.',
    price:
      'An instance that alone can’t reach the database stays in service, so test the connection once before it first reports ready. Changing a probe replaces the pods.',
  },
  'degrade-without-dependency': {
    name: 'Fail only the requests that need the dependency',
    steps: 'Give its calls a short timeout and a circuit breaker, so that they can’t occupy every thread.',
    price: 'Each such request needs a fallback or an error of its own.',
  },
  'eject-later': {
    name: 'Eject a backend only after several failures',
    steps:
      'Raise `max_fails` in nginx, `consecutive_5xx` in Envoy, or `consecutive5xxErrors` in Istio. If something else already removes failed backends, `max_fails=0` turns nginx’s ejections off.',
    price: 'More requests reach a backend that has really failed.',
  },
  'limit-ejections': {
    name: 'Limit how many backends may be ejected',
    steps: 'Set Envoy’s `max_ejection_percent` or Istio’s `maxEjectionPercent` so that the rest can carry the load.',
    price: 'If more backends than that are broken, some of them keep getting requests.',
  },
  'ramp-up-traffic': {
    name: 'Switch on the load balancer’s slow start',
    steps: 'It ramps up a new instance’s share of the requests. Make the ramp about as long as the warm-up.',
    price:
      'New capacity arrives later. Slow start barely helps if all instances are new, so replace only a few at a time.',
  },
  'warm-up-before-ready': {
    name: 'Warm up before the readiness check passes',
    steps:
      'Open the connections, fill the caches, and run the busiest code paths with requests that change no data. Only then report that the instance is ready.',
    price:
      'Deploys and scale-outs take longer. Limit the warm-up’s time, and make sure that the liveness or startup probe doesn’t kill the instance meanwhile.',
  },
  'remove-affinity': {
    name: 'Share the session state, then turn affinity off',
    steps: 'Keep sessions in a database, a cache or a signed cookie, so that any instance can answer.',
    price: 'Each request has to load its session. Users whose session is still only in memory lose it.',
  },
  'cookie-affinity': {
    name: 'If you need affinity, use a cookie',
    steps: 'It tells apart the clients behind one address. On an ALB, set the target group’s `stickiness.enabled`.',
    price: 'One very busy client still loads one instance, and a moved session loses what was in memory.',
  },
  'panic-mode': {
    name: 'Use the ejected backends when too few are left',
    steps:
      'Set Istio’s `minHealthPercent` above 0, or put Envoy’s `healthy_panic_threshold` back to its default of 50%. Below that share of healthy hosts, the proxy uses all of them.',
    price: 'In a real outage, requests reach broken or overloaded backends, instead of failing immediately.',
  },
  'resolve-again': {
    name: 'If the errors outlast the TTL, make the caller look the name up again',
    steps:
      'A lower TTL and retries don’t help such a caller. Reload nginx now. Then add `resolve` to the upstream’s `server`, with a `resolver` and a `zone`. The open-source version has that from 1.27.3. In .NET, set `PooledConnectionLifetime`, because only a new connection looks the name up.',
    price: 'The caller now depends on DNS while it runs, and still uses an old address for a while.',
    recipe: 'connection-age',
    shows: ['PooledConnectionLifetime'],
  },
} as const satisfies FixTexts;
