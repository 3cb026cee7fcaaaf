import { formatList } from '#common/utils/text.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getKnownValues } from './judgeRules.ts';
import { writeLinkedFinding } from './linkedFinding.ts';
import type { FieldValue, Subject } from './reader/types.ts';
import { type Replay, toScenario, WORLD_PARAMETERS } from './replay.ts';
import { type ConfigProblem, type JobTimes, type Settings, type Setup, type StackCheck, time } from './rule.ts';
import type { Replayed } from './types.ts';

/** A subject, and one problem that it has. */
export type SubjectProblem = {
  readonly stack: StackCheck;
  readonly subject: Subject;
  readonly jobs: JobTimes | undefined;
  readonly problem: ConfigProblem<Settings>;
};

/** The job times for the replay of a problem that doesn't depend on them. */
const ASSUMED_JOBS: JobTimes = { usualMs: 400, longestMs: 400 };

/** What a replay uses for the values that the user's files don't give. Settings are listed by their labels. */
type Assumptions = {
  readonly defaultSettings: readonly string[];
  /** The settings for which the replay picked something other than the vendor's default. */
  readonly assumedSettings: readonly string[];
  readonly assumesJobTime: boolean;
};

/** Every value that a rule needs: the known ones, and defaults for the rest. */
export function getSetup(
  { stack, jobs }: Pick<SubjectProblem, 'stack' | 'jobs'>,
  values: readonly FieldValue[],
): Setup<Settings> {
  const defaults = Object.fromEntries(values.map(({ id, row }) => [id, row.default]));
  return { ...defaults, ...getKnownValues(stack, values), ...(jobs ?? ASSUMED_JOBS) };
}

/** The problem's workload on `values`, which are the subject's own or those of a fix. Undefined if it has no replay. */
function createReplay(diagnosis: SubjectProblem, values: readonly FieldValue[]): Replay | undefined {
  const { subject, problem } = diagnosis;
  const setup = getSetup(diagnosis, values);
  const originalSetup = getSetup(diagnosis, subject.values);
  return problem.createReplay?.(setup, originalSetup, subject.facts ?? {});
}

function findAssumptions(
  { stack, jobs }: SubjectProblem,
  values: readonly FieldValue[],
  world: Replay['world'],
  parameters: Parameters,
): Assumptions {
  const defaultSettings: string[] = [];
  const assumedSettings: string[] = [];
  for (const { value, row } of values) {
    if (value !== undefined) continue;
    const parameter = WORLD_PARAMETERS[world].find(({ name }) => name === row.setting);
    // A setting that the world doesn't model has no effect on the replay.
    if (parameter === undefined) continue;
    if (parameters[row.setting] === row.default) defaultSettings.push(parameter.label);
    else assumedSettings.push(parameter.label);
  }
  return { defaultSettings, assumedSettings, assumesJobTime: jobs === undefined && !stack.ignoresJobs };
}

const formatLabels = (labels: readonly string[]): string => formatList(labels.map((label) => label.toLowerCase()));

/** "the default visibility timeout, and jobs of 400 ms". Undefined if nothing is assumed. */
function describeAssumptions({ defaultSettings, assumedSettings, assumesJobTime }: Assumptions): string | undefined {
  const phrases: string[] = [];
  if (defaultSettings.length > 0) phrases.push(`the default ${formatLabels(defaultSettings)}`);
  if (assumedSettings.length > 0) phrases.push(`an assumed ${formatLabels(assumedSettings)}`);
  if (assumesJobTime) phrases.push(`jobs of ${time(ASSUMED_JOBS.usualMs)}`);
  return phrases.length > 0 ? phrases.join(', and ') : undefined;
}

/** Adds the replay of the problem on `values` to `text`. If it can't be simulated, `text` ends with the reason. */
export function withReplay(
  diagnosis: SubjectProblem,
  values: readonly FieldValue[],
  text: string,
): Replayed & { text: string } {
  const replay = createReplay(diagnosis, values);
  if (replay === undefined) return { text, scenario: undefined, assumptions: undefined };
  const checked = toScenario(replay);
  if (!checked.ok) return { text: `${text} ${checked.problem.sentence}`, scenario: undefined, assumptions: undefined };

  const { subject, jobs, problem } = diagnosis;
  const scenario = { ...checked.value, finding: writeLinkedFinding({ id: problem.id, subject, jobs }) };
  const assumptions = findAssumptions(diagnosis, values, replay.world, scenario.parameters);
  return { text, scenario, assumptions: describeAssumptions(assumptions) };
}
