import type { Clients, Job, Jobs, Lease, Lock, Plan, Storage } from './lockstep-coordinator.js';

const TTL_MS = 9000;
const MARGIN_MS = 2000;

export async function coordinator({ lock, jobs, storage }: Clients) {
  while (true) {
    const lease = await lock.acquire(TTL_MS);
    if (lease !== null) {
      await lead(lease, lock, jobs, storage).catch(console.warn);
      lock.release(lease).catch(console.warn);
    }
    await sleep(TTL_MS / 3);
  }
}

async function lead(lease: Lease, lock: Lock, jobs: Jobs, storage: Storage) {
  let deadline = 0;
  async function renew() {
    const sentAt = performance.now();
    await lock.renew(lease);
    deadline = sentAt + TTL_MS - MARGIN_MS;
  }
  await renew();
  const timer = setInterval(() => renew().catch(console.warn), TTL_MS / 3);
  try {
    while (true) {
      const job: Job = await jobs.next();
      const plan: Plan = await jobs.plan(job);
      if (plan.jobId !== job.id || !plan.worker) throw new Error('The plan does not fit the job.');
      if (performance.now() > deadline) return;
      await storage.write(plan, lease.token);
    }
  } finally {
    clearInterval(timer);
  }
}
