import { linkOf } from '../../state/address.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { CAST_VOTE } from '../../worlds/replicated-queue/protocol/rules.ts';

/** Sets up the run in which people are the servers, whatever stands on the wall. */
export async function startVotes(): Promise<void> {
  const library = await loadCatalogue('replicated-queue');
  const scenario = library.presets.find(({ preset }) => preset === 'two-elections')!;
  location.hash = linkOf({ ...scenario, rule: { name: CAST_VOTE.name, decisions: [] } })!;
}
