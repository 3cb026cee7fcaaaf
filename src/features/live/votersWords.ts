import { capitalise, formatList } from '../../narration/wording.ts';
import { formatAddress } from '../../simulation/kernel/addresses.ts';

/** More than that are counted. */
const NAMED_MOST = 3;

/** “Server 4 is asked: Otter decides.” Undefined where nobody has that server. */
export function votersWords(server: string, names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const named = names.length > NAMED_MOST ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
  return `${capitalise(formatAddress(server))} is asked: ${formatList(named)} ${names.length === 1 ? 'decides' : 'decide'}.`;
}
