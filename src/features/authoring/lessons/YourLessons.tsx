import { readLessons } from '../../../state/kept.ts';
import { useStored } from '../../../state/storage.ts';
import { Author } from '../Author.tsx';

/** Lists the custom lessons saved in this browser, for the start page. */
export default function YourLessons() {
  return useStored(readLessons).map(({ key, lesson: { title, by } }) => (
    <div key={key}>
      <a href={`#/lesson?kept=${encodeURIComponent(key)}`}>{title}</a>
      <Author by={by} />
    </div>
  ));
}
