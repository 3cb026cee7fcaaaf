import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { LeaderElection } from '../../../model/types.ts';
import { fixTexts } from '../fixTexts.ts';
import { procedures } from '../procedures.ts';
import { leadership } from './leadership.ts';
import { lostLeases } from './lostLeases.ts';
import { whyOnly } from './whyOnly.ts';

export const failureTexts = {
  failures: { ...leadership, ...lostLeases, ...whyOnly },
  fixes: fixTexts,
  procedures,
} as const satisfies FailureTexts<LeaderElection>;
