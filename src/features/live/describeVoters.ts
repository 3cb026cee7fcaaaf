import { capitalise, formatList } from '../../narration/wording.ts';
import { formatAddress } from '../../simulation/kernel/addresses.ts';

/** Longer lists are shortened to two names and a count. */
const MAX_LISTED_NAMES = 3;

/** “Server 4 is asked: Otter decides.” Undefined if nobody is assigned to the server. */
export function describeVoters(server: string, names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const listed = names.length > MAX_LISTED_NAMES ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
  return `${capitalise(formatAddress(server))} is asked: ${formatList(listed)} ${names.length === 1 ? 'decides' : 'decide'}.`;
}
