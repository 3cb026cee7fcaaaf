import { fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import CodeEditor from '#page/features/exercises/CodeEditor.tsx';
import { CodeExercise } from '#page/features/exercises/CodeExercise.tsx';
import { LessonHostContext } from '#page/features/lessons/lessonContext.ts';
import { Guess } from '#page/features/lessons/parts/Guess.tsx';
import { exercises } from '#worlds/registry/exercises.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const exercise = exercises.find(({ id }) => id === 'admit')!;
const KEY = `lockstep.rule.${exercise.id}.code`;

beforeEach(() => localStorage.clear());
afterEach(() => {
  vi.restoreAllMocks();
  localStorage.clear();
});

const rule = () => screen.getByRole<HTMLTextAreaElement>('textbox', { name: /^Your rule/ });
const write = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

async function openExercise(): Promise<void> {
  renderWithSession(
    createTestSession('paused-zombie'),
    <LessonHostContext value={{ onOpen: () => {} }}>
      <CodeExercise exercise={exercise} starter={exercise.starter} sliders={undefined} />
    </LessonHostContext>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Plain text field' }));
}

/** Simulates a write by another tab, with or without its `storage` event. */
function writeInOtherTab(code: string, firesEvent: boolean): void {
  localStorage.setItem(KEY, JSON.stringify(code));
  if (firesEvent) fireEvent(window, new StorageEvent('storage', { key: KEY }));
}

it('warns while a rule can’t be saved', async () => {
  await openExercise();
  const full = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  write(rule(), '// mine');
  expect(screen.getByRole('alert')).toHaveTextContent('storage is full');
  expect(rule()).toHaveValue('// mine');
  full.mockRestore();
  write(rule(), '// mine too');
  expect(screen.queryByRole('alert')).toBeNull();
  expect(JSON.parse(localStorage.getItem(KEY)!)).toBe('// mine too');
});

it('warns when a lesson answer can’t be saved', () => {
  render(<Guess id="where">Where is it?</Guess>);
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  write(screen.getByRole('textbox'), 'In the queue');
  expect(screen.getByRole('alert')).toHaveTextContent('storage is full');
  expect(screen.getByRole('textbox')).toHaveValue('In the queue');
});

it('keeps an answer that was typed over', async () => {
  render(<Guess id="typed-over">Where is it?</Guess>);
  for (const text of ['In the queue', 'x']) write(screen.getByRole('textbox'), text);
  expect(localStorage.getItem('lockstep.guess.typed-over')).toBe('"x"');
  for (const name of ['Versions', 'Restore']) await userEvent.click(screen.getByRole('button', { name }));
  expect(screen.getByRole('textbox')).toHaveValue('In the queue');
});

it('shows what another tab wrote', async () => {
  await openExercise();
  write(rule(), '// old');
  writeInOtherTab('// new', true);
  expect(rule()).toHaveValue('// new');
});

it('can restore another tab’s text that was overwritten before it was shown', async () => {
  await openExercise();
  write(rule(), '// old');
  writeInOtherTab('// new', false);
  write(rule(), '// old, and more');
  await userEvent.click(screen.getByRole('button', { name: 'Versions' }));
  await userEvent.click(screen.getByRole('button', { name: 'Restore' }));
  expect(rule()).toHaveValue('// new');
});

it('the editor does not call onChange when its value prop changes', () => {
  const onChange = vi.fn();
  const props = { label: 'Rule', language: 'typescript', onChange } as const;
  const { rerender } = render(<CodeEditor {...props} value="// old" />);
  rerender(<CodeEditor {...props} value="// from another tab" />);
  expect(screen.getByRole('textbox')).toHaveTextContent('// from another tab');
  expect(onChange).not.toHaveBeenCalled();
});
