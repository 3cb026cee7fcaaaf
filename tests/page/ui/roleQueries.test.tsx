import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';

// All component tests that query by role rely on this (`tests/support/components.ts`).
test('a role query reflects the current visibility', () => {
  const { container } = render(
    <div>
      <button type="button">One</button>
      <button type="button">Other</button>
    </div>,
  );
  const [box, one, other] = [container.firstElementChild as HTMLElement, ...screen.getAllByRole('button')];
  const names = () => screen.queryAllByRole('button').map(({ textContent }) => textContent);
  one!.hidden = true;
  expect(names()).toEqual(['Other']);
  other!.style.visibility = 'hidden';
  expect(names()).toEqual([]);
  one!.hidden = false;
  expect(names()).toEqual(['One']);
  box.style.display = 'none';
  expect(names()).toEqual([]);
  box.removeAttribute('style');
  const sheet = document.head.appendChild(document.createElement('style'));
  sheet.textContent = 'button { display: none }';
  expect(names()).toEqual([]);
  sheet.remove();
  expect(names()).toEqual(['One']);
});
