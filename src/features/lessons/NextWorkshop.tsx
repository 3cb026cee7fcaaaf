import type { Lesson } from '../../curriculum/lesson.ts';
import { ChevronRightIcon, LinkButton } from '../../ui/index.ts';
import { lessons } from '../../worlds/lessons.ts';

/** The way on from the end of a workshop: the next one, and after the last of them everything else. */
export function NextWorkshop({ lesson }: { readonly lesson: Lesson }) {
  const at = lessons.indexOf(lesson);
  // Somebody's own lesson ends here.
  if (at < 0) return null;
  const next = lessons[at + 1];
  return (
    <LinkButton kind="primary" size="small" title={next?.title} href={next === undefined ? '#/' : `#/learn/${next.id}`}>
      {next === undefined ? 'All scenarios ' : `Next: Workshop ${next.number} `}
      <ChevronRightIcon />
    </LinkButton>
  );
}
