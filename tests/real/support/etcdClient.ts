import { HOST } from './ports.ts';

type Reply = { header: { member_id: string; revision: string } };

/** A client of etcd's JSON gateway. A call returns `undefined` after an error or a timeout. */
export class EtcdClient {
  constructor(
    readonly port: number,
    readonly timeoutMs = 3_000,
  ) {}

  put(key: string, value: number) {
    return this.#call('kv/put', { key: btoa(key), value: btoa(String(value)) });
  }

  /** Writes only if the guard's key was created at the guard's revision. */
  putIf(guard: { key: string; revision: number }, key: string, lease?: string) {
    return this.#call<{ succeeded?: true }>('kv/txn', {
      compare: [{ key: btoa(guard.key), target: 'CREATE', create_revision: guard.revision }],
      success: [{ request_put: { key: btoa(key), lease } }],
    });
  }

  /** Writes only if the key doesn't exist. */
  create(key: string, lease?: string) {
    return this.putIf({ key, revision: 0 }, key, lease);
  }

  async get(key: string, { serializable = false } = {}) {
    type Range = { kvs?: { value?: string; version: string }[] };
    const reply = await this.#call<Range>('kv/range', { key: btoa(key), serializable });
    const entry = reply?.kvs?.[0];
    return reply && { value: Number(atob(entry?.value ?? '')), writes: Number(entry?.version ?? 0) };
  }

  grantLease(seconds: number) {
    return this.#call<{ ID: string; TTL: string }>('lease/grant', { TTL: seconds });
  }

  async renewLease(id: string) {
    const reply = await this.#call<{ result?: { TTL?: string } }>('lease/keepalive', { ID: id });
    return Number(reply?.result?.TTL) > 0;
  }

  async isLeader() {
    const status = await this.#call<{ leader?: string }>('maintenance/status', {});
    return status !== undefined && status.leader === status.header.member_id;
  }

  async #call<Fields = object>(path: string, body: object): Promise<(Reply & Fields) | undefined> {
    try {
      const request = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(this.timeoutMs) };
      const response = await fetch(`http://${HOST}:${this.port}/v3/${path}`, request);
      return response.ok ? await response.json() : undefined;
    } catch {
      return undefined;
    }
  }
}
