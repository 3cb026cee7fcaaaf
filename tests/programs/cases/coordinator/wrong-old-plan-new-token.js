// Writes a plan from an earlier lease with the latest token.
const within = (ms, promise) => Promise.race([promise, sleep(ms).then(() => { throw new Error('late'); })]);
export async function coordinator({ lock, jobs, storage }) {
  let lease = null;
  let until = 0;
  const isLeader = () => lease !== null && Date.now() < until;
  (async () => {
    while (true) {
      const sentAt = Date.now();
      try {
        if (lease) await within(3000, lock.renew(lease));
        else lease = await within(3000, lock.acquire(10000));
        until = sentAt + 8000;
      } catch (error) {
        if (error.name === 'LeaseLost') lease = null;
      }
      await sleep(2000);
    }
  })();
  while (true) {
    if (!isLeader()) { await sleep(500); continue; }
    const plan = await jobs.plan(await jobs.next());
    if (isLeader()) await storage.write(plan, lease.token).catch(() => {});
  }
}
