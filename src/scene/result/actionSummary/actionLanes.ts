import { group } from 'd3-array';
import { formatNumber } from '../../../format/format.ts';
import { findEndedFault, getRecoveryMicros } from '../../../narration/timelineQueries.ts';
import { isKind } from '../../../simulation/kernel/trace.ts';
import type { Address, Micros, TraceEntry } from '../../../simulation/kernel/types.ts';
import type { FaultTimeline } from '../../../simulation/metrics/faultTimeline.ts';
import { getCommandLabel, getCommands } from '../../../simulation/scenarios/commands.ts';
import { getFaultEnd, isRecoveryOf } from '../../../simulation/scenarios/recoveries.ts';
import type { World } from '../../../simulation/scenarios/types.ts';
import { uncapitalize } from '../../../utils/text.ts';
import type { ResultFact } from '../fact.ts';
import { type Action, getActionTarget, getSetting } from './actions.ts';

/** What an action is aimed at: a process, a link, the network or a setting. */
type Subject = { readonly key: string; readonly name: string; readonly process?: Address };

/** The actions on one subject. A process's crashes and pauses are among the run's own facts, and not repeated here. */
export type ActionLane = Subject & { readonly facts: readonly ResultFact[] };

export type ActionTrace = {
  readonly world: World;
  readonly getProcessName: (address: Address) => string;
  /** The entries of `ACTION_ENTRY_KINDS`, up to `untilMicros`. */
  readonly entries: readonly TraceEntry[];
  readonly timeline: FaultTimeline;
  readonly untilMicros: Micros;
};

/** The kind of the facts in an action's lane. */
export const ACTION_KIND = 'action';

const MAX_LANES = 3;
const NETWORK_VERBS = ['partition', 'heal', 'drop', 'delay'];
/** `faultFacts.ts` draws what these do. */
const LIFECYCLE_VERBS = ['crash', 'stop', 'restart', 'pause', 'resume'];

/** The lanes of the last three subjects of the `chosen` actions, the latest last. A lane shows all actions on its subject. */
export function getActionLanes(actions: readonly Action[], chosen: readonly Action[], run: ActionTrace): ActionLane[] {
  const latest = new Map<string, Subject>();
  for (const action of chosen) {
    const subject = getSubject(action, run);
    latest.delete(subject.key);
    latest.set(subject.key, subject);
  }
  const bySubject = group(actions, (action) => getSubject(action, run).key);
  return [...latest.values()].slice(-MAX_LANES).map((subject) => ({
    ...subject,
    facts: bySubject.get(subject.key)!.flatMap((action) => toFacts(action, run)),
  }));
}

function getSubject(action: Action, run: ActionTrace): Subject {
  const { command } = action;
  if (command.do === 'set') return { key: `set ${command.parameter}`, name: getSetting(command, run.world).label };
  if (NETWORK_VERBS.includes(command.do)) return { key: 'network', name: 'network' };
  const links = action.effects.flatMap((effect) => findLink(effect, run.timeline) ?? []);
  if (links.length > 0) {
    const [from, to] = [links[0]!.from, links[0]!.to].map(run.getProcessName);
    if (links.some((link) => link.to !== links[0]!.to && link.from === links[0]!.from))
      return { key: `links ${from}`, name: `links of ${from}` };
    return { key: `link ${[from, to].sort()}`, name: `${from}–${to}` };
  }
  const process = getActionTarget(action);
  if (process !== undefined) return { key: process, name: run.getProcessName(process), process };
  return { key: command.do, name: getCommandLabel(command, run.world) };
}

/** The link that an entry breaks or restores. */
function findLink(effect: TraceEntry, timeline: FaultTimeline): { from: Address; to: Address } | undefined {
  if (isKind(effect, 'linkCut') || isKind(effect, 'linkSlowed')) return effect.data;
  const fault = effect.kind === 'linkMended' ? findEndedFault(timeline, effect) : undefined;
  return fault && findLink(fault, timeline);
}

function toFacts(action: Action, run: ActionTrace): ResultFact[] {
  const { command, atMicros, effects } = action;
  const commands = getCommands(run.world);
  const isRecovery = commands.some((fault) => isRecoveryOf(fault.do, command, commands));
  // A recovery shows as the end of its fault's bar.
  if (isRecovery || LIFECYCLE_VERBS.includes(command.do)) return [];
  const fact = { kind: ACTION_KIND, fromMicros: atMicros, ...getAppearance(action, run.world) };
  if (command.do === 'set') return [{ ...fact, toMicros: findNextChange(action, run)?.atMicros ?? run.untilMicros }];
  const faultKind = getFaultEnd(command.do, commands)?.faultKind;
  // A signal is a moment. Its process then drains and stops.
  if (faultKind === undefined || command.do === 'terminate') return [fact];
  const endMicros = effects.length === 0 ? atMicros : getRecoveryMicros(run.timeline, effects, faultKind);
  return [{ ...fact, toMicros: Math.min(endMicros, run.untilMicros) }];
}

/** The next entry with which the script changes the same parameter. */
const findNextChange = ({ effects: [change] }: Action, { entries }: ActionTrace): TraceEntry | undefined =>
  change &&
  entries.find(
    ({ id, address, data }) => id > change.id && address === change.address && data.name === change.data.name,
  );

function getAppearance({ command }: Action, world: World): Pick<ResultFact, 'label' | 'shortLabel' | 'tone' | 'shape'> {
  switch (command.do) {
    case 'set':
      return { label: getSetting(command, world).value, tone: 'active' };
    case 'partition':
      return { label: 'network partition', shortLabel: 'partition', tone: 'failed', shape: 'dashed' };
    case 'cut':
      return { label: 'link cut', shortLabel: 'cut', tone: 'failed', shape: 'dashed' };
    case 'outage':
      return { label: 'outage', tone: 'failed', shape: 'dashed' };
    case 'slowLink':
      return { label: 'slow link', shortLabel: 'slow', tone: 'delayed', shape: 'dashed' };
    case 'slow':
      return { label: `${formatNumber(Number(command.factor))}× slower`, tone: 'delayed', shape: 'bracket' };
    case 'skew':
      return { label: 'wrong clock', tone: 'duplicate', shape: 'bracket' };
    default:
      return { label: uncapitalize(getCommandLabel(command, world)), tone: 'active' };
  }
}
