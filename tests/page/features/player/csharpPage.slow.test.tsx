import { readFileSync } from 'node:fs';
import { fireEvent, render, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { csharpInterfaces } from '#engine/curriculum/reference/csharp.ts';
import CSharpPage from '#page/app/pages/CSharpPage.tsx';
import { getWorldIdOfPreset, isListed } from '#worlds/registry/worldIndex.ts';

const programs = Object.keys(import.meta.glob('../../../../csharp/rules/*/Program.cs'));

test('begins with the command that builds the chosen program', () => {
  render(<CSharpPage />);
  const [first] = screen.getAllByRole('region');
  expect(first).toHaveTextContent('build coordinator Coordinator.cs --watch');
  fireEvent.change(screen.getByRole('combobox', { name: 'Program' }), { target: { value: 'worker' } });
  expect(first).toHaveTextContent('build worker Worker.cs --watch');
  expect(first).not.toHaveTextContent('Coordinator.cs');
});

test.each(csharpInterfaces)('shows the series’ $name beside ours, with links to a scenario and an exercise', (one) => {
  render(<CSharpPage />);
  const part = within(screen.getByRole('region', { name: one.name }));
  const [series, ours] = part.getAllByRole('figure').map(({ textContent }) => textContent);
  for (const member of one.series) expect(series).toContain(member);
  // The whole interface, up to its closing brace.
  expect(ours).toMatch(new RegExp(`interface ${one.name}\\s*\\{[^{}]*(\\{ get; \\}[^{}]*)*\\}$`));
  for (const type of one.types) expect(part.getByText(new RegExp(`(type|interface) ${type}\\b[^]*\\}$`))).toBeTruthy();
  expect(part.getByRole('link')).toHaveAttribute('href', `#/play?s=${one.preset}`);
  expect(getWorldIdOfPreset(one.preset) !== undefined && isListed(one.preset)).toBe(true);
  for (const exercise of one.exercises) expect(programs).toContain(`../../../../csharp/rules/${exercise}/Program.cs`);
});

test('marks exactly the members that the series lacks', () => {
  render(<CSharpPage />);
  const marked = (name: string) =>
    [...screen.getByRole('region', { name }).querySelectorAll('mark')].map(({ textContent }) => textContent);
  expect(marked('IWorkItem')).toEqual(['string Photo { get; }']);
  expect(marked('IWorker')).toEqual(['string Name { get; }', 'int Waiting { get; }', 'int Failed { get; }']);
  expect(marked('IDeadLetterQueue')).toEqual(['void Add(IWorkItem item, string reason);']);
});

test('the test snippet matches the recorder’s documentation', () => {
  render(<CSharpPage />);
  const steps = within(screen.getByRole('region', { name: 'See your own test run' }));
  const codes = steps.getAllByRole('listitem').map((step) => step.querySelector('pre')?.textContent ?? '');
  expect(codes).toHaveLength(5);
  expect(codes[2]!.match(/Recording\.Of\(/g)).toHaveLength(3);
  expect(codes[4]).toBe(codes[2]!.split('\n').at(-1)!.replace('NaiveWork', 'ImprovedWork'));
  const recorder = readFileSync('csharp/Recording.cs', 'utf8');
  for (const line of codes[2]!.split('\n')) expect(recorder).toContain(`//   ${line}\n`);
});
