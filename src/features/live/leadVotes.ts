import type { PresenterVotes, RemoteAction } from '../../live-protocol/messages.ts';
import { answerQuestion, openQuestion } from '../../playback/openQuestion.ts';
import type { Session } from '../../playback/session.ts';
import { getNumberParameter } from '../../simulation/scenarios/parameters.ts';
import type { RecordedRule } from '../../simulation/scenarios/types.ts';
import { CAST_VOTE, type CastVoteQuestion } from '../../worlds/replicated-queue/protocol/rules.ts';
import { getDefaultVote } from '../../worlds/replicated-queue/votes.ts';
import { dealServers, type Servers } from './dealServers.ts';

/** Nobody is a server. */
const NONE: PresenterVotes = { servers: {} };

/** Lets the people who are here answer for the servers of the wall's cluster. */
export function leadVotes(): {
  /** Who is which server, and which of them is asked now. Where nobody has this server, the wall answers for it. */
  readonly look: (session: Session, people: readonly string[]) => PresenterVotes;
  /** Takes the answer of the server that is asked. */
  readonly hear: (session: Session, press: RemoteAction) => void;
  readonly votersOf: (server: string) => readonly string[];
} {
  let servers: Servers = {};
  /** Up to where the wall has looked whether somebody is there to answer. */
  let seen: RecordedRule | undefined;

  return {
    look(session, people) {
      const { rule, parameters } = session.getState().scenario;
      if (rule?.name !== CAST_VOTE.name) {
        servers = {};
        return NONE;
      }
      // Until somebody has answered, whoever left has no server.
      const before = rule.decisions.length === 0 ? {} : servers;
      servers = dealServers(people, getNumberParameter(parameters, 'servers'), before);
      const question = openQuestion(session) as CastVoteQuestion | undefined;
      if (question === undefined) return { servers };
      const { voter } = question;
      const isNew = seen !== rule;
      seen = rule;
      // Without anybody here, whoever stands at the wall answers for all.
      if (isNew && people.length > 0 && servers[voter]?.length === 0)
        queueMicrotask(() => answerQuestion(session, getDefaultVote(question)));
      return {
        servers,
        asked: { voter, number: rule.decisions.length, question },
      };
    },
    hear(session, { number, isGranted }) {
      if (session.getState().scenario.rule?.decisions.length === number) answerQuestion(session, isGranted === true);
    },
    votersOf: (server) => servers[server] ?? [],
  };
}
