// Repeats a write that timed out, and may have worked.
export async function coordinator({ lock, jobs, storage }) {
  while (true) {
    const lease = await lock.acquire(20000).catch(() => null);
    if (!lease) { await sleep(2000); continue; }
    const timer = setInterval(() => lock.renew(lease).catch(() => {}), 5000);
    try {
      while (true) {
        const plan = await jobs.plan(await jobs.next());
        await lock.renew(lease);
        await storage.write(plan, lease.token).catch(() => storage.write(plan, lease.token));
      }
    } catch {}
    clearInterval(timer);
  }
}
