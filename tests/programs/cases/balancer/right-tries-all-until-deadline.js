// Ejects no worker, but tries each while the client still waits.
export async function balancer({ requests, http, workers }) {
  const pool = workers.map((name) => ({ name, busy: 0 }));
  while (true) forward(await requests.next());

  async function forward(request) {
    const tried = new Set();
    const deadline = Date.now() + 9000;
    while (Date.now() < deadline - 1200) {
      const [worker] = pool
        .filter((w) => !tried.has(w) && w.busy < 3)
        .sort((a, b) => a.busy - b.busy);
      if (!worker) break;
      worker.busy++;
      try {
        return await http.send(worker.name, request, Math.min(3500, deadline - Date.now()));
      } catch (error) {
        tried.add(worker);
      } finally {
        worker.busy--;
      }
    }
    await requests.reject(request);
  }
}
