import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it, vi } from 'vitest';
import { type AnchorSide, MenuButton, placeBeside, placeDocked } from '../../src/ui/index.ts';

function items(onSelect = vi.fn()) {
  return [
    { id: 'crash', label: 'Crash', onSelect: () => onSelect('crash') },
    { id: 'pause', label: 'Pause', onSelect: () => onSelect('pause') },
    { id: 'restart', label: 'Restart', disabledReason: 'It is up.', onSelect: () => onSelect('restart') },
  ];
}

describe('Menu', () => {
  it('focuses its first item, supports arrows and typeahead, and restores the focus on Esc', async () => {
    // As in development, where each effect runs twice.
    render(<MenuButton label="Worker 2" items={items()} />, { reactStrictMode: true });
    const button = screen.getByRole('button', { name: 'Worker 2' });
    await userEvent.click(button);
    expect(screen.getByRole('menu', { name: 'Worker 2' })).toBeVisible();
    expect(screen.getByRole('menuitem', { name: 'Crash' })).toHaveFocus();
    await userEvent.keyboard('{ArrowUp}');
    expect(screen.getByRole('menuitem', { name: 'Restart' })).toHaveFocus();
    await userEvent.keyboard('p');
    expect(screen.getByRole('menuitem', { name: 'Pause' })).toHaveFocus();
    await userEvent.keyboard('{Escape}');
    expect(screen.queryByRole('menu')).toBeNull();
    expect(button).toHaveFocus();
    expect(button).toHaveAttribute('aria-expanded', 'false');
  });

  it.each(['Crash', 'Pause', 'Restart'])('opens with the focus on the checked item: %s', async (name) => {
    const choices = items().map((item) => ({ ...item, checked: item.label === name }));
    render(<MenuButton label="Worker 2" items={['line', ...choices]} />);
    await userEvent.click(screen.getByRole('button'));
    expect(screen.getByRole('menuitemradio', { name })).toHaveFocus();
  });

  it.each([
    ['{End}', 'Restart'],
    ['{End}{Home}', 'Crash'],
    ['{End}{ArrowUp}', 'Pause'],
    ['{End}{ArrowDown}', 'Crash'],
  ])('moves the focus with %s to %s', async (keys, name) => {
    render(<MenuButton label="Worker 2" items={items()} />);
    await userEvent.click(screen.getByRole('button'));
    await userEvent.keyboard(keys);
    expect(screen.getByRole('menuitem', { name })).toHaveFocus();
  });

  it('calls onSelect after closing and restoring the focus', async () => {
    const seen: unknown[] = [];
    const onSelect = vi.fn(() => seen.push(document.activeElement?.textContent, screen.queryByRole('menu')));
    render(<MenuButton label="Worker 2" items={items(onSelect)} />);
    await userEvent.click(screen.getByRole('button'));
    await userEvent.keyboard('{ArrowDown}{Enter}');
    expect(onSelect).toHaveBeenCalledWith('pause');
    expect(seen[0]).toBe('Worker 2');
    expect(screen.queryByRole('menu')).toBeNull();
  });

  it('describes why an item is disabled, and ignores clicks on it', async () => {
    const onSelect = vi.fn();
    render(<MenuButton label="Worker 2" items={items(onSelect)} />);
    await userEvent.click(screen.getByRole('button'));
    const restart = screen.getByRole('menuitem', { name: 'Restart' });
    expect(restart).toHaveAccessibleDescription('It is up.');
    expect(restart).toHaveAttribute('aria-disabled', 'true');
    await userEvent.click(restart);
    expect(onSelect).not.toHaveBeenCalled();
  });

  it('closes on an outside click, and on a second click of its button', async () => {
    render(
      <>
        <MenuButton label="Worker 2" items={items()} />
        <p>Elsewhere</p>
      </>,
    );
    const button = screen.getByRole('button');
    await userEvent.click(button);
    await userEvent.click(screen.getByText('Elsewhere'));
    expect(screen.queryByRole('menu')).toBeNull();
    await userEvent.click(button);
    await userEvent.click(button);
    expect(screen.queryByRole('menu')).toBeNull();
  });
});

describe('popover placement', () => {
  const sides: readonly AnchorSide[] = ['right', 'left', 'below', 'above'];
  const window = { width: 400, height: 600 };
  const size = { width: 160, height: 200 };

  it('never covers its anchor, and stays within the window', () => {
    for (let left = 0; left <= 360; left += 20)
      for (let top = 0; top <= 560; top += 20) {
        const anchor = { left, top, width: 40, height: 40 };
        const place = placeBeside(anchor, size, window, sides);
        const height = Math.min(size.height, place.maxHeight);
        const apart =
          place.left >= left + 40 ||
          place.left + size.width <= left ||
          place.top >= top + 40 ||
          place.top + height <= top;
        expect(apart, `${left},${top} → ${JSON.stringify(place)}`).toBe(true);
        expect(place.left).toBeGreaterThanOrEqual(0);
        expect(place.left + size.width).toBeLessThanOrEqual(window.width);
        expect(place.top).toBeGreaterThanOrEqual(0);
        expect(place.top + height).toBeLessThanOrEqual(window.height);
      }
  });

  it('on a phone, docks at the bottom in portrait and at the right in landscape, clear of its anchor', () => {
    const anchor = { left: 200, top: 380, width: 60, height: 60 };
    const portrait = placeDocked(anchor, { width: 384, height: 260 }, window);
    expect(portrait.top).toBeGreaterThanOrEqual(440);
    expect(portrait.top + portrait.maxHeight).toBeLessThanOrEqual(600);
    const landscape = placeDocked(anchor, { width: 256, height: 260 }, { width: 844, height: 390 });
    expect(landscape).toMatchObject({ left: 580, top: 122 });
  });

  it('uses the first preferred side that fits', () => {
    const anchor = { left: 20, top: 20, width: 40, height: 40 };
    expect(placeBeside(anchor, size, window, sides).side).toBe('right');
    expect(placeBeside(anchor, size, window, ['below', 'right']).side).toBe('below');
    expect(placeBeside({ ...anchor, left: 340 }, size, window, sides).side).toBe('left');
  });

  it('limits the height if no side fits', () => {
    const place = placeBeside(
      { left: 100, top: 200, width: 200, height: 40 },
      { width: 300, height: 900 },
      window,
      sides,
    );
    expect(place.side).toBe('below');
    expect(place.maxHeight).toBeLessThan(400);
  });
});
