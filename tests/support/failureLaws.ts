import { type Diagnosis, formatDiagnosis } from '#engine/narration/fix.ts';
import { plainText } from '#engine/narration/wording.ts';
import type { ParameterDescription, Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** Whether an operator chooses it. */
export const isSetting = ({ role }: ParameterDescription): boolean => role === undefined || role === 'capacity';

/** What is wrong with any answer: a broken sentence, or a fix that gives up a guarantee or puts timers out of order. */
export function findAnswerProblems(diagnosis: Diagnosis): readonly string[] {
  const { parameters } = getWorld(diagnosis.world)!;
  const fixes = [...diagnosis.fixes, ...diagnosis.foldedFixes];
  const texts = [plainText(formatDiagnosis(diagnosis)), ...fixes.flatMap(({ effect, price }) => [effect, price!])];
  return [
    ...texts.filter(
      (text) => !/^[A-Z0-9“].*\.$/.test(text) || /undefined|NaN|Infinity| {2}|[{}'`]|\. [a-z]+ [a-z\d]/.test(text),
    ),
    ...fixes.flatMap(({ id, changes, scenario: { parameters: values } }) =>
      parameters.flatMap((parameter) => {
        const { name, unsafe } = parameter;
        const above = parameter.kind === 'number' ? parameter.staysBelow : undefined;
        const isTouched = name in changes || (above !== undefined && above in changes);
        const isOutOfOrder = above && isTouched && values[above] !== 0 && Number(values[name]) > Number(values[above]);
        return [
          name in changes && unsafe?.[String(changes[name])] && `${id} sets the unsafe ${name}=${changes[name]}`,
          isOutOfOrder && `${id} leaves ${name} above ${above}`,
        ].filter((problem) => typeof problem === 'string');
      }),
    ),
  ];
}

/** The same run with every duration `factor` times as long. A setting may leave its range: the simulation takes it. */
export function stretch(scenario: Scenario, factor: number): Scenario {
  const descriptions = getWorld(scenario.world)!.parameters;
  const scale = (name: string, value: unknown) => {
    const parameter = descriptions.find((candidate) => candidate.name === name)!;
    if (parameter.kind !== 'number' || (parameter.unit !== 'ms' && parameter.unit !== 'perSecond')) return value;
    return Number(value) * (parameter.unit === 'ms' ? factor : 1 / factor);
  };
  const parameters = Object.entries(scenario.parameters).map(([name, value]) => [name, scale(name, value)]);
  const script = scenario.script.map((entry) =>
    Object.fromEntries(
      Object.entries(entry).map(([field, value]) => {
        if (field === 'value' && entry.do === 'set') return [field, scale(String(entry.parameter), value)];
        return [field, field.endsWith('Ms') ? Number(value) * factor : value];
      }),
    ),
  );
  return {
    ...scenario,
    untilMs: scenario.untilMs * factor,
    parameters: Object.fromEntries(parameters),
    script,
  } as unknown as Scenario;
}

/** The same incident with its script a third later, another seed, and four times the length. */
export function moveFault(scenario: Scenario): Scenario {
  const shiftMs = Math.round((scenario.script.find(({ atMs }) => atMs > 0)?.atMs ?? 0) / 3);
  return {
    ...scenario,
    seed: scenario.seed + 1,
    untilMs: Math.min(86_400_000, 4 * scenario.untilMs),
    script: scenario.script.map((entry) => (entry.atMs > 0 ? { ...entry, atMs: entry.atMs + shiftMs } : entry)),
  };
}
