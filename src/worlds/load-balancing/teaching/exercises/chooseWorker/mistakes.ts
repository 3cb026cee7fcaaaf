import { formatList } from '#common/utils/text.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import type { ChooseWorkerQuestion, CountedWorker } from '../../../model/protocol/rules.ts';

/** The answer is the chosen worker's name. */
export type DispatchCall = RuleCall<ChooseWorkerQuestion, string>;

const getChosen = ({ question, answer }: DispatchCall): CountedWorker | undefined =>
  question.workers.find(({ name }) => name === answer);

const getLeastBusy = ({ question }: DispatchCall): CountedWorker =>
  question.workers.toSorted((a, b) => a.waiting - b.waiting)[0]!;

export const isShortestQueueChosen = (call: DispatchCall): boolean =>
  getChosen(call)?.waiting === getLeastBusy(call).waiting;

/** How the rule let one worker's queue grow. */
export function describeOverload(calls: readonly DispatchCall[], worker: string): string | undefined {
  const poorChoice = calls.findLast((call) => call.answer === worker && !isShortestQueueChosen(call));
  const chosen = poorChoice && getChosen(poorChoice);
  if (poorChoice === undefined || chosen === undefined) return undefined;
  const names = poorChoice.question.workers.map(({ name }) => name);
  const countJobs = (name: string) => calls.filter(({ answer }) => answer === name).length;
  const unused = names.filter((name) => countJobs(name) === 0);
  const isEven = Math.max(...names.map(countJobs)) - Math.min(...names.map(countJobs)) <= 1;

  if (countJobs(worker) === calls.length) return 'Your rule gave it every job.';
  if (unused.length > 0) return `Your rule never chose ${formatList(unused.map(formatAddress), 'or')}.`;
  if (isEven) return 'Your rule gave each worker an equal share, however long its queue was.';
  const leastBusy = getLeastBusy(poorChoice);
  return `Your rule still chose it when its unfinished jobs had reached ${chosen.waiting}, while ${formatAddress(leastBusy.name)} had ${leastBusy.waiting}.`;
}

/** `choices` are the calls that chose the failing worker. */
export function describeIgnoredFailures(choices: readonly DispatchCall[]): string | undefined {
  const failed = Math.max(0, ...choices.map((call) => getChosen(call)?.failed ?? 0));
  return failed > 0 ? `Your rule still chose it after ${failed} of its last 10 jobs had failed.` : undefined;
}
