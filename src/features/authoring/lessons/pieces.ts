import type { Card, CardRun, Lesson, LessonContent } from '../../../curriculum/lesson.ts';
import { formatScenarioValue, parseValueReference } from '../../../curriculum/scenarioValue.ts';
import { getLessonSections, type LessonSection } from '../../../curriculum/sections.ts';
import type { CustomCard } from '../../../simulation/scenarios/customLesson.ts';
import type { JsonObject } from '../../../simulation/scenarios/json.ts';
import { presetHere } from '../../../state/catalogues.ts';
import { lessons } from '../../../worlds/lessons.ts';
import { getLessonText } from '../../lessons/words.ts';

/** A piece of a workshop, with the words among which it stands there. */
export type FoundPiece = { readonly lesson: Lesson; readonly words: LessonContent; readonly piece: LessonSection };

/** What a card such as `04-consensus/partition-3-2` names; undefined where no workshop says anything of it. */
export async function pieceOf(card: string): Promise<FoundPiece | undefined> {
  const [id, name] = card.split('/');
  const lesson = lessons.find((one) => one.id === id);
  if (lesson === undefined) return undefined;
  const words = await getLessonText(lesson).load();
  const piece = getLessonSections(lesson, words).find((one) => one.id === name);
  return piece && { lesson, words, piece };
}

const LINK = /\[([^[\]]+)\]\([^\s()]+\)/g;
const NUMBER = /\{([\w.-]+(?: as \w+)?)\}/g;

/** The words of a workshop as its reader may change them: links become words, and so do numbers of other runs. */
function plainMarkup(text: string, own: string | undefined): string {
  return text.replace(LINK, '$1').replace(NUMBER, (typed, named) => {
    const { preset, of, as } = parseValueReference(named);
    const scenario = presetHere(preset ?? own);
    if (preset === undefined || preset === own) return `{${of.replace(/^parameters\./, '')}${as ? ` as ${as}` : ''}}`;
    return (scenario && formatScenarioValue(scenario, of, as)) ?? typed;
  });
}

/** The run of a workshop as a card of one's own holds it. */
const ownRunOf = ({ preset, parameters, seed, rule }: CardRun, title: string | undefined): JsonObject =>
  ({
    preset,
    ...(title && { title }),
    ...(seed !== undefined && { seed }),
    ...(parameters && { parameters }),
    ...(rule && { rule: { name: rule, decisions: [] } }),
  }) as JsonObject;

/** A piece as cards of one's own, so that its words can be changed. Undefined where it has parts that only a workshop can have. */
export function asOwnCards({ words, piece }: FoundPiece): readonly CustomCard[] | undefined {
  // What the page tries out is asked on the stage.
  const cards = piece.cards.filter(({ asks }) => asks === undefined);
  const runs = cards.flatMap((card) => card.runs ?? []);
  const isMore = ({ part, exercise, attack, guess, guessAgain, more }: Card) =>
    part ?? exercise ?? attack ?? guess ?? guessAgain ?? more;
  if (cards.length === 0 || cards.some(isMore) || runs.some(({ view }) => view !== undefined)) return undefined;
  const notes = cards
    .flatMap((card) => card.notes ?? [])
    .map((text) => plainMarkup(text, runs[0]?.preset))
    .join('\n\n');
  const own = runs[0]?.preset;
  const saidBy = (some: readonly Card[]) =>
    some
      .flatMap(({ say, question }) => [say, words.questions.find(({ n }) => n === question)?.question])
      .flatMap((text) => (text === undefined ? [] : [plainMarkup(text, own)]))
      .join('\n\n');
  const say = saidBy(cards.filter(({ waits }) => waits === undefined));
  const after = saidBy(cards.filter(({ waits }) => waits !== undefined));
  if (runs.length === 0) return [{ say, ...(notes && { notes }) }];
  return runs.map((run, place) => ({
    // It keeps the name that the piece has.
    run: ownRunOf(run, place === 0 ? piece.title : undefined),
    ...(place === 0 && say && { say }),
    ...(place === 0 && notes && { notes }),
    ...(place === runs.length - 1 && after && { after }),
  }));
}
