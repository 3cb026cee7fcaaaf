import { getSavedLessonLink, readLessons } from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { Byline } from '../Byline.tsx';
import { DeletedLessons } from './LessonVersions.tsx';

/** Lists the custom lessons saved in this browser. */
export default function SavedLessons() {
  return (
    <>
      {useStored(readLessons).map(({ key, lesson: { title, by, lang } }) => (
        <div key={key}>
          <a href={getSavedLessonLink(key)} dir="auto" lang={lang}>
            {title}
          </a>
          <Byline by={by} />
        </div>
      ))}
      <div>
        <DeletedLessons />
      </div>
    </>
  );
}
