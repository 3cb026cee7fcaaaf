import { capitalize } from '#common/utils/text.ts';

/* Raft's lessons, failures and steps are written once, with TypeScript's names. C#'s names follow from those. */

const MEMBER_PATH = /\b(?:state|timer|rpc|disk|request|reply|entries)(?:\.\w+)+/g;
const BARE_NAME =
  /\b(?:currentTerm|votedFor|commitIndex|leaderCommit|voteGranted|(?:prev|last)Log(?:Index|Term)|(?:onR|r)equestVote|appendEntries|preVote)\b/g;
/** These are also plain words, so they only count as code in backticks. */
const QUOTED_FIELD = /(?<=`)(?:term|entries)(?=`)|\bentries(?=\.Count)/g;
const AWAITED_CALL = /\brpc\.(?:RequestVote|AppendEntries|PreVote)\b/g;
const ROLE = /'(follower|candidate|leader)'/g;

const spellMember = (name: string): string => (name === 'length' ? 'Count' : capitalize(name));

/** `state.log.length` becomes `state.Log.Count`, and `rpc.requestVote` becomes `rpc.RequestVoteAsync`. */
export function spellRaftInCSharp(text: string): string {
  return text
    .replace(MEMBER_PATH, (path) => path.replace(/(?<=\.)\w+/g, spellMember))
    .replace(BARE_NAME, capitalize)
    .replace(QUOTED_FIELD, capitalize)
    .replace(AWAITED_CALL, '$&Async')
    .replace(ROLE, (_, role) => `Role.${capitalize(role)}`)
    .replace(/^role = (\w+)/, (_, role) => `Role = ${capitalize(role)}`)
    .replace(/^(timer\.Reset\(\d+)\)/, '$1 ms)');
}
