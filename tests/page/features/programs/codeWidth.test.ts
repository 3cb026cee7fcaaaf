import { expect, test } from 'vitest';
import { getCodeWidth } from '#page/features/programs/codeWidth.ts';

test.for([
  { name: 'a wide window gives the rest to the picture', windowRem: 120, chosenRem: undefined, codeRem: 44 },
  { name: 'a smaller window serves the picture first', windowRem: 80, chosenRem: undefined, codeRem: 39 },
  { name: 'a choice within the limits applies', windowRem: 80, chosenRem: 30, codeRem: 30 },
  { name: 'a choice from a wider window leaves room for the picture', windowRem: 80, chosenRem: 88, codeRem: 48 },
  { name: 'the code can’t vanish', windowRem: 80, chosenRem: -5, codeRem: 26 },
  { name: 'a window too narrow for both limits ignores the choice', windowRem: 50, chosenRem: 44, codeRem: 23 },
])('$name', ({ windowRem, chosenRem, codeRem }) => {
  expect(getCodeWidth(windowRem, chosenRem).codeRem).toBe(codeRem);
});
