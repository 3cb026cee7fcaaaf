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
import { getWorldIdOfPreset } from '../../src/worlds/worldIndex.ts';

// Preload the lazy modules once, so that no test waits for their transform.
beforeAll(() => preloadModules());

function navigate(hash: string) {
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

async function getAxeViolations() {
  // Contrast needs a real browser; the design tokens have their own contrast test.
  const { violations: found } = await axe.run(document.body, { rules: { 'color-contrast': { enabled: false } } });
  return found.map((one) => `${one.id}: ${one.nodes.map((node) => node.html).join(' | ')}`);
}

describe('the front page', () => {
  it('has a Start link, and no broken internal links', async () => {
    render(<App />);
    const start = await screen.findByRole('link', { name: 'Start: watch jobs get lost' });
    expect(parseRoute(start.getAttribute('href') ?? '')).toMatchObject({ page: 'play' });
    for (const link of screen.getAllByRole('link')) {
      const href = link.getAttribute('href') ?? '';
      if (href.startsWith('#')) expect(parseRoute(href).page, href).not.toBe('unknown');
    }
  });

  it('links to each workshop', () => {
    render(<App />);
    const cards = within(screen.getByRole('region', { name: 'Workshops' })).getAllByRole('link');
    expect(cards.map((card) => card.getAttribute('href'))).toEqual(lessons.map(({ id }) => `#/learn/${id}`));
  });

  it('lists only questions with an existing scenario, each once', () => {
    const presets = frontQuestions.flatMap(({ questions }) => questions.map(({ preset }) => preset));
    expect(new Set(presets).size).toBe(presets.length);
    expect(presets.filter((preset) => getWorldIdOfPreset(preset) === undefined)).toEqual([]);
  });

  it('lists the real outages as a separate group', () => {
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

  it('shows its URL as a QR code', async () => {
    render(<App />);
    await userEvent.click(screen.getByRole('button', { name: 'QR code' }));
    const dialog = screen.getByRole('dialog');
    expect(await within(dialog).findByRole('img', { name: /QR code of http.*#\/$/ })).toBeVisible();
    await userEvent.click(within(dialog).getByRole('button', { name: 'Close' }));
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  it('links to issues, pull requests and discussions, with the current URL prefilled in a new issue', () => {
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
    expect(await getAxeViolations()).toEqual([]);
  });
});

describe('navigation', () => {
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
    expect(await getAxeViolations()).toEqual([]);
  });

  it('the menu links to the run sheets, whose runs open in their lesson', async () => {
    history.replaceState(null, '', '#/reading');
    render(<App />);
    navigate(screen.getByRole('link', { name: 'Lead a workshop' }).getAttribute('href')!);
    await screen.findByRole('heading', { level: 1, name: /^Workshop 1/ });
    const run = await screen.findByRole('link', { name: 'Where is wedding-1.jpg?' });
    const route = parseRoute(run.getAttribute('href')!);
    expect(route).toMatchObject({ page: 'lesson', lesson: '01-work-queues' });
    expect(route.query.get('s')).toBe('naive');
    expect(await getAxeViolations()).toEqual([]);
    navigate('#/run-sheet/05-nothing');
    expect(await screen.findByRole('alert')).toHaveTextContent('05-nothing');
  });

  it('shows a not-found page with a link to the start page', async () => {
    history.replaceState(null, '', '#/plya?s=naive');
    render(<App />);
    expect(await screen.findByRole('alert')).toHaveTextContent('This page does not exist.');
    expect(screen.getByRole('alert')).toHaveTextContent('/plya');
    expect(screen.getByRole('link', { name: 'Go to the start page' })).toHaveAttribute('href', '#/');
  });

  it('follows a hash change, and moves the focus to the content', async () => {
    render(<App />);
    navigate('#/reading');
    expect(await screen.findByRole('heading', { level: 1, name: 'Further reading' })).toBeVisible();
    expect(screen.getByRole('main')).toHaveFocus();
    expect(screen.getByRole('link', { name: 'Reading' })).toHaveAttribute('aria-current', 'page');
  });

  it('focuses the concept named in the URL, and reports an unknown one', async () => {
    history.replaceState(null, '', '#/concepts/jitter');
    render(<App />);
    const jitter = await screen.findByRole('region', { name: 'Jitter' });
    expect(jitter).toHaveFocus();
    navigate('#/concepts/nonsense');
    expect(await screen.findByText(/There is no concept “nonsense”/)).toBeVisible();
  });
});

describe('the theme', () => {
  it('comes from the URL, survives navigation, and is not stored', async () => {
    history.replaceState(null, '', '#/?theme=projector');
    render(<App />);
    expect(theme()).toBe('projector');
    navigate('#/reading');
    expect(theme()).toBe('projector');
    expect(localStorage).toHaveLength(0);
  });

  it('chosen by the user overrides the URL', async () => {
    history.replaceState(null, '', '#/?theme=projector');
    render(<App />);
    await userEvent.click(screen.getByRole('button', { name: 'Theme' }));
    expect(screen.getByRole('menuitemradio', { name: 'Projector' })).toBeChecked();
    await userEvent.click(screen.getByRole('menuitemradio', { name: 'Dark' }));
    expect(theme()).toBe('dark');
    navigate('#/reading');
    expect(theme()).toBe('dark');
    expect(screen.getByRole('button', { name: 'Theme' })).toBeVisible();
  });
});

describe('the help', () => {
  it('toggles with ?, except while typing', async () => {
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
