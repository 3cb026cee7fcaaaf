import type { Lesson } from '#engine/curriculum/lesson.ts';
import { readLesson } from '#engine/simulation/scenarios/customLesson.ts';
import type { PresenterLocation } from '#runs/live-protocol/messages.ts';
import { getLessonPosition, type LessonPosition, setLessonPosition } from '../../../state/lessonPosition.ts';
import {
  getLinkLessonKey,
  getPresenterLessonKey,
  isPresenterLessonKey,
  type SavedLesson,
  saveLesson,
} from '../../../state/savedLessons.ts';
import { adaptCustomLesson } from './adaptCustomLesson.ts';

type PresentedLesson = NonNullable<PresenterLocation['own']>;

const cache = new Map<string, SavedLesson | undefined>();

const parseQuery = (link: string) => new URLSearchParams(link.slice(link.indexOf('?') + 1));

/** Parses a custom lesson's link, with caching. Returns undefined if the link is invalid. */
function parseLessonLink(link: string): SavedLesson | undefined {
  if (!cache.has(link)) {
    const query = parseQuery(link);
    const lesson = readLesson(query);
    // Bound the cache: the link changes with every keystroke while the author edits.
    if (cache.size > 10) cache.clear();
    cache.set(link, lesson.ok ? { key: getLinkLessonKey(query), lesson: lesson.value } : undefined);
  }
  return cache.get(link);
}

/** The presenter's custom lesson, for the notes page. */
export function getPresentedLesson(link: string): Lesson | undefined {
  const saved = parseLessonLink(link);
  return saved && adaptCustomLesson(saved);
}

/** The last saved link of each presented lesson, by storage key. */
const savedLinks = new Map<string, string>();

/**
 * Moves a participant to the presenter's lesson, and saves the latest version of the lesson on their device. A
 * participant who is in a lesson of their own stays there: `before` is their previous position.
 */
export function followCustomLesson(presented: PresentedLesson | undefined, before: LessonPosition | undefined): void {
  const current = getLessonPosition();
  const position = current ?? before;
  if (position !== undefined && !isPresenterLessonKey(position.key)) {
    // The presenter's next run changed the URL, which cleared the position.
    if (current === undefined) setLessonPosition(position);
    return;
  }
  const saved = presented && parseLessonLink(presented.link);
  if (presented === undefined || saved === undefined) {
    if (current) setLessonPosition(undefined);
    return;
  }
  const key = getPresenterLessonKey(presented.id);
  if (savedLinks.get(key) !== presented.link) saveLesson({ key, lesson: saved.lesson });
  savedLinks.set(key, presented.link);
  if (current?.key !== key) setLessonPosition({ key });
}
