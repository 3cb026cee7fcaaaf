import type { LinkView, OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { openAfresh } from './navigation.ts';

type OpenHandler = (scenario: Scenario) => void;

let handler: OpenHandler | undefined;

/** A long run's address has only this key, with an id. */
export const LONG_RUN_KEY = 'unsaved';

/** In memory only, because a run may come from a log. */
const runsById = new Map<string, Pick<OpenedLink, 'scenario' | 'view'>>();

/**
 * Hands over runs that are too long for a link. One without a view opens in the mounted player, if there is one. Any
 * other gets a history entry of its own, whose address names no scenario, so that a reload can't open another run.
 */
export const longRuns = {
  open(scenario: Scenario, view?: LinkView): void {
    if (handler !== undefined && view === undefined) return handler(scenario);
    openAfresh(longRuns.keep(scenario, view ?? {}));
  },
  /** Returns the run's address in this tab. */
  keep(scenario: Scenario, view: LinkView): string {
    const [id] = crypto.getRandomValues(new Uint32Array(1));
    runsById.set(String(id), { scenario, view });
    return `#/play?${LONG_RUN_KEY}=${id}`;
  },
  find: (id: string) => runsById.get(id),
  /** Registers the player's handler. Returns a function that unregisters it. */
  receive(open: OpenHandler): () => void {
    handler = open;
    return () => {
      if (handler === open) handler = undefined;
    };
  },
};
