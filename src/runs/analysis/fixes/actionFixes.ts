import { formatDuration } from '#common/format/duration.ts';
import { uncapitalize } from '#common/utils/text.ts';
import { findScriptedFaults } from '#engine/failures/faults.ts';
import type { Fix } from '#engine/narration/fix.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { findActions, type OperatorAction } from './actions.ts';
import { withCommandsAt } from './changes.ts';
import { findLastFullEffect } from './deadline.ts';
import { describeTrial } from './describeFix.ts';
import { findHarmMicros, type RunSummary, showsHarm } from './summary.ts';
import { type Baseline, type HelpfulTrial, isHelpful, replay, runTrial } from './trial.ts';

/** Undoing a fault nearly always helps a little, so an action must remove this share of the harm. */
const MIN_ACTION_GAIN = 0.5;
const MAX_ACTIONS = 16;
/** The events of the run times the actions tried. Each action takes up to twenty replays. */
const MAX_ACTION_EVENTS = 600_000;

const toFix = (baseline: Baseline, { label, commands }: OperatorAction, trial: HelpfulTrial): Fix => ({
  kind: 'action',
  title: label,
  label,
  changes: {},
  outcome: trial.outcome,
  effect: describeTrial(baseline, trial),
  vendorKeys: [],
  commands,
  scenario: trial.scenario,
});

function tryAction(baseline: Baseline, { commands }: OperatorAction, atMicros: Micros): HelpfulTrial | undefined {
  // A process that is down doesn't count as stuck, but it is no better off.
  const isAboutStuck = getHarmRules(baseline.run.world.id).stuckProcesses?.harmId === baseline.harm.id;
  if (isAboutStuck && commands.some((command) => command.do === 'crash')) return undefined;
  const trial = runTrial(baseline, withCommandsAt(baseline.run.scenario, commands, atMicros));
  return isHelpful(trial) && !dodgesFault(baseline.run, trial.run) ? trial : undefined;
}

/** Shutting a process down can make the script's later faults miss it, which no operator could have planned. */
function dodgesFault(before: RunSummary, after: RunSummary): boolean {
  const { faultCommands } = getHarmRules(before.world.id);
  const findHits = ({ recorded }: RunSummary) =>
    findScriptedFaults(new RunHistory(recorded), faultCommands).map(({ command }) => command);
  const hits = new Set(findHits(after));
  return findHits(before).some((command) => !hits.has(command));
}

/** What an operator could have done, and when. If a fault recurs, its last occurrence at which the action helps counts. */
export function findPastActions(baseline: Baseline): readonly Fix[] {
  const { run, harm } = baseline;
  const maxActions = Math.min(MAX_ACTIONS, Math.floor(MAX_ACTION_EVENTS / run.events));
  const available = maxActions === 0 ? [] : findActions(run.scenario, run.world, findHarmMicros(run, harm));
  const fixes = new Map<string, Fix>();
  for (const action of available.slice(0, maxActions)) {
    const { label, commands, fromMicros, toMicros } = action;
    const atOnce = fixes.has(label) ? undefined : tryAction(baseline, action, fromMicros + 1);
    if (atOnce === undefined || atOnce.gain < MIN_ACTION_GAIN) continue;
    const untilMicros = findLastFullEffect(baseline, commands, atOnce, [fromMicros, toMicros]);
    if (untilMicros === undefined) continue;
    // Nobody reacts at once, so the effect is that of acting a third into the period.
    const trial = tryAction(baseline, action, Math.ceil(fromMicros + (untilMicros - fromMicros) / 3));
    if (trial === undefined || trial.gain < MIN_ACTION_GAIN) continue;
    const [from, until] = [fromMicros, untilMicros].map(formatDuration);
    const text =
      from === until ? `Works only if done immediately, at ${from}.` : `Works if done between ${from} and ${until}.`;
    fixes.set(label, { ...toFix(baseline, action, trial), deadline: { fromMicros, untilMicros, text, late: [] } });
  }
  return [...fixes.values()];
}

/** The best of these actions, if done just after `nowMicros`. The run is extended, so that it can take effect. */
export function findActionNow(
  baseline: Baseline,
  actions: readonly OperatorAction[],
  nowMicros: Micros,
): Fix | undefined {
  if (actions.length === 0) return undefined;
  const { scenario } = baseline.run;
  const untilMs = Math.min(DAY_MS, Math.ceil(microsToMs(nowMicros) + scenario.untilMs));
  const run = replay(baseline, { ...scenario, untilMs });
  if (run === undefined || !showsHarm(run, baseline.focus ?? baseline.harm)) return undefined;
  const extended = { ...baseline, run };
  const [best] = actions
    .slice(0, MAX_ACTIONS)
    .flatMap((action) => {
      const trial = tryAction(extended, action, nowMicros + 1);
      return trial === undefined ? [] : { action, trial };
    })
    .toSorted((a, b) => b.trial.gain - a.trial.gain);
  if (best === undefined) return undefined;
  const fix = toFix(extended, best.action, best.trial);
  return { ...fix, effect: `By ${formatDuration(msToMicros(untilMs))}, ${uncapitalize(fix.effect)}` };
}
