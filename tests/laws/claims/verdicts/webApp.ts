import type { InvariantOracle, InvariantOracles } from './oracle.ts';

/** A request is unserved once its running user no longer waits for it, and has had no answer. */
const createOracle = (routes: readonly string[]) => (): InvariantOracle => {
  const open = new Set<number>();
  return (truth, news) => {
    for (const { kind, address, data } of news) {
      if (kind === 'itemCreated' && routes.includes(String(data.route))) open.add(Number(data.itemId));
      if (kind === 'requestAnswered') open.delete(Number(data.itemId));
      if (kind === 'crashed' && address === 'users') open.clear();
    }
    return [...open].some((id) => !truth.memoryOrDisk('users').pending.has(id));
  };
};

export const webAppOracles: InvariantOracles = {
  noViewFails: createOracle(['view']),
  noWriteFails: createOracle(['upload', 'buy']),
};
