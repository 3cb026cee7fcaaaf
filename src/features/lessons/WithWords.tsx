import { type ReactNode, useMemo } from 'react';
import type { Lesson, LessonContent } from '../../curriculum/lesson.ts';
import { Lazy } from '../../ui/index.ts';
import { type CardParts, ReadingContext } from './room.ts';
import { getLessonText } from './words.ts';

type WithWordsProps = {
  readonly lesson: Lesson;
  /** What its cards are shown with. */
  readonly parts: CardParts;
  readonly children: (words: LessonContent) => ReactNode;
};

/** Renders its children once the lesson's text and world have loaded. */
export function WithWords({ lesson, parts, children }: WithWordsProps) {
  return (
    <Lazy name={lesson.own ? 'the lesson' : `Workshop ${lesson.number}`} module={getLessonText(lesson)}>
      {(words) => (
        <ReadingProvider words={words} parts={parts}>
          {children(words)}
        </ReadingProvider>
      )}
    </Lazy>
  );
}

function ReadingProvider({
  words,
  parts,
  children,
}: {
  readonly words: LessonContent;
  readonly parts: CardParts;
  readonly children: ReactNode;
}) {
  const reading = useMemo(() => ({ words, parts }), [words, parts]);
  return <ReadingContext value={reading}>{children}</ReadingContext>;
}
