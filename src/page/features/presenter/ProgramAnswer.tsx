import type { Plan } from '#engine/curriculum/plan.ts';
import type { ProgramStep } from '#engine/curriculum/step.ts';
import { listPlannableSteps } from '#engine/curriculum/stepNeeds.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { programLoaders } from '#worlds/registry/programLoaders.ts';
import { Lazy, lazyModule } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { getLessonSteps } from '../lessons/lessonSteps.ts';
import { usePlan } from '../lessons/planContext.ts';
import styles from './answerKey.module.css';

const modules = new Map(Object.entries(programLoaders).map(([id, load]) => [id, lazyModule(load)]));
const csharpPrograms = lazyModule(() => import('./csharpPrograms.ts'));

const CSHARP_NOTES: { readonly [task in ProgramStep['task']]: string } = {
  watch: 'The screen plays a recording of the C# starter. To kill a process, press “Try faults in TypeScript”.',
  build: 'On a laptop, people press “In C#”. Live editing on the screen and the phones’ edits stay TypeScript.',
  break: 'A connected C# file takes faults on its own laptop. The screen and the phones run TypeScript.',
};

/** The answer key of a step with a program, in the plan's language. */
export function ProgramAnswer({ step }: { readonly step: ProgramStep }) {
  const { language } = usePlan();
  return (
    <Lazy name="the answer" module={modules.get(step.program)!}>
      {(program) =>
        language === 'csharp' ? (
          <Lazy name="the answer in C#" module={csharpPrograms}>
            {({ toCSharpProgram }) => (
              <>
                <Answer step={step} program={toCSharpProgram(program)} />
                <p>{CSHARP_NOTES[step.task]}</p>
              </>
            )}
          </Lazy>
        ) : (
          <Answer step={step} program={program} />
        )
      }
    </Lazy>
  );
}

/** The id of the last level that the plan builds. The workshop's steps have loaded, because one of them is shown. */
function findLastLevel(program: Program, { steps: planned }: Plan): string | undefined {
  if (planned === undefined) return program.levels.at(-1)!.id;
  const content = getLessonSteps(lessons.find(({ world }) => world === program.world)!).get()!;
  const builtLevels = listPlannableSteps(content).flatMap(({ step }) => {
    const buildsProgram = step.kind === 'program' && step.program === program.id && step.task === 'build';
    return buildsProgram && planned.includes(step.id) ? step.levels : [];
  });
  return builtLevels.at(-1);
}

function Answer({ step, program }: { readonly step: ProgramStep; readonly program: Program }) {
  const plan = usePlan();
  if (step.task === 'break') return program.limitations.map((text) => <p key={text}>{renderInlineCode(text)}</p>);
  const levels = withEarlyLevel(program, step.isEarly && step.levels[0]).levels.filter(({ id }) =>
    step.levels.includes(id),
  );
  if (step.task === 'watch') return <p>{renderInlineCode(levels[0]!.hint)}</p>;
  // The last solution passes every level before it, so a printed sheet needs no other.
  const lastLevel = findLastLevel(program, plan);
  return levels.map(({ id, title, hint, solution }) => (
    <div key={id}>
      <p>
        <strong>{`${title}:`}</strong> {renderInlineCode(hint)}
      </p>
      <details className={styles.solution} open={id === lastLevel}>
        <summary>{`A solution up to “${title}”`}</summary>
        <pre className={styles.code} translate="no" data-language={plan.language}>
          {solution.trim()}
        </pre>
      </details>
    </div>
  ));
}
