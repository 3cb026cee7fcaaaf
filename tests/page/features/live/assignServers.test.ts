import { expect, it } from 'vitest';
import { assignServers, describeVoters } from '#page/features/live/voteCoordinator.ts';

it('assigns each participant one server, which they keep while away', () => {
  const two = assignServers(['Ada', 'Bob'], 3, {});
  expect(two).toEqual({ 'server-1': ['Ada'], 'server-2': ['Bob'], 'server-3': [] });
  // Ada is away. The free server goes to the next participant, and then servers are shared.
  const five = assignServers(['Bob', 'Cy', 'Dot'], 3, two);
  expect(five).toEqual({ 'server-1': ['Ada', 'Dot'], 'server-2': ['Bob'], 'server-3': ['Cy'] });
});

it('names the voters, and abbreviates a long list', () => {
  expect(describeVoters('server-4', [])).toBeUndefined();
  expect(describeVoters('server-4', ['Otter'])).toBe('Server 4 is asked: Otter decides.');
  expect(describeVoters('server-4', ['Otter', 'Heron', 'Lynx'])).toBe(
    'Server 4 is asked: Otter, Heron and Lynx decide.',
  );
  expect(describeVoters('server-4', ['Otter', 'Heron', 'Lynx', 'Seal'])).toBe(
    'Server 4 is asked: Otter, Heron and 2 more decide.',
  );
});
