import { renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useRoute } from '#page/app/useRoute.ts';

it.each([
  ['#/troubleshoot', '#/failures'],
  ['#/troubleshoot?q=', '#/failures?q='],
  ['#/troubleshoot/?q=split+brain', '#/failures?q=split+brain'],
  ['#/troubleshoot/shared-state/deadlock.', '#/failures/shared-state/deadlock'],
  ['#/playground', '#/play?s=sandbox-raft'],
  ['#/playground?theme=dark', '#/play?s=sandbox-raft&theme=dark'],
  ['#/playground?s=naive&r=7', '#/play?s=naive&r=7'],
  ['#/playground/load-balancing', '#/play?s=sandbox-uneven'],
  ['#/playground/outbox', '#/play?s=sandbox-outbox'],
  ['#/playground/naive', '#/play?s=naive'],
  ['#/workshop?section=trainers', '#/trainers'],
  ['#/tours', '#/?section=systems'],
  ['#/tour', '#/?section=systems'],
  ['#/tours/raft?beat=crash', '#/tour/raft?beat=crash'],
  ['#/workshops/3', '#/learn/03-leader-election'],
  ['#/workshop/3?stage=observe', '#/learn/03-leader-election?stage=observe'],
  ['#/workshop/raft', '#/learn/04-consensus'],
  ['#/workshop/05-streams', '#/learn/05-streams'],
])('%s becomes %s without a new history entry', (alias, address) => {
  history.replaceState(null, '', alias);
  const entryCount = history.length;
  const { result } = renderHook(useRoute);
  expect(location.hash).toBe(address);
  expect(result.current.page).not.toBe('unknown');
  expect(history.length).toBe(entryCount);
});

it('a plan’s address may have the plural of the header’s link', () => {
  history.replaceState(null, '', '#/workshops/3/45');
  renderHook(useRoute);
  expect(location.hash).toBe('#/workshop/3/45');
});

it('a workshop’s short address continues where the learner left it', () => {
  const place = { stage: 'implement', step: 'build', isFinished: false, savedAtMs: 1 };
  localStorage.setItem('lockstep.place.01-work-queues', JSON.stringify(place));
  history.replaceState(null, '', '#/workshop/1');
  renderHook(useRoute);
  expect(location.hash).toBe('#/learn/01-work-queues?stage=implement&step=build');
});
