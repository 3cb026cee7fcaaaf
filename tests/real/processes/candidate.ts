// Takes a lock with an etcd lease, and then sends its fencing token to the test, once for each write.
// The lease and the token are etcd's. The rule for stepping down is ours.
import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdClient } from '../support/etcdClient.ts';
import { waitFor } from '../support/wait.ts';

export type CandidateOptions = { port: number; ttlMs: number; stepsDown?: boolean; freezes?: boolean };

const { port, ttlMs, stepsDown, freezes }: CandidateOptions = JSON.parse(process.argv[2]!);
const etcd = new EtcdClient(port);
const lease = await waitFor('a lease', () => etcd.grantLease(ttlMs / 1_000));
let renewedAt = performance.now();

setInterval(async () => {
  const sentAt = performance.now();
  if (await etcd.renewLease(lease.ID)) renewedAt = sentAt;
}, 500);

const token = await waitFor('the lock', async () => {
  const reply = await etcd.create('leader', lease.ID);
  return reply?.succeeded && Number(reply.header.revision);
});

const mayLead = () => !stepsDown || performance.now() - renewedAt < (ttlMs * 2) / 3;
for (let write = 1; mayLead(); write++) {
  // The pause falls between the check and the write.
  if (freezes && write === 2) process.kill(process.pid, 'SIGSTOP');
  process.send!(token);
  await sleep(200);
}
