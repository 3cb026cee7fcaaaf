import { readLessons } from '../../../state/kept.ts';
import { useStored } from '../../../state/storage.ts';
import { Author } from '../Author.tsx';

/** On the start page: the lessons that somebody here wrote or opened. */
export default function YourLessons() {
  return useStored(readLessons).map(({ key, lesson: { title, by } }) => (
    <div key={key}>
      <a href={`#/lesson?kept=${encodeURIComponent(key)}`}>{title}</a>
      <Author by={by} />
    </div>
  ));
}
