import { expect, test } from 'vitest';
import { chooseThirdMeter, type ThirdMeter } from '#page/features/player/readout/thirdMeter.ts';

/** A moment lists its problems, and the status line names the first. */
test.for<[string, readonly string[], string]>([
  ['stands still in a healthy run', ['', ''], 'aa'],
  ['takes a new problem, and stays when that is over', ['', 'b', ''], 'abb'],
  ['takes a second problem once the status line names it', ['b', 'bc', 'cb'], 'bbc'],
  ['doesn’t let two lasting problems take turns', ['b', 'cb', 'bc', 'b'], 'bccc'],
  ['takes a problem that has come back', ['b', 'c', 'b'], 'bcb'],
])('the third meter %s', ([, moments, expected]) => {
  let third: ThirdMeter | undefined;
  const ids = moments.map((problems) => {
    third = chooseThirdMeter(third, { ids: ['a', 'b', 'c'], problems: [...problems], named: problems[0] });
    return third.id;
  });
  expect(ids.join('')).toBe(expected);
});
