import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import type { Entry } from '../../model/types.ts';
import { type Explanation, findAppFaults, type History } from './history.ts';

/* Apps that do one job and exit. */

export function describeExit(exit: Entry<'exited'>, run: History): Sentences {
  return [
    cite(`${run.capitalisedName(exit.address)} exited with code 0 ${timeLink(exit)}.`, exit),
    cite(
      exit.data.isRestarted
        ? 'The restart policy Always starts it again, whatever the exit code.'
        : 'The restart policy OnFailure leaves it stopped after a success.',
    ),
  ];
}

export const explainExit = (exit: Entry<'exited'>, run: History): Explanation => ({
  kind: 'neutral',
  question: `What happens after ${run.name(exit.address)} exits?`,
  sentences: describeExit(exit, run),
});

/** What lay between two starts of the one job. */
export function describeSecondStart(
  first: Entry<'workStarted'>,
  second: Entry<'workStarted'>,
  run: History,
): Sentences {
  const app = second.address;
  const exit = run.last('exited', ({ id, address }) => address === app && id < second.id);
  if (exit?.data.isRestarted) return describeExit(exit, run);
  return [
    describeFaults(findAppFaults(app, run, first.id, second.id), run),
    cite('Each app does the job when it starts, and doesn’t check whether it is done.'),
  ];
}
