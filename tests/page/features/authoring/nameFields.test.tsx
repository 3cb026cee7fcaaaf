import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { NameFields } from '#page/features/authoring/NameFields.tsx';
import { startAgain } from '#page/features/timeline/startAgain.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getPreset, openSession } from '../../../support/librarySession.ts';

async function renderFields() {
  await loadCatalogue('work-queue');
  const latest: Pick<{ -readonly [key in keyof Scenario]: Scenario[key] }, 'names'> = {};
  function Editor() {
    const [names, setNames] = useState<Scenario['names']>();
    latest.names = names;
    return <NameFields scenario={{ ...getPreset('sandbox-retries')!, names }} onChange={setNames} />;
  }
  render(<Editor />);
  return latest;
}

test.each([
  ['delivery', 'deliveries'],
  ['API call', 'API calls'],
  ['VM', 'VMs'],
  ['תשלום', 'תשלום'],
])('one field names a job “%s”, and many “%s”', async (one, many) => {
  const latest = await renderFields();
  await userEvent.type(screen.getByLabelText('Job'), `${one} `);
  expect(screen.getByLabelText('Job')).toHaveValue(`${one} `);
  expect(latest.names).toEqual({ job: { one, many } });
});

test('a corrected plural stays, and an empty field removes the name', async () => {
  const latest = await renderFields();
  await userEvent.type(screen.getByLabelText('Job'), 'index');
  await userEvent.clear(screen.getByLabelText(/^Plural/));
  await userEvent.type(screen.getByLabelText(/^Plural/), 'indexes');
  await userEvent.type(screen.getByLabelText('Photo store'), 'Redis');
  expect(latest.names).toEqual({ job: { one: 'index', many: 'indexes' }, 'photo-store': { one: 'Redis' } });
  expect(screen.getAllByLabelText(/^Plural/)).toHaveLength(1);
  await userEvent.clear(screen.getByLabelText('Job'));
  await userEvent.clear(screen.getByLabelText('Photo store'));
  expect(latest.names).toBeUndefined();
});

test('a playground keeps its names when it starts again', async () => {
  await loadCatalogue('work-queue');
  const names = { job: { one: 'payment', many: 'payments' } };
  const session = openSession('sandbox-retries');
  session.getState().write({ names });
  startAgain(session);
  expect(session.getState().scenario.names).toEqual(names);
});
