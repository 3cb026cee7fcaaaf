// Rejects when it is full, but not after its last attempt.
export async function balancer({ requests, http, workers }) {
  const pool = workers.map((name) => ({ name, busy: 0, outUntil: 0 }));
  while (true) forward(await requests.next());

  async function forward(request) {
    for (let attempt = 1; attempt <= 3; attempt++) {
      const [worker] = pool
        .filter((w) => w.outUntil <= Date.now() && w.busy < 3)
        .sort((a, b) => a.busy - b.busy);
      if (!worker) return requests.reject(request);
      worker.busy++;
      try {
        return await http.send(worker.name, request, 4000);
      } catch (error) {
        worker.outUntil = Date.now() + 8000;
      } finally {
        worker.busy--;
      }
    }
  }
}
