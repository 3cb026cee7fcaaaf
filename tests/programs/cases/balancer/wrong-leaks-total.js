// Its one limit for all workers loses a slot at each timeout.
export async function balancer({ requests, http, workers }) {
  const pool = workers.map((name) => ({ name, busy: 0, outUntil: 0 }));
  let total = 0;
  while (true) forward(await requests.next());

  async function forward(request) {
    for (let attempt = 1; attempt <= 2; attempt++) {
      const [worker] = pool
        .filter((w) => w.outUntil <= Date.now() && total < 10)
        .sort((a, b) => a.busy - b.busy);
      if (!worker) break;
      worker.busy++;
      total++;
      try {
        await http.send(worker.name, request, 4000);
        total--;
        return;
      } catch (error) {
        worker.outUntil = Date.now() + 8000;
        if (error.name !== 'Timeout') total--;
      } finally {
        worker.busy--;
      }
    }
    await requests.reject(request);
  }
}
