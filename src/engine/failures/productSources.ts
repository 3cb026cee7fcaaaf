/** The makers' documents and source code that the pages' product notes cite. */
export const PRODUCT_SOURCES = {
  apSchedulerExecutor: 'https://github.com/agronholm/apscheduler/blob/03f05ce166/apscheduler/executors/base.py',
  aspNetHealth:
    'https://github.com/dotnet/aspnetcore/blob/0effe4c145/src/Middleware/HealthChecks/src/HealthCheckOptions.cs',
  blobLeases: 'https://learn.microsoft.com/dotnet/api/azure.storage.blobs.specialized.blobleaseclient',
  bullWorker: 'https://github.com/taskforcesh/bullmq/blob/352d3c72bf/src/interfaces/worker-options.ts',
  celeryPool: 'https://github.com/celery/billiard/blob/bd2f803/billiard/pool.py',
  cloudRunContainer: 'https://github.com/googleapis/googleapis/blob/f8291d2b89/google/cloud/run/v2/k8s.min.proto',
  consulPerformance: 'https://github.com/hashicorp/consul/blob/005adac462/website/content/docs/install/performance.mdx',
  consulTelemetry: 'https://github.com/hashicorp/consul/blob/05ecf385e2/website/content/docs/agent/telemetry.mdx',
  cosmosSessions: 'https://github.com/Azure/azure-cosmos-dotnet-v3/issues/5281',
  cosmosThroughput: 'https://learn.microsoft.com/azure/cosmos-db/monitor-normalized-request-units',
  dockerStop: 'https://docs.docker.com/engine/reference/commandline/stop/',
  dynamoDbApi: 'https://github.com/boto/botocore/blob/0e6e2404b8/botocore/data/dynamodb/2012-08-10/service-2.json',
  ecsApi: 'https://github.com/boto/botocore/blob/0e6e2404b8/botocore/data/ecs/2014-11-13/service-2.json',
  envoyAccessLog:
    'https://github.com/envoyproxy/envoy/blob/01625a8961/docs/root/configuration/observability/access_log/usage.rst',
  envoyBreakers:
    'https://github.com/envoyproxy/data-plane-api/blob/84e84367f2/envoy/config/cluster/v3/circuit_breaker.proto',
  envoyProtocol: 'https://github.com/envoyproxy/data-plane-api/blob/84e84367f2/envoy/config/core/v3/protocol.proto',
  etcdMaintenance: 'https://github.com/etcd-io/website/blob/879101d8aa/content/en/docs/v3.6/op-guide/maintenance.md',
  etcdSession: 'https://github.com/etcd-io/etcd/blob/0d6f42a41e/client/v3/concurrency/session.go',
  eventHubsPerformance:
    'https://learn.microsoft.com/en-us/azure/developer/java/sdk/troubleshooting-messaging-event-hubs-performance',
  firestoreCounters: 'https://firebase.google.com/docs/firestore/solutions/counters',
  functionsDisabling:
    'https://github.com/MicrosoftDocs/azure-docs/blob/017654d14e/articles/azure-functions/disable-function.md',
  functionsLocally:
    'https://github.com/MicrosoftDocs/azure-docs/blob/0a8ea4e449/articles/azure-functions/functions-develop-local.md',
  googleHealthChecks: 'https://docs.cloud.google.com/load-balancing/docs/health-check-concepts',
  grpcDeadlines: 'https://github.com/grpc/grpc.io/blob/2d5dcd0234/content/en/docs/guides/deadlines.md',
  grpcWaitForReady: 'https://github.com/grpc/grpc/blob/1f2775b519/doc/wait-for-ready.md',
  haproxyManagement: 'https://github.com/haproxy/haproxy/blob/50872daa6a/doc/management.txt',
  haproxySettings: 'https://github.com/haproxy/haproxy/blob/50872daa6a/doc/configuration.txt',
  hashicorpRaft: 'https://github.com/hashicorp/raft/blob/1837036daf/api.go',
  herokuShutdown: 'https://devcenter.heroku.com/articles/dyno-shutdown-behavior',
  httpClientTimeout: 'https://learn.microsoft.com/dotnet/api/system.net.http.httpclient.timeout',
  istioRules: 'https://github.com/istio/api/blob/b8f8791d96/networking/v1alpha3/destination_rule.proto',
  kafkaShareConsumer:
    'https://github.com/apache/kafka/blob/53364c5399/clients/src/main/java/org/apache/kafka/clients/consumer/KafkaShareConsumer.java',
  keepalivedSettings: 'https://github.com/acassen/keepalived/blob/9cbce3e211/doc/man/man5/keepalived.conf.5.in',
  kinesisApi: 'https://github.com/boto/botocore/blob/0e6e2404b8/botocore/data/kinesis/2013-12-02/service-2.json',
  knexClient: 'https://github.com/knex/knex/blob/e25d54bcb7/lib/client.js',
  lambdaApi: 'https://github.com/boto/botocore/blob/0e6e2404b8/botocore/data/lambda/2015-03-31/service-2.json',
  lambdaTimeout: 'https://docs.aws.amazon.com/lambda/latest/dg/configuration-timeout.html',
  laravelQueues: 'https://github.com/laravel/docs/blob/86077535bb/queues.md',
  mongoUpserts: 'https://github.com/mongodb/docs/pull/5198',
  mysqlGapLocks: 'https://dev.mysql.com/doc/en/innodb-locking.html',
  mysqlLocksSet: 'https://dev.mysql.com/doc/en/innodb-locks-set.html',
  mysqlLockWaits: 'https://github.com/mysql/mysql-sys/blob/a1374ea7cf/views/i_s/innodb_lock_waits.sql',
  nginxCore: 'https://nginx.org/en/docs/ngx_core_module.html',
  nginxProxy: 'https://nginx.org/en/docs/http/ngx_http_proxy_module.html',
  nginxUpstream: 'https://nginx.org/en/docs/http/ngx_http_upstream_module.html',
  nomadServer: 'https://github.com/hashicorp/nomad/blob/0272fec9f5/website/content/docs/configuration/server.mdx',
  patroniFailsafe: 'https://github.com/patroni/patroni/blob/de6b22c800/docs/dcs_failsafe_mode.rst',
  patroniReplication: 'https://github.com/patroni/patroni/blob/de6b22c800/docs/replication_modes.rst',
  patroniSettings: 'https://github.com/patroni/patroni/blob/de6b22c800/docs/dynamic_configuration.rst',
  pgBouncerSettings: 'https://github.com/pgbouncer/pgbouncer/blob/13a344f262/doc/config.md',
  pgBouncerUsage: 'https://github.com/pgbouncer/pgbouncer/blob/13a344f262/doc/usage.md',
  pollyLimiter: 'https://github.com/App-vNext/Polly/blob/173d6d1d2e/docs/strategies/rate-limiter.md',
  pollyTimeout: 'https://github.com/App-vNext/Polly/blob/173d6d1d2e/docs/strategies/timeout.md',
  postgresSnapshots: 'https://github.com/postgres/postgres/blob/03d03e62e6/doc/src/sgml/func/func-info.sgml',
  prismaPool:
    'https://www.prisma.io/docs/orm/v6/prisma-client/setup-and-configuration/databases-connections/connection-pool',
  pubSubLeases: 'https://cloud.google.com/pubsub/docs/lease-management',
  quartzClustering:
    'https://quartz-scheduler.org/documentation/quartz-2.3.0/configuration/ConfigJDBCJobStoreClustering.html',
  quartzJobStore:
    'https://github.com/quartz-scheduler/quartz/blob/028f1b9766/quartz/src/main/java/org/quartz/impl/jdbcjobstore/JobStoreSupport.java',
  rabbit43Release: 'https://www.rabbitmq.com/blog/2026/04/23/rabbitmq-4.3-release',
  rabbitMonitoring: 'https://github.com/rabbitmq/rabbitmq-website/blob/0acf2a429b/docs/monitoring/index.md',
  railsJobs: 'https://github.com/rails/rails/blob/2a2db1e8d6/guides/source/active_job_basics.md',
  railsLocking: 'https://github.com/rails/rails/blob/2a2db1e8d6/activerecord/lib/active_record/locking/optimistic.rb',
  railsPool:
    'https://github.com/rails/rails/blob/2a2db1e8d6/activerecord/lib/active_record/connection_adapters/abstract/connection_pool.rb',
  redisInfo: 'https://github.com/redis/redis-doc/blob/1044224477/commands/info.md',
  redisPyLock: 'https://github.com/redis/redis-py/blob/34817ce2a2/redis/lock.py',
  redisSentinel: 'https://github.com/redis/redis-doc/blob/1044224477/docs/management/sentinel.md',
  redissonLocks:
    'https://github.com/redisson/redisson/blob/2047a4f913/docs/data-and-services/locks-and-synchronizers.md',
  redlock: 'https://github.com/mike-marcacci/node-redlock/blob/afe5cf92c8/README.md',
  redsync: 'https://github.com/go-redsync/redsync/blob/5560bd2d47/mutex.go',
  resilience4jMetrics:
    'https://github.com/resilience4j/resilience4j/blob/af9e7c979f/resilience4j-micrometer/src/main/java/io/github/resilience4j/micrometer/tagged/BulkheadMetricNames.java',
  serviceBusDuplicates:
    'https://github.com/MicrosoftDocs/azure-docs/blob/0476a4981f/articles/service-bus-messaging/duplicate-detection.md',
  serviceBusThrottling:
    'https://github.com/MicrosoftDocs/azure-docs/blob/03aad3cabf/articles/service-bus-messaging/service-bus-throttling.md',
  serviceFabricPartitions: 'https://docs.azure.cn/en-us/service-fabric/service-fabric-sfctl-partition',
  serviceFabricRecovery: 'https://learn.microsoft.com/en-us/rest/api/servicefabric/sfclient-api-recoverpartition',
  springKafkaSerdes:
    'https://github.com/spring-projects/spring-kafka/blob/3f3cf7d88c/spring-kafka-docs/src/main/antora/modules/ROOT/pages/kafka/serdes.adoc',
  springLocks:
    'https://docs.spring.io/spring-integration/api/org/springframework/integration/support/locks/RenewableLockRegistry.html',
  springProbes:
    'https://github.com/spring-projects/spring-boot/blob/03739e3097/spring-boot-project/spring-boot-docs/src/docs/asciidoc/production-ready-features.adoc',
  springShutdown: 'https://docs.spring.io/spring-boot/reference/web/graceful-shutdown.html',
  sqlAlchemyPool: 'https://github.com/sqlalchemy/sqlalchemy/blob/f35da7e2b9/lib/sqlalchemy/pool/impl.py',
  sqlClientMetrics:
    'https://github.com/dotnet/SqlClient/blob/c16adb7a11/src/Microsoft.Data.SqlClient/src/Microsoft/Data/SqlClient/Diagnostics/SqlClientMetrics.cs',
  sqlServerBlocking:
    'https://github.com/MicrosoftDocs/SupportArticles-docs/blob/241eaeba62/support/sql/database-engine/performance/understand-resolve-blocking.md',
  sqlServerRowVersions: 'https://learn.microsoft.com/en-us/sql/t-sql/functions/min-active-rowversion-transact-sql',
  sqsApi: 'https://github.com/boto/botocore/blob/0e6e2404b8/botocore/data/sqs/2012-11-05/service-2.json',
  sqsFifo: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/FIFO-key-terms.html',
  vaultOnConsul: 'https://developer.hashicorp.com/vault/docs/configuration/storage/consul',
  vaultOnRaft: 'https://developer.hashicorp.com/vault/docs/configuration/storage/raft',
  yarpActiveChecks:
    'https://github.com/dotnet/yarp/blob/bd11867bee/src/ReverseProxy/Configuration/ActiveHealthCheckConfig.cs',
  yarpPassiveChecks:
    'https://github.com/dotnet/yarp/blob/bd11867bee/src/ReverseProxy/Configuration/PassiveHealthCheckConfig.cs',
  yarpPolicies: 'https://github.com/dotnet/yarp/blob/bd11867bee/src/ReverseProxy/Health/HealthCheckConstants.cs',
  zooKeeperCommands: 'https://zookeeper.apache.org/doc/r3.10.0/admin-ops/administrators-guide/commands/',
  zooKeeperSettings:
    'https://github.com/apache/zookeeper/blob/53a78e36f9/zookeeper-website/app/pages/_docs/docs/_mdx/admin-ops/administrators-guide/configuration-parameters.mdx',
} as const;
