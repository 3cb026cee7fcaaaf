import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { ProgramRun } from '#page/features/programs/ProgramRun.tsx';
import { createStarterStore } from '#page/features/programs/starterStore.ts';
import { programs } from '#worlds/registry/programs.ts';

test('the stage has a placeholder until the first run arrives', () => {
  const program = programs[0]!;
  const store = createStarterStore(program, program.levels[0]!);
  vi.spyOn(store, 'start').mockReturnValue(() => {});
  render(<ProgramRun store={store}>{({ stage }) => stage}</ProgramRun>);
  expect(screen.getByRole('status')).not.toBeEmptyDOMElement();
});
