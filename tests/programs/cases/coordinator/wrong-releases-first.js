// Releases before it writes.
export async function coordinator({ lock, jobs, storage }) {
  while (true) {
    await jobs.next();
    const lease = await lock.acquire(10000);
    if (!lease) { await sleep(1000); continue; }
    const timer = setInterval(() => lock.renew(lease), 3000);
    const plan = await jobs.plan(await jobs.next());
    clearInterval(timer);
    await lock.release(lease);
    await storage.write(plan, lease.token);
    clearInterval(timer);
    await lock.release(lease);
  }
}
