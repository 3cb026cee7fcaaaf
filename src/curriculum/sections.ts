import type { Card, Lesson, LessonContent } from './lesson.ts';

/** A workshop's run with all the cards about it: the unit that custom lessons import. */
export type LessonSection = {
  /**
   * The id of its first card, or else its run's preset (only if unmodified, because the same id opens the preset
   * itself). Custom lessons store it, so it must not change.
   */
  readonly id: string;
  /** Defaults to the run's title. */
  readonly title: string | undefined;
  readonly cards: readonly Card[];
};

/** Starts a new group at each heading, and after the last card about the previous run. */
function groupCards(cards: readonly Card[]): readonly Card[][] {
  const groups: Card[][] = [];
  for (const card of cards) {
    const last = groups.at(-1)?.at(-1);
    const startsNewGroup =
      last !== undefined && card.waits === undefined && (last.waits !== undefined || last.runs !== undefined);
    if (last === undefined || card.heading !== undefined || startsNewGroup) groups.push([card]);
    else groups.at(-1)!.push(card);
  }
  return groups;
}

/** A group without an id is importable only if it has an unmodified run. */
function toSection(cards: readonly Card[], stage: string): readonly LessonSection[] {
  const { id, heading } = cards[0]!;
  const [run] = cards.flatMap(({ runs = [] }) => runs);
  if (id !== undefined) return [{ id, title: heading ?? run?.label ?? stage, cards }];
  return run === undefined || run.parameters || run.rule || run.seed ? [] : [{ id: run.preset, title: heading, cards }];
}

/** Lists a workshop's sections, unique by id: the main path first, then the optional material. */
export function getLessonSections(
  { stages }: Pick<Lesson, 'stages'>,
  content: Pick<LessonContent, 'stages'>,
): readonly LessonSection[] {
  const stageContents = stages.map(({ id, title }) => ({ title, ...content.stages[id] }));
  const all = [
    ...stageContents.map(({ title, cards }) => ({ title, cards })),
    ...stageContents.flatMap(({ title, deeper = [] }) => deeper.map(({ cards }) => ({ title, cards }))),
  ];
  const sections = new Map<string, LessonSection>();
  for (const { title, cards } of all)
    for (const section of groupCards(cards).flatMap((group) => toSection(group, title)))
      if (!sections.has(section.id)) sections.set(section.id, section);
  return [...sections.values()];
}
