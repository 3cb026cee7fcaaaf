import type { PresenterVotes, RemoteAction } from '../../live-protocol/messages.ts';
import { answerQuestion, getOpenQuestion } from '../../playback/openQuestion.ts';
import type { Session } from '../../playback/session.ts';
import { getNumberParameter } from '../../simulation/scenarios/parameters.ts';
import type { RecordedRule } from '../../simulation/scenarios/types.ts';
import { CAST_VOTE, type CastVoteQuestion } from '../../worlds/replicated-queue/protocol/rules.ts';
import { getDefaultVote } from '../../worlds/replicated-queue/votes.ts';
import { assignServers, type ServerAssignments } from './assignServers.ts';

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
