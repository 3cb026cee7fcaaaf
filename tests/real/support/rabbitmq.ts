import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'amqplib';
import type { AmqpWorkerOptions, Progress } from '../processes/amqpWorker.ts';
import { fork } from './fork.ts';
import { allocatePorts, HOST, isListening } from './ports.ts';
import { requireProgram } from './programs.ts';
import { range } from './range.ts';
import type { Scope } from './scope.ts';
import { waitFor } from './wait.ts';

/** Longer than a job and its redelivery. */
const IDLE_MS = 2_500;

async function startBroker(scope: Scope) {
  requireProgram('rabbitmq-server');
  const port = await allocatePorts();
  const epmdPort = await allocatePorts();
  // Erlang would otherwise start its port mapper as a daemon, which outlives the test.
  scope.start('epmd', ['-address', HOST, '-port', String(epmdPort)]);
  await waitFor('epmd', () => isListening(epmdPort));
  const configFile = join(scope.folder, 'rabbitmq.conf');
  writeFileSync(configFile, `listeners.tcp.1 = ${HOST}:${port}\n`);
  scope.start('rabbitmq-server', [], {
    env: {
      ERL_EPMD_ADDRESS: HOST,
      ERL_EPMD_PORT: String(epmdPort),
      // One scheduler without busy waiting, and a distribution port on loopback.
      ERL_FLAGS: '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -kernel inet_dist_use_interface {127,0,0,1}',
      RABBITMQ_DIST_PORT: String(await allocatePorts()),
      RABBITMQ_NODENAME: 'lockstep@localhost',
      RABBITMQ_CONFIG_FILE: configFile,
      RABBITMQ_ENABLED_PLUGINS_FILE: join(scope.folder, 'plugins'),
      RABBITMQ_MNESIA_BASE: scope.folder,
      RABBITMQ_LOG_BASE: scope.folder,
    },
  });
  const url = `amqp://${HOST}:${port}`;
  const client = await waitFor('RabbitMQ', () => connect(url).catch(() => undefined));
  scope.defer(() => client.close());
  return { url, client };
}

/** RabbitMQ is slow to start, so the tests of one suite share a node. */
const brokers = new WeakMap<Scope, ReturnType<typeof startBroker>>();

function getBroker(scope: Scope) {
  const broker = brokers.get(scope) ?? startBroker(scope);
  brokers.set(scope, broker);
  return broker;
}

export type QueueOptions = { jobs: number; deliveryLimit?: number; hasDlq?: boolean };

/** Declares a quorum queue, in which all jobs wait. */
export async function startQueue(scope: Scope, { jobs, deliveryLimit, hasDlq = true }: QueueOptions) {
  const { url, client } = await getBroker(scope.parent ?? scope);
  scope.versions.rabbitmq = client.connection.serverProperties.version;
  const channel = await client.createConfirmChannel();
  const queue = `jobs-${randomUUID()}`;
  const dlq = `${queue}-dead`;
  await channel.assertQueue(dlq);
  await channel.assertQueue(queue, {
    arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': deliveryLimit },
    ...(hasDlq && { deadLetterExchange: '', deadLetterRoutingKey: dlq }),
  });
  for (const job of range(jobs)) channel.sendToQueue(queue, Buffer.from(String(job)));
  await channel.waitForConfirms();

  const log = { started: [] as number[], done: [] as number[] };
  const countWaiting = async (name = queue) => (await channel.checkQueue(name)).messageCount;

  async function startWorker(options: Partial<AmqpWorkerOptions> = {}) {
    const worker = await fork(scope, 'amqpWorker', { url, queue, ...options });
    return worker.on('message', ({ step, job }: Progress) => log[step].push(job));
  }

  async function redrive() {
    for (const _ of range(await countWaiting(dlq))) {
      const message = await channel.get(dlq, { noAck: true });
      if (message) channel.sendToQueue(queue, message.content);
    }
    await channel.waitForConfirms();
  }

  async function drain() {
    await waitFor('an idle queue', async () => {
      const before = JSON.stringify(log);
      await sleep(IDLE_MS);
      return JSON.stringify(log) === before && (await countWaiting()) === 0;
    });
    const done = new Set(log.done).size;
    const dead = await countWaiting(dlq);
    return { done, dead, lost: jobs - done - dead, duplicates: log.done.length - done, order: log.started };
  }

  return { log, countWaiting, startWorker, redrive, drain };
}
