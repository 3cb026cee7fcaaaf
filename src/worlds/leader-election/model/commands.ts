import type { CommandDescription, FieldDescription } from '#engine/simulation/scenarios/types.ts';

const coordinator: FieldDescription = {
  name: 'target',
  kind: 'target',
  sentence: 'Which coordinator: an address such as coordinator-2, or a role that is looked up when it happens.',
};

/** This world's own commands, in addition to the common ones. */
export const leaderElectionCommands: readonly CommandDescription[] = [
  {
    do: 'stop',
    label: 'Shut down cleanly',
    sentence: 'The coordinator releases its lease or lock and shuts down, until it is restarted.',
    fields: [coordinator],
    on: ['coordinator'],
    end: { recovery: { do: 'restart' }, faultKind: 'crashed' },
  },
  {
    do: 'elect',
    label: 'Try to lead now',
    sentence:
      'The coordinator tries to become the leader now. It can’t take a lease from a leader that still holds it.',
    fields: [coordinator],
    on: ['coordinator'],
  },
  {
    do: 'submit',
    label: 'Submit a job',
    sentence: 'The producer submits one more job.',
    fields: [],
    on: ['producer'],
  },
];
