import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Button, Dialog, Lamp, lazyComponent, Panel, Segmented, Select, Switch } from '../../src/ui/index.ts';
import { lazyModule, preloadModules } from '../../src/ui/lazyModule.ts';
import { useNewVersion } from '../../src/ui/newVersion.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe('Dialog', () => {
  it('gives the focus back to what opened it, and closes on the cross and on a press beside it', async () => {
    function Opener() {
      const [open, setOpen] = useState(false);
      return (
        <>
          <Button onClick={() => setOpen(true)}>Share</Button>
          {open && (
            <Dialog title="Share this run" onClose={() => setOpen(false)}>
              Words
            </Dialog>
          )}
        </>
      );
    }
    render(<Opener />);
    const opener = screen.getByRole('button', { name: 'Share' });
    await userEvent.click(opener);
    expect(screen.getByRole('dialog', { name: 'Share this run' })).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: 'Close' }));
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(opener).toHaveFocus();
    await userEvent.click(opener);
    await userEvent.click(screen.getByText('Words'));
    expect(screen.getByRole('dialog')).toBeVisible();
    await userEvent.click(screen.getByRole('dialog'));
    expect(screen.queryByRole('dialog')).toBeNull();
  });
});

describe('small parts', () => {
  it('Panel: the question names the region, and the reason stands where there is nothing', () => {
    const { rerender } = render(<Panel question="What failed for good?">Rows</Panel>);
    expect(screen.getByRole('region', { name: 'What failed for good?' })).toHaveTextContent('Rows');
    rerender(
      <Panel question="What failed for good?" empty="Nothing yet.">
        Rows
      </Panel>,
    );
    expect(screen.getByRole('region')).toHaveTextContent('Nothing yet.');
    expect(screen.queryByText('Rows')).toBeNull();
  });

  it('Lamp: each state has its own words, not only its colour', () => {
    render(
      <>
        <Lamp state="kept" label="A" />
        <Lamp state="broken" label="B" onPress={() => {}} />
        <Lamp state="pending" label="C" />
        <Lamp state="unknown" label="D" />
      </>,
    );
    expect(screen.getByRole('button')).toHaveAccessibleName(/B.*Broken/);
    for (const words of ['Kept', 'Not decided yet', 'Unknown']) expect(screen.getByText(words)).toBeVisible();
  });

  it('Switch, Select and Segmented tell the new value', async () => {
    const said = vi.fn();
    render(
      <>
        <Switch label="Idempotent" checked={false} onChange={said} description="Once only." />
        <Select
          label="Strategy"
          value="none"
          onChange={said}
          options={[
            { value: 'none', label: 'None', sentence: 'A failed job is gone.' },
            { value: 'requeue', label: 'Back to the queue' },
          ]}
        />
        <Segmented
          label="Jitter"
          value="full"
          onChange={said}
          options={[
            { value: 'none', label: 'none' },
            { value: 'full', label: 'full' },
          ]}
        />
      </>,
    );
    expect(screen.getByRole('switch', { name: 'Idempotent' })).toHaveAccessibleDescription('Once only.');
    expect(screen.getByRole('combobox', { name: 'Strategy' })).toHaveAccessibleDescription('A failed job is gone.');
    await userEvent.click(screen.getByRole('switch'));
    await userEvent.selectOptions(screen.getByRole('combobox'), 'requeue');
    await userEvent.click(screen.getByRole('radio', { name: 'none' }));
    expect(said.mock.calls).toEqual([[true], ['requeue'], ['none']]);
    expect(screen.getByRole('radiogroup', { name: 'Jitter' })).toBeVisible();
  });
});

describe('lazyComponent', () => {
  it('says that it failed, and Retry really asks again', async () => {
    vi.spyOn(console, 'error').mockImplementation(() => {});
    let asked = 0;
    const Charts = lazyComponent('the charts', async () => {
      asked += 1;
      if (asked === 1) throw new Error('offline');
      return { default: () => <p>Here they are</p> };
    });
    render(<Charts />);
    expect(await screen.findByText('Could not show the charts.')).toBeVisible();
    expect(asked).toBe(1);
    await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
    expect(await screen.findByText('Here they are')).toBeVisible();
    expect(asked).toBe(2);
  });

  it('that only decorates fails without a word, and comes later', async () => {
    vi.useFakeTimers();
    vi.spyOn(console, 'error').mockImplementation(() => {});
    let asked = 0;
    const load = async () => {
      asked += 1;
      if (asked === 1) throw new Error('offline');
      return { default: () => <p>Here they are</p> };
    };
    const Marks = lazyComponent('the marks', load, { silent: true });
    const { container } = render(<Marks />);
    await act(() => vi.advanceTimersByTimeAsync(100));
    expect(asked).toBe(1);
    expect(container).toBeEmptyDOMElement();
    await act(() => vi.advanceTimersByTimeAsync(11_000));
    await act(() => vi.advanceTimersByTimeAsync(100));
    expect(screen.getByText('Here they are')).toBeVisible();
  });

  it('keeps an error of its own in its place', async () => {
    vi.spyOn(console, 'error').mockImplementation(() => {});
    let broken = true;
    const Log = lazyComponent('the log', async () => ({
      default: () => {
        if (broken) throw new Error('a bug');
        return <p>Rows</p>;
      },
    }));
    render(
      <>
        <p>The transport</p>
        <Log />
      </>,
    );
    expect(await screen.findByText('Could not show the log.')).toBeVisible();
    expect(screen.getByText('The transport')).toBeVisible();
    broken = false;
    await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
    expect(await screen.findByText('Rows')).toBeVisible();
  });

  it('stands at once when it was fetched ahead, also where another part has just said that it loads', async () => {
    const Ready = lazyComponent('the ready part', async () => ({ default: () => <p>Ready</p> }));
    await preloadModules();
    let arrive = (_: { default: () => null }) => {};
    const Slow = lazyComponent(
      'the slow part',
      () => new Promise<{ default: () => null }>((resolve) => (arrive = resolve)),
    );
    onTestFinished(() => act(async () => arrive({ default: () => null })));
    render(
      <>
        <Slow />
        <Ready />
      </>,
    );
    expect(screen.getByText('Ready')).toBeVisible();
    expect(screen.getByText('Loading the slow part …')).toBeVisible();
  });

  it('is fetched ahead with all others, one at a time, and a failure holds up none of them', async () => {
    let running = 0;
    const order: string[] = [];
    const slow =
      (name: string, fails = () => false) =>
      async () => {
        running += 1;
        expect(running).toBe(1);
        await Promise.resolve();
        running -= 1;
        order.push(name);
        if (fails()) throw new Error(name);
        return name;
      };
    let offline = true;
    lazyModule(slow('one'));
    lazyModule(slow('two', () => offline));
    lazyModule(slow('three'));
    expect(await preloadModules()).toMatchObject({ failed: 1 });
    expect(order).toEqual(['one', 'two', 'three']);
    offline = false;
    expect(await preloadModules()).toMatchObject({ failed: 0 });
    expect(order).toEqual(['one', 'two', 'three', 'two']);
  });
});

describe('lazyModule', () => {
  it('imports anew after each failure, and never again once the module is here', async () => {
    let asked = 0;
    const { load } = lazyModule(async () => {
      asked += 1;
      if (asked < 3) throw new TypeError('Importing a module script failed.');
      return `module ${asked}`;
    });
    await expect(load()).rejects.toThrow('Importing');
    await expect(load()).rejects.toThrow('Importing');
    await expect(load()).resolves.toBe('module 3');
    await expect(load()).resolves.toBe('module 3');
  });
});

describe('a page whose files were replaced by a new version', () => {
  /** What the host answers when it is asked for the page. */
  const serve = (page: () => Promise<Response>) => vi.stubGlobal('fetch', vi.fn(page));
  const script = Object.assign(document.createElement('script'), { type: 'module' });
  script.setAttribute('src', './assets/index-old.js');
  beforeEach(() => document.head.append(script));
  afterEach(() => {
    script.remove();
    vi.unstubAllGlobals();
  });
  const gone = () => Promise.reject(new TypeError('Importing a module script failed.'));

  it('is told from one whose host can’t be reached, and from one that is as it was', async () => {
    serve(() => Promise.reject(new TypeError('offline')));
    await expect(lazyModule(gone).load()).rejects.toThrow('Importing a module');
    serve(async () => new Response('<script type="module" src="./assets/index-old.js">'));
    await expect(lazyModule(gone).load()).rejects.toThrow('Importing a module');
    serve(async () => new Response('Not here', { status: 404 }));
    await expect(lazyModule(gone).load()).rejects.toThrow('Importing a module');
  });

  it('says so in place of the part, and offers to load it', async () => {
    vi.spyOn(console, 'error').mockImplementation(() => {});
    serve(async () => new Response('<script type="module" src="./assets/index-new.js">'));
    const Share = lazyComponent('the share dialog', gone);
    render(<Share />);
    expect(await screen.findByText('There is a new version of this page.')).toBeVisible();
    expect(screen.getByRole('button', { name: 'Reload' })).toBeVisible();
    expect(screen.queryByText(/network/)).toBeNull();
    expect(useNewVersion.getState().isAvailable).toBe(true);
  });
});
