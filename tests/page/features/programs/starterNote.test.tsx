import { render } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { StarterNote } from '#page/features/programs/StarterNote.tsx';
import { addPassedLevels } from '#page/state/programProgress.ts';

afterEach(() => {
  localStorage.clear();
  delete document.documentElement.dataset.theme;
});

test.each([
  { solved: 'worker', theme: 'light', announcesRepair: true },
  { solved: 'worker', theme: 'light', hasBuildStep: false, announcesRepair: false },
  { solved: 'coordinator', theme: 'light', announcesRepair: false },
  { solved: 'coordinator', theme: 'projector', announcesRepair: true },
])('the coordinator’s starter announces its repair: %o', ({ solved, theme, hasBuildStep = true, announcesRepair }) => {
  addPassedLevels(solved, ['first']);
  document.documentElement.dataset.theme = theme;
  const { container } = render(<StarterNote program={{ id: 'coordinator' }} hasBuildStep={hasBuildStep} />);
  expect(container.textContent.includes('repair')).toBe(announcesRepair);
});
