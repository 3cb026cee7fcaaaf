import type { Plan } from '#engine/curriculum/plan.ts';

/** The steps of the 45-minute plans up to 1.13.0, by lesson id. A stored place names its plan by its steps. */
const FORMER_STEPS: { readonly [lesson: string]: string } = {
  '01-work-queues': 'naive,worker-dies,retry-at-once,exponential,starter,poison,your-worker,build,recap',
  '02-sharing-work':
    'game,round-robin,slow-worker,overload,your-settings,your-balancer,build,retries,retry-budget,recap',
  '03-leader-election': 'one-in-charge,cut-off,lease,build,pause,fencing,add-token,recap',
  '04-consensus': 'five-servers,kill-the-leader,log,quorum,partition,starter,three-continents,build,recap',
  '05-streams':
    'log,three-words,crash,commit-first,idempotent-consumer,which-offset,zombie,rebalance-loop,smaller-batches,recap',
  '06-shared-state':
    'lose-a-like,version-check,atomic-update,slow-commit,save,dual-write,outbox,relay-crashes,inbox,recap',
};

/** The plan that a standard address opened in earlier releases, if it was another. */
export function findFormerPlan(lesson: string, minutes: number | undefined): Plan | undefined {
  const steps = minutes === 45 ? FORMER_STEPS[lesson]?.split(',') : undefined;
  return steps && { steps };
}
