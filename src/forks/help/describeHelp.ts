import { formatDuration } from '../../format/duration.ts';
import { describeFigure, readAmount } from '../../playback/scoreboard.ts';
import { uncapitalize } from '../../utils/text.ts';
import type { Outcome } from '../../worlds/shared/picture/outcome.ts';
import { describeMoves } from './moves.ts';
import type { Outlook } from './outlook.ts';
import type { Trial } from './trials.ts';
import type { Help, HelpTable } from './whatHelps.ts';

const OUTLOOKS: Record<Outlook, (time: string, meter: string) => string | undefined> = {
  goesOn: () => undefined,
  recurs: () => 'It comes and goes.',
  stopped: (_, meter) => `${meter} has stopped rising.`,
  lull: (time, meter) => `${meter} doesn’t rise in the next ${time}, but it may later.`,
  stays: () => 'That won’t clear by itself.',
  ends: (_, meter) => `${meter} rises further, and then stops by itself.`,
  clears: () => 'It clears by itself.',
  shrinks: () => 'It shrinks by itself.',
  unfelt: (time) => `It goes on, but no client is harmed in the next ${time}.`,
  fine: (time) => `No harm comes in the next ${time}.`,
};

const formatLength = ({ from, to }: Trial): string => formatDuration(to.atMicros - from.atMicros);

const describeAhead = (outcome: Outcome, forecast: Trial): string =>
  `${describeFigure(outcome, readAmount(outcome, forecast))} ${outcome.limit === undefined ? 'in the next' : 'after'} ${formatLength(forecast)}`;

/** The sentences before the offers. */
export function describeOutlook(help: Help, asked: Outcome | undefined): readonly string[] {
  const { outlook, forecast, next, tables, inVain, isComplete } = help;
  const sentence = OUTLOOKS[outlook](formatLength(forecast), `“${asked?.label}”`);
  const isUnanswered =
    ['goesOn', 'recurs', 'stays'].includes(outlook) &&
    !tables.some(({ offers }) => offers.some(({ effect }) => effect.gain));
  const isGoodNews = outlook === 'stopped' || outlook === 'lull' || outlook === 'clears';
  return [
    sentence ?? (isUnanswered && asked && `If you do nothing: ${describeAhead(asked, forecast)}.`),
    isGoodNews && next && `Another harm lies ahead: ${describeAhead(next, forecast)}.`,
    inVain.length > 0 && `We tried to ${uncapitalize(describeMoves(inVain))}, with no clear gain.`,
    isUnanswered && isComplete && 'No control that we tried clearly helps.',
    !isComplete && 'Some controls couldn’t be tried, because the run is too busy.',
  ].flatMap((text) => text || []);
}

/** A table's heading, the period that its figures cover, and the name of its last row. */
export function describeTable({ kind, untouched, offers }: HelpTable) {
  const title = offers.some(({ effect }) => effect.gain) ? 'What helps' : 'What a repair changes';
  if (kind === 'ahead') return { title, period: `in the next ${formatLength(untouched)}`, baseline: 'Do nothing' };
  const end = kind === 'hindsight' ? 'now' : formatDuration(untouched.to.atMicros);
  return {
    title: 'What would have helped',
    period: `from ${formatDuration(untouched.from.atMicros)} until ${end}`,
    baseline: kind === 'hindsight' ? 'As you played it' : 'Without it',
  };
}
