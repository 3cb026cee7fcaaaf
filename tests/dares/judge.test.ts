import { expect, it } from 'vitest';
import { describeConditions } from '../../src/dares/describeConditions.ts';
import { judge, openStage } from '../../src/dares/judge.ts';
import type { ProcessView, TraceEntry, WorldView } from '../../src/simulation/kernel/types.ts';
import {
  type DareMoment,
  type DareStage,
  findSettledFault,
  isInTouch,
  typedConditions,
} from '../../src/worlds/shared/picture/dare.ts';

const { level, count, flag, metric, rise, occurrences, findLast } = typedConditions();
const apps = level('Apps', metric('apps'), { min: 2 });
const done = count('Done', rise('done'), { min: 2 });
const lost = count('Lost', rise('lost'), { max: 0 });
const kills = count(
  'Kills',
  occurrences(['crashed'], () => true),
  { min: 1 },
);
const open = flag('Shop', ['closed', 'open'], ({ nowMicros }) => nowMicros >= 2_000_000);
const share = level('Share', metric('share'), { min: 5, format: (value) => `${value}%` });
const streak = level('Streak', (_, previous = 0) => previous + 1, { min: 9 });
const stage = (when: DareStage['when'], forMs?: number) => ({ say: '', when, ...(forMs && { forMs }) });

/** Each digit is a metric's value at one second. In `kills`, a 1 is an entry of the trace. */
function readCard(stages: readonly DareStage[], series: Record<string, string>): string {
  const dare = { id: '', say: '', hint: '', stages, getLesson: () => 'solved' };
  const at = (second: number) => ({
    view: { nowMicros: second * 1_000_000 } as WorldView,
    metrics: new Map(Object.entries(series).map(([id, digits]) => [id, Number(digits[second])])),
    entries: [],
    newEntries: series.kills?.[second] === '1' ? [{ kind: 'crashed' } as TraceEntry] : [],
    intervalMs: 1_000,
  });
  let progress = openStage(dare, 0, at(0));
  for (let second = 1; second < Object.values(series)[0]!.length; second++)
    progress = judge(dare, progress, { ...at(second), previousMetrics: at(second - 1).metrics });
  return (
    progress.lesson ??
    describeConditions(stages[progress.metCount]!, progress)
      .map(({ label, value, isMet }) => `${isMet ? '✓' : ''}${label}: ${value}`)
      .join('; ')
  );
}

it.each<[string, DareStage[], Record<string, string>, string]>([
  ['a count starts at the opening', [stage([done])], { done: '78' }, 'Done: 1 of 2'],
  ['a count adds up', [stage([done])], { done: '7889' }, 'solved'],
  ['a count waits for the levels', [stage([apps, done])], { apps: '112', done: '056' }, '✓Apps: 2; Done: 1 of 2'],
  ['a failed level resets a count', [stage([apps, done])], { apps: '221', done: '011' }, 'Apps: 1 of 2; Done: 0 of 2'],
  ['one rise meets only one stage', [stage([done]), stage([done])], { done: '055' }, 'Done: 0 of 2'],
  ['one entry meets only one stage', [stage([kills]), stage([kills])], { kills: '010' }, 'Kills: 0 of 1'],
  ['two entries meet two stages', [stage([kills]), stage([kills])], { kills: '011' }, 'solved'],
  ['one sample meets only one stage', [stage([apps]), stage([apps])], { apps: '12' }, '✓Apps: 2'],
  [
    'a stage has its own window',
    [stage([lost], 2_000), stage([lost], 2_000)],
    { lost: '0000' },
    '✓Lost: 0; Time: 1 of 2 s',
  ],
  ['a count never falls below zero', [stage([done])], { done: '502' }, 'solved'],
  ['a level can build on its last value', [stage([streak])], { done: '000' }, 'Streak: 3 of 9'],
  ['stages count in order', [stage([apps]), stage([done])], { apps: '1122', done: '0555' }, 'Done: 0 of 2'],
  ['a solved dare stays solved', [stage([apps])], { apps: '121' }, 'solved'],
  ['a window has to fill', [stage([lost], 3_000)], { lost: '000' }, '✓Lost: 0; Time: 2 of 3 s'],
  ['a harm restarts the time', [stage([lost], 3_000)], { lost: '0011' }, 'Lost: 1, needs 0; Time: 1 of 3 s'],
  ['a harm leaves the window', [stage([lost], 3_000)], { lost: '001111' }, 'solved'],
  ['a failed level restarts the time', [stage([apps], 3_000)], { apps: '22122' }, '✓Apps: 2; Time: 2 of 3 s'],
  ['old work leaves the window', [stage([done], 2_000)], { done: '0112' }, 'Done: 1 of 2; ✓Time: 2 of 2 s'],
  ['a maximum is named', [stage([{ ...lost, max: 2 }], 2_000)], { lost: '03' }, 'Lost: 3, at most 2; Time: 0 of 2 s'],
  ['a maximum may be reached', [stage([{ ...lost, max: 2 }], 2_000)], { lost: '012' }, 'solved'],
  [
    'a maximum covers the window',
    [stage([{ ...lost, max: 1 }], 2_000)],
    { lost: '012' },
    'Lost: 2, at most 1; Time: 1 of 2 s',
  ],
  ['a level is not summed', [stage([{ ...apps, max: 2 }], 2_000)], { apps: '222' }, 'solved'],
  [
    'one harm is enough',
    [stage([apps, lost], 2_000)],
    { apps: '22', lost: '01' },
    '✓Apps: 2; Lost: 1, needs 0; Time: 0 of 2 s',
  ],
  ['a window rounds up to samples', [stage([done], 1_500)], { done: '012' }, 'solved'],
  ['the time stops at its goal', [stage([done], 600)], { done: '10' }, 'Done: 0 of 2; ✓Time: 600 of 600 ms'],
  ['a second counts in milliseconds', [stage([lost], 1_000)], { lost: '0' }, '✓Lost: 0; Time: 0 of 1000 ms'],
  ['an unmet flag names both words', [stage([open])], { done: '00' }, 'Shop: closed, needs open'],
  ['a met flag names one', [stage([open, done])], { done: '000' }, '✓Shop: open; Done: 0 of 2'],
  ['a formatted level is no tally', [stage([share])], { share: '04' }, 'Share: 4%, needs 5%'],
])('%s', (_, stages, series, card) => {
  expect(readCard(stages, series)).toBe(card);
});

/** The stage began at 5 ms, and it is now 10 ms. */
function toMoment(times: Record<string, number>): DareMoment {
  const entries = Object.entries(times).map(([kind, ms]) => ({ kind, atMicros: ms * 1_000 }));
  return { entries, newEntries: entries.slice(1), stageMicros: 5_000, view: { nowMicros: 10_000 } } as never;
}

it.each<[Record<string, number>, string | undefined]>([
  [{}, undefined],
  [{ crashed: 5 }, undefined],
  [{ crashed: 6, restarted: 7 }, 'crashed'],
  [{ crashed: 6, paused: 8 }, 'paused'],
  [{ crashed: 6, paused: 9 }, undefined],
])('of %j, the stage’s fault that has had 2 ms is %s', (times, kind) => {
  expect(findSettledFault(toMoment(times), 2)?.kind).toBe(kind);
});

it('selects entries by kind and test, and counts only new ones', () => {
  const moment = toMoment({ crashed: 1, paused: 2, restarted: 3, resumed: 4 });
  const isEarly = ({ atMicros }: { atMicros: number }) => atMicros < 4_000;
  expect(occurrences(['crashed', 'paused', 'resumed'], isEarly)(moment)).toBe(1);
  expect(findLast(moment, ['crashed', 'paused', 'resumed'], isEarly)?.kind).toBe('paused');
  expect(findLast(moment, ['crashed'])?.kind).toBe('crashed');
});

it.each([
  ['up', 'c', true],
  ['up', 'b', false],
  ['paused', 'c', false],
])('a process that is %s, and cut off from b, is in touch with %s: %s', (status, peer, expected) => {
  const view = { rules: () => [{ kind: 'cut', from: 'b', to: 'a' }] } as unknown as WorldView;
  expect(isInTouch(view, { address: 'a', status } as ProcessView, peer)).toBe(expected);
});
