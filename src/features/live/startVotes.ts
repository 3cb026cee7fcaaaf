import { loadCatalogue } from '../../state/catalogues.ts';
import { createLink } from '../../state/links.ts';
import { CAST_VOTE } from '../../worlds/replicated-queue/protocol/rules.ts';

/** Opens the election in which participants vote as the servers, replacing the current run. */
export async function startVotes(): Promise<void> {
  const library = await loadCatalogue('replicated-queue');
  const scenario = library.presets.find(({ preset }) => preset === 'two-elections')!;
  location.hash = createLink({ ...scenario, rule: { name: CAST_VOTE.name, decisions: [] } })!;
}
