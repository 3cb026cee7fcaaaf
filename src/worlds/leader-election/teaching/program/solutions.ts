const HEAD = 'export async function coordinator({ lock, jobs, storage }) {';

export const STARTER = `${HEAD}
  while (true) {
    const job = await jobs.next();
    const plan = await jobs.plan(job);
    await storage.write(plan);
  }
}
`;

const withLease = (ttlMs: number, beforeLoop = '', inLoop = ''): string => `${HEAD}
  let lease;
  while (!(lease = await lock.acquire(${ttlMs}))) {
    await sleep(1000);
  }${beforeLoop}
  while (true) {${inLoop}
    const job = await jobs.next();
    const plan = await jobs.plan(job);
    await storage.write(plan);
  }
}
`;

export const LOCK = withLease(3_600_000);
export const RENEW = withLease(6_000, '', '\n    await lock.renew(lease);');
export const KEEP_ALIVE = withLease(6_000, '\n  setInterval(() => lock.renew(lease), 2000);');

const withDeadline = (token: string): string => `const TTL = 6000;
const MARGIN = 1000;

${HEAD}
  while (true) {
    const askedAt = performance.now();
    try {
      const lease = await lock.acquire(TTL);
      if (lease) await lead(lease, askedAt);
    } catch (error) {
      console.log(error.name);
    }
    await sleep(1000);
  }

  async function lead(lease, renewedAt) {
    const timer = setInterval(() => {
      const askedAt = performance.now();
      // A failed renewal just lets the lease run out.
      lock.renew(lease).then(() => (renewedAt = askedAt), () => {});
    }, TTL / 3);
    try {
      while (true) {
        const job = await jobs.next();
        const plan = await jobs.plan(job);
        if (performance.now() > renewedAt + TTL - MARGIN) return;
        await storage.write(plan${token});
      }
    } finally {
      clearInterval(timer);
    }
  }
}
`;

export const STEP_DOWN = withDeadline('');
export const FENCE = withDeadline(', lease.token');
