const HEAD = 'export async function balancer({ requests, http, workers }) {';

export const STARTER = `${HEAD}
  while (true) {
    const request = await requests.next();
    await http.send(workers[0], request);
  }
}
`;

export const ROUND_ROBIN = `${HEAD}
  for (let turn = 0; ; turn++) {
    const request = await requests.next();
    http.send(workers[turn % workers.length], request).catch(console.log);
  }
}
`;

const withPool = (body: string): string => `${HEAD}
  const pool = workers.map((name) => ({ name, busy: 0, outUntil: 0 }));
  while (true) forward(await requests.next());

  async function forward(request) {${body}
  }
}
`;

export const LEAST_OUTSTANDING = withPool(`
    const [worker] = pool.toSorted((a, b) => a.busy - b.busy);
    worker.busy++;
    await http.send(worker.name, request).catch(console.log);
    worker.busy--;`);

const withRetry = (onError: string, limit = ''): string =>
  withPool(`
    for (let attempt = 1; attempt <= 2; attempt++) {
      const [worker] = pool
        .filter((w) => w.outUntil <= Date.now()${limit})
        .sort((a, b) => a.busy - b.busy);
      if (!worker) break;
      worker.busy++;
      try {
        return await http.send(worker.name, request, 4000);
      } catch (error) {${onError}
      } finally {
        worker.busy--;
      }
    }
    await requests.reject(request);`);

const EJECT = '\n        worker.outUntil = Date.now() + 8000;';
const END_IF_ANSWERED = "\n        if (error.name !== 'Timeout') return;";

export const RETRY = withRetry(END_IF_ANSWERED + EJECT);
export const EJECT_BROKEN = withRetry(EJECT + END_IF_ANSWERED);
export const SHED = withRetry(EJECT + END_IF_ANSWERED, ' && w.busy < 3');
