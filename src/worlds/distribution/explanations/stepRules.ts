import type { StepRules } from '../../../narration/stepRules.ts';
import { humanize } from '../../../simulation/machines/statechart.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../shared/explanations/steps.ts';
import type { Distribution } from '../model/types.ts';

export const stepRules: StepRules<Distribution> = {
  describe({ kind, address, data }, { name, entries, view }) {
    if (kind === 'workFinished') return `${name(address)} finishes job ${data.itemId}`;
    if (kind !== 'messageDelivered' || data.message.kind !== 'job') return undefined;
    // A worker that starts or refuses the job records that in further entries.
    if (entries.length > 1) return undefined;
    return `job ${data.message.job.id} has to wait, because ${name(address)} is ${humanize(view.process(address)!.state)}`;
  },
  // The worker's step has already said that the job is finished.
  isRoutine: ({ kind, data }) => kind === 'effectApplied' && data.times === 1,
  counters: [...SHARED_COUNTERS, 'Uploaded'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'check'],
};
