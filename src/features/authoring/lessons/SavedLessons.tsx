import { readLessons } from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { Byline } from '../Byline.tsx';
import { DeletedLessons } from './LessonVersions.tsx';

/** Lists the custom lessons saved in this browser. */
export default function SavedLessons() {
  return (
    <>
      {useStored(readLessons).map(({ key, lesson: { title, by } }) => (
        <div key={key}>
          <a href={`#/lesson?kept=${encodeURIComponent(key)}`}>{title}</a>
          <Byline by={by} />
        </div>
      ))}
      <div>
        <DeletedLessons />
      </div>
    </>
  );
}
