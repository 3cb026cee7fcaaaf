import { createContext, useContext } from 'react';
import type { Plan } from '#engine/curriculum/plan.ts';

/** The resolved plan of the workshop that is played, or that notes or a run sheet are about. */
export const PlanContext = createContext<Plan>({});

export const usePlan = (): Plan => useContext(PlanContext);
