import { formatCount, formatCounted } from '#common/format/format.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import type { Fix } from '#engine/narration/fix.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import { formatAmount, type Harm } from '#engine/simulation/scenarios/harm.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { getParametersBefore, toCommands } from './changes.ts';
import { findHiddenSlowJob } from './simulatedLog.ts';
import { type Focus, getAmount, type RunSummary } from './summary.ts';
import { type Baseline, MIN_CHANGE, type Trial } from './trial.ts';
import { getFixVendorKeys } from './vendorKeys.ts';

const NOT_CHECKED_REASONS = {
  tooLong: 'the changed run is too long to replay',
  firstJob: 'the run ends before any job can finish',
  longJob: 'the run ends before its longest job can finish',
  shorterTimer: 'the run ends too soon after the fault for the new timers to show',
  longerTimer: 'the run ends before its longest job can finish, or the new timeout can expire',
};

/** "no dead letters (was 20)" */
export function describeChangeOf(harm: Harm | Focus, before: RunSummary, after: RunSummary): string {
  const slowest = 'case' in harm ? undefined : findHiddenSlowJob(harm, after);
  if (slowest !== undefined) {
    const [from, to] = [before, after].map((run) => formatAmount(harm, getAmount(run, harm)));
    const time = formatAmount(harm, slowest.durationMs);
    const tail = slowest.isFinished ? `takes ${time}` : `is still unfinished after ${time}`;
    return `95% of the finished jobs take up to ${to} (was ${from}), and the slowest job ${tail}`;
  }
  const substitute = 'substitute' in harm ? harm.substitute : undefined;
  const { describe } = substitute?.isNeededIn(new RunHistory(after.recorded)) ? substitute : harm;
  const text = describe(getAmount(after, harm));
  return harm.unit === 'flag' ? text : `${text} (was ${formatAmount(harm, getAmount(before, harm))})`;
}

/** What a replay measured: the target, then what got worse, then the guarantees that are violated. */
export function describeTrial({ run: before, harm, focus }: Baseline, trial: Trial): string {
  if (trial.outcome === 'notChecked') return `Not checked: ${NOT_CHECKED_REASONS[trial.because]}.`;
  const { run, worsened, gain } = trial;
  // A focus that is a duration says all about its harm. Any other has a text only for being gone.
  const isHarmTold = focus === undefined || (focus.unit !== 'ms' && (gain <= 0 || getAmount(before, harm) > 0));
  const targets = [...(focus && (focus.unit === 'ms' || gain > 0) ? [focus] : []), ...(isHarmTold ? [harm] : [])];
  const describe = (changed: Harm) => describeChangeOf(changed, before, run);
  const [from, to] = [before, run].map(({ scenario }) => getParametersBefore(scenario, Infinity));
  const isIntended = ({ intendedBy = [] }: Harm) => intendedBy.some((name) => from![name] !== to![name]);
  const costs = worsened.filter((other) => !isIntended(other));
  const gains = [
    ...targets.map(describe),
    ...describeWork(before, run, 1),
    ...worsened.filter(isIntended).map(describe),
  ];
  const losses = [...costs.map(describe), ...describeWork(before, run, -1)];
  const violations = describeCheckers(run.world, run.scenario.parameters).flatMap(({ id, title }) => {
    // An invariant that is a harm of its own is among the losses.
    if (!run.violatedIds.includes(id) || worsened.some((other) => other.id === id)) return [];
    if (!before.violatedIds.includes(id)) return `“${title}” is now violated.`;
    return harm.unit !== 'flag' && harm.invariantIds?.includes(id) ? `“${title}” is still violated.` : [];
  });
  const sentences = [
    `${capitalize(gains.join(', '))}.`,
    ...(losses.length === 0 ? [] : [`But ${losses.join(', ')}.`]),
    ...violations,
  ];
  return applyTerms(run.world, sentences.join(' '));
}

/** The harm that was asked about, for a fix that is judged by another. */
export function describeUnchanged({ run: before, harm }: Baseline, after: RunSummary): string {
  const remaining = after.recorded.broken.filter(
    ({ id }) => harm.unit !== 'flag' && harm.invariantIds?.includes(id) && before.violatedIds.includes(id),
  );
  const violations = remaining.map(({ title }) => ` “${title}” is still violated.`).join('');
  return applyTerms(after.world, `${capitalize(describeChangeOf(harm, before, after))}.${violations}`);
}

/** The kinds of useful work that have clearly grown (`sign` 1) or shrunk (-1). */
const describeWork = (before: RunSummary, after: RunSummary, sign: 1 | -1): readonly string[] =>
  getHarmRules(before.world.id).work.flatMap(({ noun }, index) => {
    const [from, to] = [before.work[index]!, after.work[index]!];
    const isChanged = sign * (to - from) > Math.max(1, MIN_CHANGE * from) || (sign < 0 && from > 0 && to === 0);
    return isChanged ? `${formatCounted(to, noun)} (was ${formatCount(from)})` : [];
  });

type ChangeDescription = Pick<Fix, 'kind' | 'changes' | 'label' | 'vendorKeys' | 'commands'> & {
  readonly description: string;
};

/** Describes changes relative to the settings at `onsetMs`. */
export function describeChanges(changes: Parameters, { scenario, world }: RunSummary, onsetMs = 0): ChangeDescription {
  const current = getParametersBefore(scenario, onsetMs);
  const changed = Object.keys(changes).map((name) => world.parameters.find((parameter) => parameter.name === name)!);
  // A fix that goes back to the first value only has to keep it.
  const getFrom = (name: string) => (scenario.parameters[name] === changes[name] ? changes : current)[name]!;
  const clauses = changed.map((parameter) =>
    describeSetting(parameter, getFrom(parameter.name), changes[parameter.name]!),
  );
  const sentences = [...new Set(clauses.map(({ verb }) => verb))].map(
    (verb) => `${verb} ${formatList(clauses.flatMap((clause) => (clause.verb === verb ? clause.rest : [])))}.`,
  );
  return {
    kind: 'setting',
    changes,
    description: sentences.join(' '),
    label: changed
      .map((parameter) => `${parameter.label}: ${formatParameterValue(parameter, changes[parameter.name]!)}`)
      .join(', '),
    vendorKeys: getFixVendorKeys(changes, world.id, current),
    commands: toCommands(changes),
  };
}

function describeSetting(parameter: ParameterDescription, from: Json, to: Json): { verb: string; rest: string } {
  const format = (value: Json) => {
    const text = formatParameterValue(parameter, value);
    // "from “for ever” to 4 s"
    return parameter.kind === 'choice' || /^\D+ \D+$/.test(text) ? `“${text}”` : text;
  };
  const label = `“${parameter.label}”`;
  if (from === to) return { verb: 'Keep', rest: `${label} at ${format(to)} throughout` };
  if (parameter.kind === 'boolean') return { verb: `Turn ${format(to)}`, rest: label };
  return { verb: 'Change', rest: `${label} from ${format(from)} to ${format(to)}` };
}
