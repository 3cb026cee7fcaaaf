import { group, max, min } from 'd3-array';
import { uncapitalize } from '#common/utils/text.ts';
import { compareAddresses, parseAddress } from '../../simulation/kernel/addresses.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Address, Micros } from '../../simulation/kernel/types.ts';
import { type AxisRange, getPlayingPeriod, getRoundedPeriod } from './axis.ts';
import type { Evidence } from './evidence.ts';
import type { ResultFact, WorldFacts } from './fact.ts';
import { MAX_NAMED } from './factText.ts';
import { type FactSelection, getEnd, isBackground, isRunTotal, isTotal, keepCheapest } from './selection.ts';

export type LanesEvidence = Extract<Evidence, { form: 'lanes' }>;

export type Row = {
  readonly name: string;
  /** Follows the name where there is room: "minority side". */
  readonly note: string | undefined;
  readonly facts: readonly ResultFact[];
  /** The moment that the axis calls 0. */
  readonly zeroMicros: Micros;
};

/** The share of the axis that shows what led up to the focus. */
const LEAD_IN = 0.15;

export const isInPeriod = (fact: ResultFact, [from, to]: AxisRange, zeroMicros = 0): boolean =>
  isTotal(fact) || (getEnd(fact) - zeroMicros >= from && fact.fromMicros - zeroMicros <= to);

/** All rows of a run, from top to bottom. */
export function getRows({ facts }: FactSelection, evidence: LanesEvidence, world: WorldFacts): Row[] {
  const groupBy = <Key>(getKey: (fact: ResultFact) => Key | undefined) =>
    [...group(facts, getKey)].filter((pair): pair is [Key, ResultFact[]] => pair[0] !== undefined);
  if (evidence.fromStart)
    return groupBy(({ episode }) => episode?.name).map(([name, own]) => {
      const zeroMicros = max(own, ({ episode }) => episode!.startMicros)!;
      return {
        name,
        note: undefined,
        zeroMicros,
        facts: own.filter(({ episode }) => episode!.startMicros === zeroMicros),
      };
    });
  if (evidence.rows === 'job')
    return groupBy(({ job }) => job).map(([job, own]) => ({
      name: `${world.jobNoun ?? 'job'} ${job}`,
      note: undefined,
      zeroMicros: 0,
      facts: own,
    }));
  const getRank = (address: Address) => world.processKinds?.indexOf(parseAddress(address).kind) ?? 0;
  return groupBy(({ process }) => process)
    .sort(([a], [b]) => getRank(a) - getRank(b) || compareAddresses(a, b))
    .flatMap(([address, own]) => {
      const column = own.findLast((fact) => fact.column !== undefined)?.column;
      return [...group(own, ({ lane = '' }) => lane)]
        .sort(([a], [b]) => Number(a !== '') - Number(b !== ''))
        .map(([lane, facts]) => ({
          name: `${world.getProcessName(address)} ${lane}`.trim(),
          note: column && uncapitalize(column),
          zeroMicros: 0,
          facts,
        }));
    });
}

export const hasHighlight = ({ facts }: Row, { highlighted }: FactSelection): boolean =>
  facts.some((fact) => highlighted.has(fact));

/**
 * The rows nearest to the focus. Highlighted jobs come first, because the headline counts them. The others are the
 * focus's neighbours, so that they share a short period.
 */
export function keepNearestRows(
  rows: readonly Row[],
  count: number,
  run: FactSelection,
  evidence: LanesEvidence,
): Row[] {
  const { focus, highlighted, untilMicros } = run;
  const focusIndex = rows.findIndex(({ facts }) => focus !== undefined && facts.includes(focus));
  const getOffset = (index: number) => Math.abs(index - (focusIndex < 0 ? rows.length : focusIndex));
  if (evidence.fromStart) return keepCheapest(rows, count, (_, index) => getOffset(index));
  if (evidence.rows === 'job')
    return keepCheapest(rows, count, (row, index) => getOffset(index) + (hasHighlight(row, run) ? 0 : rows.length));
  const [from, to] = focus ? [focus.fromMicros, getEnd(focus)] : [untilMicros, untilMicros];
  const getDistance = (fact: ResultFact) => Math.max(0, fact.fromMicros - to, from - getEnd(fact));
  // A process that is drawn as a bar or a cross matters more than one that only has dots and lines.
  const isProminent = (fact: ResultFact) =>
    highlighted.has(fact) || fact.shape === 'solid' || fact.shape === 'cross' || fact.shape === 'dashed';
  const getCost = ({ facts }: Row) =>
    min(facts, (fact) => getDistance(fact) + (isProminent(fact) ? 0 : untilMicros + 1))!;
  return keepCheapest(rows, count, (row, index) => (index === focusIndex ? -1 : getCost(row)));
}

/** A headline may name the cards that share its sentence, so the axis reaches back to the first of them. */
function getHeadlineStart({ highlighted }: FactSelection, focus: ResultFact): Micros {
  if (focus.shape !== 'card' || focus.sentence === undefined) return focus.fromMicros;
  const cards = [...highlighted].filter(({ sentence }) => sentence === focus.sentence);
  return (cards.length <= MAX_NAMED ? (cards[0] ?? focus) : focus).fromMicros;
}

function getNeededPeriod(run: FactSelection, rows: readonly Row[], evidence: LanesEvidence): AxisRange | undefined {
  const { focus, untilMicros } = run;
  if (evidence.lastMs !== undefined) {
    const span = msToMicros(evidence.lastMs);
    if (focus === undefined || isTotal(focus)) return [Math.max(0, untilMicros - span), untilMicros];
    const to = Math.min(untilMicros, getEnd(focus) + span / 2);
    const from = getHeadlineStart(run, focus);
    return [Math.max(0, Math.min(to - span, from - LEAD_IN * (to - from))), to];
  }
  const times = rows.flatMap(({ facts, zeroMicros }) =>
    facts.filter((fact) => !isTotal(fact)).flatMap((fact) => [fact.fromMicros - zeroMicros, getEnd(fact) - zeroMicros]),
  );
  if (focus !== undefined && isBackground(focus) && !evidence.fromStart) times.push(focus.fromMicros, getEnd(focus));
  // A total may count the vertical lines, so all of them must be in view.
  if (focus !== undefined && isRunTotal(focus) && !evidence.fromStart)
    times.push(...run.facts.filter((fact) => isBackground(fact) && fact.toMicros === undefined).map(getEnd));
  return times.length === 0 ? undefined : [min(times)!, max(times)!];
}

/** The period of the axis that all runs share. It moves in steps, and in large ones while the run plays. */
export function getAxisPeriod(
  panels: readonly { readonly run: FactSelection; readonly rows: readonly Row[] }[],
  evidence: LanesEvidence,
  world: WorldFacts,
  isDecided: boolean,
): AxisRange {
  const needed = panels.map(({ run, rows }) => getNeededPeriod(run, rows, evidence));
  const typicalSpan = msToMicros(evidence.lastMs ?? world.spanMs);
  const playhead = evidence.fromStart ? 0 : panels.at(-1)!.run.untilMicros;
  const from = min(needed, (period) => period?.[0]) ?? playhead;
  const to = max(needed, (period) => period?.[1]) ?? playhead;
  if ((isDecided || evidence.fromStart) && to > from) return getRoundedPeriod([from, to]);
  if (evidence.lastMs === undefined) return getPlayingPeriod([from, to], typicalSpan);
  const step = typicalSpan / 4;
  const start = Math.floor(from / step) * step;
  return [start, Math.max(start + typicalSpan + step, Math.ceil(to / step) * step)];
}
