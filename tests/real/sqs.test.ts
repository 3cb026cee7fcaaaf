import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, onTestFailed, onTestFinished, test } from 'vitest';
import { getStackRecipe } from '#engine/recipes/index.ts';
import { expectDotnet } from '../dotnet/support.ts';
import { Moto } from './sqs/moto.ts';
import { requireProgram } from './support/programs.ts';
import { kill, Scope } from './support/scope.ts';
import { waitFor } from './support/wait.ts';

/** A visibility timeout that no test outlasts. */
const HOUR_SECONDS = 3_600;
const REDELIVERY = { Body: 'job-1', Attributes: { ApproximateReceiveCount: '2' } };

let scope: Scope;
let moto: Moto;

beforeAll(async () => {
  scope = new Scope();
  requireProgram('dotnet');
  moto = await Moto.start(scope);
  await expectDotnet(['build', '--disable-build-servers', '--artifacts-path', scope.folder], 'tests/real/sqs');
});
afterAll(() => scope.close());

/** Runs the recipe's regions of `csharp/recipes/SqsRecipes.cs`. The test decides when and how each job ends. */
function startRecipe(recipe: string, queue: string) {
  const runner = join(scope.folder, 'bin/Runner/debug/Runner.dll');
  const child = scope.start('dotnet', [runner, String(moto.port), queue, recipe], { stdio: 'pipe' });
  onTestFailed(() => scope.printLogs());
  onTestFinished(() => kill(child));
  const events: string[] = [];
  createInterface(child.stdout!).on('line', (line) => events.push(line));
  child.on('close', () => events.push('exited'));
  return {
    nextEvent: () => waitFor(`the next event of ${recipe}`, () => events.shift()),
    endJob: (outcome: 'success' | 'failure') => child.stdin!.write(`${outcome}\n`),
    crash: () => kill(child),
  };
}

const waitForDelivery = (queue: string) => waitFor('a delivery', () => moto.receive(queue));

describe('ack-after-work', () => {
  test('takes one job at a time, and deletes it only after it succeeds', async () => {
    const queue = await moto.createQueue(HOUR_SECONDS, 'job-1', 'job-2');
    const worker = startRecipe('ack-after-work', queue);
    expect(await worker.nextEvent()).toBe('started job-1');
    expect(await moto.count(queue)).toEqual({ waiting: 1, inFlight: 1 });
    worker.endJob('failure');
    expect(await worker.nextEvent()).toBe('started job-2');
    worker.endJob('success');
    expect(await worker.nextEvent()).toBe('deleted');
    expect(await moto.count(queue)).toEqual({ waiting: 0, inFlight: 1 });
  });

  test('loses no job in a crash', async () => {
    const queue = await moto.createQueue(2, 'job-1');
    const worker = startRecipe('ack-after-work', queue);
    expect(await worker.nextEvent()).toBe('started job-1');
    await worker.crash();
    expect(await waitForDelivery(queue)).toMatchObject(REDELIVERY);
  });

  test('goes on after an empty response', async () => {
    const queue = await moto.createQueue(HOUR_SECONDS);
    const worker = startRecipe('ack-after-work', queue);
    expect(await worker.nextEvent()).toBe('empty');
    await moto.send(queue, 'job-1');
    expect(await worker.nextEvent()).toBe('started job-1');
  });
});

describe('renew-lock', () => {
  test('keeps a job beyond the visibility timeout, and then deletes it', async () => {
    const queue = await moto.createQueue(15, 'job-1');
    const worker = startRecipe('renew-lock', queue);
    expect(await worker.nextEvent()).toBe('started job-1');
    // Job 2 is delivered later and never renewed. Without the renewal, job 1 would return before it.
    await moto.send(queue, 'job-2');
    expect(await moto.receive(queue)).toMatchObject({ Body: 'job-2' });
    expect(await waitForDelivery(queue)).toMatchObject({ Body: 'job-2' });
    expect([await worker.nextEvent(), await worker.nextEvent()]).toEqual(['visibility 30', 'visibility 30']);
    worker.endJob('success');
    expect(await worker.nextEvent()).toBe('deleted');
    const { waiting, inFlight } = await moto.count(queue);
    expect(waiting + inFlight).toBe(1);
  });

  test('renews too late for a visibility timeout below 10 s, as its note warns', async () => {
    const queue = await moto.createQueue(1, 'job-1');
    expect(await startRecipe('renew-lock', queue).nextEvent()).toBe('started job-1');
    expect(await waitForDelivery(queue)).toMatchObject(REDELIVERY);
  });

  test('throws if the work fails, and leaves the job in the queue', async () => {
    const queue = await moto.createQueue(2, 'job-1');
    const worker = startRecipe('renew-lock', queue);
    expect(await worker.nextEvent()).toBe('started job-1');
    worker.endJob('failure');
    expect(await worker.nextEvent()).toBe('threw');
    expect(await waitForDelivery(queue)).toMatchObject(REDELIVERY);
  });
});

test('delayed-redelivery replaces the visibility timeout with a delay, and the delivery counts', async () => {
  const queue = await moto.createQueue(HOUR_SECONDS, 'job-1');
  const worker = startRecipe('delayed-redelivery', queue);
  const seconds = Number((await worker.nextEvent()).replace('visibility ', ''));
  expect(seconds).toBeGreaterThanOrEqual(1);
  expect(seconds).toBeLessThan(20);
  expect(await worker.nextEvent()).toBe('done');
  expect(await waitForDelivery(queue)).toMatchObject(REDELIVERY);
});

// Moto doesn't emulate the fair delivery itself.
test('fair-queue names the tenant of a job in a standard queue', async () => {
  const queue = await moto.createQueue(HOUR_SECONDS);
  expect(await startRecipe('fair-queue', queue).nextEvent()).toBe('done');
  expect(await moto.receive(queue)).toMatchObject({ Body: 'job-1', Attributes: { MessageGroupId: 'tenant-a' } });
});

test('dead-letter moves a job to the dead-letter queue after five deliveries', async () => {
  const { code } = getStackRecipe('dead-letter', 'aws').main[0]!;
  await moto.createStack('recipe', `Resources:\n${code.replace(/^/gm, '  ')}`);
  const queue = await moto.getQueueUrl('recipe-Jobs');
  const deadLetters = await moto.getQueueUrl('recipe-DeadJobs');
  await moto.send(queue, 'job-1');
  let deliveries = 0;
  const deadLetter = await waitFor('a dead letter', async () => {
    if (await moto.receive(queue, 0)) deliveries++;
    return moto.receive(deadLetters);
  });
  expect({ deliveries, job: deadLetter.Body }).toEqual({ deliveries: 5, job: 'job-1' });
  expect(await moto.count(queue)).toEqual({ waiting: 0, inFlight: 0 });
});
