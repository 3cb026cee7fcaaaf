import type { Command } from '#engine/simulation/kernel/types.ts';
import { DAY_MS, getCommands } from '#engine/simulation/scenarios/commands.ts';
import { setsRow } from '#engine/simulation/scenarios/fixRows.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { canEnd, findDurationField, type SpanChange } from './editSpan.ts';
import type { Span } from './spans.ts';
import { formatField, parseValue, SECONDS, TIME, type TypedField, toParameterField } from './typedField.ts';

/** A number of a span that users can type. */
export type SpanField = TypedField & { readonly toChange: (value: number | undefined) => SpanChange };

/** The fields of commands that say how strong they are. */
const STRENGTHS: { readonly [name: string]: Pick<SpanField, 'label' | 'prefix' | 'unit' | 'scale' | 'kind'> } = {
  factor: { label: 'Times slower', unit: 'times slower', scale: 1 },
  byMs: { label: 'Delay', prefix: 'by', ...SECONDS },
  offsetMs: { label: 'Clock offset', prefix: 'ahead by', ...SECONDS },
  ratePpm: { label: 'Clock speed', unit: 'times as fast', scale: 1_000_000 },
  count: { label: 'Count', unit: 'at a time', scale: 1 },
  ratePerSecond: { label: 'Rate', unit: 'per second', scale: 1, kind: 'rate' },
  downMs: { label: 'Downtime', prefix: 'each stopped for', ...SECONDS },
  gapMs: { label: 'Gap', prefix: 'with gaps of', ...SECONDS },
};

function listStrengths({ world, playground }: Run, { commands }: Span, command: Command): readonly SpanField[] {
  const bind = (name: string) => ({
    value: Number(command[name]),
    toChange: (value: number | undefined) => ({
      commands: commands.map((other) => (other === command ? { ...command, [name]: value! } : other)),
    }),
  });
  if (command.do !== 'set') {
    const { fields } = getCommands(world).find(({ do: verb }) => verb === command.do)!;
    return fields
      .filter(({ name }) => name in STRENGTHS && name in command)
      .map(({ name, kind, min = 0, max = DAY_MS }) => ({
        ...STRENGTHS[name]!,
        ...bind(name),
        min,
        max,
        isInteger: kind === 'count',
      }));
  }
  const parameter = world.parameters.find(({ name }) => name === command.parameter);
  // A fix's values belong together, and its control names them.
  const isPartOfFix = commands.length > 1 && playground.fixes.some((row) => setsRow(command, row));
  if (parameter?.kind !== 'number' || isPartOfFix) return [];
  return [{ ...toParameterField(parameter), prefix: commands.length > 1 ? parameter.label : 'to', ...bind('value') }];
}

/** Its strength, time and duration, as far as it has them. */
export function listFields(run: Run, span: Span): readonly SpanField[] {
  const required = span.commands.map((one) => findDurationField(one, run.world)).find((one) => one && !one.optional);
  const isLasting = required !== undefined || canEnd(span, run.world);
  const time: SpanField = {
    ...TIME,
    value: span.atMs,
    toChange: (atMs) => ({ atMs: atMs! }),
  };
  const openEnd = span.replacedMs === undefined ? 'no end' : formatField(time, span.replacedMs - span.atMs);
  const duration: SpanField = {
    ...time,
    label: 'Duration',
    prefix: 'for',
    value: span.durationMs,
    min: 1,
    max: required?.max ?? DAY_MS,
    placeholder: required ? undefined : openEnd,
    toChange: (durationMs) => ({ durationMs }),
  };
  const strengths = span.commands.flatMap((command) => listStrengths(run, span, command));
  return [...strengths, time, ...(isLasting ? [duration] : [])];
}

export function parseField(field: SpanField, typed: string): Checked<SpanChange> {
  const value = parseValue(field, typed);
  return value.ok ? accept(field.toChange(value.value)) : value;
}
