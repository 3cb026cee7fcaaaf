import { LIVE_LIMITS } from './limits.ts';
import { LiveSession } from './liveSession.ts';

/**
 * The live sessions of one server, by name. Any session may be dropped, as in a restart, because its clients re-send
 * their state. So a session without participants is evicted when space is needed.
 */
export class LiveSessionRegistry {
  private readonly byName = new Map<string, LiveSession>();

  find(name: string): LiveSession | undefined {
    return this.byName.get(name);
  }

  /** Returns undefined if the server is full and every session has participants. */
  create(name: string, boot: string, nowMs: number): LiveSession | undefined {
    if (!this.hasCapacity()) return undefined;
    if (this.byName.size >= LIVE_LIMITS.maxSessions) this.byName.delete(this.findEmptySession()!);
    const session = new LiveSession(boot, nowMs);
    this.byName.set(name, session);
    return session;
  }

  delete(name: string): void {
    this.byName.delete(name);
  }

  hasCapacity(): boolean {
    return this.byName.size < LIVE_LIMITS.maxSessions || this.findEmptySession() !== undefined;
  }

  /** Called a few times a second: updates each session and deletes expired ones. */
  tick(nowMs: number): void {
    for (const [name, session] of this.byName) {
      session.tick(nowMs);
      if (session.isExpired(nowMs)) this.byName.delete(name);
    }
  }

  private findEmptySession(): string | undefined {
    for (const [name, { hasParticipants }] of this.byName) if (!hasParticipants) return name;
    return undefined;
  }
}
