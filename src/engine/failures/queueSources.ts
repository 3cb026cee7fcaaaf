/** The vendors' documents that the pages about queues cite more than once. */
export const QUEUE_SOURCES = {
  celeryCalling: 'https://github.com/celery/celery/blob/5dc781f0bd/docs/userguide/calling.rst',
  celeryMonitoring: 'https://github.com/celery/celery/blob/5dc781f0bd/docs/userguide/monitoring.rst',
  celeryRedis: 'https://github.com/celery/celery/blob/5dc781f0bd/docs/getting-started/backends-and-brokers/redis.rst',
  celerySettings: 'https://github.com/celery/celery/blob/5dc781f0bd/docs/userguide/configuration.rst',
  celeryTasks: 'https://github.com/celery/celery/blob/5dc781f0bd/docs/userguide/tasks.rst',
  pikaExceptions: 'https://github.com/pika/pika/blob/2126d43a76/pika/exceptions.py',
  rabbitAcknowledgements: 'https://github.com/rabbitmq/rabbitmq-website/blob/1a13ec2222/docs/confirms.md',
  rabbitConsumers: 'https://github.com/rabbitmq/rabbitmq-website/blob/0acf2a429/docs/consumers.md',
  rabbitDeadLetters: 'https://github.com/rabbitmq/rabbitmq-website/blob/004bd46efa/docs/dlx.md',
  rabbitLengthLimit: 'https://github.com/rabbitmq/rabbitmq-website/blob/1c6d1e8748/docs/maxlength/index.md',
  rabbitQuorumQueues:
    'https://github.com/rabbitmq/rabbitmq-website/blob/0acf2a429b/versioned_docs/version-4.2/quorum-queues/index.md',
  serviceBusDeadLetters:
    'https://github.com/MicrosoftDocs/azure-docs/blob/01e30bd33d9db828ebab1cfa5ad9ba0aa4f3ebc4/articles/service-bus-messaging/service-bus-dead-letter-queues.md',
  serviceBusExceptions:
    'https://github.com/MicrosoftDocs/azure-docs/blob/2db6b3fde9/articles/service-bus-messaging/service-bus-messaging-exceptions-latest.md',
  sidekiqApi: 'https://github.com/sidekiq/sidekiq/blob/1bb4aa06e5/lib/sidekiq/api.rb',
  sidekiqCli: 'https://github.com/sidekiq/sidekiq/blob/1bb4aa06e5/lib/sidekiq/cli.rb',
  sqsMetrics:
    'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-available-cloudwatch-metrics.html',
} as const;
