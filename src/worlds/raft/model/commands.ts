import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import type { CommandDescription, FieldDescription } from '#engine/simulation/scenarios/types.ts';

const server: FieldDescription = {
  name: 'target',
  kind: 'target',
  sentence: 'The server: an address such as server-2, or a role such as leader, which is looked up at that moment.',
};

const client: FieldDescription = { name: 'client', kind: 'target', sentence: 'The client that sends the request.' };

const key: FieldDescription = { name: 'key', kind: 'text', sentence: 'The name of the value.' };

const at: FieldDescription = {
  name: 'at',
  kind: 'target',
  optional: true,
  sentence: 'The server to ask. By default, the client asks the server that it believes is the leader.',
};

/** This world's own commands, in addition to the common ones. */
export const replicatedQueueCommands: readonly CommandDescription[] = [
  {
    do: 'transfer',
    label: 'Transfer leadership here',
    sentence: 'The leader brings this server up to date, then transfers the leadership to it.',
    fields: [server],
    on: ['server'],
  },
  {
    do: 'elect',
    label: 'Force an election',
    sentence: 'This server’s election timeout runs out now.',
    fields: [server],
    on: ['server'],
  },
  {
    do: 'addServer',
    label: 'Add to the cluster',
    sentence: 'Asks the leader to add this server to the cluster.',
    fields: [server],
    on: ['server'],
  },
  {
    do: 'removeServer',
    label: 'Remove from the cluster',
    sentence: 'Asks the leader to remove this server from the cluster.',
    fields: [server],
    on: ['server'],
  },
  {
    do: 'hangDisk',
    label: 'Hang the disk',
    sentence: 'The server’s disk stops completing writes, without reporting an error.',
    fields: [
      server,
      {
        name: 'forMs',
        kind: 'number',
        optional: true,
        min: 0.001,
        max: DAY_MS,
        sentence:
          'How long the disk hangs, in milliseconds. By default, it hangs until someone repairs it or the server crashes.',
      },
    ],
    on: ['server'],
    end: { recovery: { do: 'freeDisk' }, faultKind: 'diskHung' },
  },
  {
    do: 'freeDisk',
    label: 'Repair the disk',
    sentence: 'The server’s disk works again and completes the waiting writes.',
    fields: [server],
    on: ['server'],
  },
  {
    do: 'submit',
    label: 'Submit a job',
    sentence: 'A client submits one more job to the queue.',
    fields: [
      { ...client, optional: true },
      {
        name: 'item',
        kind: 'item',
        optional: true,
        sentence: 'The job’s number. The default is the next free number.',
      },
      at,
    ],
    on: ['client'],
  },
  {
    do: 'read',
    label: 'Read',
    sentence: 'A client reads a value.',
    fields: [client, key, at],
  },
  {
    do: 'write',
    label: 'Write',
    sentence: 'A client writes a value.',
    fields: [
      client,
      key,
      { name: 'value', kind: 'number', min: 0, max: 1_000_000, sentence: 'The value, a number.' },
      at,
    ],
  },
];
