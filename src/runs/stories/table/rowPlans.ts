import { sort } from 'd3-array';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import {
  type FixSetting,
  getSettingCommands,
  getSettingName,
  isSwitch,
  listOtherSettings,
} from '#engine/simulation/scenarios/fixRows.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { getEffectiveChanges, toChanges } from '../../analysis/fixes/changes.ts';
import { isSuitable } from '../../analysis/fixes/suitableSettings.ts';
import { nameAction, nameActions } from '../actionPhrases.ts';
import type { Action } from '../actions.ts';
import { helps, isAimedAt } from '../effects.ts';
import { type Findings, isFailover } from '../findings.ts';
import { getFixText } from '../help.ts';
import { EVENT_BUDGET, type Replay, type Replays } from '../replays.ts';
import { countWorkDuring, hasStopped, type Stoppage } from '../stoppage.ts';
import type { Row } from './fixTable.ts';

/** A row before it has been replayed. It has either `changes` or `omitted` actions. */
export type RowPlan = Pick<Row, 'id' | 'kind' | 'label'> & {
  readonly omitted?: readonly Action[];
  readonly changes?: Parameters;
  /** Its settings, if they are too many for the label. */
  readonly values?: string;
  readonly fixId?: string | undefined;
  readonly setting?: FixSetting | undefined;
  /** Set if the story has already played it. */
  readonly replay?: Replay;
};

type Fix = Omit<RowPlan, 'kind' | 'label'> & { readonly changes: Parameters };

/** With the run as it happened. */
const MAX_DRAFTED_ROWS = 8;
const MAX_FIX_ROWS = 4;

/** An author's own rows, and then those that we draft, unless the author has removed them. */
export function planRows(replays: Replays, findings: Findings): readonly RowPlan[] {
  const { rows = [], removedRows = [] } = replays.run.scenario.story ?? {};
  const controls = listControls(replays);
  const toPlan = (kind: RowPlan['kind'], fix: Fix): RowPlan => ({
    ...fix,
    kind,
    ...nameFix(replays, fix),
  });
  const fixes = listFixes(replays, findings, controls).slice(0, MAX_FIX_ROWS);
  const omissions = planOmissions(replays, findings, MAX_DRAFTED_ROWS - 1 - fixes.length);
  const own = rows.map((changes, index) => {
    const setting = controls.find((control) => isSame(control.changes, changes))?.setting;
    return toPlan('own', { id: `own:${index}`, changes, setting });
  });
  const isRepeated = ({ changes }: RowPlan) => changes !== undefined && rows.some((row) => isSame(row, changes));
  const drafted = [...omissions, ...fixes.map((fix) => toPlan('fix', fix))];
  return [
    { id: 'actual', kind: 'actual', label: 'As it happened', replay: replays.actual },
    ...own,
    ...drafted.filter((plan) => !removedRows.includes(plan.id) && !isRepeated(plan)),
  ];
}

const isSame = (a: Parameters, b: Parameters): boolean => sortedJson(a) === sortedJson(b);

/** What each control under *Fix it* would change, if its values suit the run. */
function listControls({ run }: Replays): readonly Fix[] {
  const { parameters } = run.scenario;
  const settings = listOtherSettings(run.playground.fixes, run.world, parameters);
  return settings
    .filter((setting) => isSuitable(run, setting))
    .map((setting) => ({
      id: `fix:${setting.row.id}:${setting.option.id}`,
      changes: getEffectiveChanges(toChanges(getSettingCommands(setting, parameters)), run),
      fixId: setting.option.fixIds?.[0],
      setting,
    }));
}

/** The controls that get at least half of the missed work done, the best first. It tries each, with a budget of its own. */
function listRescues(replays: Replays, controls: readonly Fix[], stoppage: Stoppage): readonly Fix[] {
  replays.renewBudget(EVENT_BUDGET);
  if (replays.spareCount < controls.length) return [];
  const tried = controls.flatMap((fix) => {
    const replay = replays.withFix(fix.changes);
    return replay ? { ...fix, replay } : [];
  });
  const countDone = (replay: Replay) => countWorkDuring(replays, replay, stoppage) ?? 0;
  const rescues = tried.filter(
    ({ replay }) => 2 * countDone(replay) >= stoppage.missedCount && !hasStopped(replays, replay),
  );
  return sort(rescues, ({ replay }) => -countDone(replay));
}

/**
 * The named failure's fixes, those that help first. If the work stops with each of them, the controls that keep it
 * going come next, and then the others that are meant for the harm.
 */
function listFixes(replays: Replays, findings: Findings, controls: readonly Fix[]): readonly Fix[] {
  if (findings.kind === 'prevention' || (findings.kind === 'harm' && isFailover(replays, findings))) return [];
  if (findings.kind === 'survival') return findings.protection ? [{ id: 'unprotected', ...findings.protection }] : [];
  const { cures = [], untried = [] } = (findings.kind === 'harm' ? findings : findings.damage)?.failure ?? {};
  const standard = [
    ...sort(cures, (cure) => !helps(cure)).map(({ fix, replay }) => ({ ...fix, replay })),
    ...untried,
  ].map((fix): Fix => ({ ...fix, id: `fix:${fix.id}`, fixId: fix.id }));
  const harm = findings.kind === 'harm' ? findings.outcome : findings.harms[0]?.outcome;
  const isNew = ({ changes, fixId }: Fix) =>
    !standard.some((fix) => fix.fixId === fixId || isSame(fix.changes, changes));
  const others = controls.filter(isNew);
  const { stoppage } = findings;
  const staysStopped = stoppage !== undefined && cures.every(({ replay }) => hasStopped(replays, replay));
  const rescues = staysStopped ? listRescues(replays, others, stoppage) : [];
  const isRescue = (fix: Fix) => rescues.some(({ id }) => id === fix.id);
  const aimed = others.filter((fix) => harm && isAimedAt(replays, fix.setting!.option, harm) && !isRescue(fix));
  return [...standard, ...rescues, ...aimed];
}

/** The actions that the findings rest on, the most telling first. */
function listMajorActions(findings: Findings): readonly Action[] {
  if (findings.kind === 'survival') return findings.faults;
  const blamed = [...findings.shares.map(({ action }) => action), ...findings.cause.actions];
  if (findings.kind === 'outage') return blamed;
  if (findings.kind === 'prevention') return [...findings.fixes, ...blamed];
  return [...findings.attempts.map(({ action }) => action), ...blamed, ...findings.repairs];
}

/** One row for each action, as far as there is room. The rest share a row, and so do actions that stand in for each other. */
function planOmissions(replays: Replays, findings: Findings, room: number): readonly RowPlan[] {
  const { actions } = replays;
  const toPlan = (id: string, omitted: readonly Action[], name = nameActions(replays, omitted)): RowPlan => ({
    id: `without:${id}`,
    kind: 'without',
    label: `Without ${name}`,
    omitted,
  });
  function toSingle(action: Action): RowPlan {
    const earlierCount = actions.filter(({ atMicros }) => atMicros === action.atMicros).indexOf(action);
    return toPlan(`${microsToMs(action.atMicros)}:${earlierCount}`, [action], nameAction(replays, action));
  }
  const cause = findings.kind === 'survival' || findings.cause.actions.length < 2 ? [] : findings.cause.actions;
  const fixes = findings.kind === 'prevention' && findings.fixes.length > 1 ? findings.fixes : [];
  const together = Object.entries({ cause, fixes }).flatMap(([id, group]) =>
    group.length > 0 ? toPlan(id, group) : [],
  );
  const singleCount = room - together.length;
  if (actions.length <= singleCount) return [...actions.map(toSingle), ...together];
  const major = [...new Set(listMajorActions(findings))].slice(0, singleCount - 1);
  const minor = actions.filter((action) => ![...major, ...cause, ...fixes].includes(action));
  const rest = minor.length > 1 ? [toPlan('others', minor, `the ${minor.length} other actions`)] : minor.map(toSingle);
  return [...actions.filter((action) => major.includes(action)).map(toSingle), ...together, ...rest];
}

/** "Visibility timeout: 5 min". A fix with a name leads with that, because a reader will look for it. */
function nameFix(replays: Replays, { changes, setting, fixId }: Fix): Pick<RowPlan, 'label' | 'values'> {
  const parameters = replays.run.world.parameters.filter(({ name }) => name in changes);
  const values = parameters
    .map((parameter) => {
      const { name, label } = parameter;
      return changes[name] === true ? label : `${label}: ${formatParameterValue(parameter, changes[name]!)}`;
    })
    .join(' + ');
  const control = setting && nameControl(setting);
  if (control && parameters.every(({ kind }) => kind !== 'number')) return { label: control };
  const name = control ?? (fixId && getFixText(replays, fixId).name);
  if (name && parameters.length > 1) return { label: name, values };
  return { label: control && parameters[0]!.label !== setting!.row.label ? `${control} (${values})` : values };
}

const nameControl = (setting: FixSetting): string =>
  isSwitch(setting.row) && setting.option.id === 'off' ? `${setting.row.label}: off` : getSettingName(setting);
