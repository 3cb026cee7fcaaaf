import { formatDuration } from '../../format/format.ts';
import { type Fix, type FixReport, SHOWN_FIXES } from '../../narration/fix.ts';
import { microsToMs, msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { DAY_MS } from '../../simulation/scenarios/commands.ts';
import { getReplayOff } from '../../simulation/scenarios/logReplay.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import { inlineRandomFaults } from '../shrink.ts';
import { type Action, findActions } from './actions.ts';
import { findLastFullEffect, findSettingDeadline, toCommands, withCommandsAt } from './deadline.ts';
import { describeRemainingRisk, describeSettingFix, describeTrial } from './describeFix.ts';
import { Judge, type Target, type Trial } from './judge.ts';
import { type SettingFix, SettingSearch } from './settingSearch.ts';
import { findHarmMicros, findWorstHarm, getAmount, type RunSummary, showsHarm, summarizeRun } from './summary.ts';

/** An action must remove this share of the target. */
const MIN_ACTION_GAIN = 0.5;
const MAX_ACTION_TRIALS = 16;

const CAVEATS = {
  rule: 'This run follows the recorded decisions of a rule. A changed run would need other decisions, so no change can be tried.',
  notReproduced:
    'With the settings that were read from your log, the simulation doesn’t do this harm. So it can’t tell what would have helped.',
  budget: 'This run is too long to try every change. Shorten it to try the rest.',
};

/** The run that changes are tried on. With its random faults in the script, each trial meets the same faults. */
function toBaseScenario(scenario: Scenario, world: World): Scenario {
  const replayOff = getReplayOff(scenario, world);
  if (Object.keys(replayOff).length === 0) return inlineRandomFaults(scenario, world);
  return { ...scenario, parameters: { ...scenario.parameters, ...replayOff } };
}

/** Undefined if the target doesn't occur once an imported log is simulated. `known` saves a run, if it is the base. */
export function createJudge(scenario: Scenario, world: World, target: Target, known?: RunSummary): Judge | undefined {
  const base = toBaseScenario(scenario, world);
  const isKnown = known?.scenario === base && target.focus === undefined;
  const judge = new Judge(base, world, target, isKnown ? known : undefined);
  return getAmount(judge.base, target.focus ?? target.harm) > 0 ? judge : undefined;
}

/**
 * Answers "What would have saved it?" for the harm that measures an invariant, or else for the run's worst harm. Yields
 * the whole report whenever it changes.
 */
export function* findFixes(
  scenario: Scenario,
  world: World,
  invariantId?: string,
  hasAllDeadlines = false,
): Generator<FixReport> {
  const original = summarizeRun(scenario, world);
  const harm = findWorstHarm(original, world, invariantId);
  let report: FixReport = { harm: harm && `${harm.summarize(getAmount(original, harm))}.`, fixes: [], actions: [] };
  yield report;
  if (harm === undefined) return;
  const judge = scenario.rule === undefined ? createJudge(scenario, world, { harm }, original) : undefined;
  if (judge === undefined) {
    yield { ...report, caveat: scenario.rule === undefined ? CAVEATS.notReproduced : CAVEATS.rule };
    return;
  }
  const replayOff = toCommands(getReplayOff(scenario, world));
  let found: readonly SettingFix[] = [];
  for (found of new SettingSearch(judge).search()) {
    report = {
      ...report,
      fixes: toFixes(judge, found).map((fix) => ({ ...fix, commands: [...replayOff, ...fix.commands] })),
    };
    yield report;
  }
  if (judge.isExhausted) {
    yield { ...report, caveat: CAVEATS.budget };
    return;
  }
  report = { ...report, actions: findPastActions(judge) };
  yield report;
  for (const [index, { set, trial }] of (hasAllDeadlines ? found : found.slice(0, SHOWN_FIXES)).entries()) {
    if (trial.targetGain <= 0) continue;
    const deadline = findSettingDeadline(judge, set, trial);
    if (judge.isExhausted) return;
    report = { ...report, fixes: report.fixes.with(index, { ...report.fixes[index]!, deadline }) };
    yield report;
  }
}

/** Describes fixes that are sorted by rank. */
export const toFixes = (judge: Judge, found: readonly SettingFix[]): readonly Fix[] =>
  found.map((fix) => {
    const described = describeSettingFix(judge, fix);
    const risk = describeRemainingRisk(judge, fix, found[0]!);
    const costs = risk === undefined ? described.costs : [...described.costs, risk];
    return { ...described, costs, commands: toCommands(fix.set), scenario: fix.trial.run.scenario };
  });

const toActionFix = (judge: Judge, { label, commands }: Action, trial: Trial, before?: RunSummary): Fix => ({
  ...{ kind: 'action', title: label, label, commands, vendorSettings: [], scenario: trial.run.scenario },
  ...describeTrial(judge, trial, before),
});

const isWorthDoing = (trial: Trial | undefined): trial is Trial =>
  trial !== undefined && trial.score > 0 && trial.targetGain >= MIN_ACTION_GAIN;

/** What an operator could have done, and when. If a fault recurs, its last occurrence at which the action helps counts. */
function findPastActions(judge: Judge): readonly Fix[] {
  const { world, base, target } = judge;
  const available = findActions(base.scenario, world, findHarmMicros(base, target.harm, world));
  const fixes = new Map<string, Fix>();
  for (const action of available.slice(0, MAX_ACTION_TRIALS)) {
    const { label, commands, fromMicros, toMicros } = action;
    const tryAt = (atMicros: Micros) => judge.tryFix(withCommandsAt(commands, atMicros, world));
    const atOnce = fixes.has(label) ? undefined : tryAt(fromMicros + 1);
    const untilMicros = isWorthDoing(atOnce) && findLastFullEffect(judge, commands, atOnce, [fromMicros, toMicros]);
    if (!untilMicros) continue;
    // Nobody reacts at once, so the effect is that of acting a third into the period.
    const trial = tryAt(Math.ceil(fromMicros + (untilMicros - fromMicros) / 3));
    const [from, until] = [fromMicros, untilMicros].map(formatDuration);
    const text =
      from === until ? `Works only if done at once, at ${from}.` : `Works if done between ${from} and ${until}.`;
    if (isWorthDoing(trial))
      fixes.set(label, { ...toActionFix(judge, action, trial), deadline: { fromMicros, untilMicros, text, late: [] } });
  }
  return [...fixes.values()];
}

/** The best of these actions, if done just after `nowMicros`. The run is extended, so that it can take effect. */
export function findActionNow(judge: Judge, actions: readonly Action[], nowMicros: Micros): Fix | undefined {
  if (actions.length === 0) return undefined;
  const { world, base, target } = judge;
  const untilMs = Math.min(DAY_MS, Math.ceil(microsToMs(nowMicros)) + base.scenario.untilMs);
  const before = judge.play({ ...base.scenario, untilMs }, base, target.focus);
  if (before === undefined || !showsHarm(before, target.focus ?? target.harm)) return undefined;
  const [best] = actions
    .flatMap((action) => {
      const trial = judge.tryFix(withCommandsAt(action.commands, nowMicros + 1, world), before);
      return trial !== undefined && trial.score > 0 && trial.targetGain > 0 ? [{ action, trial }] : [];
    })
    .toSorted((a, b) => b.trial.score - a.trial.score);
  if (best === undefined) return undefined;
  const fix = toActionFix(judge, best.action, best.trial, before);
  return { ...fix, effect: `by ${formatDuration(msToMicros(untilMs))}, ${fix.effect}` };
}
