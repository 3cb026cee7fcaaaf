import { explain } from '../analysis/explain.ts';
import { answerInWords, type Thing } from '../narration/why.ts';
import { msToMicros } from '../simulation/kernel/time.ts';
import { accept, describeValue, refuse } from '../simulation/scenarios/validation.ts';
import { type Command, givenScenario, SCENARIO_OPTIONS } from './context.ts';
import { readWhole } from './options.ts';
import { write } from './output.ts';

/** Answers why something in a run is as it is: a process, a job, a promise, or that nobody leads. */
export const whyCommand: Command = {
  name: 'why',
  usage: 'why SCENARIO [--at MS] [--about ADDRESS|JOB|PROMISE] [--seed N] [--set name=value …]',
  sentence:
    'why something is as it is at a moment: server-2, job 3 (as 3), noJobLost; without --about, why nobody leads or what broke first',
  options: [...SCENARIO_OPTIONS, '--at', '--about'],
  async run(context) {
    const given = await givenScenario(context);
    if (!given.ok) return given;
    const { scenario, world } = given.value;
    const at = readWhole('--at', context.words.values.get('--at') ?? String(scenario.untilMs), 0, scenario.untilMs);
    if (!at.ok) return at;
    const word = context.words.values.get('--about');
    const atMicros = msToMicros(at.value);
    const question = { atMicros, knownMicros: atMicros };
    for (const about of thingsOf(word, world.watchers)) {
      const answers = [...explain(scenario, world, { about, ...question })];
      if (answers.length === 0) continue;
      const [asked, ...because] = answerInWords(answers.at(-1)!);
      await write(context.stdout, `${asked}\n${because.map((text) => `  ${text}\n`).join('')}`);
      return accept(0);
    }
    const what = word === undefined ? '--about' : `--about ${describeValue(word)}`;
    return refuse(
      '--about',
      `${what} finds nothing to explain at ${at.value} ms: expected a process (worker-1), the number of a job, or a broken promise`,
    );
  },
};

function thingsOf(word: string | undefined, promises: readonly { readonly id: string }[]): readonly Thing[] {
  const asPromises = promises.map(({ id }): Thing => ({ kind: 'promise', id }));
  if (word === undefined) return [{ kind: 'noLeader' }, ...asPromises];
  if (/^\d+$/.test(word)) return [{ kind: 'job', id: Number(word) }];
  if (promises.some(({ id }) => id === word)) return [{ kind: 'promise', id: word }];
  return [{ kind: 'address', id: word }];
}
