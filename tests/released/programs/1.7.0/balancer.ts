import type { Clients, Http, Request, Requests } from './lockstep-balancer.js';

export async function balancer(clients: Clients) {
  const requests: Requests = clients.requests;
  const http: Http = clients.http;
  const pool = clients.workers.map((name) => ({ name, open: 0, outUntil: 0 }));
  while (true) forward(await requests.next(), []);

  async function forward(request: Request, tried: string[]) {
    const [worker] = pool
      .filter(({ name, open, outUntil }) => !tried.includes(name) && open < 3 && outUntil <= Date.now())
      .sort((a, b) => a.open - b.open);
    if (worker === undefined || tried.length === 2) return requests.reject(request);
    worker.open++;
    try {
      await http.send(worker.name, request, 4000);
    } catch (error) {
      console.log(request.id, error);
      worker.outUntil = Date.now() + 5000;
      forward(request, [...tried, worker.name]);
    } finally {
      worker.open--;
    }
  }
}
