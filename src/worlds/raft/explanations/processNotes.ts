import { formatCounted } from '#common/format/format.ts';
import {
  describeTimer,
  describeWork,
  type FactTable,
  type NoteContext,
  type NotesOf,
  type ProcessNotes,
  type Sentences,
} from '#engine/narration/processNotes.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { KeyFacts } from '#engine/simulation/machines/machineProcess.ts';
import { findProgramId } from '#engine/simulation/programs/protocol.ts';
import type { Params } from '../model/parameters.ts';
import { isVoter } from '../model/protocol/membership.ts';
import { getMajoritySize, quorumIndex, tallyVotes } from '../model/protocol/quorum.ts';
import type { EndedOperation, Requester, RequesterDisk } from '../model/protocol/requester.ts';
import { IS_COMMITTED } from '../model/protocol/rules.ts';
import type { Candidacy, Leadership, RaftDisk, Server } from '../model/protocol/server.ts';
import type { ReplicatedQueue } from '../model/types.ts';
import { formatOperation, formatResult } from './wording.ts';

type Context = NoteContext<Params>;

const MAX_FOLLOWER_COLUMNS = 4;

/** "S2", as in the picture. A learner's program may have voted for something that is no server. */
const formatServer = (address: Address): string => String(address).replace(/^server-/, 'S');

// ————— servers —————

const readPersistentState = ({ currentTerm, votedFor, log }: RaftDisk): KeyFacts => ({
  Term: currentTerm,
  'Voted for': votedFor && formatServer(votedFor),
  'Last entry': log.lastIndex,
});

function tabulateFollowers({ progress }: Leadership): FactTable {
  const followers = [...progress].map(([address, known]) => ({ ...known, name: formatServer(address) }));
  const across = (field: 'nextIndex' | 'matchIndex') =>
    Object.fromEntries(followers.map((follower) => [follower.name, follower[field]]));
  const rows =
    followers.length > MAX_FOLLOWER_COLUMNS
      ? followers.map(({ name, nextIndex, matchIndex }) => ({
          label: name,
          cells: { 'Next index': nextIndex, 'Match index': matchIndex },
        }))
      : [
          { label: 'Next index (to send)', cells: across('nextIndex') },
          { label: 'Match index (confirmed)', cells: across('matchIndex') },
        ];
  return { title: 'Follower', rows };
}

function readRole({ leadership, candidacy, leaderId }: Server, { state }: Context): KeyFacts {
  if (leadership) return {};
  if (candidacy === undefined) return { Leader: leaderId === undefined ? 'unknown' : formatServer(leaderId) };
  return {
    [state === 'preCandidate' ? 'Pre-votes from' : 'Votes from']:
      candidacy.granted.map(formatServer).join(', ') || undefined,
    'Refused by': candidacy.refused.map(formatServer).join(', ') || undefined,
  };
}

function describeReplication(server: Server, leadership: Leadership, { address, rule }: Context): string {
  const { commitIndex, disk, configuration } = server;
  const { progress, durableIndex, reads } = leadership;
  if (commitIndex >= disk.log.lastIndex)
    return reads.length > 0
      ? `It has to confirm that it still leads before it answers ${formatCounted(reads.length, 'read')}.`
      : 'It’s waiting for a request.';
  if (rule === IS_COMMITTED.name) return `It’s waiting for your rule to commit entry ${commitIndex + 1}.`;
  // A majority may already have an entry from an earlier term that still isn't committed.
  const stored = quorumIndex(configuration, (voter) =>
    voter === address ? durableIndex : (progress.get(voter)?.matchIndex ?? 0),
  );
  const next = Math.max(stored, commitIndex) + 1;
  if (next > disk.log.lastIndex) return `A majority has entry ${commitIndex + 1}, but it isn’t committed yet.`;
  return `It’s waiting for a majority to confirm entry ${next}.`;
}

function describeElection({ configuration }: Server, { granted, refused }: Candidacy, { state }: Context): string {
  const vote = state === 'preCandidate' ? 'pre-vote' : 'vote';
  const outcome = tallyVotes(configuration, granted, refused);
  if (outcome === 'won') return `It has enough ${vote}s, and is waiting for its disk.`;
  if (outcome === 'lost') return `Too many servers have refused their ${vote}.`;
  const { voters, outgoing } = configuration;
  if (outgoing !== undefined) return `It needs ${vote}s from a majority of both the old and the new members.`;
  const missing = getMajoritySize(voters.length) - voters.filter((voter) => granted.includes(voter)).length;
  return `It needs ${formatCounted(missing, `more ${vote}`)}.`;
}

function describeRole(server: Server, context: Context): Sentences {
  const { leadership, candidacy, leaderId, configuration, incoming } = server;
  const { address, getName } = context;
  if (leadership)
    return [
      leadership.transfer && `It’s trying to hand over to ${getName(leadership.transfer.to)}.`,
      describeReplication(server, leadership, context),
      describeTimer(context, 'heartbeat', (when) => `Its next heartbeat is due ${when}.`),
    ];
  if (candidacy)
    return [
      describeElection(server, candidacy, context),
      describeTimer(context, 'election', (when) => `Without a winner, it tries again ${when}.`),
    ];
  const wait = incoming
    ? `It has ${incoming.chunksTaken} of the ${incoming.chunks} chunks of ${getName(incoming.from)}’s snapshot.`
    : `It’s waiting to hear from ${leaderId === undefined ? 'a leader' : getName(leaderId)}.`;
  if (configuration.learners.includes(address)) return [wait, 'It’s a learner, so it gets the log but has no vote.'];
  if (!isVoter(configuration, address))
    return ['As far as it knows, it isn’t a member of the cluster.', incoming && wait];
  return [
    wait,
    describeTimer(context, 'election', (when) => `If it hears nothing, its election timeout ends ${when}.`),
  ];
}

const server: NotesOf<ReplicatedQueue, 'server'> = {
  getPurpose: () => 'It keeps a copy of the log. As leader, it takes requests and copies them to the others.',
  readMemory: (data, context) => ({
    facts: { ...readPersistentState(data.disk), 'Commit index': data.commitIndex, ...readRole(data, context) },
    table: data.leadership && tabulateFollowers(data.leadership),
  }),
  readDisk: (disk, { parameters }) => ({
    facts: {
      ...readPersistentState(disk),
      // The model saves the vote in any case, and drops it at the restart.
      ...(!parameters.voteSurvivesRestart && { 'Voted for': 'not saved' }),
      ...(disk.snapshot && { 'Snapshot up to': disk.snapshot.lastIndex }),
    },
  }),
  readProgram: ({ disk, commitIndex }, context) => ({
    Role: context.state,
    ...readPersistentState(disk),
    // The highest entry that it has committed, whatever its own `commitIndex` says now.
    'Committed up to': commitIndex,
  }),
  describeNow: (data, context) => [
    data.heldWrites && 'Its disk hangs, so it can’t save anything.',
    ...describeRole(data, context),
  ],
};

// ————— clients and workers —————

function describeRequests({ open }: Requester, context: Context): Sentences {
  const [oldest] = open;
  if (oldest === undefined) return ['It has no request in flight.'];
  const { number, operation, to, tries, isPausing } = oldest;
  const request = `“${formatOperation(operation)}”`;
  return [
    isPausing
      ? `It’s backing off after attempt ${tries} at ${request}.`
      : `It’s waiting for ${context.getName(to)} to answer ${request}${tries > 1 ? ` (attempt ${tries})` : ''}.`,
    isPausing
      ? describeTimer(context, `again:${number}`, (when) => `It tries again ${when}.`)
      : describeTimer(context, `answer:${number}`, (when) => `Without an answer, it times out ${when}.`),
    open.length > 1 && `${formatCounted(open.length - 1, 'later request is', 'later requests are')} also in flight.`,
  ];
}

function formatOutcome(ended: EndedOperation): string {
  const request = formatOperation(ended.operation);
  if (ended.status !== 'ok') return `${request}: ${ended.status}`;
  return `${request}: done${ended.operation.op === 'write' ? '' : formatResult(ended.result)}`;
}

const readSession = ({ session }: RequesterDisk): KeyFacts => (session === undefined ? {} : { Session: session });

const readRequesterDisk = (disk: RequesterDisk) => ({
  facts: { 'Next request number': disk.nextNumber, ...readSession(disk) },
});

const client: NotesOf<ReplicatedQueue, 'client'> = {
  getPurpose: () => 'It sends requests to the cluster, and has to find a server that will answer them.',
  readMemory: ({ asker, returned, refused, unknown, latest }) => ({
    facts: {
      'Asks first': formatServer(asker.preferred),
      Answered: returned,
      Refused: refused,
      'Outcome unknown': unknown,
      ...readSession(asker),
      'Latest outcome': latest && formatOutcome(latest),
    },
  }),
  // A learner's client has no disk. What is saved at its address belongs to the app around it.
  readDisk: (disk, { rule }) => (findProgramId(rule) === 'client' ? undefined : readRequesterDisk(disk)),
  readProgram: ({ made }) => ({ 'Requests answered': made }),
  describeNow({ asker, waiting, owed }, context) {
    const backlog = waiting.size + owed;
    return [
      ...describeRequests(asker, context),
      backlog > 0 && `It has ${formatCounted(backlog, 'more request')} to send.`,
    ];
  },
};

const worker: NotesOf<ReplicatedQueue, 'worker'> = {
  getPurpose: () => 'It takes jobs from the cluster’s queue, one at a time, and reports how each one went.',
  readMemory: ({ asker, held, succeeded, failed }) => ({
    facts: {
      Job: held?.jobId,
      Delivery: held?.receiveCount,
      'Asks first': formatServer(asker.preferred),
      'Jobs done': succeeded,
      'Failed attempts': failed,
      ...readSession(asker),
    },
  }),
  readDisk: readRequesterDisk,
  describeNow({ asker, held }, context) {
    if (held && context.state === 'working') return [describeWork(context, `job ${held.jobId}`)];
    return [
      ...describeRequests(asker, context),
      describeTimer(context, 'after', (when) => `It asks for a job again ${when}.`),
    ];
  },
};

export const processNotes: ProcessNotes<ReplicatedQueue> = { server, client, worker };
