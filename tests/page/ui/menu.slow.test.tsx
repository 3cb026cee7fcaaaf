import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it, vi } from 'vitest';
import { MenuButton } from '#page/ui/index.ts';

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
