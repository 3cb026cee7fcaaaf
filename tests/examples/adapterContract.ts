// How the adapters treat each failure of a service, in either language. The services are stubs on loopback.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { LanguageId } from '#runs/grader/programs/servedFile.ts';
import { createWorkerSettings, prepareProbe } from './probe.ts';

type Body = Record<string, string>;
type Reply = { status: number; body: object | string; headers?: Record<string, string> } | 'silence' | 'reset';

const MESSAGE = 'the words of the service';
const stoppedWith = (message: string) => ({ status: 2, stderr: expect.stringContaining(message) });
const md5 = (text = '') => createHash('md5').update(text).digest('hex');

async function startStub(answer: (body: Body) => object) {
  const requests: { path: string; body: Body }[] = [];
  let fault: { reply: Reply; path: string } | undefined;
  const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    const body = (await json(request)) as Body;
    requests.push({ path: request.url!, body });
    let reply: Reply = { status: 200, body: answer(body) };
    if (fault && request.url!.endsWith(fault.path)) {
      reply = fault.reply;
      fault = undefined;
    }
    if (reply === 'reset') request.socket.resetAndDestroy();
    if (typeof reply === 'string') return;
    response.writeHead(reply.status, reply.headers);
    response.end(typeof reply.body === 'string' ? reply.body : JSON.stringify(reply.body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** Since the last `failOnce`. */
    requests,
    failOnce(reply: Reply, path = '') {
      requests.length = 0;
      fault = { reply, path };
    },
  };
}

/** The messages are from etcd's api/v3rpc/rpctypes/error.go. */
const etcdError = (status: number, message: string): Reply => ({ status, body: { message: `etcdserver: ${message}` } });

function describeCoordinator(language: LanguageId): void {
  const startProbe = prepareProbe(language, 'coordinator');

  /** One stub plays three members, under three paths. */
  async function start() {
    let isLocked = false;
    const etcd = await startStub((body) => {
      if (body.range_end) return { kvs: [{ key: btoa('lockstep/jobs/0000000000000001'), value: btoa('1') }] };
      if (body.key) return isLocked ? { kvs: [{ lease: '7', create_revision: '2' }] } : {};
      if (body.TTL) return { ID: '7' };
      if (body.ID) return { result: { TTL: '9' } };
      if (body.failure) return {};
      isLocked = true;
      return { succeeded: true, header: { revision: '2' } };
    });
    const probe = startProbe({ LOCK_URLS: ['a', 'b', 'c'].map((member) => `${etcd.url}/${member}`).join() });
    const listMembers = (call: string) =>
      etcd.requests.filter(({ path }) => path.endsWith(call)).map(({ path }) => path.split('/')[1]);
    return { etcd, probe, listMembers };
  }

  test.each<{ failure: string; reply: Reply }>([
    { failure: 'silence', reply: 'silence' },
    { failure: 'a reset', reply: 'reset' },
    { failure: 'a server timeout', reply: etcdError(503, 'request timed out') },
    { failure: 'overload', reply: etcdError(429, 'too many requests') },
    { failure: 'a proxy’s error page', reply: { status: 502, body: '<html>' } },
  ])('after $failure, range and lease calls go to another member, but a transaction times out', async ({ reply }) => {
    const { etcd, probe, listMembers } = await start();
    for (const [name, path] of Object.entries({
      acquire: 'grant',
      renew: 'keepalive',
      next: 'range',
      unlock: 'revoke',
    })) {
      etcd.failOnce(reply, path);
      expect(await probe.call(name), name).toBe('ok');
      expect(new Set(listMembers(path)).size, name).toBeGreaterThan(1);
    }
    etcd.failOnce(reply);
    expect(await probe.call('write')).toBe('Timeout');
    expect(listMembers('txn')).toHaveLength(1);
    expect(await probe.call('write')).toBe('ok');
    expect(new Set(listMembers('txn')).size).toBe(2);
  });

  test('a transaction goes to the next member if the first has no leader', async () => {
    const { etcd, probe, listMembers } = await start();
    etcd.failOnce(etcdError(503, 'no leader'));
    expect(await probe.call('write')).toBe('ok');
    expect(listMembers('txn')).toEqual(['a', 'b']);
  });

  test.each([
    { name: 'acquire', status: 400, message: 'user name is empty' },
    { name: 'renew', status: 401, message: 'invalid auth token' },
    { name: 'unlock', status: 403, message: 'permission denied' },
    { name: 'next', status: 403, message: 'permission denied' },
    { name: 'write', status: 429, message: 'mvcc: database space exceeded' },
  ])('$message stops the program in $name', async ({ name, status, message }) => {
    const { etcd, probe } = await start();
    await probe.call('acquire');
    etcd.failOnce(etcdError(status, message));
    expect(await probe.call(name)).toEqual(stoppedWith(message));
  });

  test('a lease that ends before it takes the lock grants nothing', async () => {
    const { etcd, probe } = await start();
    etcd.failOnce(etcdError(404, 'requested lease not found'), 'txn');
    expect(await probe.call('acquire')).toBe('null');
  });

  test('releasing a lease that has ended is no error', async () => {
    const { etcd, probe } = await start();
    await probe.call('acquire');
    etcd.failOnce(etcdError(404, 'requested lease not found'), 'revoke');
    expect(await probe.call('unlock')).toBe('ok');
  });
}

/** The names and statuses are from SQS's API reference and the SDK's model. */
const sqsError = (status: number, name: string, message = MESSAGE): Reply => ({
  status,
  headers: { 'Content-Type': 'application/x-amz-json-1.0', 'x-amzn-query-error': `${name};Sender` },
  body: { __type: `com.amazonaws.sqs#${name}`, message },
});

function describeWorker(language: LanguageId): void {
  const startProbe = prepareProbe(language, 'worker');

  /** The worker has received job 1. */
  async function start(deadLetterQueue = 'dead', group?: string) {
    const Body = '{"id":1}';
    const Attributes = { ApproximateReceiveCount: '1', MessageGroupId: group };
    const sqs = await startStub((body) => ({
      Messages: [{ MessageId: 'message-1', ReceiptHandle: 'receipt', Body, MD5OfBody: md5(Body), Attributes }],
      MD5OfMessageBody: md5(body.MessageBody),
    }));
    const probe = startProbe({ ...createWorkerSettings(sqs.url), DEAD_LETTER_URL: `${sqs.url}/1/${deadLetterQueue}` });
    expect(await probe.call('receive')).toBe('ok');
    return { sqs, probe };
  }

  test.each<{ failure: string; reply: Reply; error: string }>([
    { failure: 'status 500', reply: sqsError(500, 'InternalFailure'), error: 'Timeout' },
    { failure: 'a reset', reply: 'reset', error: 'Timeout' },
    { failure: 'RequestThrottled', reply: sqsError(403, 'RequestThrottled'), error: 'Unavailable' },
    { failure: 'KmsThrottled', reply: sqsError(400, 'KmsThrottled'), error: 'Unavailable' },
    { failure: 'OverLimit', reply: sqsError(403, 'OverLimit'), error: 'Unavailable' },
  ])('after $failure, only receive repeats its request, and the others throw $error', async ({ reply, error }) => {
    const { sqs, probe } = await start();
    for (const name of ['deadLetter', 'delete', 'release', 'extend']) {
      sqs.failOnce(reply);
      expect(await probe.call(name), name).toBe(error);
      expect(sqs.requests, name).toHaveLength(1);
    }
    sqs.failOnce(reply);
    expect(await probe.call('receive')).toBe('ok');
  });

  test.each([
    { name: 'receive', status: 403, code: 'InvalidClientTokenId' },
    { name: 'delete', status: 403, code: 'AccessDenied' },
    { name: 'release', status: 400, code: 'AccessDeniedException' },
    { name: 'extend', status: 400, code: 'QueueDoesNotExist' },
    { name: 'deadLetter', status: 400, code: 'KmsAccessDenied' },
    { name: 'deadLetter', status: 400, code: 'InvalidParameterValue' },
  ])('$code stops the program in $name', async ({ name, status, code }) => {
    const { sqs, probe } = await start();
    sqs.failOnce(sqsError(status, code));
    expect(await probe.call(name)).toEqual(stoppedWith(MESSAGE));
    expect(sqs.requests).toHaveLength(1);
  });

  test.each([
    // The SDKs' errors leave out an answer that they can't parse.
    { name: 'receive', message: 'status 403' },
    { name: 'resize', message: MESSAGE },
    { name: 'save', message: MESSAGE },
  ])('a 403 that isn’t JSON stops the program in $name', async ({ name, message }) => {
    const { sqs, probe } = await start();
    sqs.failOnce({ status: 403, body: `<html>${MESSAGE}</html>` });
    expect(await probe.call(name)).toEqual(stoppedWith(message));
  });

  test('a refused receipt throws ReceiptExpired', async () => {
    const { sqs, probe } = await start();
    for (const reply of [
      sqsError(404, 'ReceiptHandleIsInvalid'),
      sqsError(400, 'MessageNotInflight'),
      sqsError(400, 'InvalidParameterValue', 'Value receipt for parameter ReceiptHandle is invalid.'),
    ]) {
      sqs.failOnce(reply);
      expect(await probe.call('extend')).toBe('ReceiptExpired');
    }
  });

  test.each(['extend', 'release'])('beyond 12 hours, only %s fails, and the job can still be deleted', async (name) => {
    const { sqs, probe } = await start();
    // SQS's answer, as reported in localstack/localstack#3956 and gchq/sleeper#6507.
    const reason = 'Total VisibilityTimeout for the message is beyond the limit [43200 seconds]';
    sqs.failOnce(
      sqsError(400, 'InvalidParameterValue', `Value 10 for parameter VisibilityTimeout is invalid. Reason: ${reason}`),
    );
    expect(await probe.call(name)).toBe('ReceiptExpired');
    expect(sqs.requests).toHaveLength(1);
    expect(await probe.call('delete')).toBe('ok');
    expect(await probe.call('receive')).toBe('ok');
  });

  test.each([
    { queue: 'dead.fifo', group: 'a', ids: { MessageGroupId: 'a', MessageDeduplicationId: 'message-1' } },
    { queue: 'dead.fifo', group: undefined, ids: { MessageGroupId: 'message-1', MessageDeduplicationId: 'message-1' } },
    { queue: 'dead', group: 'a', ids: {} },
  ])('a dead letter of group $group has the ids that $queue needs', async ({ queue, group, ids }) => {
    const { sqs, probe } = await start(queue, group);
    await probe.call('extend');
    expect(await probe.call('deadLetter')).toBe('ok');
    const { MessageGroupId, MessageDeduplicationId } = sqs.requests.find(({ body }) => body.MessageBody)!.body;
    expect({ MessageGroupId, MessageDeduplicationId }).toEqual(ids);
  });
}

export function describeAdapters(language: LanguageId): void {
  describe('the coordinator’s adapter', () => describeCoordinator(language));
  describe('the worker’s adapter', () => describeWorker(language));
}
