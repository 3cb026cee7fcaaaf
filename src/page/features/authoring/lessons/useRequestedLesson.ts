import { useEffect, useMemo, useState } from 'react';
import {
  type CustomLesson,
  checkLesson,
  readLesson,
  toReadersLesson,
} from '#engine/simulation/scenarios/customLesson.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { parseScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import type { Checked, Json } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '#engine/simulation/scenarios/validation.ts';
import { getLinkLessonKey, getSiteLessonKey, readLessons } from '../../../state/savedLessons.ts';

/** The lesson that a URL requests, and its storage key. */
export type RequestedLesson = { readonly key: string; readonly parsed: Checked<CustomLesson> };

const serialize = (lesson: CustomLesson) => sortedJson(lesson as unknown as Json);
const isSameLesson = (a: CustomLesson, b: CustomLesson) => serialize(a) === serialize(b);

/**
 * Reads the lesson from the URL, or from storage if the URL has only a key (a lesson too long for a link is opened as a
 * file).
 */
function readLessonFromUrl(query: URLSearchParams): RequestedLesson {
  const savedKey = query.get('kept');
  const all = readLessons();
  const local = all.find(({ key }) => key === savedKey);
  if (local) return { key: local.key, parsed: accept(local.lesson) };
  if (savedKey !== null && !query.has('d'))
    return {
      key: savedKey,
      parsed: refuse(
        'kept',
        'this browser doesn’t have the lesson. Open its file again, or look under “Deleted lessons” on the Workshops page',
      ),
    };
  const parsed = readLesson(query);
  // The author may be opening their own link.
  const original =
    parsed.ok &&
    all.find(({ lesson }) => isSameLesson(lesson, parsed.value) || isSameLesson(toReadersLesson(lesson), parsed.value));
  // Prefer the saved copy, which also has the presenter notes.
  return original ? { key: original.key, parsed: accept(original.lesson) } : { key: getLinkLessonKey(query), parsed };
}

/** Fetches a lesson that the site's operator has put in its `lessons` folder. */
async function fetchSiteLesson(name: string): Promise<RequestedLesson> {
  const key = getSiteLessonKey(name);
  const file = `lessons/${encodeURIComponent(name)}.json`;
  const response = await fetch(new URL(file, document.baseURI)).catch(() => undefined);
  // Some servers answer a missing file with the app's HTML page.
  const isFound = response?.ok && !response.headers.get('content-type')?.startsWith('text/html');
  if (!isFound)
    return { key, parsed: refuse('lesson', `this site has no lesson ${describeValue(name)}: expected a file ${file}`) };
  const json = parseScenarioText(await response.text(), `the file ${file}`);
  return { key, parsed: json.ok ? checkLesson(json.value) : json };
}

/** Returns undefined while the lesson is loading. */
export function useRequestedLesson(query: URLSearchParams, name: string | undefined): RequestedLesson | undefined {
  const local = useMemo(() => (name === undefined ? readLessonFromUrl(query) : undefined), [query, name]);
  const [found, setFound] = useState<RequestedLesson>();
  useEffect(() => {
    if (name === undefined) return;
    let isCancelled = false;
    fetchSiteLesson(name).then((next) => !isCancelled && setFound(next));
    return () => {
      isCancelled = true;
    };
  }, [name]);
  return local ?? (name !== undefined && found?.key === getSiteLessonKey(name) ? found : undefined);
}
