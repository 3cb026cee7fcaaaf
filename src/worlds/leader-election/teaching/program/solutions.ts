import { type Answers, edit } from '../../../common/programs/edits.ts';
import type { Level } from '../../../common/programs/program.ts';

/* Each level's solution and its wrong edits are small changes to the solution before it. */

export const STARTER = `export async function coordinator({ lock, jobs, storage }) {
  while (true) {
    const job = await jobs.next();
    const plan = await jobs.plan(job);
    await storage.write(plan);
  }
}
`;

const WITH_LEASE = `export async function coordinator({ lock, jobs, storage }) {
  const ttlMs = 9000;
  let lease = await lock.acquire(ttlMs);
  while (lease === null) {
    await sleep(3000);
    lease = await lock.acquire(ttlMs);
  }

  while (true) {
    await lock.renew(lease);
    const job = await jobs.next();
    const plan = await jobs.plan(job);
    await storage.write(plan);
  }
}
`;

const LOOP = '\n  while (true) {\n';
const RENEW = '    await lock.renew(lease);\n';
const NEXT = '    const job = await jobs.next();\n';
const WRITE = '    await storage.write(plan);\n';
const TIMER = `  setInterval(() => {
    lock.renew(lease).catch(console.warn);
  }, ttlMs / 3);
`;

export const ONE_LEADER: Answers = {
  solution: WITH_LEASE,
  wrongEdits: [edit(WITH_LEASE, [RENEW, '']), edit(WITH_LEASE, ['9000', '60000'])],
};

const WITH_TIMER = edit(WITH_LEASE, [LOOP + RENEW, `\n${TIMER}${LOOP}`]);

export const LONG_JOB: Answers = {
  solution: WITH_TIMER,
  wrongEdits: [edit(WITH_LEASE, [WRITE, RENEW + WRITE]), edit(WITH_TIMER, ['ttlMs / 3', 'ttlMs'])],
};

const TIMER_WITH_DEADLINE = `  const marginMs = 2000;
  let deadline = 0;
  async function renew() {
    const sentAt = performance.now();
    await lock.renew(lease);
    deadline = sentAt + ttlMs - marginMs;
  }
  await renew();
  setInterval(() => {
    renew().catch(console.warn);
  }, ttlMs / 3);
`;
const STEP_DOWN = `    if (performance.now() > deadline) {
      return;
    }
`;
const WITH_DEADLINE = edit(WITH_TIMER, [TIMER, TIMER_WITH_DEADLINE], [WRITE, STEP_DOWN + WRITE]);

export const CUT_OFF: Answers = {
  solution: WITH_DEADLINE,
  wrongEdits: [
    edit(
      WITH_TIMER,
      [TIMER, `  let isLeader = true;\n${TIMER}`],
      ['console.warn', '() => {\n      isLeader = false;\n    }'],
      [WRITE, `    if (!isLeader) {\n      return;\n    }\n${WRITE}`],
    ),
    edit(WITH_TIMER, [TIMER, TIMER_WITH_DEADLINE], [NEXT, STEP_DOWN + NEXT]),
  ],
};

const addToken = (code: string): string => edit(code, ['write(plan)', 'write(plan, lease.token)']);

const WITH_TOKEN = addToken(WITH_DEADLINE);

export const FROZEN: Answers = {
  solution: WITH_TOKEN,
  wrongEdits: [
    edit(WITH_DEADLINE, [WRITE, RENEW + WRITE]),
    edit(WITH_DEADLINE, ['marginMs = 2000', 'marginMs = 5000']),
  ],
};

export const EARLY_FROZEN: Level['early'] = {
  solution: addToken(WITH_TIMER),
  wrongEdits: [edit(WITH_TIMER, [WRITE, RENEW + WRITE]), edit(WITH_TIMER, ['ttlMs / 3', 'ttlMs / 9'])],
  wrongEditsOfPrevious: [addToken(CUT_OFF.wrongEdits[0]), addToken(CUT_OFF.wrongEdits[1])],
};

export const BAD_DAY: Answers = {
  solution: edit(WITH_TOKEN, ['return;', "throw new Error('The lease was not renewed in time.');"]),
  wrongEdits: [
    edit(WITH_TOKEN, ['return;', 'continue;']),
    edit(WITH_TOKEN, ['return;', 'await lock.release(lease);\n      return;']),
  ],
};
