// Keeps the token of its first lease.
export async function coordinator({ lock, jobs, storage }) {
  let token;
  while (true) {
    const lease = await lock.acquire(20000).catch(() => null);
    if (!lease) { await sleep(2000); continue; }
    const timer = setInterval(() => lock.renew(lease).catch(() => {}), 5000);
    try {
      while (true) {
        const plan = await jobs.plan(await jobs.next());
        await lock.renew(lease);
        await storage.write(plan, (token ??= lease.token));
      }
    } catch {}
    clearInterval(timer);
  }
}
