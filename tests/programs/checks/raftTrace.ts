import type { RaftRun } from '#worlds/raft/model/types.ts';
import type { LogEntry } from '#worlds/raft/teaching/program/server/state.ts';

type Request = {
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  readonly callId: number;
  readonly sentId: number;
};

const LINK_MS = 100;

/** Writes the trace of three learners' servers, which it names by number. Time passes only in `wait`. */
export class RaftTrace {
  private readonly entries: object[] = [];
  private atMicros = 0;
  private eventId = 0;

  note(server: number, kind: string, data: object = {}, causeId = this.eventId): number {
    const id = this.entries.length + 1;
    return this.entries.push({ id, kind, address: `server-${server}`, atMicros: this.atMicros, causeId, data });
  }

  wait(ms: number): void {
    this.atMicros += ms * 1_000;
  }

  tick(server: number): void {
    this.eventId = this.note(server, 'timerFired', { name: 'tick' });
  }

  call(server: number, name: string, ...args: unknown[]): number {
    return this.note(server, 'programCalled', { id: this.entries.length + 1, name, args, line: 1 });
  }

  set(server: number, fields: object): void {
    for (const [field, value] of Object.entries(fields)) this.call(server, 'set', field, value);
  }

  send(
    from: number,
    to: number,
    kind: string,
    body: { readonly term: number; readonly [field: string]: unknown },
  ): Request {
    const callId = this.call(from, `rpc.${kind}`, `server-${to}`, body);
    const message = { kind, term: body.term, body, callKey: callId };
    return { from, to, kind, callId, sentId: this.note(from, 'messageSent', { to: `server-${to}`, message }) };
  }

  deliver(server: number, sentId: number, message: object = {}): void {
    this.eventId = this.note(server, 'messageDelivered', { message }, sentId);
  }

  /** Delivers the request, runs the peer's handler, and delivers its yes. */
  accept({ from, to, kind, callId, sentId }: Request, handle = () => {}): void {
    this.deliver(to, sentId);
    handle();
    this.call(to, 'reply');
    const message = { kind: `${kind}Reply`, body: { voteGranted: true, success: true }, callKey: callId };
    this.deliver(from, this.note(to, 'messageSent', { to: `server-${from}`, message }));
    this.note(from, 'programResumed', { id: callId });
  }

  /** Returns the request to the first peer. */
  campaign(server: number, term: number, peers: readonly number[]): Request {
    this.tick(server);
    this.set(server, { currentTerm: term, role: 'candidate', votedFor: `server-${server}` });
    const requests = peers.map((peer) => this.send(server, peer, 'requestVote', { term }));
    this.note(server, 'electionStarted', { term });
    return requests[0]!;
  }

  lead(server: number, term: number): void {
    this.set(server, { role: 'leader' });
    this.note(server, 'leaderElected', { term });
  }

  elect(server: number, { term, voter }: { readonly term: number; readonly voter: number }): void {
    this.accept(this.campaign(server, term, [voter]), () =>
      this.set(voter, { currentTerm: term, role: 'follower', votedFor: `server-${server}` }),
    );
    this.lead(server, term);
  }

  /** Replaces the whole log, and saves it. */
  store(server: number, ...log: readonly LogEntry[]): void {
    this.tick(server);
    this.call(server, 'splice', 1, log);
    this.call(server, 'disk.save');
  }

  /** Applies the first entry. */
  commit(server: number, term: number, commitIndex = 1): void {
    this.set(server, { commitIndex });
    this.note(server, 'committed', { from: 1, to: 1, term });
  }

  toRun(): RaftRun {
    const end = {
      nowMicros: this.atMicros,
      parameters: { servers: 3, clients: 1, linkMs: LINK_MS, linkJitterMs: 0 },
      addresses: () => ['server-1', 'server-2', 'server-3'],
    };
    return { entries: [...this.entries], end } as unknown as RaftRun;
  }
}
