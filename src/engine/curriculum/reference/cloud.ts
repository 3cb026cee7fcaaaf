import type { ServiceId } from './services.ts';

/** A service's name, and what shows it: a scenario in its own words, or a preset that behaves like it. */
export type CloudService = { readonly name: string } & (
  | { readonly service: ServiceId }
  | {
      readonly preset: string;
      /** Other names that people search for. */
      readonly aliases?: readonly string[];
    }
);

/** A row of the table of services. */
export type CloudRow = {
  readonly area: string;
  /** The numbers of the workshops whose last page links to these services. */
  readonly workshops: readonly number[];
  readonly aws: readonly CloudService[];
  readonly azure: readonly CloudService[];
  readonly google: readonly CloudService[];
  /** The scenario that shows what the row's services have in common. */
  readonly preset: string;
  /** Where the analogy breaks down. */
  readonly ends: string;
  /** The vendors' documents, by name. */
  readonly source: string;
};

export const cloudTable: readonly CloudRow[] = [
  {
    area: 'Work queues',
    workshops: [1],
    aws: [{ name: 'SQS', aliases: ['Simple Queue Service'], preset: 'defaults-sqs' }],
    azure: [{ name: 'Service Bus', preset: 'defaults-service-bus' }],
    google: [
      { name: 'Pub/Sub', preset: 'defaults-pub-sub' },
      { name: 'Cloud Tasks', preset: 'cloud-tasks-rate' },
    ],
    preset: 'defaults-sqs',
    ends: 'Cloud Tasks has no dead-letter queue: a task that has used up its retries is deleted.',
    source: 'Google Cloud Tasks API, “RetryConfig”',
  },
  {
    area: 'Rate limits',
    workshops: [],
    aws: [{ name: 'API Gateway throttling', aliases: ['API Gateway'], preset: 'cloud-tasks-rate' }],
    azure: [{ name: 'API Management rate limits', aliases: ['API Management', 'APIM'], preset: 'cloud-tasks-rate' }],
    google: [{ name: 'Cloud Tasks', preset: 'cloud-tasks-rate' }],
    preset: 'cloud-tasks-rate',
    ends: 'A gateway refuses a call beyond its limit with 429, like our photo store. Cloud Tasks makes jobs wait instead. It pushes them, picks the burst itself, and also slows down after a 429 or 503.',
    source:
      'Google Cloud Tasks API, “RateLimits”; Amazon API Gateway Developer Guide, “Throttle requests”; Microsoft Learn, “rate-limit policy”',
  },
  {
    area: 'Streams',
    workshops: [5],
    aws: [
      { name: 'Kinesis', aliases: ['Kinesis Data Streams'], preset: 'lease-stolen' },
      { name: 'Managed Streaming for Apache Kafka', aliases: ['MSK'], preset: 'crash-before-commit' },
    ],
    azure: [{ name: 'Event Hubs', preset: 'defaults-event-hubs' }],
    google: [{ name: 'Managed Service for Apache Kafka', aliases: ['Managed Kafka'], preset: 'crash-before-commit' }],
    preset: 'replay',
    ends: 'Our consumer group follows Kafka’s classic protocol. The client libraries of Kinesis and Event Hubs use leases, which you can choose too. Event Hubs also has a Kafka endpoint. In a log, no single record times out or becomes a dead letter. But you can also read Kinesis through a queue. There, dead letters are on by default, after 6 deliveries.',
    source:
      'Microsoft Learn, “Features and terminology in Azure Event Hubs” and “What is Azure Event Hubs for Apache Kafka?”; Amazon Kinesis API Reference, “DeadLetterConfiguration”',
  },
  {
    area: 'Load balancing',
    workshops: [2],
    aws: [
      { name: 'Application Load Balancer', aliases: ['ALB', 'ELB', 'Elastic Load Balancing'], preset: 'broken-worker' },
      { name: 'Network Load Balancer', aliases: ['NLB'], preset: 'sticky-connections' },
    ],
    azure: [
      { name: 'Load Balancer', preset: 'sticky-connections' },
      { name: 'Application Gateway', preset: 'one-slow-worker' },
    ],
    google: [{ name: 'Cloud Load Balancing', preset: 'one-slow-worker' }],
    preset: 'one-slow-worker',
    ends: 'Here a worker does one job at a time. A server behind a load balancer usually handles many requests at a time. On AWS you can limit their number, even to one, with an agent on each server (target optimizer).',
    source: 'Elastic Load Balancing, “Register targets with your Application Load Balancer target group”',
  },
  {
    area: 'Worker coordination',
    workshops: [2],
    aws: [
      { name: 'ECS', service: 'ecs' },
      { name: 'Lambda', aliases: ['Lambda functions'], preset: 'whole-batch' },
    ],
    azure: [
      { name: 'Container Apps', preset: 'scale-in' },
      { name: 'Container Instances', service: 'containerInstances' },
      { name: 'Functions', service: 'azureFunctions' },
    ],
    google: [
      { name: 'Cloud Run', service: 'cloudRun' },
      { name: 'Cloud Run functions', service: 'cloudFunctions' },
    ],
    preset: 'worker-dies',
    ends: 'These services start, run and replace workers. Which worker gets which job is still decided by the queue in front of them. After a crash, a durable function of Lambda starts again, but doesn’t repeat its finished steps.',
    source: 'AWS Lambda Developer Guide, “Lambda durable functions”',
  },
  {
    area: 'Leader election',
    workshops: [3],
    aws: [
      { name: 'ECS Service Discovery', service: 'serviceDiscovery' },
      { name: 'DynamoDB conditional writes', preset: 'conditional-claim' },
    ],
    azure: [
      { name: 'Service Fabric', preset: 'service-fabric-failover' },
      { name: 'Blob leases', preset: 'cut-off-with-lease' },
    ],
    google: [{ name: 'GKE leader election', aliases: ['GKE'], preset: 'defaults-kubernetes' }],
    preset: 'defaults-kubernetes',
    ends: 'ECS Service Discovery only tells you where the tasks are. On AWS you can build a lock with conditional writes to DynamoDB. In Azure’s own example, the process that holds the lease on a blob leads. Service Fabric chooses a primary for a stateful service. GKE and EKS have the lease of Kubernetes; its client library says that it does not guarantee that only one client acts as leader.',
    source: 'Azure Architecture Center, “Leader Election pattern”; Kubernetes client-go, package “leaderelection”',
  },
  {
    area: 'Distributed state',
    workshops: [4, 6],
    aws: [
      { name: 'DynamoDB', service: 'dynamodb' },
      { name: 'RDS', service: 'rds' },
    ],
    azure: [
      { name: 'Cosmos DB', service: 'cosmosDb' },
      { name: 'SQL Database', service: 'sqlDatabase' },
    ],
    google: [
      { name: 'Firestore', service: 'firestore' },
      { name: 'Spanner', service: 'spanner' },
    ],
    preset: 'lose-a-like',
    ends: 'One model with at most one replica stands for all six. What a read may return is different for each of these services, and often for each setting. Look up the consistency of the exact call that you make.',
    source:
      'Amazon DynamoDB Developer Guide, “DynamoDB read consistency”; Microsoft Learn, “Consistency levels in Azure Cosmos DB”',
  },
  {
    area: 'Replacing instances',
    workshops: [2],
    aws: [
      { name: 'ECS', service: 'ecs' },
      { name: 'Auto Scaling groups', preset: 'hung-worker' },
    ],
    azure: [{ name: 'VM Scale Sets', preset: 'hung-worker' }],
    google: [{ name: 'managed instance groups', service: 'instanceGroup' }],
    preset: 'hung-worker',
    ends: 'They replace an instance that fails its health checks, which takes minutes. Here a worker restarts under the same address. Auto Scaling groups ignore the load balancer’s checks until you turn that on, and the other two clouds need automatic repairs or autohealing.',
    source:
      'Amazon EC2 Auto Scaling User Guide, “Health checks for instances”; Microsoft Learn, “Automatic instance repairs”; Compute Engine documentation, “Set up an application-based health check and autohealing”',
  },
  {
    area: 'Auto-scaling',
    workshops: [2],
    aws: [{ name: 'Auto Scaling groups', service: 'autoScalingGroup' }],
    azure: [
      { name: 'VM Scale Sets', service: 'scaleSet' },
      { name: 'Container Apps', preset: 'scale-in' },
    ],
    google: [{ name: 'managed instance groups', preset: 'short-rush' }],
    preset: 'short-rush',
    ends: 'They change the number of machines, often minutes after the load has changed. They don’t know whether a machine that they remove still has a job, unless you tell them. Container Apps can follow the length of a queue, down to no worker at all.',
    source:
      'Amazon EC2 Auto Scaling User Guide, “Use instance scale-in protection”; Microsoft Learn, “Set scaling rules in Azure Container Apps”',
  },
];

/** Surprises that no scenario shows. Backticks mark code. */
export const unsimulatedFacts = [
  {
    name: 'DynamoDB global tables',
    fact: 'With eventual consistency, two regions can change one item at the same time. The last writer wins, and the other change is lost.',
    source: 'Amazon DynamoDB Developer Guide, “Global tables: How it works”',
  },
  {
    name: 'DynamoDB partitions',
    fact: 'One partition serves at most 3,000 read units and 1,000 write units a second, whatever the table’s capacity. Spread the load over many partition keys.',
    source: 'Amazon DynamoDB Developer Guide, on partition key design',
  },
  {
    name: 'Azure Functions scale-out',
    fact: 'An app can grow to more instances than its database can serve. On Flex Consumption, set `scaleAndConcurrency.maximumInstanceCount`. On Premium and the legacy Consumption plan, set `functionAppScaleLimit`.',
    source: 'Microsoft Learn, “Event-driven scaling”',
  },
] as const;

/** What a vendor's documentation says about a queue, and where. */
export type CloudFact = {
  readonly service: 'Amazon SQS' | 'Azure Service Bus' | 'Google Pub/Sub';
  readonly topic:
    | 'visibility timeout'
    | 'renewing'
    | 'dead letters'
    | 'what is counted'
    | 'where it returns'
    | 'delay before a retry'
    | 'duplicates'
    | 'sending back'
    | 'one busy customer'
    | 'size of a message';
  readonly fact: string;
  /** The vendor's document, by name. */
  readonly source: string;
  /** A scenario about this fact. */
  readonly example?: string;
  /** The scenario that shows this vendor's defaults. */
  readonly preset: string;
};

const sqs = { service: 'Amazon SQS', preset: 'defaults-sqs' } as const;
const serviceBus = { service: 'Azure Service Bus', preset: 'defaults-service-bus' } as const;
const pubSub = { service: 'Google Pub/Sub', preset: 'defaults-pub-sub' } as const;

export const cloudFacts: readonly CloudFact[] = [
  {
    ...sqs,
    topic: 'visibility timeout',
    fact: '30 s by default; you can set 0 s to 12 h. It begins when the message is delivered.',
    source: 'Amazon SQS Developer Guide, “Visibility timeout”',
  },
  {
    ...sqs,
    topic: 'renewing',
    fact: 'ChangeMessageVisibility replaces the time that is left: on a queue with 60 s, setting 10 s after 15 s makes the message visible at 25 s. Setting 0 releases it immediately.',
    source: 'Amazon SQS API Reference, “ChangeMessageVisibility”',
  },
  {
    ...sqs,
    topic: 'dead letters',
    fact: 'Off until you set a redrive policy, with a maxReceiveCount between 1 and 1,000. The message is moved when the next delivery after the last allowed one would be due.',
    source: 'Amazon SQS Developer Guide, “Dead-letter queues”',
  },
  {
    ...sqs,
    topic: 'what is counted',
    fact: 'Deliveries. It makes no difference whether the worker crashed, was too slow or reported an error. Even looking at the message in the console counts.',
    source: 'Amazon SQS Developer Guide, “Dead-letter queues”',
  },
  {
    ...sqs,
    topic: 'where it returns',
    fact: 'A standard queue guarantees no order, so a message that becomes visible again has no particular position.',
    source: 'Amazon SQS Developer Guide, “Standard queues”',
  },
  {
    ...sqs,
    topic: 'duplicates',
    fact: 'A standard queue delivers at least once: even within the visibility timeout, a message can be delivered twice. A FIFO queue drops a message that is sent again with the same deduplication id within 5 minutes.',
    source: 'Amazon SQS Developer Guide, “Visibility timeout” and “FIFO queue key terms”',
  },
  {
    ...sqs,
    topic: 'sending back',
    fact: 'A redrive creates new messages, with a new id and a new enqueue time, and mixes them with the messages that arrive in the meantime. You can set its speed.',
    source: 'Amazon SQS Developer Guide, “Dead-letter queue redrive”',
  },
  {
    ...sqs,
    topic: 'one busy customer',
    example: 'noisy-tenant',
    fact: 'If each message names its customer (MessageGroupId), a standard queue delivers the messages of the others first while one customer takes up most of the workers.',
    source: 'Amazon SQS Developer Guide, “Amazon SQS fair queues”',
  },
  {
    ...sqs,
    topic: 'size of a message',
    fact: 'At most 1 MiB.',
    source: 'Amazon SQS API Reference, “SendMessage”',
  },
  {
    ...serviceBus,
    topic: 'visibility timeout',
    fact: 'It is called lock duration: 1 minute by default, at most 5 minutes.',
    source: 'Microsoft Learn, “LockDuration” of Service Bus queues',
  },
  {
    ...serviceBus,
    topic: 'renewing',
    fact: 'The receiver can renew the lock; the .NET processor does so automatically, by default for 5 minutes. If the lock was lost, completing the message fails, although the work was done.',
    source:
      'Microsoft Learn, “Message transfers, locks, and settlement” and “ServiceBusProcessorOptions.MaxAutoLockRenewalDuration”',
  },
  {
    ...serviceBus,
    topic: 'dead letters',
    fact: 'On for every queue: MaxDeliveryCount is 10 by default, and at least 1. A receiver can also dead-letter a message itself, with a reason.',
    source: 'Microsoft Learn, “QueueProperties.MaxDeliveryCount” and “Message transfers, locks, and settlement”',
  },
  {
    ...serviceBus,
    topic: 'what is counted',
    fact: 'Deliveries whose lock expired, or that the receiver abandoned.',
    source: 'Microsoft Learn, “QueueProperties.MaxDeliveryCount”',
  },
  {
    ...serviceBus,
    topic: 'where it returns',
    fact: 'At or near the front of the queue.',
    source: 'Microsoft Learn, “Message transfers, locks, and settlement”',
  },
  {
    ...serviceBus,
    topic: 'duplicates',
    fact: 'If duplicate detection is on, the queue compares message ids within 10 minutes (you can set 20 s to 7 days) and drops a message that was sent twice. It does not prevent a second delivery.',
    source: 'Microsoft Learn, “Duplicate detection”',
  },
  {
    ...pubSub,
    topic: 'visibility timeout',
    fact: 'It is called acknowledgement deadline: 10 s by default, at most 600 s.',
    source: 'Google Cloud Pub/Sub API, “Subscription.ackDeadlineSeconds”',
  },
  {
    ...pubSub,
    topic: 'renewing',
    fact: 'The high-level client libraries extend the deadline automatically, by default for up to an hour.',
    source: 'Google Cloud documentation, “Extend ack time with lease management”',
  },
  {
    ...pubSub,
    topic: 'dead letters',
    fact: 'Off until you name a dead-letter topic. The limit is then between 5 and 100 attempts, 5 by default, and only approximate. If the dead-letter topic has no subscription, the message is lost.',
    source: 'Google Cloud Pub/Sub API, “DeadLetterPolicy”',
  },
  {
    ...pubSub,
    topic: 'what is counted',
    fact: 'One, plus each refusal (NACK), plus each deadline that passed.',
    source: 'Google Cloud Pub/Sub API, “DeadLetterPolicy”',
  },
  {
    ...pubSub,
    topic: 'delay before a retry',
    fact: 'None by default: it tries again immediately. With exponential backoff, the delay is between 10 s and 600 s by default.',
    source: 'Google Cloud documentation, “Subscription retry policy”; Pub/Sub API, “RetryPolicy”',
  },
  {
    ...pubSub,
    topic: 'duplicates',
    fact: 'At least once by default. The exactly-once option covers pull subscriptions within one region: there is no second delivery after a successful acknowledgement. A message that was published twice is still two messages.',
    source: 'Google Cloud documentation, “Exactly-once delivery”',
  },
];

/** What a system does by default, and where the analogy to our model breaks down. */
export type SystemDefault = {
  readonly system: string;
  readonly byDefault: string;
  readonly ends: string;
  /** The maker's document, by name. */
  readonly source: string;
  /** The scenario that shows this behaviour. */
  readonly preset: string;
  /** The label of the setting that models it in that scenario. */
  readonly setting?: string;
};

/** How systems distribute work. */
export const sharingRules: readonly SystemDefault[] = [
  {
    system: 'NGINX',
    byDefault:
      'Weighted round robin. One failed attempt takes a server out of rotation for 10 s, and the request usually goes to the next server.',
    ends: 'It tries another server by itself, which our load balancer doesn’t. Active health checks are in the commercial version.',
    source: 'nginx.org, “Module ngx_http_upstream_module”',
    preset: 'one-slow-worker',
  },
  {
    system: 'Envoy',
    byDefault:
      'Round robin. You can choose “least request”, which looks at two random hosts. With fewer than half of the hosts healthy, it ignores their health.',
    ends: 'Each Envoy counts only its own requests, so several of them can choose the same host.',
    source: 'Envoy documentation, “Load balancing” and cluster.proto',
    preset: 'one-die-or-two',
  },
  {
    system: 'AWS Application Load Balancer',
    byDefault: 'Round robin. You can choose least outstanding requests instead.',
    ends: 'If all targets are unhealthy, it sends requests to all of them.',
    source: 'Elastic Load Balancing, “Target groups for your Application Load Balancers”',
    preset: 'broken-worker',
  },
  {
    system: 'AWS Network Load Balancer',
    byDefault:
      'A hash of addresses, ports and protocol picks the target. A connection stays there as long as it lives.',
    ends: 'It doesn’t look at the load, and it can’t share the work of one busy connection.',
    source: 'Elastic Load Balancing, “User Guide for Network Load Balancers”',
    preset: 'sticky-connections',
  },
  {
    system: 'Kubernetes Service',
    byDefault: 'A random pod for each connection (in iptables and nftables mode).',
    ends: 'Not for each request: a client that keeps its connection open stays with its pod.',
    source: 'Kubernetes documentation, “Virtual IPs and Service Proxies”',
    preset: 'sticky-connections',
  },
  {
    system: 'Kubernetes scheduler',
    byDefault:
      'Of the nodes with room for a pod’s requests, the one with the most left (LeastAllocated). Without one, the pod is Pending.',
    ends: 'It also weighs memory, affinity and spread, and can preempt pods of a lower priority. Here only CPUs count.',
    source: 'Kubernetes documentation, “Kubernetes Scheduler” and “Resource Bin Packing”',
    preset: 'pending-pod',
  },
  {
    system: 'Amazon ECS task placement',
    byDefault: 'A service spreads its tasks over the Availability Zones. The strategy binpack fills instances instead.',
    ends: 'Strategies apply to your own EC2 instances, not to Fargate.',
    source: 'Amazon ECS Developer Guide, “Use strategies to define Amazon ECS task placement”',
    preset: 'pending-pod',
  },
  {
    system: 'ECS Service Discovery',
    byDefault: 'DNS answers with the addresses of the tasks, and the client picks one.',
    ends: 'A client keeps an address for its TTL, so it can call a task that has stopped. Here, one caller takes the addresses in turn.',
    source: 'Amazon ECS Developer Guide, “Use service discovery to connect Amazon ECS services with DNS names”',
    preset: 'cached-address',
  },
  {
    system: 'AWS Lambda',
    byDefault:
      'An environment handles one request at a time. Each function gets up to 1,000 new environments every 10 s. Beyond the limits, a direct call is refused with error 429.',
    ends: 'No queue stands before a worker, and there is no load balancer that could choose badly. With Lambda Managed Instances, an environment handles several requests at a time.',
    source: 'AWS Lambda Developer Guide, “Lambda scaling behavior” and “Lambda Managed Instances runtimes”',
    preset: 'more-than-they-can-do',
  },
  {
    system: 'Google Cloud Run',
    byDefault: 'Up to 80 requests at a time for each instance, or for each vCPU if it was created by command line.',
    ends: 'An instance handles many requests at a time; ours does one job after another.',
    source: 'Google Cloud documentation, “Maximum concurrent requests for services”',
    preset: 'full-house',
  },
  {
    system: 'Apache Kafka',
    byDefault:
      'A consumer group gives each partition to one consumer. A share group works like a queue: a consumer has 30 s for a record (share.record.lock.duration.ms), and a record is delivered at most 5 times (share.delivery.count.limit).',
    ends: 'In a consumer group nobody else can take over a single record. A share group has a dead-letter queue only if you name a topic for it, from Kafka 4.4 on.',
    source: 'Apache Kafka documentation, “Group Configs”',
    preset: 'six-consumers',
  },
  {
    system: 'Kubernetes Horizontal Pod Autoscaler',
    byDefault:
      'Every 15 s it multiplies the number of pods by measured load ÷ target and rounds up. It changes nothing within 10% of the target, and scales down to the highest advice of the last 5 minutes.',
    ends: 'It usually looks at the processor, not at queues. A new pod needs a machine, a download and a readiness check before it helps.',
    source: 'Kubernetes documentation, “Horizontal Pod Autoscaling”',
    preset: 'short-rush',
  },
];

/** How systems stop a worker, and what they do with a batch in which one job fails. */
export const stopAndBatchRules: readonly SystemDefault[] = [
  {
    system: 'Kubernetes: grace period',
    byDefault:
      'terminationGracePeriodSeconds is 30 s. Process 1 of each container gets SIGTERM. When the time is over, everything that still runs gets SIGKILL.',
    ends: 'In Kubernetes, 0 means “kill immediately”. Here it means “no limit”.',
    source: 'Kubernetes documentation, “Pod Lifecycle”; API reference, “PodSpec”',
    preset: 'deploy-mid-job',
    setting: 'Grace period',
  },
  {
    system: 'Amazon ECS',
    byDefault: 'stopTimeout is 30 s between SIGTERM and SIGKILL.',
    ends: 'On Fargate you can set at most 120 s. For longer jobs, ECS has task scale-in protection.',
    source:
      'Amazon ECS API Reference, “StopTask” and “ContainerDefinition”; Developer Guide, “Task scale-in protection”',
    preset: 'deploy-mid-job',
    setting: 'Grace period',
  },
  {
    system: 'Azure Container Apps',
    byDefault: '30 s between SIGTERM and SIGKILL, when the app scales in or a revision is deactivated.',
    ends: 'In single revision mode, the old version stops only after the new one is ready. Our deploy stops a worker first.',
    source: 'Microsoft Learn, “Application lifecycle management in Azure Container Apps”',
    preset: 'scale-in',
    setting: 'Grace period',
  },
  {
    system: 'Google Cloud Run',
    byDefault: '10 s between SIGTERM and SIGKILL.',
    ends: 'An instance handles many requests at a time, and they share those 10 s.',
    source: 'Google Cloud documentation, “Container runtime contract”',
    preset: 'scale-in',
    setting: 'Grace period',
  },
  {
    system: '.NET Generic Host',
    byDefault:
      'HostOptions.ShutdownTimeout is 30 s; older versions had 5 s. The host waits this long for its services to stop.',
    ends: 'This is a second limit, inside the process. If you raise only the platform’s grace period, the host still stops waiting after 30 s.',
    source: 'Microsoft Learn, “.NET Generic Host in ASP.NET Core”',
    preset: 'deploy-mid-job',
    setting: 'Grace period',
  },
  {
    system: 'Sidekiq',
    byDefault:
      'After SIGTERM it fetches no more jobs. After 25 s (the option -t) it pushes the unfinished ones back to Redis.',
    ends: 'Its timeout doesn’t follow the grace period: you have to keep it 5 s shorter. If Sidekiq is killed earlier, it can lose jobs. Our queue delivers them again.',
    source: 'Sidekiq wiki, “Signals” and “Deployment”',
    preset: 'deploy-mid-job',
    setting: 'On SIGTERM',
  },
  {
    system: 'Docker',
    byDefault:
      'The signal goes to process 1. With the shell form of ENTRYPOINT or CMD, that is a shell, which doesn’t pass it on to your program.',
    ends: 'Here it is a setting. There, use the exec form: ENTRYPOINT ["worker"]. In a start script, run your program with exec.',
    source: 'Docker documentation, “JSONArgsRecommended” and “Dockerfile reference”',
    preset: 'signal-ignored',
    setting: 'On SIGTERM',
  },
  {
    system: 'Kubernetes: endpoints',
    byDefault:
      'A pod is taken out of its Service at the same time as it begins to shut down. Neither step waits for the other.',
    ends: 'The delay is not a setting there. Each proxy and load balancer learns of the change in its own time, so you have to measure it.',
    source: 'Kubernetes documentation, “Pod Lifecycle”',
    preset: 'errors-at-deploy',
    setting: 'Routing delay',
  },
  {
    system: 'Kubernetes: preStop hook',
    byDefault: 'None. If you add one, it runs before SIGTERM is sent, and its time counts against the grace period.',
    ends: 'A hook can run any command; ours only waits. If it is still running at the end of the grace period, the pod gets 2 s more, once.',
    source: 'Kubernetes documentation, “Pod Lifecycle”; API reference, “Lifecycle”',
    preset: 'errors-at-deploy',
    setting: 'preStop hook',
  },
  {
    system: 'AWS Application Load Balancer',
    byDefault:
      'A target that is being removed gets no new requests, and 300 s for those in flight (deregistration delay). If a target refuses a connection, or closes it during a request, the client gets error 502.',
    ends: 'The deregistration delay is not our routing delay: it is for requests that were already sent. It doesn’t help if your process has exited.',
    source: 'Elastic Load Balancing, “Edit target group attributes” and “Troubleshoot your Application Load Balancers”',
    preset: 'errors-at-deploy',
  },
  {
    system: 'AWS Lambda with SQS',
    byDefault:
      'A batch has up to 10 messages. After an error, all of them become visible again when their visibility timeout ends. With ReportBatchItemFailures, only those that your function lists in batchItemFailures do.',
    ends: 'Our default is the opposite: each job counts by itself. In Lambda you need both the setting and the list, and an uncaught exception still fails the whole batch.',
    source:
      'AWS Lambda Developer Guide, “Handling errors for an SQS event source in Lambda”; API Reference, “CreateEventSourceMapping”',
    preset: 'whole-batch',
    setting: 'Failure in a batch',
  },
];
