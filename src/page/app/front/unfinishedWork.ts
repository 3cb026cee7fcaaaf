import { isObject, tryParseJson } from '#common/utils/values.ts';
import { TOURS } from '#worlds/registry/tours.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { type Bookmark, readBookmark, type WorkId } from '../../state/bookmarks.ts';
import { readDrafts } from '../../state/drafts.ts';
import { readPassedLevels } from '../../state/programProgress.ts';
import { splitFragment, to } from '../../state/route.ts';
import { getSolvedDares, readChosenDare, toSolvedId } from '../../state/solvedDares.ts';
import { listTextKeys, readSavedText } from '../../state/texts/savedText.ts';
import { getProgramTextKey, STORY_PREFIX } from '../../state/texts/textKeys.ts';
import type { SavedText } from '../../state/texts/types.ts';
import { getResumeLink, readPlace } from '../../state/workshopProgress.ts';
import { dareList } from './dareList.prepared.ts';

/* Each kind lists what the stored work says, which is all that a work file brings. A bookmark adds the rest. */

type Work = Partial<Bookmark> & { readonly id: WorkId; readonly kind: string };

export type UnfinishedWork = Work & { readonly name: string; readonly href: string; readonly savedAtMs: number };

const getLatestVersionMs = ({ versions }: SavedText): number => Math.max(0, ...versions.map((one) => one.savedAtMs));

/** Only the bookmark tells whether a tour is under way, because a finished one can be taken again. */
const listTours = (): readonly Work[] =>
  TOURS.map(({ name, title }) => ({ id: `tour.${name}`, kind: 'tour', name: title }));

const listWorkshops = (): readonly Work[] =>
  workshops.flatMap((workshop) => {
    const place = readPlace(workshop);
    if (place === undefined) return [];
    return {
      id: `workshop.${workshop.lesson}`,
      kind: place.plan?.steps ? 'plan' : 'workshop',
      name: `Workshop ${workshop.number}: ${workshop.title}`,
      href: getResumeLink(workshop, place),
      savedAtMs: place.savedAtMs,
      isFinished: place.isFinished,
    };
  });

const listPrograms = (): readonly Work[] =>
  programList.flatMap(({ id, title, world, levels }) => {
    const text = readSavedText(getProgramTextKey(id));
    const passedIds = readPassedLevels(id);
    const isBegun = text.code !== undefined || passedIds.length > 0 || readBookmark(`program.${id}`) !== undefined;
    if (!isBegun) return [];
    // A workshop edits the same code, so the code's age only counts without one.
    const isInWorkshop = workshops.some((workshop) => workshop.world === world && readPlace(workshop) !== undefined);
    return {
      id: `program.${id}`,
      kind: 'program',
      name: title,
      href: to.build(id),
      savedAtMs: isInWorkshop ? 0 : getLatestVersionMs(text),
      isFinished: levels.every((level) => passedIds.includes(level.id)),
    };
  });

/** A dare is begun once the user has chosen it, or has changed its run, which then has a draft. */
const listDares = (): readonly Work[] =>
  dareList.flatMap(({ preset, id, name }) => {
    const solvedId = toSolvedId(preset, id);
    const draft = readDrafts().find(
      (run) => run.key.startsWith(`${preset}.`) && splitFragment(run.link).query.get('dare') === id,
    );
    if (draft === undefined && readChosenDare(preset) !== solvedId) return [];
    return {
      id: `dare.${solvedId}`,
      kind: 'dare',
      name,
      href: draft?.link ?? `${to.play(preset)}&dare=${id}`,
      savedAtMs: draft?.savedAtMs,
      isFinished: getSolvedDares().includes(solvedId),
    };
  });

const listOwnStories = (): readonly Work[] =>
  listTextKeys(STORY_PREFIX).flatMap((textKey) => {
    const key = textKey.slice(STORY_PREFIX.length);
    const text = readSavedText(textKey);
    const story = tryParseJson(text.code ?? '');
    if (!isObject(story) || typeof story.title !== 'string') return [];
    const name = story.title.trim() || 'Untitled story';
    return { id: `story.${key}`, kind: 'story', name, href: to.savedStory(key), savedAtMs: getLatestVersionMs(text) };
  });

function addBookmark(work: Work): Work {
  const bookmark = readBookmark(work.id);
  const savedAtMs = Math.max(work.savedAtMs || 0, bookmark?.savedAtMs ?? 0);
  return { ...work, ...bookmark, kind: work.kind, savedAtMs, isFinished: work.isFinished || bookmark?.isFinished };
}

const canContinue = (work: Work): work is UnfinishedWork =>
  !work.isFinished && Boolean(work.name) && work.href?.startsWith('#/') === true;

/** What the user has last worked on, of all that isn't finished. */
export function findLatestWork(): UnfinishedWork | undefined {
  const bookmarked: readonly Work[] = [
    { id: 'reading', kind: 'story' },
    { id: 'shift', kind: 'shift' },
  ];
  return [...listTours(), ...listWorkshops(), ...listPrograms(), ...listDares(), ...listOwnStories(), ...bookmarked]
    .map(addBookmark)
    .filter(canContinue)
    .sort((a, b) => b.savedAtMs - a.savedAtMs)[0];
}
