import { group } from 'd3-array';
import { formatMoment } from '#common/format/clock.ts';
import { formatMs } from '#common/format/duration.ts';
import { capitalize, formatList, uncapitalize } from '#common/utils/text.ts';
import type { ActionPhrases } from '#engine/narration/actionPhrases.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { getCutOffAddresses } from '#engine/simulation/kernel/partitionSides.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Json, Micros, WorldView } from '#engine/simulation/kernel/types.ts';
import { type FixSetting, getSettingName, isSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { formatCommand, formatTarget } from '#engine/simulation/scenarios/formatCommand.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import { getJobNoun } from '#engine/simulation/scenarios/names.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import type { Action } from './actions.ts';
import type { Replays } from './replays.ts';

/* A story says what happened to the system, and not who did it. */

/** The commands that several worlds have. A world's own are in its `commandPhrases`. */
const COMMANDS: { readonly [verb: string]: ActionPhrases } = {
  crash: ['killing {target}', '{process} crashed'],
  restart: ['restarting {target}', '{process} restarted'],
  stop: ['shutting down {target}', '{process} shut down'],
  terminate: ['stopping {target}', '{process} was told to stop'],
  pause: ['freezing {target}', '{process} froze{duration}'],
  resume: ['waking {target}', '{process} woke up, unaware that it had been frozen', '{target} woke up'],
  slow: [
    'slowing down {target}',
    '{process} became {factor} times slower{duration}',
    '{target} became {factor} times slower',
  ],
  unslow: ['restoring the speed of {target}', '{process} returned to normal speed'],
  skew: ['changing the clock of {target}', 'the clock of {target} changed'],
  wipeDisk: ['wiping the disk of {target}', 'the disk of {target} was wiped'],
  hangDisk: ['hanging the disk of {target}', 'the disk of {target} hung{duration}'],
  freeDisk: ['repairing the disk of {target}', 'the disk of {target} recovered'],
  partition: ['cutting off {side}', 'a network partition cut off {side}', 'the network cut off {side}'],
  heal: ['repairing the network', 'the network recovered'],
  cut: ['cutting the link between {from} and {to}', 'the link between {from} and {to} broke'],
  cuts: ['cutting several links', 'several links broke'],
  slowLink: ['slowing down the link between {from} and {to}', 'the link between {from} and {to} slowed down'],
  mend: ['repairing the link between {from} and {to}', 'the link between {from} and {to} recovered'],
  drop: ['losing {message}', 'the network lost {message}'],
  awaitedDrop: ['losing {message}', 'the network was set to lose {message}', 'the network lost {message}'],
  delay: ['delaying {message}', '{message} was delayed'],
  redrive: ['the redrive', 'the dead letters went back to the queue'],
  redriveOne: ['the redrive of job {item}', 'job {item} went from the dead-letter queue back to the queue'],
  redriveSlowly: ['the redrive', 'the dead letters began to go back to the queue'],
  submit: ['an extra job', 'an extra job arrived'],
  bulkImport: ['importing {count} jobs', 'an import of {count} jobs began'],
  deploy: ['the deploy', 'a deploy began'],
  failover: ['the failover', 'the database failed over'],
};

/** By slider: the start of a random fault. */
const CHANCE_EVENTS: { readonly [sliderId: string]: string } = {
  fails: '{} of the workers’ tries began to fail',
  loss: 'the network began to lose {} of its messages',
};

const listAdded = (value: Json | undefined, before: Json | undefined): readonly number[] =>
  (value as readonly number[]).filter((id) => !(before as readonly number[]).includes(id));

/** The settings behind the playgrounds' buttons. */
function findSettingPhrases(
  { parameter, value }: ScenarioEntry,
  { before }: Action,
  noun: string,
): ActionPhrases | undefined {
  if (parameter === 'poisonMended' && value === true) return ['fixing the bug', 'the bug was fixed'];
  if (parameter !== 'brokenWorkers' && parameter !== 'poisonItems') return undefined;
  const name = (kind: string, ids: readonly number[]) => `${kind}${ids.length > 1 ? 's' : ''} ${formatList(ids)}`;
  const added = listAdded(value, before[parameter]);
  const removed = listAdded(before[parameter], value);
  if (parameter === 'poisonItems')
    return added.length > 0
      ? [`poisoning ${name(noun, added)}`, `${name(noun, added)} became a poison message`, `a bad ${noun} arrived`]
      : undefined;
  if (added.length > 0)
    return [
      `breaking ${name('worker', added)}`,
      `${name('worker', added)} broke`,
      `${name('worker', added)} began to fail every job`,
    ];
  if (removed.length === 0) return undefined;
  return [`repairing ${name('worker', removed)}`, `${name('worker', removed)} recovered`];
}

function getSettingPhrases(replays: Replays, action: Action, entry: ScenarioEntry): ActionPhrases {
  const { world } = replays.run;
  const { row, option, replaced, slider, value, before, isBrief } = action;
  if (row && option && isSwitch(row) && !option.isUnlisted)
    return [`switching ${option.id} “${row.label}”`, `“${row.label}” was switched ${option.id}`];
  if (row && option)
    return [
      `choosing ${nameSetting({ row, option })}`,
      `“${row.label}” changed ${replaced ? `from “${replaced.label}” ` : ''}to “${option.label}”`,
    ];
  if (slider) {
    const view = replays.viewBefore(action.atMicros);
    const [from, to] = [slider.readSetting!(before), value!];
    const name = `the ${slider.isCapacity ? 'number of ' : ''}${uncapitalize(slider.label)}`;
    const event = `${name} ${to > from ? 'rose' : 'fell'} from ${slider.format(from, view)} to ${slider.format(to, view)}`;
    return [
      `${to > from ? 'raising' : 'lowering'} ${name} to ${slider.format(to, view)}`,
      event,
      (from === 0 && CHANCE_EVENTS[slider.id]?.replace('{}', slider.format(to, view))) || event,
    ];
  }
  const parameter = world.parameters.find(({ name }) => name === entry.parameter)!;
  const label = `“${parameter.label}”`;
  if (isBrief) return [`briefly changing ${label}`, `${label} changed briefly`];
  const to = ` to ${formatParameterValue(parameter, entry.value!)}`;
  const [earlier, later] = [Number(before[parameter.name]), Number(entry.value)];
  // A number that has a word, such as “off”, is neither higher nor lower.
  if (parameter.kind === 'number' && !parameter.words?.[earlier] && !parameter.words?.[later]) {
    const [verb, event] = later > earlier ? ['raising', 'rose'] : ['lowering', 'fell'];
    return [`${verb} ${label}${to}`, `${label} ${event} from ${formatParameterValue(parameter, earlier)}${to}`];
  }
  return findSettingPhrases(entry, action, getJobNoun(world)) ?? [`changing ${label}${to}`, `${label} changed${to}`];
}

function getVerb(entry: ScenarioEntry, { entries }: Action): string {
  if (entry.do === 'slow' && entry.factor === 1) return 'unslow';
  if (entry.do === 'drop' && entry.message === undefined) return 'awaitedDrop';
  if (entry.do === 'redrive' && entry.item !== undefined) return 'redriveOne';
  if (entry.do === 'redrive' && entry.ratePerSecond !== undefined) return 'redriveSlowly';
  if (entry.do === 'mend' && entries.length > 1) return 'heal';
  return entry.do === 'cut' && entries.length > 1 ? 'cuts' : entry.do;
}

/** The process that an action hits, if it is one. A role that chance resolves has none. */
export function findTarget(replays: Replays, action: Action): string | undefined {
  const { target } = action.entries.at(-1)!;
  if (typeof target !== 'string' || target.startsWith('any-')) return undefined;
  const view = replays.viewBefore(action.atMicros);
  return view.process(target) ? target : replays.run.world.kernel.resolveRole(target, view, () => 0);
}

export const findLeader = ({ run }: Replays, view: WorldView): string | undefined =>
  run.world.kernel.resolveRole('leader', view, () => 0);

/** A partition may name the leader by its role, and all others as `rest`. */
function resolveSides(sides: readonly (readonly string[])[], view: WorldView, leader: string | undefined) {
  const named = sides.map((side) => side.map((member) => (member === 'leader' ? (leader ?? member) : member)));
  const rest = view.addresses().filter((address) => !named.flat().includes(address));
  return named.map((side) => side.flatMap((member) => (member === 'rest' ? rest : member)));
}

function getPhrases(replays: Replays, action: Action): ActionPhrases {
  const { world } = replays.run;
  const entry = action.entries.at(-1)!;
  if (entry.do === 'set') return getSettingPhrases(replays, action, entry);
  const verb = getVerb(entry, action);
  const templates = getExplanations(world.id).commandPhrases?.[verb] ?? COMMANDS[verb];
  if (templates === undefined)
    return [`“${formatCommand(entry, world)}”`, `“${formatCommand(entry, world)}” took place`];
  const address = findTarget(replays, action);
  const view = replays.viewBefore(action.atMicros);
  const leader = findLeader(replays, view);
  const isLeader = address !== undefined && address === leader;
  const name = (target: unknown) => formatTarget(String(target), world);
  function fill(field: string): string {
    if (field === 'target') return isLeader ? 'the leader' : name(address ?? entry.target);
    if (field === 'process') return isLeader ? `${name(address)}, the leader,` : name(address ?? entry.target);
    if (field === 'duration') return entry.forMs === undefined ? '' : ` for ${formatMs(Number(entry.forMs))}`;
    if (field === 'message')
      return entry.kind === 'reply' || entry.kind === 'request' ? `a ${entry.kind}` : 'a message';
    if (field !== 'side') return field === 'from' || field === 'to' ? name(entry[field]) : String(entry[field]);
    const cutOff = getCutOffAddresses(resolveSides(entry.sides as string[][], view, leader));
    const members = cutOff.filter((member) => !member.startsWith('producer'));
    if (members.length === 1 && members[0] === leader) return 'the leader';
    return members.length > 0 ? formatProcesses(members, name) : 'part of the network';
  }
  const [subject, event, plainEvent = event.replace('{process}', '{target}')] = templates;
  const expand = (template: string) => template.replace(/\{(\w+)\}/g, (_, field) => fill(field));
  return [expand(subject), expand(event), expand(plainEvent)];
}

/** "the leader crashed". */
export function getBriefEvent(replays: Replays, action: Action): string {
  const [, event, plainEvent] = getPhrases(replays, action);
  return plainEvent ?? event;
}

/** The kinds of process that an action hits. */
export function listHitKinds(replays: Replays, action: Action): readonly string[] {
  const { from, to } = action.entries.at(-1)!;
  const view = replays.viewBefore(action.atMicros);
  return [findTarget(replays, action), from, to].flatMap((address) => view.process(String(address))?.kind ?? []);
}

export function hitsLeader(replays: Replays, action: Action): boolean {
  const target = findTarget(replays, action);
  return target !== undefined && target === findLeader(replays, replays.viewBefore(action.atMicros));
}

/** "At 9 s, worker 2 broke." */
export function describeAction(replays: Replays, action: Action): string {
  const [name, event] = getPhrases(replays, action);
  return `${capitalize(timeLink(action))}, ${replays.actions.includes(action) ? event : `${name} had no effect`}.`;
}

/** The end of a freeze or a slowdown that had a duration. */
export function findTimedEnd(
  replays: Replays,
  action: Action,
  kind: 'pause' | 'slow',
): { readonly atMicros: Micros; readonly text: string } | undefined {
  const { do: verb, forMs } = action.entries.at(-1)!;
  const target = findTarget(replays, action);
  const atMicros = action.atMicros + msToMicros(Number(forMs));
  if (verb !== kind || target === undefined || !(atMicros <= replays.endMicros)) return undefined;
  const [before, after] = [atMicros - 1, atMicros].map((micros) => {
    const { status, slowFactor } = replays.viewAt(micros).process(target) ?? {};
    return { status, slowFactor };
  });
  const hasWoken = verb === 'pause' && before!.status === 'paused' && after!.status === 'up';
  const hasSpedUp = verb === 'slow' && before!.slowFactor !== 1 && after!.slowFactor === 1;
  if (!hasWoken && !hasSpedUp) return undefined;
  const template = hasWoken ? COMMANDS.resume![1] : `${COMMANDS.unslow![1]}, after ${formatMs(Number(forMs))}`;
  const event = template.replace('{process}', formatTarget(target, replays.run.world));
  return { atMicros, text: `${capitalize(timeLink({ atMicros }))}, ${event}.` };
}

/** "breaking worker 2", with its time if the run has another action of that name. */
export function nameAction(replays: Replays, action: Action): string {
  const [name] = getPhrases(replays, action);
  const isAmbiguous = replays.actions.some((other) => other !== action && getPhrases(replays, other)[0] === name);
  return isAmbiguous ? `${name} at ${formatMoment(action.atMicros)}` : name;
}

/** An option goes by its label if that makes sense alone: "“Load shedding”", but "“Lease: 1 s”". */
export function nameSetting(setting: FixSetting): string {
  const { row, option } = setting;
  const { label, subject } = option;
  const isName =
    subject === undefined ||
    label.startsWith(row.label) ||
    (label.includes(' ') && subject.toLowerCase().includes(label.toLowerCase()));
  const standsAlone = !isSwitch(row) && isName && !/^\d/.test(label);
  return `“${standsAlone ? option.label : getSettingName(setting)}”`;
}

export function nameFix(replays: Replays, action: Action): string {
  const { row, option } = action;
  return row && option ? nameSetting({ row, option }) : nameAction(replays, action);
}

const MAX_NAMES_LENGTH = 70;
const MAX_PAIR_LENGTH = 100;

/** "killing the leader twice", "killing worker 1 and worker 2". Undefined if that would fill a headline. */
function findNames(replays: Replays, actions: readonly Action[]): string | undefined {
  if (actions.length <= 1) return actions[0] && nameAction(replays, actions[0]);
  const phrases = countRepeats(actions.map((action) => getPhrases(replays, action)[0]));
  const verb = /^(killing|freezing|slowing down|losing) /.exec(phrases[0]!)?.[0];
  const isShared = verb !== undefined && phrases.every((phrase) => phrase.startsWith(verb));
  const names = isShared ? verb + formatList(phrases.map((phrase) => phrase.slice(verb.length))) : formatList(phrases);
  return names.length <= (actions.length > 2 ? MAX_NAMES_LENGTH : MAX_PAIR_LENGTH) || phrases.length === 1
    ? names
    : undefined;
}

/** "the leader crashed twice". Undefined if they would fill a headline. */
export function findEvents(replays: Replays, actions: readonly Action[]): readonly string[] | undefined {
  const events = countRepeats(actions.map((action) => getBriefEvent(replays, action)));
  return events.length === 1 || (events.length === 2 && events.join().length <= MAX_PAIR_LENGTH) ? events : undefined;
}

function countRepeats(phrases: readonly string[]): readonly string[] {
  return [...group(phrases, (phrase) => phrase)].map(([phrase, { length }]) =>
    length === 1 ? phrase : `${phrase} ${length === 2 ? 'twice' : `${length} times`}`,
  );
}

/** Their names, or else their number. */
export const nameActions = (replays: Replays, actions: readonly Action[]): string =>
  findNames(replays, actions) ??
  `${actions.length} ${actions.every(({ kind }) => kind === 'fault') ? 'faults' : 'changes'}`;
