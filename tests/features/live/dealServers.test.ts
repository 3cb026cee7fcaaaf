import { expect, it } from 'vitest';
import { dealServers } from '../../../src/features/live/dealServers.ts';
import { votersWords } from '../../../src/features/live/votersWords.ts';

it('gives each person one server, which stays theirs while they are away', () => {
  const two = dealServers(['Ada', 'Bob'], 3, {});
  expect(two).toEqual({ 'server-1': ['Ada'], 'server-2': ['Bob'], 'server-3': [] });
  // Ada's phone is locked. The free server goes to the next person, and then all are shared.
  const five = dealServers(['Bob', 'Cy', 'Dot'], 3, two);
  expect(five).toEqual({ 'server-1': ['Ada', 'Dot'], 'server-2': ['Bob'], 'server-3': ['Cy'] });
});

it('says on the wall who decides, and counts where there are many', () => {
  expect(votersWords('server-4', [])).toBeUndefined();
  expect(votersWords('server-4', ['Otter'])).toBe('Server 4 is asked: Otter decides.');
  expect(votersWords('server-4', ['Otter', 'Heron', 'Lynx'])).toBe('Server 4 is asked: Otter, Heron and Lynx decide.');
  expect(votersWords('server-4', ['Otter', 'Heron', 'Lynx', 'Seal'])).toBe(
    'Server 4 is asked: Otter, Heron and 2 more decide.',
  );
});
