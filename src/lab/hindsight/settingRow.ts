import type { Micros } from '../../kernel/types.ts';
import { longestMs } from '../../scenarios/commands.ts';
import type { World } from '../../scenarios/types.ts';
import { breakOf } from '../breaking.ts';
import { doneAt, type SettingChange, withSettings } from './change.ts';
import { latest } from './latest.ts';
import type { Readings } from './readings.ts';
import type { Row } from './row.ts';
import { type Search, spread } from './search.ts';
import type { Alternatives } from './settings.ts';
import { begin, workIn, worthOf } from './trial.ts';

/** What helps only for a smaller share of the time has to be so from the start. */
const SHORTEST = 0.01;

/** The row of a setting: of several values that would have saved the run, the one that helps longest. */
export function rowOfSetting(search: Search, lists: Alternatives['lists']): Row | undefined {
  const { question, readings, lost } = search;
  const rows = lists.flatMap((changes) => firstCure(search, changes) ?? []);
  const timed = rows
    .filter(({ isDear }) => !isDear)
    .map((row) => {
      const helps = (atMicros: Micros) => search.branch(row.change, atMicros) === 'all';
      const moments = momentsOf(question.world, readings, row.change, lost.breaksMicros);
      let untilMicros = latest(moments, helps) ?? 0;
      if (untilMicros > 0 && isPostponed(search, row.change, untilMicros)) {
        const earlier = moments.filter((atMicros) => atMicros < untilMicros);
        untilMicros = latest(earlier, (atMicros) => helps(atMicros) && !isPostponed(search, row.change, atMicros)) ?? 0;
      }
      return { ...row, untilMicros: untilMicros < SHORTEST * lost.breaksMicros ? 0 : untilMicros };
    });
  return timed.length === 0 ? rows[0] : timed.reduce((best, row) => (row.untilMicros > best.untilMicros ? row : best));
}

type SettingRow = Row & { readonly change: SettingChange };

/** The first of these changes that saves the run if it is so from the start; one that costs much of the work, where no other does. */
function firstCure(search: Search, changes: readonly SettingChange[]): SettingRow | undefined {
  const { question, lost, isCure } = search;
  let dear: SettingRow | undefined;
  for (const change of changes) {
    if (!isHeeded(search, change)) continue;
    const worth = worthOf(question, lost, begin(question, withSettings(lost.scenario, change.set)));
    if (worth === 'nothing' || (worth === 'half' && dear !== undefined)) continue;
    const row = { change, fromMicros: 0, untilMicros: 0, isDear: worth === 'half' };
    if (isPostponed(search, change, 0) || !isCure(row)) continue;
    if (worth === 'all') return row;
    dear = row;
  }
  return dear;
}

/**
 * A longer wait may only put the break off until the run is over. So the run goes on for once more, and for as long as it waits.
 * `atMicros`: when the setting is changed, 0 for the start.
 */
function isPostponed(search: Search, change: SettingChange, atMicros: Micros): boolean {
  const { question, lost } = search;
  const waitsMs = Object.entries(change.set).flatMap(([name, ms]) =>
    name.endsWith('Ms') && typeof ms === 'number' ? [ms] : [],
  );
  const { scenario, standings } = lost;
  const played = atMicros === 0 ? withSettings(scenario, change.set) : doneAt(scenario, change, atMicros);
  const wholeMs = (standings.length + 1) * scenario.untilMs + Math.max(0, ...waitsMs);
  const longer = { ...played, untilMs: Math.min(longestMs(scenario.untilMs), wholeMs) };
  if (waitsMs.length > 0 && breakOf(longer, question.world, question.promise) !== undefined) return true;
  const { isUnfinished } = question.hindsight;
  const changed = { ...longer, parameters: { ...longer.parameters, ...change.set } };
  return isUnfinished?.(changed, 0) === true && isUnfinished(changed, workIn(question, longer));
}

const whenChanged = (world: World, setting: string) => world.parameters.find(({ name }) => name === setting)!.changes;

/** What nobody reads before the promise breaks can't save anything. */
const isHeeded = ({ question, readings }: Search, { set }: SettingChange): boolean =>
  Object.keys(set).some((name) => whenChanged(question.world, name) !== 'nextUse' || readings.has(name));

/**
 * The moments until then at which settings may be changed: just before somebody reads them, because at the same moment the script comes
 * first. None where they count only from the start.
 */
export function momentsOf(
  world: World,
  readings: Readings,
  { set }: SettingChange,
  untilMicros: Micros,
): readonly Micros[] {
  const names = Object.keys(set);
  const changes = names.map((name) => whenChanged(world, name));
  if (changes.includes('restart')) return [];
  // A process that is told at once may act at any moment.
  if (changes.includes('now')) return spread(0, untilMicros);
  const moments = new Set(names.flatMap((name) => readings.get(name) ?? []));
  return [...moments].flatMap((atMicros) => (atMicros > 1 ? [atMicros - 1] : [])).sort((a, b) => a - b);
}
