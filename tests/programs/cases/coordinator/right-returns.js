// Returns without timers, so that it is restarted.
export async function coordinator({ lock, jobs, storage }) {
  let sentAt = performance.now();
  const lease = await lock.acquire(12000);
  if (!lease) return;
  const timer = setInterval(async () => { const now = performance.now(); await lock.renew(lease); sentAt = now; }, 4000);
  while (true) {
    const plan = await jobs.plan(await jobs.next());
    if (performance.now() > sentAt + 11500) break;
    await storage.write(plan, lease.token);
  }
  clearInterval(timer);
}
