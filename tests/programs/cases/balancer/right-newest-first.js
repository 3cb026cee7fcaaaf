// Serves the newest request first, and rejects any that has waited for 4 s.
export async function balancer({ requests, http, workers }) {
  const queue = [];
  const expired = new Set();
  const idle = [];
  async function pull(worker) {
    while (true) {
      while (queue.length === 0) await new Promise((wake) => idle.push(wake));
      const request = queue.pop();
      try {
        await http.send(worker, request, 2500);
      } catch (error) {
        if (expired.has(request)) requests.reject(request);
        else queue.push(request);
        idle.shift()?.();
        await sleep(5000);
      }
    }
  }
  workers.forEach(pull);
  while (true) {
    const request = await requests.next();
    queue.push(request);
    idle.shift()?.();
    setTimeout(() => {
      expired.add(request);
      if (queue.includes(request)) requests.reject(queue.splice(queue.indexOf(request), 1)[0]);
    }, 4000);
  }
}
