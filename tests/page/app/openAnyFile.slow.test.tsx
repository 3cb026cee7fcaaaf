// Unlike jsdom's, it can be read.
import { File } from 'node:buffer';
import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { App } from '#page/app/App.tsx';
import { useFileDialog } from '#page/state/fileDialog.ts';

const toFile = (content: object) => new File([JSON.stringify(content)], 'download');
const drop = async (file: File) => {
  await screen.findByRole('heading', { level: 1 });
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files: [file] } });
};
async function choose(file: File): Promise<void> {
  await waitFor(() => expect(document.querySelector('[type=file]')).not.toBeNull());
  fireEvent.change(document.querySelector('[type=file]')!, { target: { files: [file] } });
}

beforeEach(() => {
  localStorage.clear();
  useFileDialog.setState({ log: undefined, error: undefined });
});

describe.each([
  ['#/workshops', choose],
  ['#/import', choose],
  ['#/check', choose],
  ['#/check', drop],
  ['#/build/worker', drop],
  ['#/concepts', drop],
])('%s, by %o', (page, give) => {
  beforeEach(() => {
    location.hash = page;
    render(<App />);
  });

  it.each([
    ['a lesson', { format: 1, title: 'Mine', cards: [{ say: 'Hello' }] }, '#/lesson?'],
    ['a scenario', { format: 1, preset: 'poison', seed: 99 }, '#/play?s=poison&r=99'],
  ])('opens %s', async (_, content, link) => {
    await give(toFile(content));
    await waitFor(() => expect(location.hash).toContain(link));
  });

  it('opens saved work', async () => {
    await give(toFile({ format: 'lockstep-work', version: 1, work: { 'lockstep.bet.naive': 2 } }));
    fireEvent.click(await screen.findByRole('button', { name: 'Done' }));
    expect(localStorage.getItem('lockstep.bet.naive')).toBe('2');
  });

  it('says what is wrong with an invalid lesson, and stays', async () => {
    await give(toFile({ format: 1, title: 'Mine', cards: [] }));
    await screen.findByText(/0 cards/);
    expect(location.hash).toBe(page);
  });
});
