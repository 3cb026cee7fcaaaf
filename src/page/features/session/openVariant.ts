import { createContext, use } from 'react';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { StageChoice } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { useSessionStore } from './useSession.ts';

type OpenVariant = (scenario: Scenario, at: StageChoice & { readonly viewMicros: Micros }) => void;

/** The player adds a history entry. An embed has none to add, because Back belongs to its host. */
export const OpenVariantContext = createContext<OpenVariant | undefined>(undefined);

/** Opens a variant of the open run, paused: a comparison with it, or one of its sides. */
export function useOpenVariant(): OpenVariant {
  const session = useSessionStore();
  return use(OpenVariantContext) ?? session.getState().open;
}
