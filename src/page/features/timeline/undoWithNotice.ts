import type { Session } from '#runs/playback/session.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { nameGesture } from './actionLabels.ts';
import { withControlLabels } from './controlLabels.ts';

/** Undoes the last edit, and names the action that went. A phone may show neither its control nor the timeline. */
export function undoWithNotice(session: Session): void {
  const before = session.getState();
  before.undo();
  const { opened, scenario, isPlayground, notice } = session.getState();
  if (opened !== before.opened || notice !== undefined) return;
  const kept = new Set(scenario.script.map((entry) => JSON.stringify(entry)));
  const removed = before.scenario.script.filter((entry) => !kept.has(JSON.stringify(entry)));
  // A drag is one undo step, and the user remembers where it ended.
  const commands = removed
    .filter(({ atMs }) => atMs === removed.at(-1)!.atMs)
    .map(({ atMs: _, ...command }) => command);
  if (commands.length === 0) return;
  const fixes = isPlayground ? getPlayground(scenario).fixes : [];
  session.setState({ notice: `You undid “${nameGesture(commands, { world: withControlLabels(before), fixes })}”.` });
}
