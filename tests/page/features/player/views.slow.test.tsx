import { act, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import PlayerPage from '#page/features/player/PlayerPage.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { mockElementSize } from '../../../support/elementSize.ts';
import { createTestSession, preset } from '../session/testSession.tsx';
import { chooseFromMenu } from './controls.ts';

const page = (query: string) => <PlayerPage query={new URLSearchParams(query)} />;
function open(query: string) {
  history.replaceState(null, '', `#/play?${query}`);
  const { rerender } = render(page(query));
  return (next: string) => {
    history.pushState(null, '', `#/play?${next}`);
    rerender(page(next));
  };
}
const radio = (name: string) => screen.findByRole('radio', { name });
const chart = () => screen.findByRole('region', { name: 'State machine' });
const picture = () => screen.findByRole('region', { name: 'Who is doing what?' });

const result = () => screen.findByRole('region', { name: 'Result' });
const getRadioNames = () =>
  within(screen.getByRole('radiogroup', { name: 'View' }))
    .getAllByRole('radio')
    .map((radio) => radio.parentElement!.textContent);
async function getSharedLink() {
  await userEvent.click(await screen.findByRole('button', { name: 'Share' }));
  return within(await screen.findByRole('dialog')).findByRole('textbox', { name: /^The link replays/ });
}

beforeAll(() => Promise.all(['work-queue', 'replicated-queue'].map(loadCatalogue)));
beforeEach(() => localStorage.clear());
afterEach(() => {
  localStorage.clear();
  history.replaceState(null, '', '#');
});

describe('the view in the session', () => {
  it('changes nothing else', () => {
    const session = createTestSession('naive');
    session.getState().seek(2_000_000);
    const before = session.getState();
    before.setStageView('states');
    expect(session.getState()).toEqual({ ...before, stageView: 'states' });
  });

  it('survives an action, undo and the counterpart, and resets when another run opens', () => {
    const session = createTestSession('herd');
    const { setStageView, perform, undo, openCounterpart, open } = session.getState();
    setStageView('states');
    perform({ do: 'crash', target: 'worker-1' });
    undo();
    openCounterpart(preset('herd-with-jitter'));
    expect(session.getState().stageView).toBe('states');
    open(preset('naive'));
    expect(session.getState().stageView).toBe('picture');
    open(preset('poison'), { stageView: 'messages' });
    expect(session.getState().stageView).toBe('messages');
  });
});

describe('the view switch', () => {
  it('shows the statechart, and keeps the run unchanged and its bet open', async () => {
    open('s=naive');
    await userEvent.click(await radio('State machine'));
    await chart();
    expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(/^Where is wedding-1.jpg\?$/);
    expect(document.body).toHaveTextContent(preset('naive').question!);
    await waitFor(() => expect(location.hash).toBe('#/play?s=naive&r=3&view=states&e=7'));
  });

  it('follows the V key, from the last view back to the first', async () => {
    open('s=naive&view=states');
    await chart();
    await userEvent.keyboard('v');
    expect(await radio('Result')).toBeChecked();
    await userEvent.keyboard('v');
    expect(await radio('Picture')).toBeChecked();
  });

  it('is in the ⋯ menu on a phone', async () => {
    vi.stubGlobal('matchMedia', (query: string) => ({
      matches: query.includes('max-width'),
      addEventListener() {},
      removeEventListener() {},
    }));
    open('s=naive');
    await chooseFromMenu('State machine', 'menuitemradio');
    await chart();
    await userEvent.click(screen.getByRole('button', { name: 'Menu' }));
    await screen.findByRole('menu');
    for (const name of ['Picture', 'Messages', 'Result']) screen.getByRole('menuitemradio', { name, checked: false });
    expect(screen.getByRole('menuitemradio', { name: 'State machine' })).toBeChecked();
  });
});

describe('the view in a link', () => {
  it('opens, and the next link without one shows the picture of the same run', async () => {
    const follow = open('s=naive&view=states');
    await chart();
    act(() => follow('s=naive'));
    expect(await picture()).toBeInTheDocument();
  });

  it('is shared with the selected process', async () => {
    open('s=naive&sel=worker-2&view=states');
    const link = await getSharedLink();
    expect(link).toHaveDisplayValue(/#\/play\?s=naive&r=3&sel=worker-2&view=states&e=7$/);
  });

  it('is ignored by a comparison', async () => {
    open('s=herd&vs=herd-with-jitter&view=states&e=7');
    const link = await getSharedLink();
    expect(link).not.toHaveDisplayValue(/view=/);
    expect(screen.queryByRole('radio', { name: 'State machine' })).toBeNull();
    expect(screen.queryByRole('region', { name: 'State machine' })).toBeNull();
  });

  it('gives an error if unknown, and the link back keeps the previous view', async () => {
    const follow = open('s=naive&view=states');
    await chart();
    act(() => follow('s=poison&view=chart'));
    await screen.findByText(/view is "chart": expected picture, messages, states or result/);
    const back = screen.getByRole('link', { name: /as you left it/ });
    expect(back).toHaveAttribute('href', '#/play?s=naive&r=3&view=states&e=7');
  });
});

describe('the Result view', () => {
  // The drawing waits for its size, and jsdom lays nothing out.
  beforeEach(() => mockElementSize(960, 540));

  it('opens from a link, lists its facts for screen readers, and is shared', async () => {
    open('s=kill-the-leader-scripted&t=1500&view=result&e=7');
    const view = await result();
    // The run is drawn while it catches up with the link's time.
    await waitFor(() =>
      expect(
        within(view)
          .getAllByRole('listitem')
          .map((line) => line.textContent)
          .join('\n'),
      ).toMatch(/crash/),
    );
    expect(await getSharedLink()).toHaveDisplayValue(/&view=result&/);
  });

  it('charts the outcomes once the run is changed, and shows the facts again without the change', async () => {
    const link = 's=naive&t=5000&view=result&e=7';
    const follow = open(link);
    const findFacts = async () => within(await result()).findAllByText(/job \d/);
    await findFacts();
    act(() => follow(`${link}&do=crash:worker-1@3000`));
    await screen.findByRole('slider', { name: 'Outcomes over time' });
    act(() => follow(link));
    await waitFor(() => expect(screen.queryByRole('slider', { name: 'Outcomes over time' })).toBeNull());
    await findFacts();
  });

  it('is the only other view of a comparison, also for the V key', async () => {
    open('s=at-least-once&vs=exactly-once&e=7');
    await radio('Result');
    expect(getRadioNames()).toEqual(['Picture', 'Result']);
    await userEvent.keyboard('v');
    await result();
    await waitFor(() => expect(location.hash).toContain('&view=result&'));
    await userEvent.keyboard('v');
    expect(await radio('Picture')).toBeChecked();
  });

  it('is shown in an embed of a comparison', async () => {
    open('ui=stage&s=at-least-once&vs=exactly-once&view=result&e=7');
    expect(await within(await result()).findByRole('heading')).not.toBeEmptyDOMElement();
  });
});
