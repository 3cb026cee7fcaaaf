import { expect, it } from 'vitest';
import { describeConditions } from '../../src/dares/describeConditions.ts';
import { judge, openStage } from '../../src/dares/judge.ts';
import type { WorldView } from '../../src/simulation/kernel/types.ts';
import { type DareStage, typedConditions } from '../../src/worlds/shared/picture/dare.ts';

const { level, count, metric, rise } = typedConditions();
const apps = level('Apps', metric('apps'), { min: 2 });
const done = count('Done', rise('done'), { min: 2 });
const lost = count('Lost', rise('lost'), { max: 0 });
const stage = (when: DareStage['when'], forMs?: number) => ({ say: '', when, ...(forMs && { forMs }) });

/** Each digit is a metric's value at one second. */
function readCard(stages: readonly DareStage[], series: Record<string, string>): string {
  const dare = { id: '', say: '', hint: '', stages, getLesson: () => 'solved' };
  const at = (second: number) => ({
    view: { nowMicros: second * 1_000_000 } as WorldView,
    metrics: new Map(Object.entries(series).map(([id, digits]) => [id, Number(digits[second])])),
    entries: [],
    newEntries: [],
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
  ['one event meets only one stage', [stage([done]), stage([done])], { done: '055' }, 'Done: 0 of 2'],
  ['stages count in order', [stage([apps]), stage([done])], { apps: '1122', done: '0555' }, 'Done: 0 of 2'],
  ['a solved dare stays solved', [stage([apps])], { apps: '121' }, 'solved'],
  ['a window has to fill', [stage([lost], 3_000)], { lost: '000' }, '✓Lost: 0; Time: 2 of 3 s'],
  ['a harm restarts the time', [stage([lost], 3_000)], { lost: '0011' }, 'Lost: 1, needs 0; Time: 1 of 3 s'],
  ['a harm leaves the window', [stage([lost], 3_000)], { lost: '001111' }, 'solved'],
  ['a failed level restarts the time', [stage([apps], 3_000)], { apps: '22122' }, '✓Apps: 2; Time: 2 of 3 s'],
  ['old work leaves the window', [stage([done], 2_000)], { done: '0112' }, 'Done: 1 of 2; ✓Time: 2 of 2 s'],
  ['a maximum is named', [stage([{ ...lost, max: 2 }], 2_000)], { lost: '03' }, 'Lost: 3, at most 2; Time: 0 of 2 s'],
])('%s', (_, stages, series, card) => {
  expect(readCard(stages, series)).toBe(card);
});
