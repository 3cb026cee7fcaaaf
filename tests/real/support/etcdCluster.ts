import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { EtcdClient } from './etcdClient.ts';
import { allocatePorts, HOST } from './ports.ts';
import { readVersion } from './programs.ts';
import { startProxy } from './proxy.ts';
import { range } from './range.ts';
import { kill, type Scope } from './scope.ts';
import { waitFor } from './wait.ts';

export type EtcdServer = {
  readonly name: string;
  readonly client: EtcdClient;
  readonly peerPort: number;
  readonly proxyPort: number;
  term: number;
  child?: ChildProcess;
};

const toUrl = (port: number) => `http://${HOST}:${port}`;

/** The servers reach each other through proxies, which obey `minority` and `delayMs`. */
export class EtcdCluster {
  readonly servers: EtcdServer[] = [];
  /** These are cut off from the others, but not from the test. */
  minority: readonly EtcdServer[] = [];
  delayMs = 0;
  readonly #nameByMemberId = new Map<string | undefined, string>();

  private constructor(
    private readonly scope: Scope,
    private readonly flags: readonly string[],
  ) {}

  /** Pre-vote is the default since etcd 3.5. */
  static async start(scope: Scope, size: number, { preVote = true, electionTimeoutMs = 1_000 } = {}) {
    scope.versions.etcd = await readVersion('etcd', '--version');
    const cluster = new EtcdCluster(scope, [`--pre-vote=${preVote}`, `--election-timeout=${electionTimeoutMs}`]);
    for (const number of range(size)) await cluster.#addServer(`server-${number}`);
    for (const server of cluster.servers) cluster.start(server);
    for (const { name, client } of cluster.servers) {
      const { header } = await waitFor('etcd', () => client.put('ready', 1));
      cluster.#nameByMemberId.set(BigInt(header.member_id).toString(16), name);
    }
    return cluster;
  }

  start(server: EtcdServer): void {
    server.child = this.scope.start('etcd', [
      `--name=${server.name}`,
      `--data-dir=${server.name}`,
      `--listen-client-urls=${toUrl(server.client.port)}`,
      `--advertise-client-urls=${toUrl(server.client.port)}`,
      `--listen-peer-urls=${toUrl(server.peerPort)}`,
      `--initial-advertise-peer-urls=${toUrl(server.proxyPort)}`,
      `--initial-cluster=${this.servers.map(({ name, proxyPort }) => `${name}=${toUrl(proxyPort)}`)}`,
      ...this.flags,
    ]);
    // The status has only the term of the last applied entry, so a candidate's term shows only in the log.
    createInterface(server.child.stderr!).on('line', (line) => {
      server.term = Number(/became \w+ at term (\d+)/.exec(line)?.[1] ?? server.term);
    });
  }

  kill(server: EtcdServer) {
    return kill(server.child!);
  }

  except(...excluded: EtcdServer[]) {
    return this.servers.filter((server) => !excluded.includes(server));
  }

  async listLeaders(servers = this.servers) {
    const areLeaders = await Promise.all(servers.map(({ client }) => client.isLeader()));
    return servers.filter((_, index) => areLeaders[index]);
  }

  waitForLeader(servers = this.servers) {
    return waitFor('a leader', async () => (await this.listLeaders(servers))[0]);
  }

  async #addServer(name: string) {
    const peerPort = await allocatePorts();
    const callerIds = new WeakMap<Socket, string>();
    const isInMinority = (serverName: string) => this.minority.some((server) => server.name === serverName);
    const proxyPort = await startProxy(this.scope, peerPort, ({ data, client }) => {
      // Every peer connects from loopback, so only this header tells them apart.
      const memberId = /X-Server-From: (\w+)/i.exec(data.toString('latin1'))?.[1];
      if (memberId !== undefined) callerIds.set(client, memberId);
      const caller = this.#nameByMemberId.get(callerIds.get(client));
      return caller !== undefined && isInMinority(caller) !== isInMinority(name) ? 'close' : this.delayMs;
    });
    this.servers.push({ name, client: new EtcdClient(await allocatePorts()), peerPort, proxyPort, term: 0 });
  }
}
