import type { Lesson } from '../../../curriculum/lesson.ts';
import type { PresenterLocation } from '../../../live-protocol/messages.ts';
import { readLesson } from '../../../simulation/scenarios/customLesson.ts';
import { isFromWall, type KeptLesson, keepLesson, keyOfLink, keyOfWall } from '../../../state/kept.ts';
import { getLessonPosition, type LessonPosition, setLessonPosition } from '../../../state/lessonPosition.ts';
import { asLesson } from './asLesson.ts';

type OwnOnWall = NonNullable<PresenterLocation['own']>;

const read = new Map<string, KeptLesson | undefined>();

const queryOf = (link: string) => new URLSearchParams(link.slice(link.indexOf('?') + 1));

/** What a link to somebody's lesson holds; undefined where that is none. The same link is the same lesson. */
function ofLink(link: string): KeptLesson | undefined {
  if (!read.has(link)) {
    const query = queryOf(link);
    const lesson = readLesson(query);
    // Whoever writes has another one at each letter.
    if (read.size > 10) read.clear();
    read.set(link, lesson.ok ? { key: keyOfLink(query), lesson: lesson.value } : undefined);
  }
  return read.get(link);
}

/** The lesson that the wall leads, as its notes show it. */
export function ownOnWall(link: string): Lesson | undefined {
  const kept = ofLink(link);
  return kept && asLesson(kept);
}

/** Of each lesson that a wall leads, the link that is kept here. */
const keptLinks = new Map<string, string>();

/**
 * Shows on a phone the card of the lesson that the wall has, and keeps the lesson there: as the wall has it last, also where its author
 * goes on writing. A lesson of the phone's owner stays as long as they are in it: `before` says where they were.
 */
export function followOwn(own: OwnOnWall | undefined, before: LessonPosition | undefined): void {
  const here = getLessonPosition();
  const theirs = here ?? before;
  if (theirs !== undefined && !isFromWall(theirs.key)) {
    // The wall's next run has another address.
    if (here === undefined) setLessonPosition(theirs);
    return;
  }
  const kept = own && ofLink(own.link);
  if (own === undefined || kept === undefined) {
    if (here) setLessonPosition(undefined);
    return;
  }
  const key = keyOfWall(own.id);
  if (keptLinks.get(key) !== own.link) keepLesson({ key, lesson: kept.lesson });
  keptLinks.set(key, own.link);
  if (here?.key !== key || here.card !== own.card) setLessonPosition({ key, card: own.card });
}
