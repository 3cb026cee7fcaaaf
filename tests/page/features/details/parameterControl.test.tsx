import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { ParameterControl } from '#page/features/details/Controls/ParameterControl.tsx';
import { getWorld } from '#worlds/registry/worlds.ts';

test('a refused list of numbers stays in its field, so that it can be corrected', async () => {
  const parameter = getWorld('distribution')!.parameters.find(({ name }) => name === 'brokenWorkers')!;
  const onCommit = vi.fn();
  render(<ParameterControl parameter={parameter} value={[]} changed={false} onCommit={onCommit} />);
  const field = screen.getByRole('textbox');
  await userEvent.type(field, '1, 2, x{Enter}');
  expect(field).toHaveValue('1, 2, x');
  await userEvent.type(field, '{Backspace}3{Enter}');
  expect(onCommit.mock.calls).toEqual([[[1, 2, 3]]]);
});
