import { File } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import CheckPage from '#page/app/pages/check/CheckPage.tsx';
import { useFormStore } from '#page/app/pages/check/formStore.ts';
import { openLink } from '#page/state/openLink.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';

const CHECKED_STACKS = STACK_CHECKS.map(({ id }) => id);
const FILE = 'Paste your configuration (optional)';

beforeEach(() => useFormStore.setState(useFormStore.getInitialState()));

async function openPage(stack: string): Promise<void> {
  render(<CheckPage query={new URLSearchParams({ stack })} />);
  await screen.findByRole('region', { name: 'What can go wrong?' });
}

const fill = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });

it('offers the stacks if the link names an unknown one', () => {
  render(<CheckPage query={new URLSearchParams({ stack: 'celery' })} />);
  expect(screen.getByText('This link names a stack that can’t be checked.')).toBeVisible();
  expect(screen.getAllByRole('link')).toHaveLength(CHECKED_STACKS.length);
});

it.each(CHECKED_STACKS)('checks the defaults of %s, and lists what it did not check', async (stack) => {
  await openPage(stack);
  if (stack !== 'client-go') fill('Usual job time', '100ms');
  expect(screen.getByRole('region', { name: 'Not checked' })).toBeVisible();
});

it('links to a replay with the typed numbers, and shows margins once the setting is fixed', async () => {
  await openPage('kafka-java');
  expect(screen.getByLabelText('max.poll.records')).toHaveAccessibleDescription('Default, unless your code sets it');
  fill('Usual job time', '1s');
  fill('max.poll.records', '444');
  const link = openLink(screen.getAllByRole('link', { name: /^Play the failure/ })[0]!.getAttribute('href')!);
  expect(link).toMatchObject({ value: { scenario: { parameters: { maxPollRecords: 444 } } } });
  fill('max.poll.records', '10');
  expect(screen.getByText('These checks found no problem.')).toBeVisible();
  expect(screen.getByRole('region', { name: 'Margins' })).toBeVisible();
});

it.each([
  { label: 'Usual job time', value: '400', error: /with its unit/ },
  { label: 'Usual job time', value: '13h', error: /1 ms to 12 h\./ },
  { label: 'Longest job time', value: '10ms', error: /shorter than the usual/ },
  { label: 'max.poll.records', value: 'many', error: /expected a whole number/ },
])('explains $value at the field $label, and gives no result', async ({ label, value, error }) => {
  await openPage('kafka-java');
  fill('Usual job time', '1s');
  fill(label, value);
  expect(screen.getByLabelText(label)).toHaveAccessibleDescription(error);
  expect(screen.getByText('Fix the marked fields to see the result.')).toBeVisible();
});

it('leaves a refused field empty until the user fills it, and shows no other value of the file', async () => {
  await openPage('kafka-java');
  fill('Usual job time', '1s');
  fill(FILE, `session.timeout.ms=20000\nmax.poll.records=\${BATCH}\nssl.key.password=hunter2\n`);
  await screen.findByDisplayValue('20000');
  expect(screen.getByRole('region', { name: 'Skipped' })).toHaveTextContent(/line 2/i);
  expect(screen.getByLabelText('session.timeout.ms')).toHaveAccessibleDescription(/From line 1/);
  expect(screen.getByLabelText('max.poll.records')).toHaveValue('');
  expect(screen.getByLabelText('max.poll.records')).toHaveAccessibleDescription(/Enter your value/);
  expect(screen.getByText('No problem found, but not everything could be checked.')).toBeVisible();
  const settings = screen.getByRole('region', { name: 'What are your settings?' });
  expect(settings.innerHTML).not.toContain('hunter2');
  fill('max.poll.records', '500');
  expect(screen.getByText('1 problem found.')).toBeVisible();
});

it('reads a chosen UTF-16 file, and keeps the form when the page is left', async () => {
  await openPage('kafka-java');
  const bytes = new Uint8Array(Buffer.from('\ufeffmax.poll.records=77\r\n', 'utf16le'));
  // Node's File, because jsdom's has no `arrayBuffer`.
  fireEvent.change(document.querySelector('[type=file]')!, { target: { files: [new File([bytes], 'a.properties')] } });
  await screen.findByDisplayValue('77');
  cleanup();
  await openPage('kafka-java');
  expect(screen.getByLabelText('max.poll.records')).toHaveValue('77');
});

const getCase = (path: string) =>
  new File([readFileSync(join(process.cwd(), 'tests/tools/config-check/reader/cases', path))], basename(path));
const choose = (...files: File[]) => fireEvent.change(document.querySelector('[type=file]')!, { target: { files } });

it('takes the stack from the files, and offers each subject with its number of findings', async () => {
  render(<CheckPage query={new URLSearchParams()} />);
  choose(getCase('several-workloads-a.yaml'), getCase('batch-listener-a.yml'));
  await screen.findByRole('radio', { name: /^web/ });
  fill('Usual job time', '45s');
  expect(screen.getAllByRole('radio').map((radio) => radio.parentElement!.textContent)).toEqual(
    expect.arrayContaining(
      [/^web: 1 finding/, /^worker: 0 findings/, /^search: 1 finding/].map((text) => expect.stringMatching(text)),
    ),
  );
  fireEvent.click(screen.getByRole('radio', { name: /^worker/ }));
  expect(screen.getByLabelText('Stack')).toHaveValue('kubernetes');
  expect(screen.getByLabelText('terminationGracePeriodSeconds')).toHaveValue('120');
});

it('prefers Spring’s reading to that of the Java client in the link, and names the failure', async () => {
  await openPage('kafka-java');
  fill('Usual job time', '1s');
  choose(getCase('batch-listener-a.yml'));
  await screen.findByLabelText('spring.kafka.consumer.max-poll-records');
  expect(screen.getByLabelText('Stack')).toHaveValue('kafka-spring');
  expect(screen.getByRole('link', { name: 'Max poll interval exceeded' })).toHaveAttribute(
    'href',
    '#/failures/streams/max-poll-exceeded',
  );
  // Each of the two fixes has its own.
  expect(screen.getAllByText('The code for your stack')).toHaveLength(2);
});

it('refuses a folder or an eleventh file, and keeps what was pasted', async () => {
  await openPage('kafka-java');
  fill(FILE, 'max.poll.records=77');
  const folder = { webkitGetAsEntry: () => ({ isDirectory: true, name: 'src' }) };
  fireEvent.drop(screen.getByLabelText(FILE), {
    dataTransfer: { types: ['Files'], files: [new File([], 'src')], items: [folder] },
  });
  expect(screen.getByRole('alert')).toHaveTextContent('src is a folder: choose files in it, such as application.yml');
  choose(...Array.from({ length: 11 }, (_, index) => new File(['a=b'], `${index}.properties`)));
  expect(screen.getByRole('alert')).toHaveTextContent('choose at most 10');
  expect(await screen.findByDisplayValue('77')).toBeVisible();
});

it('opens a worker before a server, and lists the server as not judged', async () => {
  render(<CheckPage query={new URLSearchParams()} />);
  const pod = (name: string) => `kind: Pod\nmetadata: {name: ${name}}\nspec: {containers: [{image: ${name}}]}\n`;
  fill(FILE, `${pod('redis')}---\n${pod('mailer')}`);
  expect(await screen.findByRole('radio', { name: /^mailer/ })).toBeChecked();
  fireEvent.click(screen.getByRole('radio', { name: /^redis ?: not judged/ }));
  expect(await screen.findByText(/it runs Redis, which has no jobs/)).toBeVisible();
});

const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const GRACE = 'terminationGracePeriodSeconds';
const toDeployment = (name: string, seconds: number) =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  template:\n    spec:\n      ${GRACE}: ${seconds}\n      containers:\n        - name: app\n`;

async function pasteAndType(): Promise<void> {
  await openPage('kubernetes');
  fill(FILE, toDeployment('worker', 41));
  await screen.findByDisplayValue('41');
  fill(GRACE, '77');
}

it.each([
  new File([], 'empty.yaml'),
  new File([new Uint8Array([0x25, 0x50, 0x44, 0x46, 0, 1])], 'manual.pdf'),
  new File(['#'.repeat(1_100_000)], 'large.yaml'),
  new File(['{ "a": [1, '], 'cut-off.json'),
  new File(['hello world'], 'notes.txt'),
])('says why it refuses $name, and changes nothing else', async (file) => {
  await pasteAndType();
  choose(new File([toDeployment('web', 5)], 'web.yaml'));
  await screen.findByRole('radio', { name: /^web/ });
  const before = useFormStore.getState();
  choose(file);
  expect(await screen.findByRole('alert')).toHaveTextContent(file.name);
  expect({ ...useFormStore.getState(), fileError: undefined }).toEqual(before);
});

it.each([
  { change: 'a line above', text: `\n${toDeployment('worker', 41)}` },
  { change: 'another name', text: toDeployment('workers', 41) },
  { change: 'a syntax error', text: `${toDeployment('worker', 41)}  - [` },
  { change: 'no text', text: '' },
])('keeps a typed value when the pasted text gets $change', async ({ text }) => {
  await pasteAndType();
  fill(FILE, text);
  expect(screen.getByLabelText(GRACE)).toHaveValue('77');
});

it.each([
  { change: 'deleted', names: ['billing'] },
  { change: 'replaced', names: ['mailer', 'billing'] },
])('doesn’t move a typed value to another workload when its own is $change', async ({ names }) => {
  await openPage('kubernetes');
  const toManifests = (all: readonly string[]) => all.map((name) => toDeployment(name, 41)).join('---\n');
  fill(FILE, `# orders\n${toManifests(['orders', 'billing'])}`);
  await screen.findByDisplayValue('41');
  fill(GRACE, '77');
  fill(FILE, toManifests(names));
  expect(screen.getByLabelText(GRACE)).toHaveValue('41');
});

it('keeps a typed value through a new name and a new line', async () => {
  await pasteAndType();
  fill(FILE, toDeployment('workers', 41));
  fill(FILE, `\n${toDeployment('workers', 41)}`);
  expect(screen.getByLabelText(GRACE)).toHaveValue('77');
});

it('doesn’t apply a value that was typed for the defaults to a file that leaves it unset', async () => {
  await openPage('kubernetes');
  fill(GRACE, '77');
  choose(new File([toDeployment('worker', 41).replace(/.*Seconds.*\n/, '')], 'worker.yaml'));
  await screen.findByText('worker.yaml');
  await waitFor(() => expect(screen.getByLabelText(GRACE)).toHaveValue('30'));
});

it('gives a typed grace period to all containers of the pod, and resets it for all', async () => {
  await openPage('kubernetes');
  fill(FILE, `${toDeployment('worker', 41)}        - {name: proxy, lifecycle: {preStop: {sleep: {seconds: 5}}}}\n`);
  const [app, proxy] = await screen.findAllByRole('radio');
  fill(GRACE, '77');
  fireEvent.click(proxy!);
  expect(screen.getByLabelText(GRACE)).toHaveValue('77');
  press('Reset my values');
  fireEvent.click(app!);
  expect(screen.getByLabelText(GRACE)).toHaveValue('41');
});

it('checks two files of the same name, and keeps a typed value with its own workload', async () => {
  await openPage('kubernetes');
  choose(new File([toDeployment('worker', 41)], 'deployment.yaml'));
  await screen.findByDisplayValue('41');
  fill(GRACE, '77');
  press('Add …');
  choose(new File([toDeployment('worker', 42)], 'deployment.yaml'));
  const [, added] = await screen.findAllByRole('radio');
  expect(screen.getByLabelText(GRACE)).toHaveValue('77');
  fireEvent.click(added!);
  expect(screen.getByLabelText(GRACE)).toHaveValue('42');
});

it.each(['Clear', 'Reset my values'])('undoes “%s”', async (button) => {
  await pasteAndType();
  press(button);
  expect(screen.getByLabelText(GRACE)).not.toHaveValue('77');
  press('Undo');
  expect(screen.getByLabelText(FILE)).toHaveValue(toDeployment('worker', 41));
  expect(screen.getByLabelText(GRACE)).toHaveValue('77');
});

it('undoes several removals in turn', async () => {
  await pasteAndType();
  press('Clear');
  fill(GRACE, '88');
  press('Reset my values');
  press('Undo');
  expect(screen.getByLabelText(GRACE)).toHaveValue('88');
  press('Undo');
  expect(screen.getByLabelText(FILE)).toHaveValue(toDeployment('worker', 41));
});

it('doesn’t apply a value that was typed for one file to another', async () => {
  await openPage('kubernetes');
  choose(new File([toDeployment('orders', 41)], 'orders.yaml'));
  await screen.findByDisplayValue('41');
  fill(GRACE, '77');
  choose(new File([toDeployment('billing', 42)], 'billing.yaml'));
  await screen.findByDisplayValue('42');
  press('Undo');
  expect(screen.getByLabelText(GRACE)).toHaveValue('77');
});

describe('a value that was typed for one service', () => {
  const RECORDS = 'spring.kafka.consumer.max-poll-records';
  const toYaml = (group: string, records: number) =>
    `spring:\n  kafka:\n    consumer:\n      group-id: ${group}\n      max-poll-records: ${records}\n`;
  const chooseYaml = (text: string) => choose(new File([text], 'application.yml'));
  const changeText = (text: string) => fill(FILE, text);
  function pasteOverAll(text: string): void {
    const field = screen.getByLabelText<HTMLTextAreaElement>(FILE);
    field.select();
    fireEvent.paste(field);
    changeText(text);
  }

  async function typeFor(give: (text: string) => void): Promise<void> {
    await openPage('kafka-spring');
    give(toYaml('orders', 900));
    await screen.findByDisplayValue('900');
    fill(RECORDS, '10');
  }

  it.each([
    { how: 'a file of the same name', give: chooseYaml, records: 2000 },
    { how: 'a file with the same value', give: chooseYaml, records: 900 },
    { how: 'a text with another value', give: changeText, records: 2000 },
    { how: 'a pasted text with the same value', give: pasteOverAll, records: 900 },
  ])('doesn’t apply to $how', async ({ give, records }) => {
    await typeFor(give);
    give(toYaml('billing', records));
    await waitFor(() => expect(screen.getByLabelText(RECORDS)).toHaveValue(String(records)));
  });

  it.each([chooseYaml, pasteOverAll])('comes back with Undo', async (give) => {
    await typeFor(give);
    give(toYaml('billing', 2000));
    await screen.findByDisplayValue('2000');
    press('Undo');
    expect(screen.getByLabelText(RECORDS)).toHaveValue('10');
  });

  it('doesn’t hide the value of a file that comes later', async () => {
    await openPage('kafka-spring');
    fill(RECORDS, '10');
    chooseYaml(toYaml('billing', 2000));
    await waitFor(() => expect(screen.getByLabelText(RECORDS)).toHaveValue('2000'));
  });
});
