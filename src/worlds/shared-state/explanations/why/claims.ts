import { formatExactMs } from '#common/format/duration.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import type { Entry } from '../../model/types.ts';
import { type Explanation, findAppFaults, type History, isAbout } from './history.ts';

export function explainExpiry(expiry: Entry<'claimExpired'>, run: History): Explanation {
  const { itemId } = expiry.data;
  const claim = run.last('rowCommitted', isAbout(itemId, expiry.id))!;
  const { by } = claim.data;
  const stop = run.first(
    ['crashed', 'left', 'programRestarted'],
    ({ id, address }) => address === by && id > claim.id && id < expiry.id,
  );
  const timeout = formatExactMs(run.setting('claimTimeoutMs', expiry.id));
  const holder = stop === undefined ? ` while ${run.name(by)} still had the job` : '';
  return {
    kind: 'trouble',
    question: `Why did the claim on job ${itemId} expire?`,
    sentences: [
      describeFaults(findAppFaults(by, run, claim.id, expiry.id), run),
      cite(`The ${timeout} claim on job ${itemId} expired${holder}.`, claim, expiry),
    ],
  };
}
