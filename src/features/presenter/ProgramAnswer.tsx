import type { ProgramStep } from '../../curriculum/step.ts';
import { Lazy, lazyModule } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { programLoaders } from '../../worlds/registry/programLoaders.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import styles from './answerKey.module.css';

const modules = new Map(Object.entries(programLoaders).map(([id, load]) => [id, lazyModule(load)]));

/** The answer key of a step with a program. */
export function ProgramAnswer({ step }: { readonly step: ProgramStep }) {
  return (
    <Lazy name="the answer" module={modules.get(step.program)!}>
      {(program) => <Answer step={step} program={program} />}
    </Lazy>
  );
}

function Answer({ step, program }: { readonly step: ProgramStep; readonly program: Program }) {
  if (step.task === 'break') return program.limitations.map((text) => <p key={text}>{renderInlineCode(text)}</p>);
  const levels = program.levels.filter(({ id }) => step.levels.includes(id));
  if (step.task === 'watch') return <p>{renderInlineCode(levels[0]!.hint)}</p>;
  // The last solution passes every level, so a printed sheet needs no other.
  return levels.map(({ id, title, hint, solution }) => (
    <div key={id}>
      <p>
        <strong>{`${title}:`}</strong> {renderInlineCode(hint)}
      </p>
      <details className={styles.solution} open={id === program.levels.at(-1)!.id}>
        <summary>{`A solution up to “${title}”`}</summary>
        <pre className={styles.code} translate="no">
          {solution.trim()}
        </pre>
      </details>
    </div>
  ));
}
