// Keeps renewing after an error has ended its work.
const within = (ms, promise) => Promise.race([promise, sleep(ms).then(() => { throw new Error('late'); })]);
export async function coordinator({ lock, jobs, storage }) {
  async function work(lease, term) {
    while (!term.signal.aborted) {
      const plan = await jobs.plan(await jobs.next());
      if (!term.signal.aborted) await storage.write(plan, lease.token);
    }
  }
  while (true) {
    const lease = await lock.acquire(15000).catch(() => null);
    if (lease) {
      const term = new AbortController();
      work(lease, term).catch(console.log);
      try {
        while (true) { await sleep(2000, term.signal); await within(8000, lock.renew(lease)); }
      } catch { term.abort(); }
    }
    await sleep(2000);
  }
}
