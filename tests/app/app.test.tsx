import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import axe from 'axe-core';
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { App } from '../../src/app/App.tsx';
import { frontQuestions } from '../../src/app/questions.ts';
import { parseRoute } from '../../src/app/route.ts';
import { preloadModules } from '../../src/ui/index.ts';
import { lessons } from '../../src/worlds/lessons.ts';
import { outages } from '../../src/worlds/outages.ts';
import { worldOfPreset } from '../../src/worlds/worldIndex.ts';

// What loads on its own is transformed once here, so that no test waits for that.
beforeAll(() => preloadModules());

function go(hash: string) {
  act(() => {
    location.hash = hash;
    window.dispatchEvent(new HashChangeEvent('hashchange'));
  });
}

beforeEach(() => {
  localStorage.clear();
  document.documentElement.removeAttribute('data-theme');
  history.replaceState(null, '', '#/');
});

const theme = () => document.documentElement.dataset.theme;

async function violations() {
  // Contrast and size need a browser that paints; the tokens' contrasts have a test of their own.
  const { violations: found } = await axe.run(document.body, { rules: { 'color-contrast': { enabled: false } } });
  return found.map((one) => `${one.id}: ${one.nodes.map((node) => node.html).join(' | ')}`);
}

describe('the front door', () => {
  it('has one big way in, and every link on it leads to a page', async () => {
    render(<App />);
    const start = await screen.findByRole('link', { name: 'Start: watch jobs get lost' });
    expect(parseRoute(start.getAttribute('href') ?? '')).toMatchObject({ page: 'play' });
    for (const link of screen.getAllByRole('link')) {
      const href = link.getAttribute('href') ?? '';
      if (href.startsWith('#')) expect(parseRoute(href).page, href).not.toBe('unknown');
    }
  });

  it('leads to each workshop', () => {
    render(<App />);
    const cards = within(screen.getByRole('region', { name: 'Workshops' })).getAllByRole('link');
    expect(cards.map((card) => card.getAttribute('href'))).toEqual(lessons.map(({ id }) => `#/learn/${id}`));
  });

  it('asks only questions that a scenario answers, each once', () => {
    const asked = frontQuestions.flatMap(({ questions }) => questions.map(({ preset }) => preset));
    expect(new Set(asked).size).toBe(asked.length);
    expect(asked.filter((preset) => worldOfPreset(preset) === undefined)).toEqual([]);
  });

  it('has the real outages in a group of their own', () => {
    const group = frontQuestions.find(({ title }) => title === 'Real outages');
    const presets = group?.questions.map(({ preset }) => preset);
    expect(presets).toEqual([...outages.map(({ preset }) => preset), 'on-call-github-2018']);
  });

  it.each([
    ['DLQ', /dead letters/i],
    ['split brain', /two leaders/i],
    ['zookeeper', /ZooKeeper/],
    ['done twice', /visibility timeout/i],
  ])('finds a scenario by the words “%s”', async (words, title) => {
    render(<App />);
    await userEvent.type(screen.getByRole('searchbox'), words);
    expect(screen.getAllByRole('link', { name: title })[0]).toBeVisible();
    await userEvent.clear(screen.getByRole('searchbox'));
    await userEvent.type(screen.getByRole('searchbox'), 'qqq');
    screen.getByText(/^Nothing found/);
  });

  it('shows its address as a QR code', async () => {
    render(<App />);
    await userEvent.click(screen.getByRole('button', { name: 'QR code' }));
    const dialog = screen.getByRole('dialog');
    expect(await within(dialog).findByRole('img', { name: /QR code of http.*#\/$/ })).toBeVisible();
    await userEvent.click(within(dialog).getByRole('button', { name: 'Close' }));
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  it('leads to issues, pull requests and discussions, the issue prefilled with the place', () => {
    const repository = 'https://example.org/owner/name';
    vi.stubEnv('REPOSITORY_URL', repository);
    render(<App />);
    const issue = new URL(screen.getByRole('link', { name: 'Report an issue' }).getAttribute('href') ?? '');
    expect(issue.searchParams.get('body')).toContain(location.href);
    expect(screen.getByRole('link', { name: 'Pull requests' })).toHaveAttribute('href', `${repository}/pulls`);
    expect(screen.getByRole('link', { name: 'Discussions' })).toHaveAttribute('href', `${repository}/discussions`);
    expect(issue.origin + issue.pathname).toBe(`${repository}/issues/new`);
  });

  it('has no links in the footer if no repository is configured', () => {
    vi.stubEnv('REPOSITORY_URL', '');
    render(<App />);
    expect(within(screen.getByRole('contentinfo')).queryAllByRole('link')).toEqual([]);
  });

  it('passes axe', async () => {
    render(<App />);
    expect(await violations()).toEqual([]);
  });
});

describe('the ways', () => {
  it.each([
    ['#/cloud', 'In the cloud'],
    ['#/concepts/jitter', 'Concepts and patterns'],
    ['#/limits', 'What this does not model'],
    ['#/reading', 'Further reading'],
  ])('%s shows %s, and passes axe', async (hash, heading) => {
    history.replaceState(null, '', hash);
    render(<App />);
    expect(await screen.findByRole('heading', { level: 1, name: heading })).toBeVisible();
    expect(document.title).toContain(heading);
    expect(await violations()).toEqual([]);
  });

  it('the menu leads to the run sheets, in which each run opens beside its lesson', async () => {
    history.replaceState(null, '', '#/reading');
    render(<App />);
    go(screen.getByRole('link', { name: 'Lead a workshop' }).getAttribute('href')!);
    await screen.findByRole('heading', { level: 1, name: /^Workshop 1/ });
    const run = await screen.findByRole('link', { name: 'Where is wedding-1.jpg?' });
    const route = parseRoute(run.getAttribute('href')!);
    expect(route).toMatchObject({ page: 'lesson', lesson: '01-work-queues' });
    expect(route.query.get('s')).toBe('naive');
    expect(await violations()).toEqual([]);
    go('#/run-sheet/05-nothing');
    expect(await screen.findByRole('alert')).toHaveTextContent('05-nothing');
  });

  it('says so where there is no such page, and shows the way on', async () => {
    history.replaceState(null, '', '#/plya?s=naive');
    render(<App />);
    expect(await screen.findByRole('alert')).toHaveTextContent('This page does not exist.');
    expect(screen.getByRole('alert')).toHaveTextContent('/plya');
    expect(screen.getByRole('link', { name: 'Go to the start page' })).toHaveAttribute('href', '#/');
  });

  it('follows a link that is pasted into the open tab, and takes the focus to the content', async () => {
    render(<App />);
    go('#/reading');
    expect(await screen.findByRole('heading', { level: 1, name: 'Further reading' })).toBeVisible();
    expect(screen.getByRole('main')).toHaveFocus();
    expect(screen.getByRole('link', { name: 'Reading' })).toHaveAttribute('aria-current', 'page');
  });

  it('marks the concept that a link names, and says so where there is none', async () => {
    history.replaceState(null, '', '#/concepts/jitter');
    render(<App />);
    const jitter = await screen.findByRole('region', { name: 'Jitter' });
    expect(jitter).toHaveFocus();
    go('#/concepts/nonsense');
    expect(await screen.findByText(/There is no concept “nonsense”/)).toBeVisible();
  });
});

describe('the theme', () => {
  it('comes from the link, stays on the way, and is not stored', async () => {
    history.replaceState(null, '', '#/?theme=projector');
    render(<App />);
    expect(theme()).toBe('projector');
    go('#/reading');
    expect(theme()).toBe('projector');
    expect(localStorage).toHaveLength(0);
  });

  it('is the person’s own once chosen, also against the link', async () => {
    history.replaceState(null, '', '#/?theme=projector');
    render(<App />);
    await userEvent.click(screen.getByRole('button', { name: 'Theme' }));
    expect(screen.getByRole('menuitemradio', { name: 'Projector' })).toBeChecked();
    await userEvent.click(screen.getByRole('menuitemradio', { name: 'Dark' }));
    expect(theme()).toBe('dark');
    go('#/reading');
    expect(theme()).toBe('dark');
    expect(screen.getByRole('button', { name: 'Theme' })).toBeVisible();
  });
});

describe('the help', () => {
  it('opens and closes with ?, but not while one types', async () => {
    render(
      <>
        <App />
        <input aria-label="A field" />
      </>,
    );
    await userEvent.keyboard('?');
    expect(await screen.findByRole('dialog', { name: 'Help and keys' })).toBeVisible();
    await userEvent.keyboard('?');
    expect(screen.queryByRole('dialog')).toBeNull();
    await userEvent.type(screen.getByRole('textbox', { name: 'A field' }), '?');
    expect(screen.queryByRole('dialog')).toBeNull();
  });
});
