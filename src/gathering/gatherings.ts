import { CAPS } from './caps.ts';
import { Gathering } from './gathering.ts';

/**
 * The live sessions of one server, by name. Any session may be dropped, as in a restart, because its clients re-send
 * their state. So a session without participants is evicted when space is needed.
 */
export class Gatherings {
  private readonly byName = new Map<string, Gathering>();

  find(name: string): Gathering | undefined {
    return this.byName.get(name);
  }

  /** Returns undefined if the server is full and every session has participants. */
  begin(name: string, boot: string, nowMs: number): Gathering | undefined {
    if (!this.hasPlace()) return undefined;
    if (this.byName.size >= CAPS.gatherings) this.byName.delete(this.firstWithoutPeople()!);
    const session = new Gathering(boot, nowMs);
    this.byName.set(name, session);
    return session;
  }

  hasPlace(): boolean {
    return this.byName.size < CAPS.gatherings || this.firstWithoutPeople() !== undefined;
  }

  /** Called a few times a second: updates each session and deletes expired ones. */
  count(nowMs: number): void {
    for (const [name, session] of this.byName) {
      session.count(nowMs);
      if (session.isOver(nowMs)) this.byName.delete(name);
    }
  }

  private firstWithoutPeople(): string | undefined {
    for (const [name, { here }] of this.byName) if (here === 0) return name;
    return undefined;
  }
}
