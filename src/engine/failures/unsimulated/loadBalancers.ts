import type { UnsimulatedFailures } from '../failureTexts.ts';
import { PRODUCT_SOURCES } from '../productSources.ts';
import {
  ALB_ACCESS_LOGS,
  ALB_HEALTH_CHECKS,
  ALB_TARGET_GROUPS,
  ENVOY_CLUSTER_STATS,
  POD_LIFECYCLE,
} from '../serviceSources.ts';

export const loadBalancers: UnsimulatedFailures = {
  'distribution/deep-health-check': {
    name: 'Health check depends on a shared database',
    symptoms: [
      'All pods become unready at the same moment when the database is slow or fails over',
      'A short database or Redis outage takes the whole site down, even pages that don’t use it',
      'Kubernetes or ECS restarts every instance while one dependency is unavailable',
      'The readiness probe or the health endpoint returns 503 on all replicas, although the app is running',
    ],
    errorTexts: [
      {
        text: 'HTTP probe failed with statuscode: 503',
        product: 'Kubernetes',
        source: 'https://github.com/CrunchyData/postgres-operator/issues/2736',
      },
      { text: 'Health checks failed with these codes', product: 'ALB', source: ALB_HEALTH_CHECKS, isGeneric: true },
      {
        text: 'DataSource health check failed',
        product: 'Spring Boot',
        source:
          'https://github.com/spring-projects/spring-boot/blob/0035e8f12b7e/spring-boot-project/spring-boot-actuator/src/main/java/org/springframework/boot/actuate/jdbc/DataSourceHealthIndicator.java',
      },
      {
        text: 'Health check … with status Unhealthy completed after',
        product: 'ASP.NET Core',
        source:
          'https://github.com/dotnet/aspnetcore/blob/136a666a7645/src/HealthChecks/HealthChecks/src/DefaultHealthCheckService.cs',
      },
    ],
    page: {
      group: 'errors',
      names: ['deep health check'],
      cause:
        'The health endpoint calls a database or a service that all instances share. When that is slow or unavailable, every instance fails its check at the same time. A readiness probe then leaves the Service without a ready pod, and a liveness probe restarts them all, which doesn’t repair the database.',
      confirm: [
        'All instances fail their checks together, even idle ones, while a dependency is slow or unavailable.',
        '`kubectl describe pod` shows the probe’s path and its failures. Call that path on one instance, and then a path that doesn’t need the database: only the first fails.',
        '`aws elbv2 describe-target-health` shows `Target.ResponseCodeMismatch` or `Target.Timeout` for every target. An ALB then uses the unhealthy targets anyway, but ECS replaces them.',
      ],
      confirmSources: [ALB_HEALTH_CHECKS, POD_LIFECYCLE],
      confusedWith: ['distribution/probe-cascade', 'distribution/all-backends-ejected', 'distribution/no-workers'],
      fixes: ['check-only-instance', 'degrade-without-dependency'],
      productNotes: [
        {
          product: 'Spring Boot',
          check: 'The probe calls `/actuator/health`, which includes the database.',
          fix: 'Probe `/actuator/health/liveness` and `/actuator/health/readiness`. If they are missing, set `management.endpoint.health.probes.enabled`.',
          sources: [PRODUCT_SOURCES.springProbes],
        },
        {
          product: 'ASP.NET Core',
          check:
            'The log line names the failing check, and it’s the one that calls the shared dependency. Without a `Predicate`, an endpoint runs all registered checks.',
          fix: 'Map an endpoint for the probes with `Predicate = _ => false` in its `HealthCheckOptions`.',
          sources: [PRODUCT_SOURCES.aspNetHealth],
        },
      ],
    },
    nearest: 'no-ready-worker',
  },
  'distribution/all-backends-ejected': {
    name: 'One blip ejects every backend',
    symptoms: [
      'After one timeout or a brief network hiccup, nginx answers everything with 502 for ten seconds',
      'The proxy marks all upstream servers as down, but they answer when we call them directly',
      'A few 5xx responses make Istio or Envoy eject all healthy pods, since we raised the ejection limit',
    ],
    errorTexts: [
      {
        text: 'no live upstreams while connecting to upstream',
        product: 'nginx',
        source: 'https://github.com/nginx-proxy/nginx-proxy/issues/1495',
        isGeneric: true,
      },
      {
        text: 'upstream server temporarily disabled',
        product: 'nginx',
        source: 'https://github.com/nginx/nginx/issues/340',
      },
      {
        text: 'no healthy upstream',
        product: 'Envoy',
        source: 'https://github.com/istio/istio/issues/20135',
        isGeneric: true,
      },
      { text: 'failed_outlier_check', product: 'Envoy', source: 'https://github.com/istio/istio/issues/20135' },
    ],
    page: {
      group: 'errors',
      names: ['max_fails', 'fail_timeout', 'maxEjectionPercent'],
      cause:
        'The proxy ejects a backend after very few failed requests. A short fault that all backends share, or one bad request that is retried on each, ejects them all. nginx then refuses every request until the ejection ends, even though the backends are working. Envoy and Istio refuse them only if somebody raised their limit of 10% ejected hosts, and panic mode is off.',
      confirm: [
        'The proxy refuses all requests for a fixed time, while the backends answer direct calls.',
        'By default, nginx has `max_fails=1` and `fail_timeout=10s`. At the level `warn`, its error log has `upstream server temporarily disabled` for each server, beside the error that caused it.',
        'In Envoy, `outlier_detection.ejections_active` equals `membership_total`, and the admin page `/clusters` marks every host with `failed_outlier_check`. By default, Envoy still uses them: it ignores health once fewer than half are available. It refuses requests if `healthy_panic_threshold` is 0, as with Istio’s default `minHealthPercent`.',
      ],
      confirmSources: [
        'https://nginx.org/en/docs/http/ngx_http_upstream_module.html',
        ENVOY_CLUSTER_STATS,
        'https://github.com/istio/istio/issues/17004',
        PRODUCT_SOURCES.istioRules,
      ],
      confusedWith: ['distribution/no-workers', 'distribution/deep-health-check', 'distribution/slow-readmission'],
      fixes: ['eject-later', 'limit-ejections', 'panic-mode', 'shorter-break'],
    },
    nearest: 'breaker',
  },
  'distribution/cold-instance': {
    name: 'A cold instance gets its full share',
    symptoms: [
      'Latency spikes whenever a new pod or instance joins the load balancer, and then settles by itself',
      'After a deploy, a restart or a scale-out, the first requests are slow or time out, although the pod is ready',
      'A freshly started JVM or .NET server has high CPU and timeouts for its first minutes, until its warm-up is over',
      'Response times and the p99 jump during every rolling deployment, or when autoscaling adds a server',
      'Newly added targets get full traffic immediately, while their caches and connection pools are still empty',
    ],
    page: {
      group: 'slow',
      names: ['cold instance', 'JIT warm-up', 'slow start mode', 'slow_start.duration_seconds', 'slow_start_config'],
      cause:
        'A new instance passes its health check before it has warmed up: the JIT compiler hasn’t optimised its code, and its connection pools and caches are empty. The load balancer sends it a full share of the requests anyway, so they queue there until it’s warm.',
      confirm: [
        'Only instances that have just started are slow, and each recovers by itself under the same traffic.',
        'Group `target_processing_time` by `target:port` and by minute in an ALB’s access log. A new target gets as many requests as the others, but its times start high and then fall to theirs.',
      ],
      confirmSources: [ALB_ACCESS_LOGS],
      confusedWith: ['distribution/cold-start', 'distribution/autoscaling-lag', 'distribution/slow-backend'],
      fixes: ['ramp-up-traffic', 'warm-up-before-ready', 'least-outstanding'],
      productNotes: [
        {
          product: 'ALB',
          fix: 'Set the target group’s `slow_start.duration_seconds` to between 30 and 900. You can’t combine slow start with least outstanding requests, and it applies only if another healthy target isn’t in slow start.',
          sources: [ALB_TARGET_GROUPS],
        },
        {
          product: 'Envoy',
          fix: 'Set `slow_start_window` in the balancer’s `slow_start_config`. It works with both round robin and least request.',
          sources: ['https://envoyproxy.io/docs/envoy/v1.31.7/intro/arch_overview/upstream/load_balancing/slow_start'],
        },
      ],
    },
    nearest: 'one-slow-worker',
  },
  'distribution/sticky-sessions': {
    name: 'Sticky sessions overload one instance',
    symptoms: [
      'One pod gets most of the traffic and is overloaded, and the other replicas are nearly idle',
      'After scaling out, logged-in users stay on the old servers',
      'All requests from one office, proxy or load test go to the same backend',
    ],
    page: {
      group: 'slow',
      names: ['sticky sessions', 'session affinity', 'sessionAffinity', 'ip_hash'],
      cause:
        'The load balancer ties each client to one instance, by a cookie or by its IP address. A busy client stays there no matter how loaded the instance is. With affinity by address, everybody behind one proxy or NAT gateway counts as one client.',
      confirm: [
        'Requests with the same cookie or source address reach the same instance, even on new connections.',
        'Affinity is switched on. You’ll find `sessionAffinity: ClientIP` on the Kubernetes Service, `ip_hash` in nginx, the annotation `nginx.ingress.kubernetes.io/affinity`, or `stickiness.enabled` set to `true` on an ALB’s target group.',
        'An ALB renews its cookie `AWSALB` with every request, so you’ll see an active client stay put even with a shorter cookie duration.',
      ],
      confirmSources: [ALB_TARGET_GROUPS, 'https://github.com/kubernetes/ingress-nginx/issues/7984'],
      confusedWith: ['distribution/sticky-connections', 'distribution/uneven-load', 'distribution/slow-backend'],
      fixes: ['remove-affinity', 'cookie-affinity'],
    },
    nearest: 'sticky-connections',
  },
};
