import { expect, it } from 'vitest';
import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { recordRun } from '#runs/analysis/record.ts';
import type { AdmitQuestion, ChooseWorkerQuestion } from '#worlds/load-balancing/model/protocol/rules.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import { set, uploads } from '../../../../support/distribution.ts';

/** Collects the questions that a rule receives in a run, if it always gives this answer. */
function collectQuestions<Question>(
  rule: string,
  answer: Json,
  overrides: Parameters,
  script: readonly ScenarioEntry[],
) {
  const questions: Question[] = [];
  const decide = (question: Json): Json => {
    questions.push(question as Question);
    return answer;
  };
  const scenario = { format: 1, world: 'distribution', seed: 1, untilMs: 30_000, title: '', speed: 1, script } as const;
  const parameters = { ...getDefaultParameters(distribution), arrivalRatePerSecond: 0, ...overrides };
  const run = recordRun({ ...scenario, parameters }, distribution, { rule, decide });
  return { run, questions };
}

it('passes a rule the number of failures among a worker’s last ten jobs', () => {
  const oneEachSecond = (fromS: number, untilS: number) =>
    Array.from({ length: untilS - fromS + 1 }, (_, k) => uploads(1, 1_000 * (fromS + k))).flat();
  const script = [...oneEachSecond(1, 12), set(12_500, 'brokenWorkers', []), ...oneEachSecond(13, 15)];
  const overrides = { workers: 2, processingMs: 100, linkMs: 10, brokenWorkers: [2] };
  const { questions } = collectQuestions<ChooseWorkerQuestion>('chooseWorker', 'worker-2', overrides, script);
  expect(questions.map(({ workers }) => workers[1]!.failed)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 10, 10, 9, 8]);
  expect(questions.every(({ workers }) => workers[0]!.failed === 0)).toBe(true);
});

it('passes a rule the queue length regardless of the limit, and rejects jobs that it does not admit', () => {
  const overrides = { workers: 2, processingMs: 20_000, clientTimeoutMs: 9_000, openJobsLimit: 1 };
  const { questions } = collectQuestions<AdmitQuestion>('admit', true, overrides, uploads(5, 1_000));
  expect(questions.map(({ queue }) => queue.waiting)).toEqual([0, 0, 0, 1, 2]);
  expect(questions[0]).toEqual({ job: { customerWaits: 9_000 }, queue: { waiting: 0, workers: 2, jobTakes: 20_000 } });
  const { run } = collectQuestions('admit', false, overrides, uploads(5, 1_000));
  expect(run.entries.filter(({ kind }) => kind === 'clientRefused')).toHaveLength(5);
});

it.each(['admit', 'chooseWorker'])('does not ask the rule %s while the pool is empty', (rule) => {
  expect(collectQuestions(rule, false, { workers: 0 }, uploads(2, 1_000)).questions).toEqual([]);
});
