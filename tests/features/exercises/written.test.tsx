import { fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Build } from '../../../src/features/exercises/Build.tsx';
import Editor from '../../../src/features/exercises/Editor.tsx';
import { Guess } from '../../../src/features/lessons/parts/Guess.tsx';
import { LessonRoom } from '../../../src/features/lessons/room.ts';
import { exercises } from '../../../src/worlds/exercises.ts';
import { renderIn, sessionOf } from '../panels/withSession.tsx';

const exercise = exercises.find(({ id }) => id === 'admit')!;
const KEY = `lockstep.rule.${exercise.id}`;

beforeEach(() => localStorage.clear());
afterEach(() => {
  vi.restoreAllMocks();
  localStorage.clear();
});

const rule = () => screen.getByRole<HTMLTextAreaElement>('textbox', { name: /^Your rule/ });
const write = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

async function openExercise(): Promise<void> {
  renderIn(
    sessionOf('paused-zombie'),
    <LessonRoom value={{ notes: false, onOpen: () => {} }}>
      <Build exercise={exercise} starter={exercise.starter} sliders={undefined} />
    </LessonRoom>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Plain text field' }));
}

/** Another tab writes; this one hears of it, or not yet. */
function writeElsewhere(code: string, isHeard: boolean): void {
  localStorage.setItem(KEY, JSON.stringify({ code }));
  if (isHeard) fireEvent(window, new StorageEvent('storage', { key: KEY }));
}

it('says that a rule could not be saved, as long as that is so', async () => {
  await openExercise();
  const full = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  write(rule(), '// mine');
  screen.getByText(/^Your rule could not be saved in this browser/);
  expect(rule()).toHaveValue('// mine');
  full.mockRestore();
  write(rule(), '// mine too');
  expect(screen.queryByText(/could not be saved/)).toBeNull();
  expect(JSON.parse(localStorage.getItem(KEY)!)).toMatchObject({ code: '// mine too' });
});

it('says the same of an answer in a lesson', () => {
  render(<Guess id="where">Where is it?</Guess>);
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  write(screen.getByRole('textbox'), 'In the queue');
  screen.getByText(/^Your answer could not be saved in this browser/);
  expect(screen.getByRole('textbox')).toHaveValue('In the queue');
});

it('shows what another tab wrote', async () => {
  await openExercise();
  write(rule(), '// old');
  writeElsewhere('// new', true);
  expect(rule()).toHaveValue('// new');
});

it('can bring back what another tab wrote, if somebody writes here before that was shown', async () => {
  await openExercise();
  write(rule(), '// old');
  writeElsewhere('// new', false);
  write(rule(), '// old, and more');
  await userEvent.click(screen.getByRole('button', { name: 'Back to what I wrote' }));
  expect(rule()).toHaveValue('// new');
});

it('hears from the editor only what was typed there', () => {
  const heard = vi.fn();
  const props = { label: 'Rule', language: 'typescript', onChange: heard } as const;
  const { rerender } = render(<Editor {...props} value="// old" />);
  rerender(<Editor {...props} value="// from another tab" />);
  expect(screen.getByRole('textbox')).toHaveTextContent('// from another tab');
  expect(heard).not.toHaveBeenCalled();
});
