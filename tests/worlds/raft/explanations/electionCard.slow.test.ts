import { expect, test } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { type Election, isCounted, type VoterLine } from '#worlds/raft/explanations/electionCard/election.ts';
import { ElectionReader } from '#worlds/raft/explanations/electionCard/electionReader.ts';
import { chaosRaft } from '#worlds/raft/library/chaosRaft.ts';
import type { Server } from '#worlds/raft/model/protocol/server.ts';
import type { RaftTraceEntry, RaftView } from '#worlds/raft/model/types.ts';
import { world } from '#worlds/raft/world.ts';
import { randomClusterParameters } from '../../../support/raftChaos.ts';

const SEEDS = 30;
const RUN_MS = 5_000;
const BARE_WORLD = { ...world, metrics: [], checkers: [] };

const getServer = (view: RaftView, address: string) => view.process(address)?.data as Server | undefined;

/** Runs with random faults. After every event, an open election must agree with its candidate's own count. */
function readElections(seed: number) {
  const trace: RaftTraceEntry[] = [];
  /** The recipient of each request for a vote, just before it arrives. */
  const voters = new Map<number, Server>();
  const readers: ElectionReader[] = [];
  const settled = new Map<ElectionReader, Election>();
  let event = 0;
  const parameters = { ...getDefaultParameters(world), ...chaosRaft.parameters, ...randomClusterParameters(seed) };
  const simulation = startRun({ ...chaosRaft, seed, parameters: parameters as Scenario['parameters'] }, BARE_WORLD, {
    onEntry(anyEntry, anyView) {
      const [entry, view] = [anyEntry as RaftTraceEntry, anyView as RaftView];
      trace.push(entry);
      if (entry.kind === 'messageDelivered' && 'lastLogTerm' in entry.data.message)
        voters.set(entry.id, getServer(view, entry.address)!);
      for (const reader of readers) reader.add(entry, view, event);
      if (entry.kind === 'electionStarted') readers.push(new ElectionReader(entry, view, event, false));
    },
  });
  while (simulation.nowMicros < msToMicros(RUN_MS)) {
    event++;
    if (!simulation.step()) break;
    for (const reader of readers) {
      if (!settled.has(reader) && reader.isSettled) settled.set(reader, reader.election);
      if (reader.hasEnded) continue;
      const { candidate, term, lines } = reader.election;
      const { candidacy } = getServer(simulation.view as RaftView, candidate)!;
      const refused = lines.filter((line) => line.kind === 'answered' && line.answer !== 'yes');
      const shown = [
        term,
        ...[lines.filter(isCounted), refused].map((some) => some.map(({ voter }) => voter).sort()),
      ].join('|');
      const own = [candidacy?.term, candidacy?.granted.toSorted(), candidacy?.refused.toSorted()].join('|');
      if (shown !== own) expect(shown, `seed ${seed}, event ${event}`).toBe(own);
    }
  }
  // The card stops reading once an election is settled.
  for (const [reader, election] of settled) expect(reader.election, `seed ${seed}`).toEqual(election);
  return { trace, voters, elections: readers.map(({ election }) => election) };
}

type Run = ReturnType<typeof readElections>;

function checkEnding(
  { trace }: Run,
  { candidate, term, isPreVote, start, ending, tally, outgoingTally, lines }: Election,
): void {
  const later = trace.slice(start.id).filter(({ address }) => address === candidate);
  const next = later.find(
    (entry) =>
      ['electionStarted', 'leaderElected', 'crashed'].includes(entry.kind) ||
      (entry.kind === 'stateEntered' && entry.data.state === 'follower'),
  );
  expect(ending?.moment.id).toBe(next?.id);
  if (ending === undefined || next === undefined) return;
  const cause = trace[next.causeId - 1];
  const startsTerm = next.kind === 'electionStarted' && !next.data.isPreVote && !next.data.isTransfer;
  expect(ending.kind === 'won').toBe(isPreVote ? startsTerm : next.kind === 'leaderElected');
  if (ending.kind === 'won')
    for (const { votes, needed } of [tally, outgoingTally ?? tally]) expect(votes).toBeGreaterThanOrEqual(needed);
  if (next.kind === 'leaderElected') expect(next.data).toEqual({ term, votes: lines.filter(isCounted).length });
  if (ending.kind === 'timedOut') expect(cause).toMatchObject({ kind: 'timerFired', data: { name: 'election' } });
  if ('from' in ending) expect(cause).toMatchObject({ data: { from: ending.from, message: { term: ending.term } } });
}

function checkLine(run: Run, election: Election, line: VoterLine): void {
  const { candidate, term, isPreVote, start, ending } = election;
  const { voter } = line;
  const entry = run.trace[line.moment.id - 1]!;
  const request = { kind: isPreVote ? 'preVote' : 'requestVote', term };
  const reply = { kind: `${request.kind}Reply`, forTerm: term, granted: 'answer' in line && line.answer === 'yes' };
  const requestArrival = { kind: 'messageDelivered', address: voter, data: { from: candidate, message: request } };
  const requestSent = { kind: 'messageSent', address: candidate, data: { to: voter, message: request } };
  const requestDrop = { ...requestArrival, kind: 'messageDropped' };
  const replyArrival = { kind: 'messageDelivered', address: candidate, data: { from: voter, message: reply } };
  const evidence = {
    ownVote: { id: start.id, address: voter },
    notAsked: { id: start.id },
    requestInFlight: requestSent,
    frozen: requestSent,
    requestLost: requestDrop,
    down: requestDrop,
    ignored: requestArrival,
    writing: requestArrival,
    crashedBeforeReply: { kind: 'crashed', address: voter },
    replyInFlight: { kind: 'messageSent', address: voter, data: { to: candidate, message: reply } },
    replyLost: { ...replyArrival, kind: 'messageDropped' },
    replyLate: replyArrival,
    answered: replyArrival,
  };
  expect(entry).toMatchObject(evidence[line.kind]);
  if ('reason' in line) expect(entry.data).toMatchObject({ reason: line.reason });
  if (line.kind === 'replyLate' || line.kind === 'answered')
    expect(entry.id > (ending?.moment.id ?? Number.POSITIVE_INFINITY)).toBe(line.kind === 'replyLate');
  if (line.kind === 'down' || line.kind === 'requestLost') {
    const change = run.trace.findLast(
      ({ id, address, kind }) => id < entry.id && address === voter && ['crashed', 'restarted'].includes(kind),
    );
    expect(change?.kind === 'crashed').toBe(line.kind === 'down');
    expect(run.trace.some(({ kind, causeId }) => kind === 'messageDelivered' && causeId === entry.causeId)).toBe(false);
  }
  if (line.kind === 'ignored') expect(run.trace.filter(({ causeId }) => causeId === entry.id)).toEqual([]);
  if ('answer' in line && line.answer !== 'yes') checkRefusal(run, election, voter, line.answer);
}

/** The reason must have been true when one of the candidate's requests arrived. */
function checkRefusal(
  { trace, voters }: Run,
  { candidate, term, isPreVote, start }: Election,
  voter: string,
  objection: Extract<VoterLine, { kind: 'ignored' }>['objection'],
): void {
  const isTrue = trace.some((entry) => {
    if (entry.kind !== 'messageDelivered' || entry.address !== voter || entry.data.from !== candidate) return false;
    const { message } = entry.data;
    if (!('lastLogTerm' in message) || message.term !== term) return false;
    const { disk, leadership, leaderId } = voters.get(entry.id)!;
    switch (objection.kind) {
      case 'laterTerm':
        return disk.currentTerm === objection.term && objection.term >= term + (isPreVote ? 0 : 1);
      case 'alreadyVoted':
        return disk.currentTerm === term && disk.votedFor === objection.candidate && disk.votedFor !== candidate;
      case 'newerLog':
        return (disk.log.lastTerm - message.lastLogTerm || disk.log.lastIndex - message.lastLogIndex) > 0;
      case 'isLeader':
        return leadership !== undefined;
      case 'recentLeader':
        return leaderId !== undefined;
      case 'justRestarted':
        return trace.some(({ id, kind, address }) => id < entry.id && kind === 'restarted' && address === voter);
      default:
        return isPreVote && entry.causeId < start.id;
    }
  });
  expect(isTrue, `${voter}: ${objection.kind} in the election at entry ${start.id}`).toBe(true);
}

test('every election of many faulty runs agrees with the trace and with the servers’ own data', {
  timeout: 240_000,
}, () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = readElections(seed);
    for (const election of run.elections) {
      checkEnding(run, election);
      seen.add(election.ending?.kind ?? 'open');
      if (election.outgoingTally) seen.add('joint');
      for (const line of election.lines) {
        checkLine(run, election, line);
        seen.add(line.kind);
        if ('answer' in line && line.answer !== 'yes') seen.add(line.answer.kind);
      }
    }
  }
  const endings = ['won', 'open', 'timedOut', 'crashed', 'heardLeader', 'sawLaterTerm', 'joint'];
  const votes = [
    'answered',
    'requestLost',
    'down',
    'ignored',
    'replyLost',
    'replyLate',
    'crashedBeforeReply',
    'notAsked',
  ];
  const refusals = ['laterTerm', 'alreadyVoted', 'newerLog', 'isLeader', 'recentLeader', 'justRestarted'];
  expect([...endings, ...votes, ...refusals].filter((kind) => !seen.has(kind))).toEqual([]);
});
