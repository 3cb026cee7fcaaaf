import { linkToLesson, toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { openAfresh } from '../../../state/navigation.ts';
import { to } from '../../../state/route.ts';
import {
  createLessonKey,
  getLessonDraft,
  getSavedLessonLink,
  isFromLink,
  readLessons,
  type SavedLesson,
  saveLesson,
} from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { Button } from '../../../ui/index.ts';
import { getAttribution } from '../authorName.ts';
import { Byline } from '../Byline.tsx';
import { describeDate, SavedItem, SavedList } from '../SavedItem.tsx';
import { DeletedLessons } from './LessonVersions.tsx';
import { nameLesson } from './lessonNames.ts';
import { downloadLesson } from './UnsavedLesson.tsx';

function edit(saved: SavedLesson): void {
  const key = isFromLink(saved) ? createLessonKey() : saved.key;
  if (isFromLink(saved)) saveLesson({ key, lesson: { ...saved.lesson, ...getAttribution() } });
  openAfresh(to.lessonEditor, { lesson: { key } });
}

/** Lists the custom lessons saved in this browser. */
export default function SavedLessons() {
  const lessons = useStored(readLessons);
  return (
    <>
      <SavedList>
        {lessons.map((saved) => (
          <LessonItem key={saved.key} saved={saved} name={nameLesson(saved, lessons)} />
        ))}
      </SavedList>
      <DeletedLessons />
    </>
  );
}

function LessonItem({ saved, name }: { readonly saved: SavedLesson; readonly name: string }) {
  const live = useLiveSession();
  const { key, lesson } = saved;
  const isOwn = !isFromLink(saved);
  const link = linkToLesson(toReadersLesson(lesson));
  const about = (
    <>
      {isOwn ? <p>Your own</p> : <Byline by={lesson.by} />}
      <p>{describeDate(`lesson.${key}`, isOwn ? 'Saved' : 'Opened')}</p>
    </>
  );
  return (
    <SavedItem name={name} lang={lesson.lang} href={getSavedLessonLink(key)} about={about}>
      <Button size="small" onClick={() => edit(saved)}>
        {isOwn ? 'Edit' : 'Edit a copy'}
      </Button>
      {link === undefined ? (
        <Button size="small" onClick={() => downloadLesson(lesson)}>
          Save as a file
        </Button>
      ) : (
        <CopyButton size="small" text={getPermanentUrl(link, live)}>
          Copy link
        </CopyButton>
      )}
      {isOwn && (
        <Button kind="plain" size="small" onClick={() => getLessonDraft(key).replace(undefined)}>
          Delete
        </Button>
      )}
    </SavedItem>
  );
}
