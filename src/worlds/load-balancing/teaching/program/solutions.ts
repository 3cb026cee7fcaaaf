import { edit } from '../../../common/programs/edits.ts';

/* Each program is a small edit of the solution before it, because a phone shows it as a diff. */

export const STARTER = `export async function balancer({ requests, http, workers }) {
  async function forward(request) {
    const worker = workers[0];
    try {
      await http.send(worker, request);
    } catch (error) {
      await requests.reject(request);
    }
  }

  // This loop never ends, so declare variables above it.
  while (true) {
    const request = await requests.next();
    await forward(request);
  }
}
`;

// ————— Spread —————

const IN_TURN = 'const worker = workers[turn++ % workers.length];';

const withConcurrency = (code: string): string => edit(code, ['await forward', 'forward']);

export const AWAIT_EACH = edit(
  STARTER,
  ['async function forward', 'let turn = 0;\n\n  async function forward'],
  ['const worker = workers[0];', IN_TURN],
);

export const ALL_TO_FIRST = withConcurrency(STARTER);

export const ROUND_ROBIN = withConcurrency(AWAIT_EACH);

// ————— Slow worker —————

export const NEVER_COUNT_DOWN = edit(
  ROUND_ROBIN,
  ['let turn = 0;', 'const pool = workers.map((name) => ({ name, open: 0 }));'],
  [
    IN_TURN,
    `const [worker] = pool
      .toSorted((a, b) => a.open - b.open);
    worker.open++;`,
  ],
  ['send(worker,', 'send(worker.name,'],
);

export const LEAST_OUTSTANDING = edit(NEVER_COUNT_DOWN, [
  'reject(request);',
  `reject(request);
    } finally {
      worker.open--;`,
]);

export const CHOOSE_AT_RANDOM = edit(
  ROUND_ROBIN,
  ['  let turn = 0;\n\n', ''],
  ['turn++ % workers.length', 'Math.floor(Math.random() * workers.length)'],
);

// ————— Broken worker —————

const REJECT = 'await requests.reject(request);';
const RETRY = 'forward(request, [...tried, worker]);';

const withFilter = (code: string, condition: string): string =>
  edit(code, ['.toSorted', `.filter((w) => ${condition})\n      .toSorted`]);

export const RETRY_ELSEWHERE = edit(
  withFilter(LEAST_OUTSTANDING, '!tried.includes(w)'),
  [REJECT, RETRY],
  [
    'forward(request) {',
    `forward(request, tried = []) {
    if (tried.length === 2) return requests.reject(request);`,
  ],
);

export const RETRY_SAME_WORKER = edit(LEAST_OUTSTANDING, [
  REJECT,
  `await http.send(worker.name, request)
        .catch(() => requests.reject(request));`,
]);

export const RETRY_ONLY_TIMEOUTS = edit(RETRY_ELSEWHERE, [
  RETRY,
  `if (error.name !== 'Timeout') return;\n      ${RETRY}`,
]);

// ————— Crashed worker —————

const withTimeout = (ms: number): string => edit(RETRY_ELSEWHERE, ['name, request)', `name, request, ${ms})`]);

export const TIME_OUT = withTimeout(4_000);

export const TIME_OUT_EARLY = withTimeout(500);

export const TIME_OUT_LATE = withTimeout(9_000);

// ————— Overload —————

const withLimit = (limit: number, whenFull: string): string =>
  edit(withFilter(TIME_OUT, `w.open < ${limit}`), ['worker.open++;', `if (!worker) ${whenFull};\n    worker.open++;`]);

export const SHED = withLimit(3, 'return requests.reject(request)');

export const DROP_SILENTLY = withLimit(3, 'return');

export const LIMIT_ABOVE_TIMEOUT = withLimit(10, 'return requests.reject(request)');

// ————— Bad day —————

const withEjection = (statement: string): string =>
  edit(
    withFilter(SHED, 'w.outUntil <= performance.now()'),
    ['open: 0', 'open: 0, outUntil: 0'],
    [RETRY, `${statement}\n      ${RETRY}`],
  );

export const EJECT = withEjection('worker.outUntil = performance.now() + 5000;');

export const EJECT_FOR_EVER = withEjection('worker.outUntil = Infinity;');

export const KEEP_FAILURES_OPEN = edit(
  SHED,
  ['\n    } finally {\n      worker.open--;', ''],
  ['4000);', '4000);\n      worker.open--;'],
);
