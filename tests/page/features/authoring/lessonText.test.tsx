import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { parseMarkup } from '#engine/curriculum/markup.ts';
import type { ReadStep } from '#engine/curriculum/step.ts';
import { type CustomLesson, checkLesson, linkToLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { applyTextEdit, escapeMarkup, unescapeMarkup } from '#engine/simulation/scenarios/lessonText.ts';
import { loadCustomContent } from '#page/features/authoring/lessons/customSteps.ts';
import { LessonEditor } from '#page/features/authoring/lessons/LessonEditor.tsx';
import { UntrustedMarkup } from '#page/features/lessons/parts/LessonMarkup.tsx';
import { setLessonPosition } from '#page/state/lessonPosition.ts';
import { readLessons, saveLesson } from '#page/state/savedLessons.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const TYPED = 'orders.*.created and billing.*.paid. Wait base*2^n*jitter';
const RELEASED = String.raw`**Bold**, \*slanted* and \\server`;

afterEach(() => {
  localStorage.clear();
  setLessonPosition(undefined);
});

function edit(card: CustomLesson['cards'][number]): void {
  saveLesson({ key: 'mine', lesson: { format: 1, title: 'Backoff', cards: [card, { say: RELEASED }] } });
  setLessonPosition({ key: 'mine', card: 0 });
  renderWithSession(createTestSession('naive'), <LessonEditor />);
}

const getLesson = () => readLessons()[0]!.lesson;

async function read(card: number): Promise<string> {
  const { say } = (await loadCustomContent(getLesson())).cards[card]!.steps[0] as ReadStep;
  return render(<UntrustedMarkup lang={undefined}>{say}</UntrustedMarkup>).container.querySelector('p')!.innerHTML;
}

test('new text reads as typed, beside released emphasis, and an older page asks for an update', async () => {
  const emphasized = String.raw`<strong>Bold</strong>, \<em>slanted</em> and \\server`;
  edit({ say: RELEASED });
  expect(await read(0)).toBe(emphasized);
  await userEvent.type(screen.getByLabelText('What you say'), ` ${TYPED}`);
  expect(screen.getByLabelText('What you say')).toHaveValue(`${RELEASED} ${TYPED}`);
  expect([await read(0), await read(1)]).toEqual([`${emphasized} ${TYPED}`, emphasized]);
  expect(linkToLesson(getLesson())).toContain('&d=4.');
});

test('a lesson keeps format 1 while nothing typed looks like markup', async () => {
  edit({ say: RELEASED });
  await userEvent.type(screen.getByLabelText('What you say'), '\\x');
  expect(getLesson()).toMatchObject({ format: 1, cards: [{ say: `${RELEASED}\\x` }, { say: RELEASED }] });
});

test('any series of edits reads as typed', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'*`\\{}[]()ab😀'), minLength: 1 });
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1 }), (edits) => {
      const markup = edits.reduce(applyTextEdit, '');
      expect(unescapeMarkup(markup)).toBe(edits.at(-1));
      expect(parseMarkup(markup)).toEqual([{ is: 'paragraph', pieces: [edits.at(-1)] }]);
    }),
  );
});

test('escapes don’t count towards a text’s length', () => {
  const isValid = (length: number) =>
    checkLesson({ format: 2, title: 'Stars', cards: [{ say: escapeMarkup('*'.repeat(length)) }] }).ok;
  expect([isValid(1_000), isValid(1_001)]).toEqual([true, false]);
});

test.each([
  ['The lesson’s title', { title: 'Queues' }],
  ['Your name, as readers see it', { by: 'Queues' }],
  ['What you say', { cards: [{ say: 'Queues' }, {}] }],
  ['What you say after it', { cards: [{ after: 'Queues' }, {}] }],
])('the field “%s” can be empty while you type', async (label, saved) => {
  edit({ say: 'Before', after: 'After' });
  const field = screen.getByLabelText(label);
  await userEvent.type(field, '{Backspace>9/}');
  expect(field).toHaveValue('');
  await userEvent.keyboard('Queues');
  expect(getLesson()).toMatchObject(saved);
});
