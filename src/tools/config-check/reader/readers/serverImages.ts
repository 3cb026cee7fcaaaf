import { getProgram, listCommands, type Word } from '../shell.ts';

/** Each server, with the last part of its images' names: the official ones, and those of Bitnami and of its makers. */
const SERVERS: { readonly [server: string]: readonly string[] } = {
  Redis: ['redis', 'redis-cluster', 'redis-sentinel', 'redis-stack', 'redis-stack-server'],
  Valkey: ['valkey', 'valkey-cluster', 'valkey-sentinel'],
  memcached: ['memcached'],
  nginx: ['nginx', 'nginx-unprivileged', 'nginx-ingress', 'nginx-ingress-controller', 'openresty'],
  'Apache httpd': ['httpd', 'apache'],
  HAProxy: ['haproxy'],
  Traefik: ['traefik'],
  Caddy: ['caddy'],
  Envoy: ['envoy', 'proxyv2'],
  Varnish: ['varnish'],
  PostgreSQL: ['postgres', 'postgresql', 'postgresql-repmgr', 'postgis', 'pgvector', 'timescaledb'],
  PgBouncer: ['pgbouncer'],
  'the Cloud SQL proxy': ['cloud-sql-proxy', 'gce-proxy'],
  MySQL: ['mysql', 'mysql-server'],
  MariaDB: ['mariadb', 'mariadb-galera'],
  MongoDB: ['mongo', 'mongodb', 'mongodb-community-server'],
  Cassandra: ['cassandra'],
  ClickHouse: ['clickhouse', 'clickhouse-server'],
  Elasticsearch: ['elasticsearch'],
  OpenSearch: ['opensearch'],
  RabbitMQ: ['rabbitmq'],
  NATS: ['nats'],
  Kafka: ['kafka', 'cp-kafka'],
  ZooKeeper: ['zookeeper', 'cp-zookeeper'],
  etcd: ['etcd'],
  MinIO: ['minio'],
  Prometheus: ['prometheus'],
  Grafana: ['grafana'],
  'a metrics exporter': [
    'redis_exporter',
    'redis-exporter',
    'memcached-exporter',
    'postgres-exporter',
    'node-exporter',
  ],
};

/** A script that is named after its work, or what starts an application in one of the usual languages. */
const WORKER_PROGRAM =
  /(^|[_-])(workers?|consumer?|sidekiq|celery|queue|jobs?)(\.\w+)?$|^(bundle|ruby|rails|rake|python[\d.]*|node|npm|dotnet|php)$/;

/** Words that only say how a team has built a server's image. */
const PACKAGING =
  /^(base|custom|my|our|own|team|internal|docker|image|hardened|secure|patched|rootless|nonroot|fips|alpine|debian|ubuntu|slim|prod|dev|server|cache|ssl|tls|v?[\d.]+)$/;
/** What a proxy serves. Beside another server's name, as in `kafka-gateway`, it names an application. */
const PROXY_ROLE = /^(reverse|proxy|gateway|sidecar|static|assets|spa|web|front|frontend)$/;
/** `shop-nginx` is an nginx, but `orders-kafka` may well be a consumer. */
const PROXY = /^(nginx|openresty|httpd|haproxy|traefik|caddy|envoy|varnish|pgbouncer)$/;
const APPLICATION = /worker|consumer|sidekiq|celery|job|queue|php|fpm|uwsgi|passenger/;

const findByName = (name: string) => Object.keys(SERVERS).find((server) => SERVERS[server]!.includes(name));

/** The server in the name of a team's own build of it. */
function findInOwnName(name: string): string | undefined {
  const words = name.split(/[_-]/).filter((word) => !PACKAGING.test(word));
  const last = words.findLast((word) => !PROXY_ROLE.test(word)) ?? '';
  const isProxy = PROXY.test(last) && !APPLICATION.test(name);
  return findByName(isProxy ? last : words.join('-'));
}

/** The well-known server that a container runs. A server's image can also be the base for a worker's script. */
export function findServer(image: string, commandLine: readonly Word[]): string | undefined {
  const name = image.split('@')[0]!.split('/').at(-1)!.split(':')[0]!;
  const server = findByName(name) ?? findInOwnName(name);
  if (server === undefined) return undefined;
  const words = listCommands(commandLine).flatMap((command) => command.words);
  return words.some((word) => WORKER_PROGRAM.test(getProgram(word))) ? undefined : server;
}
