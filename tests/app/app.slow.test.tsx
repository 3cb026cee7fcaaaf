import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import axe from 'axe-core';
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { App } from '../../src/app/App.tsx';
import { commonQuestions, outageQuestions } from '../../src/app/questions.ts';
import { parseRoute } from '../../src/app/route.ts';
import { saveWorkshopPlace } from '../../src/state/workshopProgress.ts';
import { preloadModules } from '../../src/ui/index.ts';
import { lessons } from '../../src/worlds/lessons.ts';
import { outages } from '../../src/worlds/outages.ts';
import { isListed, worldIndex } from '../../src/worlds/worldIndex.ts';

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
    const start = await screen.findByRole('link', { name: 'Start Workshop 1' });
    expect(parseRoute(start.getAttribute('href') ?? '')).toMatchObject({ page: 'lesson', lesson: lessons[0]!.id });
    for (const link of screen.getAllByRole('link')) {
      const href = link.getAttribute('href') ?? '';
      if (href.startsWith('#')) expect(parseRoute(href).page, href).not.toBe('unknown');
    }
  });

  it('links to each workshop', () => {
    render(<App />);
    const cards = within(screen.getByRole('region', { name: /^\w+ workshops$/ })).getAllByRole('link');
    expect(cards.map((card) => card.getAttribute('href'))).toEqual(lessons.map(({ id }) => `#/learn/${id}`));
  });

  it('has at most 21 links and buttons besides the workshops’ cards, header and footer included', () => {
    vi.stubEnv('REPOSITORY_URL', 'https://example.org/owner/name');
    localStorage.setItem('lockstep.lessons', JSON.stringify([{ key: 'a' }, { key: 'b' }]));
    render(<App />);
    screen.getByRole('link', { name: 'Your lessons' });
    // The header shows either its links or, on a phone, the menu that replaces them.
    const controls = [...screen.getAllByRole('link'), ...screen.getAllByRole('button')].filter(
      (control) => control !== screen.getByRole('button', { name: 'Pages' }),
    );
    expect(controls.length - lessons.length).toBeLessThanOrEqual(21);
  });

  it('continues a begun workshop at the stage that an earlier release saved', () => {
    localStorage.setItem('lockstep.progress.02-sharing-work', '"implement"');
    render(<App />);
    const href = '#/learn/02-sharing-work?stage=implement';
    expect(screen.getByRole('link', { name: 'Continue Workshop 2' })).toHaveAttribute('href', href);
    const card = screen.getByRole('link', { name: /^Continue workshop 2,/ });
    expect(card).toHaveAttribute('href', href);
    expect(card.closest('li')).toHaveTextContent('Continue: Implement4 of 6');
  });

  it('offers the next workshop once the last stage is reached, and ignores invalid progress', () => {
    localStorage.setItem('lockstep.progress.01-work-queues', '"reflect"');
    localStorage.setItem('lockstep.place.02-sharing-work', '{"stage":7}');
    localStorage.setItem('lockstep.progress.02-sharing-work', '"nonsense"');
    render(<App />);
    expect(screen.getByRole('link', { name: 'Start Workshop 2' })).toHaveAttribute('href', '#/learn/02-sharing-work');
  });

  it.each([
    ['observe', 'quorum', false, 'Continue Workshop 4', '#/learn/04-consensus?stage=observe&step=quorum'],
    ['reflect', 'your-state', false, 'Continue Workshop 4', '#/learn/04-consensus?stage=reflect&step=your-state'],
    ['reflect', 'recap', true, 'Start Workshop 5', '#/learn/05-streams'],
  ] as const)('leads on from the step that was left last: %s, %s', (stage, step, isFinished, name, href) => {
    localStorage.setItem('lockstep.progress.01-work-queues', '"observe"');
    localStorage.setItem('lockstep.progress.04-consensus', '"test"');
    saveWorkshopPlace('04-consensus', { stage, step, isFinished });
    render(<App />);
    expect(screen.getByRole('link', { name })).toHaveAttribute('href', href);
  });

  it('takes progress from a rule that an earlier release saved', () => {
    localStorage.setItem('lockstep.rule.grant-vote', JSON.stringify({ code: 'return true;' }));
    render(<App />);
    expect(screen.getByRole('link', { name: 'Continue Workshop 4' })).toHaveAttribute(
      'href',
      '#/learn/04-consensus?stage=implement',
    );
  });

  it('hands a search to the Scenarios page', async () => {
    render(<App />);
    await userEvent.type(screen.getByRole('searchbox'), 'split brain{Enter}');
    await screen.findByRole('heading', { level: 1, name: 'Scenarios' });
    expect(screen.getByRole('searchbox')).toHaveValue('split brain');
  });

  it('offers a file, an example and export queries for a log', async () => {
    render(<App />);
    await userEvent.click(screen.getByRole('button', { name: 'Drop a log here' }));
    const dialog = within(screen.getByRole('dialog'));
    dialog.getByRole('button', { name: /^Open a log/ });
    dialog.getByRole('heading', { name: 'How do I get such a log?' });
    expect(dialog.getByRole('link', { name: 'See an example' })).toHaveAttribute('href', '#/play?s=your-queue');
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

describe('the Scenarios page', () => {
  beforeEach(() => history.replaceState(null, '', '#/scenarios'));

  const getLinkedPresets = () =>
    [...document.querySelectorAll<HTMLAnchorElement>('main a[href^="#/play"]')].map(({ hash }) =>
      parseRoute(hash).query.get('s'),
    );

  it('links to every listed scenario once', () => {
    render(<App />);
    const listed = worldIndex.flatMap(({ presets }) => presets.filter((preset) => isListed(preset)));
    expect(getLinkedPresets().toSorted()).toEqual(listed.toSorted());
  });

  it('shows every common question as a card', () => {
    render(<App />);
    for (const { preset, text } of [...commonQuestions, outageQuestions].flatMap(({ questions }) => questions))
      expect(document.querySelector(`h3 a[href="#/play?s=${preset}"]`)).toHaveTextContent(text);
  });

  it('narrows to the real outages and their on-call rounds', () => {
    render(<App />);
    navigate(screen.getByText('Real outages', { selector: 'a' }).getAttribute('href')!);
    const onCall = worldIndex.flatMap(({ presets }) =>
      presets.filter((id) => id.startsWith('on-call-') && isListed(id)),
    );
    expect(getLinkedPresets().toSorted()).toEqual([...outages.map(({ preset }) => preset), ...onCall].toSorted());
  });

  it.each([
    ['DLQ', /dead letters/i],
    ['split brain', /two leaders/i],
    ['zookeeper', /ZooKeeper/],
    ['done twice', /^Why was this job done twice/],
  ])('finds a scenario by the words “%s”, and keeps them in the URL', async (words, title) => {
    render(<App />);
    const entryCount = history.length;
    await userEvent.type(screen.getByLabelText('Search all scenarios'), words);
    expect(screen.getAllByRole('link', { name: title })[0]).toBeVisible();
    expect(parseRoute(location.hash).query.get('q')).toBe(words);
    expect(history.length).toBe(entryCount);
  });

  it.each(['sandbox', 'Playgrounds'])('finds the six playgrounds by “%s”', async (query) => {
    history.replaceState(null, '', `#/scenarios?q=${query}`);
    render(<App />);
    const links = await screen.findAllByRole('link', { name: /^Playground: / });
    expect(links).toHaveLength(6);
    expect(links[3]).toHaveAttribute('href', '#/play?s=sandbox-raft');
    expect(screen.queryByText(/Nothing found/)).toBeNull();
  });

  it('suggests searches and scenarios when nothing is found', () => {
    history.replaceState(null, '', '#/scenarios?q=qqq');
    render(<App />);
    screen.getByText(/^Nothing found/);
    expect(getLinkedPresets()).toContain('naive');
    for (const { hash } of within(
      screen.getByRole('navigation', { name: 'Suggested searches' }),
    ).getAllByRole<HTMLAnchorElement>('link')) {
      navigate(hash);
      screen.getByText(/^\d+ found/);
    }
  });
});

describe('the page for trainers', () => {
  it('shows the front page’s URL as a QR code', async () => {
    history.replaceState(null, '', '#/trainers');
    render(<App />);
    await userEvent.click(screen.getByRole('button', { name: 'QR code' }));
    const dialog = screen.getByRole('dialog');
    expect(await within(dialog).findByRole('img', { name: /QR code of http.*#\/$/ })).toBeVisible();
    await userEvent.click(within(dialog).getByRole('button', { name: 'Close' }));
    expect(screen.queryByRole('dialog')).toBeNull();
  });
});

describe('navigation', () => {
  it.each([
    ['#/workshops', 'Workshops'],
    ['#/scenarios?topic=outages', 'Scenarios'],
    ['#/reference', 'Reference'],
    ['#/trainers', 'For trainers'],
    ['#/check', 'Check your configuration'],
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

  it('the menu links to the run sheets, whose steps open in their lesson', async () => {
    history.replaceState(null, '', '#/reading');
    render(<App />);
    navigate(screen.getByRole('link', { name: 'For trainers' }).getAttribute('href')!);
    navigate(screen.getByRole('link', { name: /^Workshop 1/ }).getAttribute('href')!);
    await screen.findByRole('heading', { level: 1, name: /^Workshop 1/ });
    const run = (await screen.findAllByRole('link', { name: '2. Where is wedding-1.jpg?' }))[0]!;
    const route = parseRoute(run.getAttribute('href')!);
    expect(route).toMatchObject({ page: 'lesson', lesson: '01-work-queues' });
    expect(route.query.get('step')).toBe('naive');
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
    expect(screen.getByRole('link', { name: 'Reference' })).toHaveAttribute('aria-current', 'true');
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
