import { type Exercise, withStopAtFailure } from '#worlds/common/exercises/exercise.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { useLessonHost } from '../lessons/lessonContext.ts';
import { CheckList } from './CheckList.tsx';
import { useGrading } from './useGrading.ts';

/** Grades code that has no editor, and lists the checks. */
export function RuleChecks({ exercise, code }: { readonly exercise: Exercise; readonly code: string }) {
  const { onOpen } = useLessonHost();
  const grading = useGrading(exercise, code, () => {});
  if (grading.codeError) return <p role="status">{renderInlineCode(grading.codeError.sentence)}</p>;
  return (
    <CheckList
      exercise={exercise}
      grading={grading}
      onOpen={({ scenario }, fault) => {
        allowCode(scenario.code!);
        onOpen(withStopAtFailure(scenario, fault));
      }}
    />
  );
}
