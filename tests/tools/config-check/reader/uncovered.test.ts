import { expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';

const template = (...types: string[]) => ({
  Resources: Object.fromEntries(types.map((type, index) => [`R${index}`, { Type: `AWS::${type}` }])),
});

test.each([
  [{ version: '2.0', functionTimeout: '00:10:00' }, 'Azure Functions'],
  [{ version: '2.0', extensions: { serviceBus: { prefetchCount: 200 } } }, 'Azure Functions'],
  [{ version: '2.0', extensions: { queues: { batchSize: 16, visibilityTimeout: '00:00:30' } } }, 'Azure Functions'],
  [{ resources: [{ type: 'Microsoft.ServiceBus/namespaces/queues' }] }, 'Azure resources'],
  [{ type: 'Microsoft.App/containerApps', properties: { template: {} } }, 'Azure resources'],
  [{ family: 'shop', containerDefinitions: [{ stopTimeout: 30 }] }, 'Amazon ECS'],
  [{ apiVersion: 'serving.knative.dev/v1', kind: 'Service' }, 'Cloud Run'],
  [{ services: { worker: { image: 'shop', stop_grace_period: '10s' } } }, 'Docker Compose'],
  [template('ECS::Service'), 'template for ECS'],
  [template('SQS::Queue', 'Serverless::Function'), 'no trigger connects them'],
  [template('Lambda::Function'), 'without an SQS trigger'],
  [template('SQS::Queue'), 'no Lambda function'],
  [{ provider: { name: 'aws' }, functions: { resize: {} }, resources: template('SQS::Queue') }, 'an sqs event'],
  [{ apiVersion: 'v1', kind: 'Service' }, 'manifest of the workload'],
  [{ apiVersion: 'batch/v1', kind: 'Job', spec: { template: { spec: { containers: [] } } } }, 'stack kubernetes'],
])('says why %j has nothing to check', (document, reason) => {
  expect(checkFiles(JSON.stringify(document))).toMatchObject({
    subjects: [],
    refusals: [{ reason: 'nothing', sentence: expect.stringContaining(reason) }],
  });
});

test('leaves a document to the choice of a stack if it has keys of Kafka', () => {
  const environment = { KAFKA_GROUP_ID: 'shop', KAFKA_MAX_POLL_INTERVAL_MS: '1000' };
  expect(checkFiles(JSON.stringify({ services: { worker: { image: 'shop', environment } } })).refusals).toEqual([]);
});
