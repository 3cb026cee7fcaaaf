import { formatMs } from '#common/format/duration.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { isRole } from '#engine/simulation/scenarios/addresses.ts';
import { DAY_MS, getCommands } from '#engine/simulation/scenarios/commands.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { createRecovery, isRecoveryOf } from '#engine/simulation/scenarios/recoveries.ts';
import type { Checked, FieldDescription, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { listSpans, type Span, TARGET_FIELDS } from './spans.ts';

export type SpanChange = Partial<Pick<Span, 'atMs' | 'durationMs' | 'commands'>>;

/** Finds the process that a role, such as `leader`, stands for when the span begins. */
export type RoleResolver = (role: string, span: Span) => string | undefined;

/** Undefined for a command that can't end by itself. */
export const findDurationField = (command: Command, world: World): FieldDescription | undefined =>
  getCommands(world)
    .find(({ do: verb }) => verb === command.do)
    ?.fields.find(({ name }) => name === 'forMs');

/** Undefined for a command that leaves nothing to undo. */
function findUndo(command: Command, { usual }: Span, world: World): Command | undefined {
  if (command.do !== 'set')
    return isRecoveryOf(command.do, command, getCommands(world))
      ? undefined
      : createRecovery(command, getCommands(world));
  const value = usual[String(command.parameter)]!;
  return sortedJson(value) === sortedJson(command.value!) ? undefined : { ...command, value };
}

export const canEnd = (span: Span, world: World): boolean =>
  span.commands.some((command) => findUndo(command, span, world));

/** Entries of the same instant count as one gesture, so a time that is taken moves by a microsecond. */
export function findFreeMs(ms: number, others: readonly ScenarioEntry[], direction: 1 | -1): number {
  let micros = msToMicros(ms);
  while (others.some(({ atMs }) => msToMicros(atMs) === micros)) micros += direction;
  return microsToMs(micros);
}

/** By the time that a fault ends, its role may belong to another process. So the fault and its end name the address. */
function withAddresses(command: Command, resolve: (role: string) => string | undefined, world: World): Command {
  const roles = TARGET_FIELDS.filter((field) => isRole(world, String(command[field])));
  const addresses = roles.map((field) => [field, resolve(String(command[field])) ?? command[field]]);
  return { ...command, ...Object.fromEntries(addresses) };
}

/** The entries that replace those of the span. */
export function editSpan(run: Run, span: Span, change: SpanChange, resolve: RoleResolver): Checked<ScenarioEntry[]> {
  const { world, scenario } = run;
  const edited = { ...span, ...change };
  const { durationMs } = edited;
  if (edited.atMs + (durationMs ?? 0) > DAY_MS) return refuse('script', 'It must end within 24 hours.');
  if (canEnd(span, world) && !canEnd(edited, world))
    return refuse('script', 'That’s the usual value. To leave this action out, untick it.');

  const others = scenario.script.filter((entry) => !span.entries.includes(entry));
  const atMs = change.atMs === undefined ? span.atMs : findFreeMs(change.atMs, others, 1);
  const starts: ScenarioEntry[] = [];
  const ends: ScenarioEntry[] = [];
  for (const command of edited.commands) {
    if (durationMs !== undefined && findDurationField(command, world))
      starts.push({ atMs, ...command, forMs: durationMs });
    else if (durationMs === undefined || !findUndo(command, span, world)) starts.push({ atMs, ...command });
    else {
      const fault = withAddresses(command, (role) => resolve(role, span), world);
      starts.push({ atMs, ...fault });
      ends.push({ atMs: findFreeMs(atMs + durationMs, others, -1), ...findUndo(fault, span, world)! });
    }
  }
  const entries = [...starts, ...ends];
  const clash = findClash(run, span, entries);
  if (clash === undefined) return accept(entries);
  return refuse('script', `That would run into the action at ${formatMs(clash.atMs)}. Move or untick that one first.`);
}

/** Another span that the new entries would merge with, or take the end from. */
function findClash(run: Run, span: Span, entries: readonly ScenarioEntry[]): Span | undefined {
  const { scenario } = run;
  const others = scenario.script.filter((entry) => !span.entries.includes(entry));
  const script = [...others, ...entries].sort((a, b) => a.atMs - b.atMs);
  const after = listSpans({ ...run, scenario: { ...scenario, script } });
  const findOwner = (entry: ScenarioEntry) => after.find((other) => other.entries.includes(entry))!;
  const mixed = entries.flatMap((entry) => findOwner(entry).entries).find((entry) => !entries.includes(entry));
  return mixed && listSpans(run).find((other) => other.entries.includes(mixed));
}
