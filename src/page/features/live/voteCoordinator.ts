import { capitalize, formatList } from '#common/utils/text.ts';
import { createAddress, formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getNumberParameter } from '#engine/simulation/scenarios/parameters.ts';
import type { RecordedRule } from '#engine/simulation/scenarios/types.ts';
import type { PresenterVotes, RemoteAction } from '#runs/live-protocol/messages.ts';
import { answerQuestion, getOpenQuestion } from '#runs/playback/openQuestion.ts';
import type { Session } from '#runs/playback/session.ts';
import { CAST_VOTE, type CastVoteQuestion } from '#worlds/raft/model/protocol/rules.ts';
import { getDefaultVote } from '#worlds/raft/picture/votes.ts';

/** Longer lists are shortened to two names and a count. */
const MAX_LISTED_NAMES = 3;

/** The names of the participants assigned to each server. */
type ServerAssignments = PresenterVotes['servers'];

const NO_VOTES: PresenterVotes = { servers: {} };

/** Lets participants cast the votes of the servers in the presenter's cluster. */
export function createVoteCoordinator(): {
  /**
   * Updates the server assignments and returns them with the open question. Casts the default vote for a server without
   * participants.
   */
  readonly update: (session: Session, participants: readonly string[]) => PresenterVotes;
  /** Applies a participant's vote if it answers the open question. */
  readonly handleVote: (session: Session, action: RemoteAction) => void;
  readonly getVoters: (server: string) => readonly string[];
} {
  let servers: ServerAssignments = {};
  /** The rule state that was last checked for an unassigned server, so that each question is checked once. */
  let lastChecked: RecordedRule | undefined;

  return {
    update(session, participants) {
      const { rule, parameters } = session.getState().scenario;
      if (rule?.name !== CAST_VOTE.name) {
        servers = {};
        return NO_VOTES;
      }
      // Until the first vote, assign from scratch, which drops participants who have left.
      const previous = rule.decisions.length === 0 ? {} : servers;
      servers = assignServers(participants, getNumberParameter(parameters, 'servers'), previous);
      const question = getOpenQuestion(session) as CastVoteQuestion | undefined;
      if (question === undefined) return { servers };
      const { voter } = question;
      const isNew = lastChecked !== rule;
      lastChecked = rule;
      // With no participants at all, the presenter answers for every server.
      if (isNew && participants.length > 0 && servers[voter]?.length === 0)
        queueMicrotask(() => answerQuestion(session, getDefaultVote(question)));
      return {
        servers,
        asked: { voter, number: rule.decisions.length, question },
      };
    },
    handleVote(session, { number, isGranted }) {
      if (session.getState().scenario.rule?.decisions.length === number) answerQuestion(session, isGranted === true);
    },
    getVoters: (server) => servers[server] ?? [],
  };
}

/**
 * Assigns each new participant to the server with the fewest. Existing assignments are kept, because participants
 * reconnect after locking their phone or after a restart of the live server.
 */
export function assignServers(
  participants: readonly string[],
  count: number,
  previous: ServerAssignments,
): ServerAssignments {
  const assignments = Array.from({ length: count }, (_, index) => {
    const server = createAddress('server', index + 1);
    return { server, names: [...(previous[server] ?? [])] };
  });
  const assigned = new Set(assignments.flatMap(({ names }) => names));
  for (const name of participants) {
    if (assigned.has(name)) continue;
    assignments
      .reduce((fewest, candidate) => (candidate.names.length < fewest.names.length ? candidate : fewest))
      .names.push(name);
  }
  return Object.fromEntries(assignments.map(({ server, names }) => [server, names]));
}

export const formatVoters = (names: readonly string[]): string =>
  formatList(names.length > MAX_LISTED_NAMES ? [...names.slice(0, 2), `${names.length - 2} more`] : names);

/** “Server 4 is asked: Otter decides.” Undefined if nobody is assigned to the server. */
export function describeVoters(server: string, names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  return `${capitalize(formatAddress(server))} is asked: ${formatVoters(names)} ${names.length === 1 ? 'decides' : 'decide'}.`;
}
