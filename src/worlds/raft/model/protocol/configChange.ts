import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { appendEntry } from './append.ts';
import type { Configuration } from './entry.ts';
import { applyChange, isVoter, type MembershipChange, withoutOutgoing } from './membership.ts';
import { note, type Output } from './output.ts';
import type { CatchUp, Leadership, Server } from './server.ts';

/*
 * The leader changes the members (dissertation §4): one change at a time, and none before an entry of its own term is
 * committed (Ongaro, raft-dev mailing list, 10 July 2015).
 */

/**
 * A learner that has not caught up after this many rounds is too slow for others to wait for it (dissertation §4.2.1
 * proposes ten).
 */
const MAX_CATCH_UP_ROUNDS = 10;

/** Why this change can't start now; undefined if it can. */
function getChangeRefusal(server: Server, change: MembershipChange, env: RaftEnv): string | undefined {
  const leadership = server.leadership!;
  if (leadership.transfer !== undefined) return 'the leadership is being handed over';
  if (server.configurationIndex > server.commitIndex) return 'another change is not committed yet';
  if (server.configuration.outgoing !== undefined) return 'another change is not complete yet';
  const awaited = leadership.catchUps.find((candidate) => candidate.isAwaited && candidate.server !== change.server);
  if (awaited !== undefined) return `${awaited.server} is still catching up`;
  if (env.parameters.changesAfterOwnCommit && server.commitIndex < leadership.firstIndexOfTerm) {
    return 'no entry of this term is committed yet';
  }
  return undefined;
}

/** Starts a change that someone has asked for, or refuses it with a reason. */
export function proposeChange(server: Server, change: MembershipChange, env: RaftEnv, out: Output): Server {
  const { parameters } = env;
  const mode = parameters.membershipMode;
  const refusal = getChangeRefusal(server, change, env);
  const next =
    refusal === undefined ? applyChange(server.configuration, change, mode, parameters.learnersFirst) : { refusal };
  if ('refusal' in next) {
    note(out, { kind: 'changeRefused', because: next.refusal });
    return server;
  }
  return appendConfiguration(server, next, env, out);
}

/** Appends a configuration. It is valid from this moment on (dissertation §4.1). */
function appendConfiguration(before: Server, configuration: Configuration, env: RaftEnv, out: Output): Server {
  const index = before.disk.log.lastIndex + 1;
  const { voters, learners, outgoing } = configuration;
  note(out, { kind: 'configurationChanged', index, voters, learners, outgoing });
  return appendEntry(before, { kind: 'configuration', configuration }, env, out);
}

/** The latest configuration is committed: now the old voters leave, or this leader steps down, or a learner gets its vote. */
export function afterConfigurationCommitted(before: Server, env: RaftEnv, out: Output): Server {
  const { configuration, configurationIndex, commitIndex } = before;
  const leadership = before.leadership!;
  if (configurationIndex > commitIndex || commitIndex < leadership.firstIndexOfTerm) return before;
  if (configuration.outgoing !== undefined) {
    return appendConfiguration(before, withoutOutgoing(configuration), env, out);
  }
  if (configurationIndex > 0 && !isVoter(configuration, env.address)) {
    // This leader is no longer a member. It has led until the change was committed, and steps down now (dissertation
    // §4.2.2).
    return { ...before, leadership: { ...leadership, stepsDown: 'removed' } };
  }
  const { learners } = configuration;
  const { catchUps } = leadership;
  if (learners.length === catchUps.length && catchUps.every(({ server }) => learners.includes(server))) return before;
  const known = (learner: Address) => catchUps.find(({ server }) => server === learner);
  const all = learners.map((learner) => known(learner) ?? nextRound(NEW_LEARNER, learner, before, env));
  return { ...before, leadership: { ...leadership, catchUps: all } };
}

const NEW_LEARNER = { round: 0, isAwaited: true };

function nextRound(
  last: Pick<CatchUp, 'round' | 'isAwaited'>,
  learner: Address,
  { disk }: Server,
  env: RaftEnv,
): CatchUp {
  const { round, isAwaited } = last;
  const targetIndex = disk.log.lastIndex;
  return { server: learner, round: round + 1, isAwaited, targetIndex, roundStartedMicros: env.elapsedMicros };
}

/**
 * A learner has written entries. It catches up in rounds, and as soon as a round takes less than an election timeout it
 * gets its vote (dissertation §4.2.1), or later if another change is under way. After ten slow rounds nobody waits for
 * it any more.
 */
export function advanceCatchUp(before: Server, peer: Address, env: RaftEnv, out: Output): Server {
  const leadership = before.leadership!;
  const catchUp = leadership.catchUps.find(({ server }) => server === peer);
  if (catchUp === undefined || leadership.progress.get(peer)!.matchIndex < catchUp.targetIndex) return before;
  const withCatchUps = (catchUps: Leadership['catchUps']) => ({ ...before, leadership: { ...leadership, catchUps } });
  const withNext = (next: CatchUp) =>
    withCatchUps(leadership.catchUps.map((candidate) => (candidate === catchUp ? next : candidate)));
  const next = nextRound(catchUp, peer, before, env);
  if (env.elapsedMicros - catchUp.roundStartedMicros >= getMinElectionTimeoutMicros(env)) {
    const isTooSlow = catchUp.isAwaited && catchUp.round >= MAX_CATCH_UP_ROUNDS;
    if (isTooSlow) note(out, { kind: 'learnerGivenUp', server: peer, because: 'tooSlow' });
    return withNext({ ...next, isAwaited: catchUp.isAwaited && !isTooSlow });
  }
  const promotion: MembershipChange = { do: 'promote', server: peer };
  // It is ready, but has to wait. Only slow rounds count.
  if (getChangeRefusal(before, promotion, env) !== undefined) return withNext({ ...next, round: catchUp.round });
  return proposeChange(
    withCatchUps(leadership.catchUps.filter((candidate) => candidate !== catchUp)),
    promotion,
    env,
    out,
  );
}

/**
 * Nobody waits any longer for a learner that has not answered for an election timeout (dissertation §4.2.1). It stays a
 * learner, and still gets its vote if it comes back and catches up.
 */
export function giveUpOnSilentLearners(
  { catchUps, progress }: Leadership,
  env: RaftEnv,
  out: Output,
): readonly CatchUp[] {
  const isSilent = ({ server, isAwaited, roundStartedMicros }: CatchUp) =>
    isAwaited &&
    progress.get(server)?.isActive === false &&
    env.elapsedMicros - roundStartedMicros >= getMinElectionTimeoutMicros(env);
  if (!catchUps.some(isSilent)) return catchUps;
  return catchUps.map((candidate) => {
    if (!isSilent(candidate)) return candidate;
    note(out, { kind: 'learnerGivenUp', server: candidate.server, because: 'silent' });
    return { ...candidate, isAwaited: false };
  });
}

function getMinElectionTimeoutMicros(env: RaftEnv): Micros {
  return msToMicros(env.parameters.electionTimeoutMinMs);
}
