import type { Card, RunSheetRow } from '../../curriculum/lesson.ts';
import { headingAt } from './cards.ts';

/** The runs that a card opens and the numbers of its questions. */
function subjectsOf({ question, runs = [], exercise, more = [] }: Card): readonly unknown[] {
  const inside = [exercise?.sliders ?? [], ...more.map(({ cards }) => cards)].flat();
  return [question, ...runs.map(({ preset }) => preset), ...inside.flatMap(subjectsOf)];
}

/**
 * The row of the run sheet that belongs to a card: the last one whose run or question has been on a card. A row about neither
 * comes with the next heading; only the second of two such rows goes by the clock.
 */
export function rowNow(
  rows: readonly RunSheetRow[],
  cards: readonly Card[],
  at: number,
  minute: number,
): RunSheetRow | undefined {
  const subjects = cards.map(subjectsOf);
  let [now, begins, hadSubject] = [rows[0], 0, false];
  for (const row of rows) {
    const about = [...row.presets, ...(row.questions ?? [])];
    const own = subjects.findIndex((some) => about.some((one) => some.includes(one)));
    const heading = headingAt(cards, begins);
    const next = cards.findIndex((_, place) => place > begins && headingAt(cards, place) !== heading);
    const isByClock = own < 0 && !hadSubject;
    if (own >= 0) begins = own;
    else if (hadSubject) begins = next < 0 ? cards.length : next;
    hadSubject = own >= 0;
    if (begins <= at && (!isByClock || row.fromMinute <= minute)) now = row;
  }
  return now;
}
