import { formatList } from '#common/utils/text.ts';
import { findFirstEffect } from '#engine/failures/faults.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { type RecordedRun, RunHistory } from '#engine/narration/runHistory.ts';
import { splitTimeLinks } from '#engine/narration/wording.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { deltaDebug } from '../deltaDebug.ts';
import { describeChangeOf } from './describeFix.ts';
import { type RunSummary, showsHarm, withFocus } from './summary.ts';
import { findSuspects, type Suspect, withoutSuspects } from './suspects.ts';
import { type Baseline, doesLessWork, getGain, MIN_CHANGE, replay } from './trial.ts';

/** Up to this many suspects are each left out once. */
const MAX_SINGLE_TRIALS = 6;
/** Among more, as in a run with random faults, a few replays can't single any out. */
const MAX_DELTA_SUSPECTS = 20;
/** Delta debugging stops after this many replays, or after this many events in all of them. */
const MAX_DELTA_TRIALS = 10;
const MAX_DELTA_EVENTS = 100_000;
/** A set of suspects explains the harm if it removes this share of what all of them remove. */
const ENOUGH_SHARE = 0.9;
/** More triggers than this are counted instead of named. */
const MAX_NAMED = 3;

const getAtMs = ({ entry }: Suspect): number => entry?.atMs ?? 0;

/** One replay measures all harms, so all questions about a run share it. */
const replaysByRun = new WeakMap<RecordedRun, Map<string, RunSummary | undefined>>();

/** Undefined if that run has too many events. */
export function replayWithout({ run, harm, focus }: Baseline, suspects: readonly Suspect[]): RunSummary | undefined {
  const replays = replaysByRun.get(run.recorded) ?? new Map<string, RunSummary | undefined>();
  replaysByRun.set(run.recorded, replays);
  const key = JSON.stringify(suspects);
  if (!replays.has(key)) {
    const scenario = { ...run.scenario, script: findSuspects(run).script };
    replays.set(key, replay({ run, harm }, withoutSuspects(scenario, suspects)));
  }
  const spared = replays.get(key);
  return spared && withFocus(spared, focus);
}

/** The removal test: the suspects without which at least a quarter of the harm is gone, the most harmful first. */
export function findTriggers(baseline: Baseline): readonly Suspect[] {
  const { run, focus } = baseline;
  // A fault that was long over when a period began only shifts its timing.
  const reactionMs = HEADROOM * getHarmRules(run.world.id).waitMs(run.scenario.parameters);
  const isRelevant = ({ untilMs = Infinity }: Suspect) => untilMs >= (focus?.fromMs ?? 0) - reactionMs;
  const { changes, ...found } = findSuspects(run);
  const faults = found.faults.filter(isRelevant);
  const withSetup = [...faults, ...found.setup.filter(isRelevant)];
  const gains = new Map<string, number>();
  const getGainWithout = (suspects: readonly Suspect[]): number => {
    const key = JSON.stringify(suspects);
    if (suspects.length > 0 && !gains.has(key)) {
      const spared = replayWithout(baseline, suspects);
      const isSpared = spared !== undefined && !isCoincidence(baseline, spared, faults.length);
      gains.set(key, isSpared ? getGain(baseline, spared) : 0);
    }
    return gains.get(key) ?? 0;
  };
  // A scripted change may be somebody's fix, whose removal would hide what the faults did. So changes are tried last.
  const suspects = [faults, withSetup, [...withSetup, ...changes]].find((group) => getGainWithout(group) >= MIN_CHANGE);
  const findSingles = (group: readonly Suspect[]) =>
    group.length > MAX_SINGLE_TRIALS ? [] : group.filter((suspect) => getGainWithout([suspect]) >= MIN_CHANGE);
  const byGain = (a: Suspect, b: Suspect) => getGainWithout([b]) - getGainWithout([a]);
  if (suspects === undefined) return findSingles(changes).sort(byGain);
  if (suspects.length > MAX_DELTA_SUSPECTS) return suspects;
  const singles = findSingles(suspects);
  // A change before the faults only sets the scene for them.
  const later = changes.filter((change) => singles.some((single) => getAtMs(single) <= getAtMs(change)));
  if (singles.length > 0) return [...new Set([...singles, ...findSingles(later)])].sort(byGain);
  const minGain = ENOUGH_SHARE * getGainWithout(suspects);
  const maxTrials = gains.size + Math.min(MAX_DELTA_TRIALS, MAX_DELTA_EVENTS / run.events);
  return deltaDebug(suspects, (removed) => gains.size < maxTrials && getGainWithout(removed) >= minGain);
}

/** Without a fault, one job may be spared only because another is hit instead. Each fault answers for its share of the harm. */
const isCoincidence = ({ run, harm, focus }: Baseline, after: RunSummary, faultCount: number): boolean =>
  focus?.unit === 'flag' &&
  showsHarm(run, harm) &&
  getGain({ run, harm }, after) < MIN_CHANGE / Math.max(1, faultCount);

/** The triggers that only made possible one that a cause names, as a stop of the consumers does for a reset of their offsets. */
export function findPreconditions(baseline: Baseline, triggers: readonly Suspect[], cause: string): readonly Suspect[] {
  if (triggers.length > MAX_SINGLE_TRIALS) return [];
  function isPrecondition(trigger: Suspect, other: Suspect): boolean {
    if (other.entry === undefined || getAtMs(other) < getAtMs(trigger)) return false;
    const [spared, otherSpared] = [replayWithout(baseline, [trigger]), replayWithout(baseline, [other])];
    if (spared === undefined || otherSpared === undefined) return false;
    const hasOwnShare = getGain(baseline, spared) - getGain(baseline, otherSpared) >= MIN_CHANGE;
    return !hasOwnShare && findFirstEffect(other.entry, new RunHistory(spared.recorded)) === undefined;
  }
  const unnamed = findUnnamed(triggers, cause);
  const named = triggers.filter((trigger) => !unnamed.includes(trigger));
  return unnamed.filter((trigger) => named.some((other) => isPrecondition(trigger, other)));
}

const getTimes = (text: string): readonly Micros[] => splitTimeLinks(text).flatMap(({ atMicros }) => atMicros ?? []);

function formatEvents(texts: readonly string[]): string {
  if (texts.length <= MAX_NAMED) return formatList(texts);
  return formatList([...texts.slice(0, MAX_NAMED - 1), `${texts.length - MAX_NAMED + 1} more faults or changes`]);
}

/** Names the triggers of a harm that no entry of the catalogue explains. */
export function describeTriggers(triggers: readonly Suspect[]): readonly string[] {
  // If not all can be named, the most harmful ones are.
  const ordered = triggers.length > MAX_NAMED ? triggers : triggers.toSorted((a, b) => getAtMs(a) - getAtMs(b));
  const events = ordered.flatMap(({ text, entry }) => (entry === undefined ? [] : text));
  const settings = triggers.flatMap(({ text, entry }) => (entry === undefined ? text : []));
  return [
    ...(events.length > 0 ? [`It came from ${formatEvents(events)}.`] : []),
    ...(settings.length > 0 ? [`${events.length > 0 ? 'Also,' : 'That is because'} ${formatList(settings)}.`] : []),
  ];
}

/** The faults and changes among the triggers whose times a text doesn't link to. */
export const findUnnamed = (triggers: readonly Suspect[], text: string): readonly Suspect[] =>
  triggers.filter((trigger) => trigger.entry && !getTimes(trigger.text).some((time) => getTimes(text).includes(time)));

/**
 * Quotes the removal test for the latest trigger that a cause doesn't name, or for all of them if they only matter
 * together. The test shows what a fault did to the harm, and not that it caused the failure, so nothing else is claimed.
 */
export function describeRemoval(baseline: Baseline, triggers: readonly Suspect[], cause: string): readonly string[] {
  const [latest] = findUnnamed(triggers, cause).toSorted((a, b) => getAtMs(b) - getAtMs(a));
  if (latest === undefined) return [];
  const { run, harm, focus } = baseline;
  // That one job is spared says little, because under another load it may not even arrive.
  const quoted = focus === undefined || (focus.unit === 'flag' && showsHarm(run, harm)) ? harm : focus;
  for (const removed of [[latest], triggers]) {
    const isNameable = removed.length <= MAX_NAMED && removed.every(({ entry }) => entry);
    const spared = isNameable ? replayWithout(baseline, removed) : undefined;
    // Without a recovery, the slowest jobs are fast only because they never finish.
    if (spared === undefined || doesLessWork(run, spared, 1 - MIN_CHANGE)) return [];
    if (getGain({ run, harm: quoted }, spared) < MIN_CHANGE) continue;
    const names = formatList(removed.map(({ text }) => text));
    return [`Without ${names}: ${describeChangeOf(quoted, run, spared)}.`];
  }
  return [];
}
