import type { Micros } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import type { Session } from '#runs/playback/session.ts';
import { readTabValue, writeTabValue } from '../../../state/tabStorage.ts';

const STORAGE_KEY = 'lockstep.ownActions';
const MAX_ACTIONS = 200;

/** This browser tab's latest actions. A link doesn't say whose its actions are, and a reload opens a link. */
class OwnActions {
  private actions: readonly unknown[] = readTabValue(STORAGE_KEY, Array.isArray) ?? [];

  constructor(session: Session) {
    this.add(session.getState().lastOwnAction);
    session.subscribe(({ lastOwnAction }, before) => {
      if (lastOwnAction !== before.lastOwnAction) this.add(lastOwnAction);
    });
  }

  private add(entry: ScenarioEntry | undefined): void {
    if (entry === undefined || this.has(entry)) return;
    this.actions = [...this.actions, sortedJson(entry)].slice(-MAX_ACTIONS);
    writeTabValue(STORAGE_KEY, this.actions);
  }

  has(entry: ScenarioEntry): boolean {
    return this.actions.includes(sortedJson(entry));
  }

  hasAnyUntil({ script }: Scenario, micros: Micros): boolean {
    return script.some((entry) => getEntryMicros(entry) <= micros && this.has(entry));
  }
}

const records = new WeakMap<Session, OwnActions>();

/** The first call starts to record the session's actions. */
export function getOwnActions(session: Session): OwnActions {
  if (!records.has(session)) records.set(session, new OwnActions(session));
  return records.get(session)!;
}
