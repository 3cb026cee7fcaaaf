import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import CSharpExercise from '#page/features/exercises/CSharpExercise.tsx';
import { exercises } from '#worlds/registry/exercises.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { Params } from '#worlds/work-queue/model/parameters.ts';
import { generateRule } from '#worlds/work-queue/teaching/exercises/afterFailure/fromSettings.ts';
import program from '../../../../csharp/rules/after-failure/Program.cs?raw';
import { version } from '../../../../package.json';

const exercise = exercises.find(({ id }) => id === 'after-failure')!;
/** The preset that gives the sliders their initial values. */
const atOnce = catalogue.presets.find(({ preset }) => preset === 'retry-at-once')!;

test('offers one command to copy, which writes the program shown below it', async () => {
  const user = userEvent.setup();
  render(<CSharpExercise exercise={exercise} lines={generateRule(atOnce.parameters as Params).csharp} />);
  screen.getByText(/writes this program/);
  await user.click(screen.getByRole('button', { name: 'Copy the command' }));
  expect(await navigator.clipboard.readText()).toBe(
    `npx --no-audit --prefix . ./lockstep-${version}.tgz exercise after-failure after-failure.cs --watch`,
  );
  await user.click(screen.getByRole('button', { name: 'Copy the program' }));
  expect(await navigator.clipboard.readText()).toBe(program);
});

test('a program generated from the sliders must be saved first', async () => {
  const user = userEvent.setup();
  render(<CSharpExercise exercise={exercise} lines={['return Decision.GiveUp;']} />);
  screen.getByText(/^First save this program as/);
  await user.click(screen.getByRole('button', { name: 'Copy the program' }));
  expect(await navigator.clipboard.readText()).toContain('    {\n        return Decision.GiveUp;\n    }\n');
});

test('reports when the browser blocks the clipboard', async () => {
  const user = userEvent.setup();
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('refused'));
  render(<CSharpExercise exercise={exercise} />);
  await user.click(screen.getByRole('button', { name: 'Copy the command' }));
  await screen.findByRole('button', { name: /^Your browser blocked/ });
});
