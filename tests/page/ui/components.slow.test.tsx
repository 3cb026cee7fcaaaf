import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Button, Dialog, lazyComponent, Panel, Segmented, Select, StatusIndicator, Switch } from '#page/ui/index.ts';
import { lazyModule, preloadModules } from '#page/ui/lazyModule.ts';
import { useNewVersion } from '#page/ui/newVersion.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe('Dialog', () => {
  it('closes on the Close button and on a backdrop click, and restores the focus', async () => {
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

describe('small components', () => {
  it('Panel: is labelled by its question, and shows its empty state', () => {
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

  it('Lamp: each state has text, not only a colour', () => {
    render(
      <>
        <StatusIndicator state="kept" label="A" />
        <StatusIndicator state="broken" label="B" onPress={() => {}} />
        <StatusIndicator state="pending" label="C" />
        <StatusIndicator state="unknown" label="D" />
      </>,
    );
    expect(screen.getByRole('button')).toHaveAccessibleName(/B.*Violated/);
    for (const words of ['Holds', 'Not decided yet', 'Unknown']) expect(screen.getByText(words)).toBeVisible();
  });

  it('Switch, Select and Segmented call onChange with the new value', async () => {
    const onChange = vi.fn();
    render(
      <>
        <Switch label="Idempotent" checked={false} onChange={onChange} description="Once only." />
        <Select
          label="Strategy"
          value="none"
          onChange={onChange}
          options={[
            { value: 'none', label: 'None', sentence: 'A failed job is gone.' },
            { value: 'requeue', label: 'Back to the queue' },
          ]}
        />
        <Segmented
          label="Jitter"
          value="full"
          onChange={onChange}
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
    expect(onChange.mock.calls).toEqual([[true], ['requeue'], ['none']]);
    expect(screen.getByRole('radiogroup', { name: 'Jitter' })).toBeVisible();
  });
});

describe('lazyComponent', () => {
  it('shows a load error, and Retry imports again', async () => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    const logError = vi.spyOn(console, 'error');
    let importCount = 0;
    const Charts = lazyComponent('the charts', async () => {
      importCount += 1;
      if (importCount === 1) throw new Error('offline');
      return { default: () => <p>Here they are</p> };
    });
    render(<Charts />);
    expect(await screen.findByText('Could not show the charts.')).toBeVisible();
    expect(importCount).toBe(1);
    await userEvent.click(screen.getByRole('button', { name: 'Retry' }));
    expect(await screen.findByText('Here they are')).toBeVisible();
    expect(importCount).toBe(2);
    expect(logError).not.toHaveBeenCalled();
  });

  it('with `silent`, shows no error and retries later', async () => {
    vi.useFakeTimers();
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    let importCount = 0;
    const load = async () => {
      importCount += 1;
      if (importCount === 1) throw new Error('offline');
      return { default: () => <p>Here they are</p> };
    };
    const Marks = lazyComponent('the marks', load, { silent: true });
    const { container } = render(<Marks />);
    await act(() => vi.advanceTimersByTimeAsync(100));
    expect(importCount).toBe(1);
    expect(container).toBeEmptyDOMElement();
    await act(() => vi.advanceTimersByTimeAsync(11_000));
    await act(() => vi.advanceTimersByTimeAsync(100));
    expect(screen.getByText('Here they are')).toBeVisible();
  });

  it('contains a render error', async () => {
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

  it('renders immediately if preloaded, even beside a component that is still loading', async () => {
    const Ready = lazyComponent('the ready part', async () => ({ default: () => <p>Ready</p> }));
    await preloadModules();
    let resolveImport = (_: { default: () => null }) => {};
    const Slow = lazyComponent(
      'the slow part',
      () => new Promise<{ default: () => null }>((resolve) => (resolveImport = resolve)),
    );
    onTestFinished(() => act(async () => resolveImport({ default: () => null })));
    render(
      <>
        <Slow />
        <Ready />
      </>,
    );
    expect(screen.getByText('Ready')).toBeVisible();
    expect(screen.getByText('Loading the slow part …')).toBeVisible();
  });

  it('is preloaded with the others, one at a time, and a failure blocks none of them', async () => {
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
  it('imports again after each failure, and caches a success', async () => {
    let importCount = 0;
    const { load } = lazyModule(async () => {
      importCount += 1;
      if (importCount < 3) throw new TypeError('Importing a module script failed.');
      return `module ${importCount}`;
    });
    await expect(load()).rejects.toThrow('Importing');
    await expect(load()).rejects.toThrow('Importing');
    await expect(load()).resolves.toBe('module 3');
    await expect(load()).resolves.toBe('module 3');
  });
});

describe('a page whose files were replaced by a new version', () => {
  /** Mocks the host's response for the page. */
  const serve = (page: () => Promise<Response>) => vi.stubGlobal('fetch', vi.fn(page));
  const buildId = Object.assign(document.createElement('meta'), { name: 'build', content: 'old' });
  beforeEach(() => document.head.append(buildId));
  afterEach(() => {
    buildId.remove();
    vi.unstubAllGlobals();
  });
  const failingImport = () => Promise.reject(new TypeError('Importing a module script failed.'));

  it('is not confused with an unreachable host or an unchanged page', async () => {
    serve(() => Promise.reject(new TypeError('offline')));
    await expect(lazyModule(failingImport).load()).rejects.toThrow('Importing a module');
    serve(async () => new Response('<meta name="build" content="old">'));
    await expect(lazyModule(failingImport).load()).rejects.toThrow('Importing a module');
    serve(async () => new Response('<script type="module" src="/wifi-login.js"></script>'));
    await expect(lazyModule(failingImport).load()).rejects.toThrow('Importing a module');
    serve(async () => new Response('Not here', { status: 404 }));
    await expect(lazyModule(failingImport).load()).rejects.toThrow('Importing a module');
  });

  it('shows a notice in place of the component, and offers a reload', async () => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    serve(async () => new Response('<meta name="build" content="new">'));
    const Share = lazyComponent('the share dialog', failingImport);
    render(<Share />);
    expect(await screen.findByText('There is a new version of this page.')).toBeVisible();
    expect(screen.getByRole('button', { name: 'Reload' })).toBeVisible();
    expect(screen.queryByText(/network/)).toBeNull();
    expect(useNewVersion.getState().isAvailable).toBe(true);
  });
});
