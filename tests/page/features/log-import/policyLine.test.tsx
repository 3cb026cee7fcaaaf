import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import LogImportDialog from '#page/features/log-import/LogImportDialog.tsx';
import { catalogue } from '#worlds/registry/library.ts';
import { at } from '../../../tools/log-parser/parsedLog.ts';

afterEach(cleanup);

/** Two workers each try one job three times, 2 s apart. */
async function openDialog({ hasArrivals }: { readonly hasArrivals: boolean }) {
  const rows = [1, 2].flatMap((job) =>
    [11, 2_411, 4_811].map((ms) =>
      [job, `w${job}`, at(ms), at(ms + 400), 'failed', ...(hasArrivals ? [at(1)] : [])].join(),
    ),
  );
  const text = [`job,worker,started,ended,status${hasArrivals ? ',created' : ''}`, ...rows].join('\n');
  render(
    <LogImportDialog
      openOtherFile={async () => undefined}
      logFile={{ name: 'a.csv', bytes: new TextEncoder().encode(text) }}
      onClose={() => {}}
    />,
  );
  await findText(/Yes\..*makes 6 attempts and gives up 2 jobs\. Your queue made 6 and seems to have given up 2\./);
}

const findText = (text: RegExp) => screen.findByText(text, {}, { timeout: 30_000 });

function enter(name: string, value: string): void {
  const field = screen.getByRole('spinbutton', { name });
  fireEvent.change(field, { target: { value } });
  fireEvent.keyDown(field, { key: 'Enter' });
}

function play(name: string) {
  fireEvent.click(screen.getByRole('button', { name }));
  const link = readLink(location.hash, catalogue);
  return link.ok ? link.value.scenario.parameters : link.problem;
}

test('an edit is no longer assumed, is checked against the log, and reaches the run', async () => {
  await openDialog({ hasArrivals: true });
  expect(screen.getAllByRole<HTMLInputElement>('spinbutton').map(({ value }) => value)).toEqual([
    '2',
    '3',
    '2000',
    '1',
  ]);
  expect(screen.getByText('(assumed)').parentElement!.textContent).toBe('attempts (assumed)');
  expect(screen.queryByText(/no arrival times/)).toBeNull();
  enter('Maximum attempts', '0');
  expect(screen.queryByText('(assumed)')).toBeNull();
  await findText(/Hardly\..*gives up 0 jobs/);
  enter('Wait before the first retry', '5s');
  expect(play('Replay')).toMatchObject({ maxAttempts: 0, backoffBaseMs: 5_000, asRecorded: true });
});

test('bad input changes nothing, and fewer workers than the log has are simulated', async () => {
  await openDialog({ hasArrivals: false });
  screen.getByText(/changing the number of workers can’t show anything/);
  enter('Maximum attempts', 'many');
  expect(screen.getByRole('alert').textContent).toBe('Enter a number from 0 to 1000.');
  enter('Workers', '1');
  expect(play('Play with fewer workers')).toMatchObject({ workers: 1, maxAttempts: 3, asRecorded: false });
});
