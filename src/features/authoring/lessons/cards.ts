import type { CardRun } from '../../../curriculum/lesson.ts';
import { markupToPlainText, parseMarkup } from '../../../curriculum/markup.ts';
import type { CustomCard, CustomLesson } from '../../../simulation/scenarios/customLesson.ts';
import type { JsonObject } from '../../../simulation/scenarios/json.ts';
import { diffFromPreset } from '../../../simulation/scenarios/scenario.ts';
import type { StageView } from '../../../simulation/scenarios/stageView.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { readableLinkOf } from '../../../state/address.ts';
import { loadCatalogue, presetHere } from '../../../state/catalogues.ts';
import { type LessonPosition, setLessonPosition } from '../../../state/lessonPosition.ts';
import { longRuns } from '../../../state/longRuns.ts';
import { pieces } from '../../../worlds/pieces.prepared.ts';
import { worldOfPreset } from '../../../worlds/worldIndex.ts';
import { loadRun } from '../../lessons/parts/cardRun.ts';
import { pieceOf } from './pieces.ts';

/** The run that a card sets up; undefined where it is about none. */
async function runOf(card: CustomCard | string, by?: string): Promise<CardRun | undefined> {
  if (typeof card === 'object') return card.run && ownRun(card.run, by);
  const found = await pieceOf(card);
  // A scenario may stand in no workshop.
  return found === undefined ? { preset: card.split('/')[1]! } : found.piece.cards.flatMap(({ runs = [] }) => runs)[0];
}

/** A run without a name of its own has that of its lesson's author. */
export const ownRun = (own: JsonObject, by: string | undefined): CardRun => ({
  preset: typeof own.preset === 'string' ? own.preset : '',
  own: by === undefined ? own : { by, ...own },
});

/** A run as a card of a lesson holds it. */
export function cardOf(scenario: Scenario): CustomCard {
  const preset = presetHere(scenario.preset);
  const { format: _, ...whole } = scenario;
  const run = preset
    ? { preset: preset.preset, seed: scenario.seed, ...diffFromPreset(scenario, preset) }
    : (whole as unknown as JsonObject);
  return { run: run as JsonObject };
}

/** What a list says of a card. */
export type Head = {
  readonly title: string;
  readonly question?: string | undefined;
  readonly run?: CardRun | undefined;
};

const TITLE_MOST = 60;

/** How words without a run begin. */
function beginningOf(say: string): string {
  const [block] = parseMarkup(say);
  const text = markupToPlainText((block?.is === 'list' ? block.items[0] : block?.pieces) ?? [], (_, typed) => typed);
  return text.length > TITLE_MOST ? `${text.slice(0, TITLE_MOST - 2).trimEnd()} …` : text;
}

export async function headOf(card: CustomCard | string): Promise<Head> {
  const run = await runOf(card);
  const named = typeof card === 'string' ? titleOfPiece(card) : undefined;
  if (run === undefined) return { title: named ?? beginningOf((card as CustomCard).say ?? '') };
  const { preset, own = {} } = run;
  const { title, question } = own;
  // Only what the library has is looked for.
  const world = worldOfPreset(preset);
  // If the world can't be loaded, the scenario's id stands in for its title.
  if (world !== undefined) await loadCatalogue(world).catch(() => {});
  const known = presetHere(preset);
  return {
    run,
    title: named ?? (typeof title === 'string' ? title : (known?.title ?? preset)),
    question: typeof question === 'string' ? question : question === null ? undefined : known?.question,
  };
}

function titleOfPiece(card: string): string | undefined {
  const [lesson, id] = card.split('/');
  return pieces.find((one) => one.lesson === lesson)?.pieces.find((one) => one.id === id)?.title;
}

/** Of which card the run stands beside a card: its own, that of the last one before it, or where there is none, of the next. */
async function runBeside(
  { cards, by }: CustomLesson,
  at: number,
): Promise<{ readonly of: number; readonly run: CardRun }> {
  const before = cards.map((_, place) => place).slice(0, at + 1);
  const after = cards.map((_, place) => place).slice(at + 1);
  for (const of of [...before.reverse(), ...after]) {
    const run = await runOf(cards[of]!, by);
    if (run !== undefined) return { of, run };
  }
  return { of: -1, run: { preset: 'naive' } };
}

let openings = 0;

/**
 * Opens the run of a card at its own address. Beside words alone the run before them stays: `from` is the card on whose run somebody
 * looks. Answers in one sentence why it can't.
 */
export async function openCard(
  lesson: CustomLesson,
  place: LessonPosition & { readonly card: number },
  from?: number,
): Promise<string | undefined> {
  const opening = ++openings;
  const address = location.hash;
  const beside = await runBeside(lesson, place.card);
  const isThere = from !== undefined && beside.of !== place.card && (await runBeside(lesson, from)).of === beside.of;
  const checked = isThere ? undefined : await loadRun(beside.run);
  // Somebody has gone elsewhere meanwhile.
  if (opening !== openings || address !== location.hash) return undefined;
  if (checked === undefined) setLessonPosition(place);
  else if (!checked.ok) return checked.problem.sentence;
  else openRun(checked.value, { ...place, isRead: beside.of !== place.card }, beside.run.view);
  return undefined;
}

/** Puts a run on the stage as a card of this lesson. */
export function openRun(scenario: Scenario, place: LessonPosition, stageView?: StageView): void {
  const link = readableLinkOf(scenario, { stageView });
  if (link === undefined) longRuns.open(scenario);
  else location.hash = link;
  setLessonPosition(place);
}
