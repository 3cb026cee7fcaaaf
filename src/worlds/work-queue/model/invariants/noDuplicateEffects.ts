import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { eachJobTakesEffectOnce } from '../../../common/model/eachJobTakesEffectOnce.ts';

/** A replay stores each job once, whatever its log shows. So if the log ran a job twice, the run proves nothing. */
export const noDuplicateEffects: typeof eachJobTakesEffectOnce = {
  ...eachJobTakesEffectOnce,
  verdict(state, ending) {
    const verdict = eachJobTakesEffectOnce.verdict(state, ending);
    const hasRepeats = getProcess(ending.view, 'producer', 'producer-1')?.disk?.record?.hasRepeats;
    if (verdict.kind !== 'kept' || !hasRepeats) return verdict;
    return {
      kind: 'unknown',
      because: 'A job ran twice in your log, and a log can’t show whether a job is idempotent.',
    };
  },
};
