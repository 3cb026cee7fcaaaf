import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { CheckList } from '#page/features/exercises/CheckList.tsx';
import { onResult } from '#worlds/work-queue/teaching/exercises/onResult/index.ts';

it('counts no check as passed before its test case has run', () => {
  const grading = { testCases: new Map(), isFinished: false };
  render(<CheckList exercise={onResult} grading={grading} onOpen={() => {}} />);
  expect(screen.getByRole('status')).toHaveTextContent(`0 of ${onResult.checks.length} pass.`);
});
