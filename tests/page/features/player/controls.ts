import { fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';

/* The paths to the player's controls that take more than one click. */

export const toggleDetails = async () => userEvent.click(await screen.findByRole('button', { name: 'Details' }));

export async function openDetails(tab: string | RegExp): Promise<void> {
  if (document.querySelector('[data-details]') === null) await toggleDetails();
  const tabs = await screen.findByRole('tablist', { name: 'Details' });
  await userEvent.click(within(tabs).getByRole('tab', { name: tab }));
}

/** Chooses an item of the bar's ⋯ menu. */
export async function chooseFromMenu(name: string | RegExp, role = 'menuitem'): Promise<void> {
  await userEvent.click(await within(screen.getAllByRole('banner')[0]!).findByRole('button', { name: 'Menu' }));
  await userEvent.click(await screen.findByRole(role, { name }));
}

/** One of the scenario's actions. It unfolds them if a question or a verdict has folded them. */
export function revealAction(name: string | RegExp): HTMLElement {
  const actions = within(screen.getByRole('group', { name: 'What you can do' }));
  const toggle = actions.queryByRole('button', { expanded: false });
  if (toggle !== null) fireEvent.click(toggle);
  return actions.getByRole('button', { name });
}
