import { markupToPlainText, parseMarkup } from '#engine/curriculum/markup.ts';
import { getStepIds, type Step, type StepRun } from '#engine/curriculum/step.ts';
import type { Verdicts } from '#engine/curriculum/verdict.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { CustomCard, CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import type { JsonObject } from '#engine/simulation/scenarios/json.ts';
import { escapeMarkup } from '#engine/simulation/scenarios/lessonText.ts';
import { toCurrentFormat } from '#engine/simulation/scenarios/migrations/lessonFormat.ts';
import { migratePresetId } from '#engine/simulation/scenarios/migrations/onCallRounds.ts';
import { isLanguageTag } from '#engine/simulation/scenarios/shape.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { getCurrentTitle } from '../../../state/catalogues.ts';
import { isLibraryText, type TextField } from '../../../state/libraryText.ts';
import { loadStepScenario } from '../../lessons/stepRun.ts';
import { type ImportedSection, loadSection } from './sections.ts';

/** What one card of a custom lesson has become. */
export type CardSteps = {
  /** Never empty. */
  readonly steps: readonly Step[];
  readonly title: string;
  readonly question?: string | undefined;
  readonly questionLang?: string | undefined;
  readonly section?: ImportedSection | undefined;
};

/** A custom lesson for the player. All its steps are in the first stage. */
export type CustomContent = WorkshopContent & { readonly cards: readonly CardSteps[] };

/** Each step's id begins with the number of its card, so a section can be imported twice. */
const toStepId = (card: number, importedId?: string): string => `${card + 1}${importedId ? `-${importedId}` : ''}`;

export const getCardOfStep = (stepId: string): number => Number.parseInt(stepId, 10) - 1;

/** A card with everything loaded that it refers to. */
type LoadedCard =
  | { readonly kind: 'section'; readonly reference: string; readonly section: ImportedSection }
  | { readonly kind: 'text'; readonly text: string; readonly notes: string | undefined }
  | {
      readonly kind: 'run';
      readonly card: CustomCard;
      readonly run: StepRun;
      readonly scenario: Scenario;
      readonly verdicts: Verdicts;
    };

async function loadCard(card: CustomCard | string, lesson: CustomLesson): Promise<LoadedCard> {
  if (typeof card === 'string') {
    const section = await loadSection(card);
    // A reference may also name a preset that is in no section.
    return section
      ? { kind: 'section', reference: card, section }
      : loadCard({ run: { preset: card.split('/')[1]! } }, lesson);
  }
  const toText = (...parts: readonly (string | undefined)[]): LoadedCard => ({
    kind: 'text',
    text: parts.filter(Boolean).join('\n\n'),
    notes: card.notes,
  });
  if (card.run === undefined) return toText(card.say, card.after);
  // A run inherits the lesson's author and language. Only a scenario needs a valid language tag.
  const { by, lang } = lesson;
  const own: JsonObject = { ...(by && { by }), ...(lang && isLanguageTag(lang) && { lang }), ...card.run };
  const run = { preset: typeof own.preset === 'string' ? migratePresetId(own.preset) : '', own };
  const checked = await loadStepScenario(run);
  // The reader can still read the text, and go on.
  if (!checked.ok)
    return toText(
      `This step’s run can’t be opened: ${escapeMarkup(asSentence(checked.problem.sentence))}`,
      card.say,
      card.after,
    );
  return {
    kind: 'run',
    card,
    run,
    scenario: checked.value,
    verdicts: (await getLoaders(checked.value.world).outcome()).verdicts,
  };
}

const MAX_TITLE_LENGTH = 60;

/** The start of a text, as its title. */
function getExcerpt(text: string): string {
  const [block] = parseMarkup(text);
  const line = markupToPlainText((block?.is === 'list' ? block.items[0] : block?.pieces) ?? [], (_, typed) => typed);
  return line.length > MAX_TITLE_LENGTH ? `${line.slice(0, MAX_TITLE_LENGTH - 2).trimEnd()} …` : line;
}

/** The runs of a card's steps. */
function getRuns(card: LoadedCard): readonly StepRun[] {
  if (card.kind === 'section') return card.section.steps.map(({ preset }) => ({ preset }));
  return card.kind === 'run' ? [card.run] : [];
}

/** The run beside a lesson that has only text. */
const DEFAULT_RUN: StepRun = { preset: 'naive' };

/** Converts a custom lesson to steps. It loads the worlds and the workshops that the lesson uses. */
export async function loadCustomContent(lesson: CustomLesson): Promise<CustomContent> {
  const { cards, by, lang } = toCurrentFormat(lesson);
  const loaded = await Promise.all(cards.map((card) => loadCard(card, lesson)));
  const origins = new Map<string, WorkshopContent>();
  /** By the workshop's step. */
  const imports = new Map<Step, { readonly reference: string; readonly copy: Step }>();

  function importSection(reference: string, { steps, content }: ImportedSection, card: number): readonly Step[] {
    const copyStep = (step: Step): Step => {
      const id = toStepId(card, step.id);
      // A later card's links to this step lead here, unless that card has a copy of its own.
      const sharingCards = loaded.flatMap((other, index) =>
        index > card && other.kind === 'section' && other.reference !== reference && other.section.steps.includes(step)
          ? index
          : [],
      );
      const replaces = [card, ...sharingCards]
        .flatMap((owner) => getStepIds(step).map((stepId) => toStepId(owner, stepId)))
        .slice(1);
      origins.set(id, content);
      // The section's own optional steps are on the lesson's main path.
      const more = (step.more ?? [])
        .map(({ label, steps: optional }) => ({
          label,
          steps: optional.filter((step) => !steps.includes(step)).map(copyStep),
        }))
        .filter((detour) => detour.steps.length > 0);
      return { ...step, id, replaces, more, minutes: 0 };
    };
    return steps.map((step) => {
      // A step that two different sections share is played once.
      const earlier = imports.get(step);
      if (earlier !== undefined && earlier.reference !== reference) return earlier.copy;
      const copy = copyStep(step);
      imports.set(step, { reference, copy });
      return copy;
    });
  }

  function convert(card: LoadedCard, index: number): CardSteps {
    if (card.kind === 'section') {
      const { reference, section } = card;
      const all = importSection(reference, section, index);
      const own = all.filter(({ id }) => getCardOfStep(id) === index);
      return { steps: own.length > 0 ? own : all, title: section.title, section };
    }
    const base = {
      id: toStepId(index),
      minutes: 0,
      isUntrusted: true,
      ...(by && { by }),
      ...(lang && { lang }),
    } as const;
    if (card.kind === 'run') {
      const { say = '', after, notes } = card.card;
      const { question } = card.scenario;
      const title = getCurrentTitle(card.scenario);
      const getLang = (field: TextField) => (isLibraryText(card.scenario, field) ? undefined : card.scenario.lang);
      const step: Step = {
        ...base,
        ...card.run,
        kind: 'run',
        title,
        ...(getLang('title') && { titleLang: getLang('title') }),
        say,
        ...(after && { after }),
        ...(notes && { notes }),
      };
      return { steps: [step], title, question, questionLang: getLang('question') };
    }
    const { text, notes } = card;
    const title = getExcerpt(text);
    const run = loaded.slice(0, index).flatMap(getRuns).at(-1) ?? loaded.flatMap(getRuns)[0] ?? DEFAULT_RUN;
    return {
      steps: [
        {
          ...base,
          ...run,
          kind: 'read',
          isContinuation: true,
          title,
          ...(lang && { titleLang: lang }),
          say: text,
          ...(notes && { notes }),
        },
      ],
      title,
    };
  }

  const converted = loaded.map(convert);
  const steps = [...new Set(converted.flatMap((card) => card.steps))];
  const verdicts = loaded.map((card) => {
    if (card.kind === 'section') return card.section.content.verdicts;
    return card.kind === 'run' ? card.verdicts : {};
  });
  return {
    stages: { context: steps, observe: [], discuss: [], implement: [], test: [], reflect: [] },
    verdicts: Object.assign({}, ...verdicts),
    origins,
    contingencies: [],
    cards: converted,
  };
}
