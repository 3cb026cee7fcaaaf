import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { NEW_SERVER } from './boot.ts';
import { getElectionOutcome, ignoresVoteRequest, mayCampaign } from './election.ts';
import { inspectServer } from './inspect.ts';
import { isVoter } from './membership.ts';
import * as actions from './server.actions.ts';
import type { Server, ServerSpec } from './server.ts';

const { types, guard, paramGuard, action, on } = typedMachine<ServerSpec>();

const REPLIES = ['preVoteReply', 'requestVoteReply', 'appendEntriesReply', 'installSnapshotReply'] as const;
const FROM_LEADER = ['appendEntries', 'installSnapshot'] as const;

const serverSetup = setup({
  types,
  guards: {
    hasHigherTerm: on('requestVote', ...FROM_LEADER, ...REPLIES).guard(
      (server, { message }) => message.term > server.disk.currentTerm,
    ),
    ignoresVoteRequest: on('requestVote').guard((server, { message, env }) => ignoresVoteRequest(server, message, env)),
    isFromValidLeader: on(...FROM_LEADER).guard(
      (server, { message, env }) => message.term >= server.disk.currentTerm || !env.parameters.refusesStaleTerm,
    ),
    // Two leaders in one term are possible only with a broken rule. Neither obeys the other.
    isFromRivalLeader: on(...FROM_LEADER).guard((server, { message }) => message.term === server.disk.currentTerm),
    isHeartbeat: on('appendEntries').guard((_, { message }) => message.entries.length === 0),
    acceptsStaleTerms: paramGuard(({ refusesStaleTerm }) => !refusesStaleTerm),
    usesPreVote: paramGuard(({ preVote }) => preVote),
    cannotCampaign: guard((server, { env }) => !mayCampaign(server, env)),
    isTransferTarget: on('timeoutNow').guard(
      (server, { message, env }) =>
        message.term === server.disk.currentTerm && isVoter(server.configuration, env.address),
    ),
    // A candidate's own vote counts when it is on its disk, like every vote.
    hasWon: guard(
      (server, { env }) =>
        getElectionOutcome(server) === 'won' && (server.writes.length === 0 || !env.parameters.answersAfterSync),
    ),
    hasLostQuorum: guard((server) => server.leadership?.stepsDown === 'quorumLost'),
    isRemoved: guard((server) => server.leadership?.stepsDown === 'removed'),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    becomeFollower: action(actions.becomeFollower),
    becomePreCandidate: action(actions.becomePreCandidate),
    becomeCandidate: action(actions.becomeCandidate),
    becomeLeader: action(actions.becomeLeader),
    stepDown: action(actions.stepDown),
    updateTerm: on(...REPLIES).action(actions.updateTerm),
    resetElectionTimer: action(actions.resetElectionTimer),
    handlePreVote: on('preVote').action(actions.handlePreVote),
    handleRequestVote: on('requestVote').action(actions.handleRequestVote),
    countVote: on('preVoteReply', 'requestVoteReply').action(actions.countVote),
    checkQuorum: action(actions.checkQuorum),
    transferLeadership: on('command.transfer').action(actions.transferLeadership),
    abortLeadershipTransfer: action(actions.abortLeadershipTransfer),
    sendHeartbeats: action(actions.sendHeartbeats),
    handleAppendEntries: on('appendEntries').action(actions.handleAppendEntries),
    handleAppendEntriesReply: on('appendEntriesReply').action(actions.handleAppendEntriesReply),
    handleInstallSnapshot: on('installSnapshot').action(actions.handleInstallSnapshot),
    handleInstallSnapshotReply: on('installSnapshotReply').action(actions.handleInstallSnapshotReply),
    handleRequest: on('request').action(actions.handleRequest),
    redirectRequest: on('request').action(actions.redirectRequest),
    proposeConfigChange: on('command.addServer', 'command.removeServer').action(actions.proposeConfigChange),
    handleDiskSynced: action(actions.handleDiskSynced),
    hangDisk: on('command.hangDisk').action(actions.hangDisk),
    freeDisk: action(actions.freeDisk),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof serverSetup> = {
  id: 'server',
  context: { ...NEW_SERVER, outbox: [] },
  initial: 'off',
  on: {
    requestVote: [
      { guard: 'ignoresVoteRequest' },
      { guard: 'hasHigherTerm', target: '.follower', actions: 'handleRequestVote', description: 'sees a newer term' },
      { actions: 'handleRequestVote' },
    ],
    preVote: { actions: 'handlePreVote' },
    appendEntries: [
      {
        guard: 'isFromValidLeader',
        target: '.follower',
        actions: 'handleAppendEntries',
        description: 'hears from a leader',
      },
      { actions: 'handleAppendEntries' },
    ],
    installSnapshot: [
      {
        guard: 'isFromValidLeader',
        target: '.follower',
        actions: 'handleInstallSnapshot',
        description: 'hears from a leader',
      },
      { actions: 'handleInstallSnapshot' },
    ],
    requestVoteReply: {
      guard: 'hasHigherTerm',
      target: '.follower',
      actions: 'updateTerm',
      description: 'sees a newer term',
    },
    preVoteReply: {
      guard: 'hasHigherTerm',
      target: '.follower',
      actions: 'updateTerm',
      description: 'sees a newer term',
    },
    appendEntriesReply: {
      guard: 'hasHigherTerm',
      target: '.follower',
      actions: 'updateTerm',
      description: 'sees a newer term',
    },
    installSnapshotReply: {
      guard: 'hasHigherTerm',
      target: '.follower',
      actions: 'updateTerm',
      description: 'sees a newer term',
    },
    request: { actions: 'redirectRequest' },
    diskSynced: { actions: 'handleDiskSynced' },
    'command.hangDisk': { actions: 'hangDisk' },
    'command.freeDisk': { actions: 'freeDisk' },
    'timer.disk': { actions: 'freeDisk' },
  },
  states: {
    off: {
      description: 'It has not started yet.',
      on: { boot: { target: 'follower', actions: 'boot', description: 'starts up' } },
    },
    follower: {
      description:
        'It copies the entries of the leader. If it hears nothing within its election timeout, it starts an election.',
      entry: 'becomeFollower',
      on: {
        // The most frequent messages skip the guards above, and don't re-enter the state.
        appendEntries: [
          { guard: 'isHeartbeat', actions: 'handleAppendEntries', description: 'gets a heartbeat' },
          { actions: 'handleAppendEntries' },
        ],
        installSnapshot: { actions: 'handleInstallSnapshot' },
        requestVote: [{ guard: 'ignoresVoteRequest' }, { actions: 'handleRequestVote', description: 'casts a vote' }],
        'timer.election': [
          { guard: 'cannotCampaign', actions: 'resetElectionTimer' },
          { guard: 'usesPreVote', target: 'preCandidate', description: 'times out, starts pre-vote' },
          { target: 'candidate', description: 'times out, starts election' },
        ],
        // The command forces a timeout.
        'command.elect': [
          { guard: 'cannotCampaign', actions: 'resetElectionTimer' },
          {
            guard: 'usesPreVote',
            target: 'preCandidate',
            description: 'times out, starts pre-vote',
          },
          { target: 'candidate', description: 'times out, starts election' },
        ],
        timeoutNow: {
          guard: 'isTransferTarget',
          target: 'candidate',
          description: 'is told to take over',
          meta: { isRare: true },
        },
      },
    },
    preCandidate: {
      description: 'It asks the others whether they would vote for it, before it starts a new term.',
      meta: { label: 'pre-candidate', showIf: ({ preVote }) => preVote },
      entry: 'becomePreCandidate',
      always: { guard: 'hasWon', target: 'candidate', description: 'wins the pre-vote' },
      on: {
        preVoteReply: [
          { guard: 'hasHigherTerm', target: 'follower', actions: 'updateTerm', description: 'sees a newer term' },
          { actions: 'countVote' },
        ],
        'timer.election': [
          { guard: 'usesPreVote', target: 'preCandidate', reenter: true, description: 'times out, asks again' },
          { target: 'candidate', description: 'times out, starts election' },
        ],
        'command.elect': [
          {
            guard: 'usesPreVote',
            target: 'preCandidate',
            reenter: true,
            description: 'times out, asks again',
          },
          { target: 'candidate', description: 'times out, starts election' },
        ],
        timeoutNow: {
          guard: 'isTransferTarget',
          target: 'candidate',
          description: 'is told to take over',
          meta: { isRare: true },
        },
      },
    },
    candidate: {
      description: 'It has started a new term, has voted for itself, and is asking the others for their votes.',
      entry: 'becomeCandidate',
      always: { guard: 'hasWon', target: 'leader', description: 'wins a majority' },
      on: {
        requestVoteReply: [
          { guard: 'hasHigherTerm', target: 'follower', actions: 'updateTerm', description: 'sees a newer term' },
          { actions: 'countVote' },
        ],
        'timer.election': [
          { guard: 'usesPreVote', target: 'preCandidate', description: 'times out, starts pre-vote' },
          { target: 'candidate', reenter: true, description: 'times out, tries again' },
        ],
        'command.elect': [
          {
            guard: 'usesPreVote',
            target: 'preCandidate',
            description: 'times out, starts pre-vote',
          },
          { target: 'candidate', reenter: true, description: 'times out, tries again' },
        ],
        timeoutNow: {
          guard: 'isTransferTarget',
          target: 'candidate',
          reenter: true,
          description: 'is told to take over',
          meta: { isRare: true },
        },
      },
    },
    leader: {
      description:
        'It accepts the commands of the clients, sends them to the other servers, and decides what is committed.',
      entry: 'becomeLeader',
      exit: 'stepDown',
      always: [
        { guard: 'hasLostQuorum', target: 'follower', description: 'loses its majority', meta: { isRare: true } },
        { guard: 'isRemoved', target: 'follower', description: 'is removed from the cluster', meta: { isRare: true } },
      ],
      on: {
        appendEntries: [
          { guard: 'isFromRivalLeader' },
          {
            guard: 'hasHigherTerm',
            target: 'follower',
            actions: 'handleAppendEntries',
            description: 'sees a newer term',
          },
          {
            guard: 'acceptsStaleTerms',
            target: 'follower',
            actions: 'handleAppendEntries',
            description: 'obeys an old leader',
            meta: { isRare: true },
          },
          { actions: 'handleAppendEntries' },
        ],
        installSnapshot: [
          { guard: 'isFromRivalLeader' },
          {
            guard: 'hasHigherTerm',
            target: 'follower',
            actions: 'handleInstallSnapshot',
            description: 'sees a newer term',
          },
          {
            guard: 'acceptsStaleTerms',
            target: 'follower',
            actions: 'handleInstallSnapshot',
            description: 'obeys an old leader',
            meta: { isRare: true },
          },
          { actions: 'handleInstallSnapshot' },
        ],
        appendEntriesReply: [
          { guard: 'hasHigherTerm', target: 'follower', actions: 'updateTerm', description: 'sees a newer term' },
          { actions: 'handleAppendEntriesReply' },
        ],
        installSnapshotReply: [
          { guard: 'hasHigherTerm', target: 'follower', actions: 'updateTerm', description: 'sees a newer term' },
          { actions: 'handleInstallSnapshotReply' },
        ],
        request: { actions: 'handleRequest' },
        'timer.heartbeat': { actions: 'sendHeartbeats' },
        'timer.quorum': { actions: 'checkQuorum' },
        'timer.transfer': { actions: 'abortLeadershipTransfer' },
        'command.transfer': { actions: 'transferLeadership' },
        'command.addServer': { actions: 'proposeConfigChange' },
        'command.removeServer': { actions: 'proposeConfigChange' },
      },
    },
  },
};

/**
 * A Raft server (dissertation, chapters 3, 4, 5, 6, 9.6 and 10.2.1). Without pre-vote and the follower's loop, its chart is Figure 4 of the
 * Raft paper.
 */
export const serverMachine = serverSetup.createMachine(config);

/** A Raft server as a process. Its disk keeps its term, its vote, its log and its snapshot. */
export const server = machineProcess<Server>({
  machine: serverMachine,
  inspect: inspectServer,
  keyFacts: ({ disk, leaderId, commitIndex, candidacy }) => ({
    Term: disk.currentTerm,
    'Voted for': disk.votedFor,
    ...(candidacy && { Votes: candidacy.granted.length }),
    Leader: leaderId,
    'Last entry': disk.log.lastIndex,
    'Committed up to': commitIndex,
  }),
});
