import { cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { getLessonSteps } from '#page/features/lessons/lessonSteps.ts';
import { StepText } from '#page/features/player/lesson/stepParts.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { preset } from '../session/testSession.tsx';

beforeAll(() => loadCatalogue('work-queue'));

const STEP: Step = { kind: 'read', id: 'step', title: 'A step', preset: 'naive', minutes: 1, say: '' };

const renderText = (text: string, step: Step = STEP) =>
  render(<StepText step={step} scenario={preset(step.preset)} text={text} />).container;

it('renders paragraphs, emphasis, code and lists', () => {
  expect(renderText('A **job** is *lost*.\n\n- `ack`\n- retry').innerHTML).toBe(
    '<p>A <strong>job</strong> is <em>lost</em>.</p><ul><li><code translate="no">ack</code></li><li>retry</li></ul>',
  );
});

it('lets a long name in code wrap between its parts, without changing its text', () => {
  const code = renderText('`tool --to-earliest max.poll.records = 4`').querySelector('code')!;
  expect(code.textContent).toBe('tool --to-earliest max.poll.records = 4');
  expect([...code.children].map(({ innerHTML }) => innerHTML)).toEqual(['--to-earliest', 'max.<wbr>poll.<wbr>records']);
});

it('lets a long name in camel case wrap between its words', () => {
  const code = renderText('`terminationGracePeriodSeconds`').querySelector('code')!;
  expect(code.innerHTML).toContain('termination<wbr>Grace<wbr>Period<wbr>Seconds');
});

it('fills placeholders from the step’s run, and leaves an unknown one as typed', () => {
  expect(renderText('{itemCount} jobs, {zebras} zebras')).toHaveTextContent('20 jobs, {zebras} zebras');
});

it('opens another website in its own tab', () => {
  renderText('[Raft](https://raft.github.io/) and [limits](#/limits)');
  expect(screen.getByRole('link', { name: 'Raft' })).toHaveAttribute('target', '_blank');
  expect(screen.getByRole('link', { name: 'limits' })).not.toHaveAttribute('target');
});

it('defines a concept in a popover, with a link to its entry', async () => {
  const { id, name, what } = concepts.find((concept) => concept.id === 'idempotency')!;
  renderText(`Make it [harmless](${id}).`);
  await userEvent.click(screen.getByRole('button', { name: 'harmless' }));
  const popover = within(await screen.findByRole('dialog', { name }));
  popover.getByText(what);
  expect(popover.getByRole('link')).toHaveAttribute('href', `#/concepts/${id}`);
  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('dialog')).toBeNull();
});

it.each(lessons)('leaves no markup or placeholder in the steps of $title', async (lesson) => {
  const { all } = getLessonPath(await getLessonSteps(lesson).load());
  const texts = [...all.values()].flatMap(({ step }) =>
    Object.entries(step).flatMap(([key, text]) =>
      ['say', 'after', 'answer', 'sliders'].includes(key) ? [{ step, text: String(text) }] : [],
    ),
  );
  expect(texts.length).toBeGreaterThanOrEqual(15);
  for (const { step, text } of texts) {
    const container = renderText(text, step);
    for (const code of container.querySelectorAll('code')) code.remove();
    expect(container.textContent, step.id).not.toMatch(/[{}`]|\*\*|\]\(/);
    cleanup();
  }
});
