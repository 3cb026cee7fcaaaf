import type { StackId } from '#engine/vendors/stacks.ts';
import type { JobTimes, StackCheck } from './rule.ts';
import { clientGo } from './stacks/clientGo.ts';
import { kafkaJava, kafkaSpring, librdkafka } from './stacks/kafka.ts';
import { kubernetes } from './stacks/kubernetes.ts';
import { lambda } from './stacks/lambda.ts';

/** A new stack needs its descriptor here, and its rows in the vendor table. */
export const STACK_CHECKS: readonly StackCheck[] = [kafkaJava, kafkaSpring, librdkafka, lambda, kubernetes, clientGo];

export const findStackCheck = (id: string | null | undefined): StackCheck | undefined =>
  STACK_CHECKS.find((stack) => stack.id === id);

export function getStackCheck(id: StackId): StackCheck {
  const stack = findStackCheck(id);
  if (stack === undefined) throw new Error(`${id} can't be checked`);
  return stack;
}

/** Whether the time limits of one of these stacks can't be checked. */
export const lacksJobTime = (stacks: readonly StackCheck[], jobs: JobTimes | undefined): boolean =>
  jobs === undefined && stacks.some(({ ignoresJobs }) => !ignoresJobs);

/** What no rule of these stacks looks at. */
export const listNotChecked = (stacks: readonly StackCheck[], jobs: JobTimes | undefined): readonly string[] =>
  stacks.length === 0
    ? []
    : [
        ...(lacksJobTime(stacks, jobs)
          ? ['Whether your jobs fit the time limits, because no job time was given.']
          : []),
        ...new Set(stacks.flatMap((stack) => stack.getNotChecked(jobs))),
        'Values that your code or your environment overrides.',
      ];
