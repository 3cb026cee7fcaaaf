// Stands again only once.
const within = (ms, promise) => Promise.race([promise, sleep(ms).then(() => { throw new Error('late'); })]);
export async function coordinator({ lock, jobs, storage }) {
  let terms = 0;
  while (true) {
    const lease = await within(1500, lock.acquire(5000)).catch(() => null);
    if (lease) {
      let isLost = false;
      const timer = setInterval(() => within(1500, lock.renew(lease)).catch(() => (isLost = true)), 1500);
      try {
        while (!isLost) {
          const plan = await jobs.plan(await jobs.next());
          if (!isLost) await within(1500, storage.write(plan, lease.token));
        }
      } catch {}
      clearInterval(timer);
      if (++terms === 2) await sleep(1e7);
    }
    await sleep(1000);
  }
}
