import { useEffect, useMemo, useState } from 'react';
import {
  type CustomLesson,
  checkLesson,
  readLesson,
  withoutPresenterNotes,
} from '../../../simulation/scenarios/customLesson.ts';
import { sortedJson } from '../../../simulation/scenarios/json.ts';
import { parseScenarioText } from '../../../simulation/scenarios/scenarioFile.ts';
import type { Checked, Json } from '../../../simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '../../../simulation/scenarios/validation.ts';
import { keyOfLink, keyOfSite, readLessons } from '../../../state/kept.ts';

/** A lesson that an address names, and under which key it is kept here. */
export type AskedLesson = { readonly key: string; readonly read: Checked<CustomLesson> };

const jsonOf = (lesson: CustomLesson) => sortedJson(lesson as unknown as Json);
const isSame = (one: CustomLesson, other: CustomLesson) => jsonOf(one) === jsonOf(other);

/** One that is too long for a link was opened as a file, and lies in this browser. The same link is the same lesson. */
function inAddress(query: URLSearchParams): AskedLesson {
  const kept = query.get('kept');
  const all = readLessons();
  const here = all.find(({ key }) => key === kept);
  if (here) return { key: here.key, read: accept(here.lesson) };
  const read = readLesson(query);
  // Its author opens their own link.
  const own =
    read.ok &&
    all.find(({ lesson }) => isSame(lesson, read.value) || isSame(withoutPresenterNotes(lesson), read.value));
  // It has the notes, too.
  return own ? { key: own.key, read: accept(own.lesson) } : { key: keyOfLink(query), read };
}

/** Whoever runs the site has laid the file of a lesson into its folder `lessons`. */
async function ofSite(name: string): Promise<AskedLesson> {
  const key = keyOfSite(name);
  const file = `lessons/${encodeURIComponent(name)}.json`;
  const answer = await fetch(new URL(file, document.baseURI)).catch(() => undefined);
  // Some servers answer with the page itself.
  const isFound = answer?.ok && !answer.headers.get('content-type')?.startsWith('text/html');
  if (!isFound)
    return { key, read: refuse('lesson', `this site has no lesson ${describeValue(name)}: expected a file ${file}`) };
  const json = parseScenarioText(await answer.text(), `the file ${file}`);
  return { key, read: json.ok ? checkLesson(json.value) : json };
}

/** Undefined as long as it is on its way. */
export function useAskedLesson(query: URLSearchParams, name: string | undefined): AskedLesson | undefined {
  const here = useMemo(() => (name === undefined ? inAddress(query) : undefined), [query, name]);
  const [found, setFound] = useState<AskedLesson>();
  useEffect(() => {
    if (name === undefined) return;
    let isGone = false;
    ofSite(name).then((next) => !isGone && setFound(next));
    return () => {
      isGone = true;
    };
  }, [name]);
  return here ?? (name !== undefined && found?.key === keyOfSite(name) ? found : undefined);
}
