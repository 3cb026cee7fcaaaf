import { getEntryMicros } from '../../playback/editableScenario.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { setsRow } from '../../simulation/scenarios/fixRows.ts';
import { SEVERITY } from '../../simulation/scenarios/harm.ts';
import { maxOf } from '../../utils/math.ts';
import { isClear } from '../differences.ts';
import type { Task } from '../task.ts';
import { type Assessment, assess, getPriceSeverity, isWrongData } from './assessment.ts';
import { getAims, type Move } from './moves.ts';
import type { Target } from './target.ts';
import type { Trials } from './trials.ts';

/** In viewing time. */
const LEAD_IN_MS = 3_000;
const MAX_ACTIONS = 3;
/** In trial lengths. The past is replayed for each fix, which takes too long for an older action. */
const MAX_ACTION_AGE = 2;

/** For a harm that passes: the fixes for it that would have helped, if chosen just before one of the latest actions. */
export function* findEarlierFixes(trials: Trials, target: Target, moves: readonly Move[]): Task<readonly Assessment[]> {
  if (target.tally.kind === 'level') return [];
  const aimed = moves.filter((move) => getAims([move]).includes(target.tally.id));
  let best: readonly Assessment[] = [];
  for (const fromMicros of listForkTimes(trials)) {
    const later = listEntriesSince(trials, fromMicros);
    const helpful: Assessment[] = [];
    // A later change of the same row would undo the fix.
    for (const move of aimed.filter(({ setting }) => !later.some((entry) => setsRow(entry, setting!.row)))) {
      const untouched = yield* trials.play([], { fromMicros });
      const trial = yield* trials.play([move], { fromMicros });
      const assessment = trial && untouched && assess(trials, target, trial, untouched);
      if (assessment !== undefined && halvesHarm(trials, assessment)) helpful.push(assessment);
    }
    // The latest action may be the repair, which comes after most of the harm.
    if ((getSaving(helpful) - getSaving(best) || helpful.length - best.length) > 0) best = helpful;
  }
  return best.toSorted(
    (a, b) =>
      Number(isWrongData(a.price)) - Number(isWrongData(b.price)) ||
      a.harm.amount - b.harm.amount ||
      getPriceSeverity(a) - getPriceSeverity(b) ||
      getRisk(trials, a) - getRisk(trials, b),
  );
}

/** The severity of a fix's known price, which one fault can spare it by luck. */
const getRisk = ({ tallies }: Trials, { moves }: Assessment): number =>
  tallies.find(({ id }) => id === moves[0]!.setting!.option.price)?.severity ?? SEVERITY.waste;

const getSaving = (trials: readonly Assessment[]): number => maxOf(trials.map(({ harm }) => harm.other - harm.amount));

const halvesHarm = ({ run }: Trials, { harm, avoidsWork }: Assessment): boolean =>
  !avoidsWork && harm.amount <= harm.other / 2 && isClear(run, harm, true);

const listEntriesSince = ({ run, nowMicros }: Trials, fromMicros: Micros) =>
  run.scenario.script.filter((entry) => getEntryMicros(entry) > fromMicros && getEntryMicros(entry) <= nowMicros);

/** The latest first. Commands in quick succession, such as those of a drag, are one action. */
function listForkTimes(trials: Trials): readonly Micros[] {
  const { run, nowMicros, lengthMicros } = trials;
  const leadInMicros = viewingToMicros(run.scenario, LEAD_IN_MS);
  const times = listEntriesSince(trials, nowMicros - MAX_ACTION_AGE * lengthMicros)
    .filter((entry) => !run.playground.fixes.some((row) => setsRow(entry, row)))
    .map((entry) => Math.max(0, getEntryMicros(entry) - leadInMicros));
  return times
    .filter((time, index) => index === 0 || time - times[index - 1]! > leadInMicros)
    .reverse()
    .slice(0, MAX_ACTIONS);
}
