import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { FileHost } from '#page/app/FileHost.tsx';
import PlayerPage from '#page/features/player/PlayerPage.tsx';
import { autoplayRequest } from '#page/state/autoplayRequest.ts';
import { getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { usePositionStore } from '#page/state/positionStore.ts';
import { chooseFromMenu, openDetails, revealAction, toggleDetails } from './controls.ts';

const open = (query: string) => render(<PlayerPage query={new URLSearchParams(query)} />);
/** Follows a link, which adds a history entry. */
function follow(rerender: ReturnType<typeof open>['rerender'], query: string): void {
  history.pushState(null, '', `#/play?${query}`);
  rerender(<PlayerPage query={new URLSearchParams(query)} />);
}
/** Finds an element in a lazily loaded component. */
const findByRole = (role: string, name: string) => screen.findByRole(role, { name });
const button = (name: string | RegExp) => screen.getByRole('button', { name });
/** The panel's primary button pauses too. */
const transportButton = (name: string) =>
  within(screen.getByRole('region', { name: 'Transport' })).getByRole('button', { name });
/** Finds a control in Details › What if, opening it if necessary. */
const findSetting = async (role: string, name: string) => {
  await openDetails('What if');
  return findByRole(role, name);
};
const isChanged = () => screen.queryByRole('heading', { level: 1, name: /\(changed\)$/ }) !== null;

// Loading is tested in `worlds.slow.test.tsx`.
beforeAll(() => loadCatalogue('work-queue'));

beforeEach(() => {
  localStorage.clear();
  history.replaceState(null, '', '#');
});
afterEach(() => {
  vi.restoreAllMocks();
  localStorage.clear();
});

/**
 * Mocks animation frames, and returns a function that runs `count` of them, 50 ms apart. The clock is frozen within a
 * frame, so none exceeds its budget.
 */
function mockAnimationFrames() {
  const waiting: FrameRequestCallback[] = [];
  let nowMs = 1_000;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(window, 'requestAnimationFrame').mockImplementation((callback) => waiting.push(callback));
  vi.spyOn(window, 'cancelAnimationFrame').mockImplementation(() => {});
  return (count: number) =>
    act(async () => {
      for (let n = 0; n < count; n++) {
        nowMs += 50;
        for (const callback of waiting.splice(0)) callback(nowMs);
      }
    });
}

/** Creates a file with `arrayBuffer()`, which jsdom lacks. */
function createFile(text: string): File {
  const { buffer } = new TextEncoder().encode(text);
  const read = (start?: number, end?: number) => ({ arrayBuffer: async () => buffer.slice(start, end) });
  return Object.assign(new File([text], 'bad.json'), read(), { slice: read });
}

describe('a link', () => {
  it('opens its scenario paused, with the question, and without a metric that reveals the answer', async () => {
    open('s=naive');
    screen.getByRole('heading', { level: 1, name: 'Where is wedding-1.jpg?' });
    screen.getByRole('heading', { level: 2, name: /How many/ });
    expect(screen.queryByText(/0 lost/)).toBeNull();
    await userEvent.click(button('Play'));
    screen.getByText(/0 lost/);
  });

  it.each([
    ['names no scenario that there is', 's=naiv', /naiv/],
    ['has a value out of range', 's=naive&set=failureProbability:7', /failureProbability/],
    ['has a key that nobody knows', 's=naive&zebra=1', /zebra/],
    ['was cut off', 's=naive&r=', /cut off/],
    ['names a panel that there is not', 's=naive&p=zebra', /panel\) is "zebra": expected controls/],
    ['names a workshop that there is not', 'lesson=99-zebras', /no open workshop "99-zebras"/],
    ['names a stage that there is not', 'lesson=01-work-queues&stage=zebra', /no stage "zebra": expected context/],
    ['names no scenario at all', '', /does not name a scenario/],
  ])('that %s shows an error, and opens no fallback', async (_, query, sentence) => {
    open(query);
    expect(await screen.findByRole('alert')).toHaveTextContent(sentence);
    expect(screen.queryByRole('button', { name: 'Play' })).toBeNull();
    expect(screen.getByRole('link', { name: 'Go to Home' })).toHaveAttribute('href', '#/');
  });

  it.each([
    ['once', 's%3Dnaive%26r%3D3'],
    ['twice', 's%253Dnaive%2526r%253D3'],
  ])('whose query was percent-encoded %s still opens', (_, query) => {
    open(query);
    screen.getByRole('heading', { level: 1, name: 'Where is wedding-1.jpg?' });
  });

  it('to an unknown stage offers the workshop', async () => {
    open('lesson=01-work-queues&stage=zebra');
    expect(await screen.findByRole('link', { name: /^Open workshop 1/ })).toHaveAttribute(
      'href',
      '#/learn/01-work-queues',
    );
  });

  it('that is invalid but names a preset offers that preset', async () => {
    open('s=naive&set=failureProbability:7');
    expect(await screen.findByRole('link', { name: /^Open “Where is wedding-1.jpg/ })).toHaveAttribute(
      'href',
      '#/play?s=naive',
    );
  });

  it('saves no draft for opening and playing alone', async () => {
    const runFrames = mockAnimationFrames();
    open('s=naive');
    await userEvent.click(button('Play'));
    await runFrames(20);
    await userEvent.click(transportButton('Pause'));
    await act(() => new Promise((resolve) => setTimeout(resolve, 700)));
    expect(localStorage.getItem('lockstep.drafts')).toBeNull();
    expect(location.hash).toBe('');
  });

  it('is updated at once after an edit, and a draft is saved', async () => {
    open('s=naive');
    fireEvent.change(await findSetting('combobox', 'Retry strategy'), { target: { value: 'requeue' } });
    await Promise.resolve();
    expect(location.hash).toContain('set=retryStrategy:requeue');
    expect(JSON.parse(localStorage.getItem('lockstep.drafts') ?? '[]')).toHaveLength(1);
    expect(isChanged()).toBe(true);
  });

  it('of a newer version opens with a notice, which can be closed', async () => {
    open('s=naive&e=999');
    expect(screen.getByText(/made with a newer version of Lockstep/)).toBeInTheDocument();
    await userEvent.click(button('Close this notice'));
    expect(screen.queryByText(/made with a newer version of Lockstep/)).toBeNull();
  });

  it.each([
    ['worker-50', 'Worker 50 does not exist in this run: there are 4.'],
    ['producer-7', 'Producer 7 does not exist in this run: there is only one.'],
    ['photo-store', 'The photo store does not exist in this run.'],
  ])('that selects the nonexistent %s opens with a notice', (url, sentence) => {
    open(`s=naive&sel=${url}`);
    screen.getByRole('heading', { level: 1, name: 'Where is wedding-1.jpg?' });
    screen.getByText(sentence);
  });

  it('that selects an existing process shows no notice', () => {
    open('s=naive&sel=worker-4');
    expect(screen.queryByText(/does not exist in this run/)).toBeNull();
  });

  it('that is invalid offers to open a file instead, and reports errors in that file', async () => {
    const user = userEvent.setup({ applyAccept: false });
    open('s=naiv');
    await findByRole('button', 'Open a file …');
    const file = screen.getByLabelText('Scenario file');
    await user.upload(file, createFile('once upon a time'));
    await screen.findByText(/the file bad.json, line 1, column 1/i);
    expect(location.hash).toBe('');
    await user.upload(file, createFile('{"format":1,"preset":"poison","seed":99}'));
    await waitFor(() => expect(location.hash).toBe('#/play?s=poison&r=99&e=7'));
  });

  it('is replaced by a file dropped on the page', async () => {
    open('s=naive');
    render(<FileHost />);
    const drop = (content: string) =>
      fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files: [createFile(content)] } });
    expect(drop('once upon a time')).toBe(false);
    await screen.findByText(/the file bad.json, line 1, column 1/i);
    expect(location.hash).toBe('');
    drop('{"format":1,"preset":"poison","seed":99}');
    await waitFor(() => expect(location.hash).toBe('#/play?s=poison&r=99&e=7'));
  });

  it('that is invalid saves the previous edit, and links back to it', async () => {
    const { rerender } = open('s=naive');
    fireEvent.change(await findSetting('combobox', 'Retry strategy'), { target: { value: 'requeue' } });
    follow(rerender, 's=naiv');
    const back = await screen.findByRole('link', { name: /^Back to “Where is wedding-1.jpg/ });
    expect(back).toHaveAttribute('href', '#/play?s=naive&r=3&set=retryStrategy:requeue&e=7');
    const [draft] = JSON.parse(localStorage.getItem('lockstep.drafts') ?? '[]');
    expect(draft.link).toBe(back.getAttribute('href'));
    follow(rerender, 's=naive&r=3&set=retryStrategy:requeue&e=7');
    expect(isChanged()).toBe(true);
  });

  it('that replaces another saves the previous edit as a draft', async () => {
    const { rerender } = open('s=naive');
    fireEvent.change(await findSetting('combobox', 'Retry strategy'), { target: { value: 'requeue' } });
    follow(rerender, 's=poison');
    const drafts: { link: string }[] = JSON.parse(localStorage.getItem('lockstep.drafts') ?? '[]');
    expect(drafts.map(({ link }) => link)).toEqual(['#/play?s=naive&r=3&set=retryStrategy:requeue&e=7']);
  });
});

describe('a run that throws on startup', () => {
  /** Injects a bug that occurs only with certain parameters. */
  function throwOnStartupIf(isBad: (parameters: Parameters) => boolean): void {
    vi.spyOn(console, 'error').mockImplementation(() => {});
    const { kernel } = getLoadedWorld('work-queue')!;
    const { processes } = kernel;
    vi.spyOn(kernel, 'processes').mockImplementation((parameters) => {
      if (isBad(parameters)) throw new Error('a bug');
      return processes(parameters);
    });
  }
  const message = /^This run can’t start/;

  it('shows an error', async () => {
    throwOnStartupIf(({ workers }) => workers === 9);
    open('s=naive&r=3&set=workers:9&e=7');
    expect(await screen.findByRole('alert')).toHaveTextContent(message);
    expect(screen.getByRole('alert')).toHaveTextContent('a bug');
    screen.getByRole('link', { name: 'Go to Home' });
  });

  it('keeps the previous run and its undo history', async () => {
    throwOnStartupIf(({ workers }) => workers === 9);
    const { rerender } = open('s=naive');
    await userEvent.click(revealAction('Kill a worker'));
    follow(rerender, 's=naive&r=3&set=workers:9&e=7');
    expect(screen.getByRole('alert')).toHaveTextContent(message);
    const back = screen.getByRole('link', { name: /^Back to “Where is wedding-1.jpg/ }).getAttribute('href')!;
    follow(rerender, back.slice(back.indexOf('?') + 1));
    expect(isChanged()).toBe(true);
    fireEvent.keyDown(document.body, { key: 'z', code: 'KeyZ', ctrlKey: true });
    expect(isChanged()).toBe(false);
  });

  it('shows an error in a comparison too', () => {
    throwOnStartupIf(({ poisonItems }) => (poisonItems as readonly number[]).length > 0);
    open('s=naive&vs=poison');
    expect(screen.getByRole('alert')).toHaveTextContent(message);
    expect(screen.queryByRole('link', { name: /^Back to/ })).toBeNull();
  });
});

describe('Start', () => {
  it('plays, unless the scenario has an open bet', () => {
    autoplayRequest.ask();
    const { unmount } = open('s=naive');
    button('Play');
    unmount();
    localStorage.setItem('lockstep.bet.naive', '0');
    open('s=naive').unmount();
    autoplayRequest.ask();
    open('s=naive');
    transportButton('Pause');
  });
});

describe('the keyboard', () => {
  it('plays with Space, steps with arrows and restarts with R, except in a text field', async () => {
    // Mock animation frames, so that no time passes between keys.
    mockAnimationFrames();
    open('s=naive');
    await userEvent.keyboard(' ');
    transportButton('Pause');
    await userEvent.keyboard(' ');
    button('Play');
    const moment = screen.getByRole('slider', { name: 'Moment of the run' });
    await userEvent.keyboard('{Shift>}{ArrowRight}{ArrowRight}{/Shift}');
    expect(moment).toHaveValue('200000');
    await userEvent.keyboard('r');
    expect(moment).toHaveValue('0');
    await userEvent.click(await findSetting('spinbutton', 'Failure rate, as a number'));
    await userEvent.keyboard('k');
    button('Play');
  });
});

describe('single-key shortcuts', () => {
  it('can be switched off', async () => {
    open('s=naive');
    await chooseFromMenu('Turn single-letter shortcuts off');
    await userEvent.keyboard('k');
    button('Play');
    await userEvent.keyboard('{Alt>}k{/Alt}');
    transportButton('Pause');
  });
});

describe('an issue', () => {
  it('is reported from the menu, prefilled with a link to the scenario and time', async () => {
    vi.stubEnv('REPOSITORY_URL', 'https://example.org/owner/name');
    const opened = vi.spyOn(window, 'open').mockReturnValue(null);
    open('s=naive');
    await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
    await chooseFromMenu('Report an issue with this scenario');
    const url = new URL(String(opened.mock.calls[0]?.[0]));
    expect(url.pathname).toMatch(/\/issues\/new$/);
    expect(url.searchParams.get('body')).toMatch(/#\/play\?s=naive&r=3&t=100&/);
  });

  it('cannot be reported if no repository is configured', async () => {
    vi.stubEnv('REPOSITORY_URL', '');
    open('s=naive');
    await userEvent.click(button('Menu'));
    expect(await screen.findByRole('menu')).not.toHaveTextContent('Report an issue');
  });
});

describe('the scenario’s name', () => {
  const openMenu = () => userEvent.click(button(/^Scenario:/));

  it('opens a menu with the scenario’s topic, and a way to all others', async () => {
    open('s=worker-dies');
    await openMenu();
    await screen.findByRole('menuitemradio', { name: 'The queue crashes' });
    expect(screen.getByRole('menuitemradio', { name: 'A worker crashes' })).toBeChecked();
    expect(screen.queryByRole('menuitemradio', { name: 'A poison message' })).toBeNull();
    await userEvent.click(screen.getByRole('menuitem', { name: 'All scenarios' }));
    expect(location.hash).toBe('#/scenarios');
  });

  it('opens a menu that leads to the outages of other worlds', async () => {
    await loadCatalogue('leader-election');
    open('s=github-2018');
    await openMenu();
    await userEvent.click(await screen.findByRole('menuitemradio', { name: /^Cloudflare 2020/ }));
    expect(location.hash).toContain('s=cloudflare-2020');
  });

  it('opens a menu that switches to a counterpart scenario at the same time', async () => {
    open('s=retry-at-once');
    await userEvent.keyboard('{Shift>}{ArrowRight}{ArrowRight}{ArrowRight}{/Shift}');
    await openMenu();
    await userEvent.click(await screen.findByRole('menuitemradio', { name: /^Retry with backoff/ }));
    screen.getByRole('heading', { level: 1, name: /^Retry with backoff/ });
    expect(screen.getByRole('slider', { name: 'Moment of the run' })).toHaveValue('300000');
  });
});

describe('Details', () => {
  it('start closed, open one at a time, and close with Details', async () => {
    open('s=naive');
    expect(screen.queryByRole('complementary')).toBeNull();
    await openDetails('Events');
    await openDetails('Guarantees');
    screen.getByRole('complementary', { name: 'Guarantees' });
    expect(screen.getAllByRole('complementary')).toHaveLength(1);
    await toggleDetails();
    expect(screen.queryByRole('complementary')).toBeNull();
  });

  it('open at the panel that a link names', async () => {
    open('s=naive&p=log');
    await findByRole('complementary', 'Events');
  });
});

describe('undo', () => {
  it('has a button, and Redo is in the menu', async () => {
    open('s=naive');
    expect(button('Undo')).toHaveAttribute('aria-disabled', 'true');
    await userEvent.click(revealAction('Kill a worker'));
    await userEvent.click(button('Undo'));
    expect(isChanged()).toBe(false);
    await chooseFromMenu('Redo');
    expect(isChanged()).toBe(true);
    await userEvent.click(button('Menu'));
    expect(await screen.findByRole('menu')).not.toHaveTextContent('Redo');
  });

  it('works with Ctrl+Z and Ctrl+Shift+Z, by letter rather than key position', async () => {
    open('s=naive');
    fireEvent.change(await findSetting('combobox', 'Retry strategy'), { target: { value: 'requeue' } });
    expect(isChanged()).toBe(true);
    fireEvent.keyDown(document.body, { key: 'z', code: 'KeyY', ctrlKey: true });
    expect(isChanged()).toBe(false);
    fireEvent.keyDown(document.body, { key: 'Z', code: 'KeyY', ctrlKey: true, shiftKey: true });
    expect(isChanged()).toBe(true);
  });
});

describe('a change in the past', () => {
  it('shows a notice, and a button for the previous run', async () => {
    open('s=naive');
    for (let n = 0; n < 12; n++) await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
    await userEvent.keyboard('{Shift>}{ArrowLeft}{ArrowLeft}{/Shift}');
    await userEvent.click(await findSetting('button', 'Submit a job'));
    screen.getByText(/You changed the past/);
    expect(isChanged()).toBe(true);
    await userEvent.click(screen.getByRole('button', { name: /^Show the run without “Submit/ }));
    expect(isChanged()).toBe(false);
  });

  it('shows its notice until the next action', async () => {
    open('s=naive');
    for (let n = 0; n < 12; n++) await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
    await userEvent.keyboard('{Shift>}{ArrowLeft}{ArrowLeft}{/Shift}');
    await userEvent.click(await findSetting('button', 'Submit a job'));
    const message = /You changed the past/;
    screen.getByText(message);
    await userEvent.click(button('Submit a job'));
    expect(screen.queryByText(message)).toBeNull();
    await chooseFromMenu(/^Show the run without “Submit/);
    expect(isChanged()).toBe(false);
  });
});

describe('Share', () => {
  const dialog = () => screen.findByRole('dialog', { name: 'Share' });
  const field = (within_: HTMLElement) => within(within_).getByRole<HTMLInputElement>('textbox');

  it('shows and copies the short link, and gives its length beside the QR code', async () => {
    const user = userEvent.setup();
    open('s=naive');
    await user.click(button('Share'));
    const share = await dialog();
    expect(field(share).value).toMatch(/#\/play\?s=naive&r=3&e=\d+$/);
    await user.click(within(share).getByRole('button', { name: 'Copy link' }));
    await within(share).findByText('Link copied.');
    expect(await navigator.clipboard.readText()).toBe(field(share).value);
    await user.click(within(share).getByRole('button', { name: 'QR code' }));
    expect(share).toHaveTextContent(`${field(share).value.length} characters`);
  });

  it.each([
    ['leads to the published page', 'https://example.org/lockstep/', 'https://example.org/lockstep/', 0],
    ['says that its link ends with the laptop', '', `${location.origin}/`, 1],
  ])('%s when served from a laptop, with the site URL “%s”', async (_, site, start, sentences) => {
    const { dataset } = document.documentElement;
    onTestFinished(() => void delete dataset.site);
    dataset.site = site;
    open('s=naive');
    await userEvent.keyboard('s');
    expect(field(await dialog()).value).toContain(`${start}#/play?s=naive`);
    expect(screen.queryAllByText(/only while the laptop/)).toHaveLength(sentences);
  });

  it('includes the current time, unless that is switched off', async () => {
    open('s=naive');
    await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
    await userEvent.keyboard('s');
    const share = await dialog();
    expect(field(share).value).toContain('&t=100&');
    await userEvent.click(within(share).getByRole('switch', { name: /^This moment/ }));
    expect(field(share).value).not.toContain('&t=');
  });

  it('uses the scenario’s preview page if the site has one, and its world’s once the run was changed', async () => {
    const mark = Object.assign(document.createElement('meta'), { name: 'scenario-pages', content: 's/' });
    document.head.append(mark);
    onTestFinished(() => mark.remove());
    open('s=naive');
    await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
    await userEvent.keyboard('s');
    expect(field(await dialog()).value).toBe(new URL('s/naive/#t=100', location.href).href);
    await userEvent.click(within(await dialog()).getByRole('button', { name: 'Close' }));
    await userEvent.click(revealAction('Kill a worker'));
    await userEvent.keyboard('s');
    expect(field(await dialog()).value).toContain('/s/world-work-queue/#/play?s=naive&');
  });

  it('links directly to a workshop’s step if the site has no preview pages', async () => {
    open('lesson=01-work-queues&step=worker-states');
    await waitFor(() => expect(usePositionStore.getState().shown?.step).toBe('worker-states'));
    await userEvent.keyboard('s');
    const { pathname, hash } = new URL(field(await dialog()).value);
    expect(pathname).toBe(location.pathname);
    expect(hash).toMatch(/^#\/learn\/01-work-queues\?stage=\w+&step=worker-states&s=/);
  });

  it.each([
    ['is no JSON', 'once upon a time', /the file bad.json, line 1, column 1/i],
    ['is no scenario', '{"format":1,"world":"moon","seed":1,"untilMs":1000}', /moon/],
  ])('reports a file that %s, and keeps the current run', async (_, text, sentence) => {
    const user = userEvent.setup({ applyAccept: false });
    open('s=naive');
    await user.keyboard('s');
    const share = await dialog();
    await user.upload(within(share).getByLabelText('Scenario file'), createFile(text));
    expect(await within(share).findByRole('alert')).toHaveTextContent(sentence);
    screen.getByRole('heading', { level: 1, name: 'Where is wedding-1.jpg?', hidden: true });
  });
});

it('Escape closes one thing at a time: the QR code, then Details, and never the lesson', async () => {
  document.documentElement.dataset.theme = 'projector';
  onTestFinished(() => document.documentElement.removeAttribute('data-theme'));
  open('lesson=01-work-queues&stage=observe&s=naive');
  const menu = await screen.findByRole('button', { name: /^Facilitator/ });
  await userEvent.click(button('Tools'));
  await userEvent.click(menu);
  await userEvent.click(screen.getByRole('menuitem', { name: 'QR code for the room' }));
  const dialog = await findByRole('dialog', 'Join with your phone');
  fireEvent.click(button('Details'));
  const details = await findByRole('complementary', 'What if');
  fireEvent.keyDown(details, { key: 'Escape' });
  expect(details).toBeInTheDocument();
  // Simulate the browser's own handling of Escape in a dialog.
  fireEvent(dialog, new Event('cancel', { cancelable: true }));
  fireEvent(dialog, new Event('close'));
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(details).toBeInTheDocument();
  fireEvent.keyDown(details, { key: 'Escape' });
  expect(details).not.toBeInTheDocument();
  expect(button('Details')).toHaveFocus();
  await userEvent.keyboard('{Escape}');
  screen.getByRole('heading', { level: 2, name: 'Where is wedding-1.jpg?' });
});
