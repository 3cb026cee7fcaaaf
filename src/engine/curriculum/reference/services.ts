interface ServiceFacts {
  /** The id of the scenario that shows the service. */
  readonly preset: string;
  /** The names that people search for. The first is the usual one. */
  readonly aliases: readonly [string, ...string[]];
  /** What the real service does, and the setting that changes it. Backticks mark code. */
  readonly fact: string;
  /** How the model differs from the real service. */
  readonly difference: string;
  readonly source: string;
}

const SERVERLESS_DIFFERENCE =
  'Our instance idles for 4 s, starts in 3 s and serves one request at a time. Our requests wait without a limit.';

/**
 * By the value of the parameter `service`. A verdict shows one entry, so each is understood alone. Of the services that
 * share a scenario, its default comes first.
 */
export const SERVICE_FACTS = {
  dynamodb: {
    preset: 'dynamodb-read',
    aliases: ['DynamoDB', 'Dynamo'],
    fact: 'Any replica may answer a default read. `ConsistentRead: true` asks the leader. It costs twice the capacity, and global secondary indexes refuse it.',
    difference: 'Real copies usually agree within a second. Our replica lags by 3 s, and gets every third read.',
    source: 'DynamoDB API, GetItem and Query; Developer Guide, “Read consistency”; the DynamoDB paper, USENIX ATC 2022',
  },
  cosmosDb: {
    preset: 'cosmos-session',
    aliases: ['Cosmos DB', 'Cosmos'],
    fact: 'Session consistency is the default, and each client has its own tokens. Pass the write’s `Headers.Session` as `ItemRequestOptions.SessionToken`.',
    difference:
      'A real write reaches at least three of four replicas before its reply. We show two copies, and our retry on the other one takes no time.',
    source: 'Microsoft Learn, “Consistency levels” and “Use session tokens”',
  },
  sqlDatabase: {
    preset: 'geo-failover',
    aliases: ['SQL Database', 'Azure SQL'],
    fact: 'Geo-replication is asynchronous, so a forced failover can lose commits. A planned one loses none. Call `sp_wait_for_database_copy_sync` after a critical commit, with a time limit: it fails while either region is down.',
    difference:
      'Our new primary gets a secondary immediately. A real one has none until the old region returns or you seed one. We join the commit and the wait into one step, and a repeated key gives 0 rows instead of an error.',
    source: 'Microsoft Learn, “Active geo-replication”, “Failover groups” and “sp_wait_for_database_copy_sync”',
  },
  rds: {
    preset: 'rds-failover',
    aliases: ['RDS', 'Multi-AZ', 'Relational Database Service'],
    fact: 'The Multi-AZ standby is synchronous, but a failover ends all connections. No setting brings a lost reply back: commit the request’s id under a `UNIQUE` key.',
    difference:
      'A real failover typically takes 60–120 s. Ours takes 3 s, without DNS. We stretch the risky moment to 1 s, and release the locks before the standby confirms.',
    source: 'RDS User Guide, “Multi-AZ DB instance deployments”; EF Core, “Connection Resiliency”',
  },
  firestore: {
    preset: 'transaction-retry',
    aliases: ['Firestore'],
    fact: 'Under contention, `runTransaction` calls your function again, for up to five attempts. Put side effects, such as an email, after it returns.',
    difference:
      'Our transactions are optimistic, like the Enterprise edition’s default, and never give up. The Standard edition is pessimistic, so a rival may wait instead.',
    source: '@google-cloud/firestore 8.7.1, runTransaction and ConcurrencyMode',
  },
  spanner: {
    preset: 'transaction-retry',
    aliases: ['Spanner'],
    fact: 'If two transactions read a row and both write it, one is aborted by default, and its whole function runs again. Put side effects, such as an email, after the call returns: `runTransactionAsync` in Node, or `RunWithRetriableTransactionAsync` in C#.',
    difference:
      'Spanner is pessimistic by default, and raises a retry’s priority. Our transactions are optimistic, so one app can starve.',
    source: '@google-cloud/spanner 8.13.0, runTransaction; Spanner API, LockHint and TransactionOptions',
  },
  containerInstances: {
    preset: 'run-once-container',
    aliases: ['Container Instances', 'ACI'],
    fact: 'The default restart policy is `Always`. For a job that should end, use `--restart-policy OnFailure`.',
    difference: 'Our restart always takes 2 s, and we have no policy `Never`.',
    source: 'Microsoft Learn, “Run containerized tasks with restart policies”',
  },
  cloudRun: {
    preset: 'cold-start',
    aliases: ['Cloud Run'],
    fact: 'A service without requests scales to zero by default. Set `minInstanceCount` to keep an instance ready.',
    difference: SERVERLESS_DIFFERENCE,
    source: 'Cloud Run, “About instance autoscaling”; @google-cloud/run 3.3.0, RevisionScaling',
  },
  cloudFunctions: {
    preset: 'cold-start',
    aliases: ['Cloud Functions', 'Cloud Run functions', 'Google Functions', 'GCP Functions'],
    fact: 'A function without requests can scale to zero. Set `serviceConfig.minInstanceCount` to keep an instance ready.',
    difference: SERVERLESS_DIFFERENCE,
    source: 'Cloud Functions API, ServiceConfig',
  },
  azureFunctions: {
    preset: 'cold-start',
    aliases: ['Azure Functions', 'Functions', 'Function App'],
    fact: 'An app can scale to zero after some idle minutes. On the Flex Consumption and Premium plans, set a number of always ready instances.',
    difference: SERVERLESS_DIFFERENCE,
    source: 'Microsoft Learn, “Event-driven scaling”',
  },
  ecs: {
    preset: 'slow-start',
    aliases: ['ECS', 'Elastic Container Service', 'Fargate'],
    fact: 'ECS replaces a task that fails the load balancer’s health checks. Raise `healthCheckGracePeriodSeconds`, which is 0 by default.',
    difference:
      'Our times are shorter, and a replacement keeps its number. Our grace period ends when the task is ready.',
    source: 'ECS API, CreateService; Developer Guide, “Load balancer types”',
  },
  instanceGroup: {
    preset: 'slow-start',
    aliases: ['Managed Instance Groups', 'Instance Groups', 'MIG'],
    fact: 'Autohealing recreates a VM that fails its health checks. Raise `initialDelaySec`, which is 0 by default in the API.',
    difference:
      'A real group needs an autohealing health check. Here the load balancer does the checking, and our times are shorter.',
    source: 'Compute Engine API, autoHealingPolicies',
  },
  autoScalingGroup: {
    preset: 'busy-scale-in',
    aliases: ['Auto Scaling Groups', 'EC2 Auto Scaling', 'ASG'],
    fact: 'Scale-in chooses an instance by zone and launch template, whether it is busy or not. Call `SetInstanceProtection` around each job. That doesn’t stop a Spot interruption, or a replacement after failed health checks.',
    difference:
      'A real group removes another, unprotected instance, while ours waits. A real load balancer drains for 300 s, not 2 s, and SQS would deliver the job again.',
    source: 'EC2 Auto Scaling User Guide, “Use instance scale-in protection” and “Default termination policy”',
  },
  scaleSet: {
    preset: 'busy-scale-in',
    aliases: ['VM Scale Sets', 'Virtual Machine Scale Sets', 'Scale Sets', 'VMSS'],
    fact: 'Scale-in balances zones and fault domains, and then removes the VM with the highest id. Set `protectFromScaleIn` during each job.',
    difference: 'We have no zones. Our scale-in waits for a protected VM instead of removing another.',
    source: 'Microsoft Learn, “Use scale-in policies” and “Instance Protection”',
  },
  serviceDiscovery: {
    preset: 'cached-address',
    aliases: ['ECS Service Discovery', 'Service Discovery', 'Cloud Map'],
    fact: 'Resolvers cache an address for `DnsRecords[].TTL`, and users report that ECS doesn’t wait for that. Keep serving after SIGTERM, within `stopTimeout` (30 s by default, at most 120 s on Fargate).',
    difference:
      'Our one caller takes the addresses in turn, and keeps them for a whole TTL after the stop. The fix is our conclusion, not AWS’s advice.',
    source: 'Cloud Map API, DnsRecord; ECS API, ContainerDefinition; aws/containers-roadmap, issue 343',
  },
} as const satisfies Record<string, ServiceFacts>;

export type ServiceId = keyof typeof SERVICE_FACTS;
