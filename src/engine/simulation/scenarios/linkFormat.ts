import { formatDuration } from '#common/format/duration.ts';
import { isAddress } from './addresses.ts';
import { type CardSubject, parseCardSubject } from './cardSubject.ts';
import { type Catalogue, findPreset, findWorld, getPresetIds } from './catalogue.ts';
import { SIDES, withSeed } from './compare.ts';
import { ENGINE_VERSION } from './engine.ts';
import { isCorrected } from './migrations/corrections.ts';
import { isTracker, normaliseLink } from './normaliseLink.ts';
import { MAX_SEED } from './scriptValidation.ts';
import { STAGE_VIEWS, type StageView } from './stageView.ts';
import type { Checked, Scenario, ScenarioEntry, SideName, World } from './types.ts';
import {
  accept,
  describeValue,
  didYouMean,
  findClosestMatch,
  formatAlternatives,
  formatSuggestion,
  PROGRAM_RUN_MESSAGE,
  refuse,
} from './validation.ts';

/** Longer links are rejected unread. */
export const MAX_LINK_LENGTH = 20_000;

const THEMES = ['light', 'dark', 'projector'] as const;

/** When *Try it* acted, and up to when the later actions are older than it, as they are after a fix from the start. */
export type TriedMove = {
  readonly atMs: number;
  readonly keptUntilMs: number;
  /** The changes of settings that a fix from the start has taken out of the script. Never empty. */
  readonly replaced?: readonly ScenarioEntry[] | undefined;
};

/** A link's view state: playhead, card, selection, stage view, sides of a comparison, open panel and theme. */
export type LinkView = {
  readonly viewMs?: number;
  /** How many events have happened. It tells apart the steps that share `viewMs`. */
  readonly event?: number | undefined;
  readonly card?: CardSubject | undefined;
  /** How far the run had got, if the card or the verdict knows of events after `viewMs`. */
  readonly ranMs?: number | undefined;
  /** The open *Why?* question. Only the page reads it. */
  readonly why?: string;
  readonly selection?:
    | { readonly kind: 'address'; readonly id: string }
    | { readonly kind: 'item'; readonly id: number };
  readonly stageView?: StageView;
  readonly selectedSide?: SideName;
  /** Whether a comparison shows both sides. Absent unless the user chose. */
  readonly showsBoth?: boolean;
  /** The move that a playground's counterfactual leaves out. */
  readonly tried?: TriedMove;
  /** The id of the dare on a set-up's card. Only the page knows which ones exist. */
  readonly dare?: string;
  readonly panel?: string;
  readonly theme?: (typeof THEMES)[number];
  readonly ui?: string;
};

/** What the stage shows of a run. */
export type StageChoice = { readonly [key in 'stageView' | 'selectedSide' | 'showsBoth']?: LinkView[key] | undefined };

/** A parsed link. `notice` explains why the run may differ from what the sender saw. */
export type OpenedLink = {
  readonly scenario: Scenario;
  readonly view: LinkView;
  readonly engine: number;
  readonly notice?: string;
};

/** What a link is suitable for, given the length of its full URL. */
export type LinkClass = 'qr' | 'chat' | 'long' | 'file';

/**
 * `qr`: fits a projected QR code. `chat`: survives chat apps. `long`: may be truncated. `file`: better shared as a
 * file.
 */
export function linkClass(characters: number): LinkClass {
  if (characters <= 150) return 'qr';
  if (characters <= 1_800) return 'chat';
  if (characters <= 4_000) return 'long';
  return 'file';
}

const RUN_KEYS = ['s', 'vs', 'r', 'until', 'set', 'do'] as const;
const NEWER_KEYS = ['side', 'both', 'tried', 'was', 'dare', 'card', 'event', 'ran', 'why'] as const;
const VIEW_KEYS = ['t', 'sel', 'view', ...NEWER_KEYS, 'p', 'theme', 'ui'] as const;
const KEYS: readonly string[] = [...RUN_KEYS, ...VIEW_KEYS, 'e', 'd'];

/** The keys that the home page's URL (`#/?…`) also accepts. */
const APPEARANCE_KEYS: readonly string[] = ['theme', 'ui'];

/** A link split into its keys, before its blob is unpacked or its world is loaded. */
export type SplitLink = {
  readonly keys: ReadonlyMap<string, string>;
  readonly engine: number;
  /** Unknown query parts after the end of the link, which are ignored. */
  readonly ignored: readonly string[];
};

export const refuseLongLink = (text: string) =>
  refuse('link', `the link is ${text.length} characters long: expected at most ${MAX_LINK_LENGTH}`);

/** Splits a link into its keys, after undoing changes made in transit (`normaliseLink.ts`). */
export function splitLink(text: unknown): Checked<SplitLink> {
  if (typeof text !== 'string') return refuse('link', `the link is ${describeValue(text)}: expected text`);
  if (text.length > MAX_LINK_LENGTH) return refuseLongLink(text);
  const query = extractQuery(text);
  if (!query.ok) return query;
  const split = splitQuery(query.value, KEYS);
  if (!split.ok) return split;
  const engine = readEngine(split.value.keys);
  return engine.ok ? accept({ ...split.value, engine: engine.value }) : engine;
}

/** Whether a link has a blob to unpack. */
export const isPacked = ({ keys }: SplitLink): boolean => keys.has('d');

/** Whether a link opens an unmodified preset, with at most a seed and view state. */
export const isPlain = ({ keys }: SplitLink): boolean =>
  keys.has('s') && RUN_KEYS.every((key) => key === 's' || key === 'r' || !keys.has(key)) && !keys.has('d');

/** Opens a plain link, which needs no scenario validation. */
export function openPlainLink(link: SplitLink, catalogue: Catalogue): Checked<OpenedLink> {
  const { keys, engine } = link;
  const preset = findPreset(catalogue, keys.get('s'));
  if (!preset.ok) return refuseUnknownScenario(keys.get('s'), getPresetIds(catalogue));
  const world = findWorld(catalogue, preset.value.world);
  if (!world.ok) return world;
  const seed = readSeed(keys);
  if (!seed.ok) return seed;
  const scenario = seed.value === undefined ? preset.value : withSeed(preset.value, seed.value);
  const view = readView(keys, { world: world.value, untilMs: scenario.untilMs });
  if (!view.ok) return view;
  const notice = getLinkNotice(link, scenario);
  return accept({ scenario, view: view.value, engine, ...(notice && { notice }) });
}

/** Parses the appearance settings in the home page's query, as in `#/?theme=projector`. */
export function parseAppearance(query: string): Checked<LinkView> {
  if (query === '') return accept({});
  const split = splitQuery(query.slice(0, MAX_LINK_LENGTH), APPEARANCE_KEYS);
  return split.ok ? readView(split.value.keys) : split;
}

function extractQuery(text: string): Checked<string> {
  const link = normaliseLink(text);
  if (link.includes('#/build/')) return refuse('link', PROGRAM_RUN_MESSAGE);
  const match = /#\/(?:play|story)(?:\?(.*))?$/.exec(link);
  if (match === null) return refuse('link', `this is not a link to a scenario: expected ${EXAMPLE}`);
  const query = match[1] ?? '';
  if (query === '') return refuse('link', `the link does not name a scenario: expected ${EXAMPLE}`);
  // A tracker that finds no question mark before the # appends its own.
  return accept(query.replaceAll('?', '&'));
}

const EXAMPLE = '#/play?s=<scenario>&r=<seed> …';

function splitQuery(query: string, known: readonly string[]): Checked<Omit<SplitLink, 'engine'>> {
  const keys = new Map<string, string>();
  const ignored: string[] = [];
  for (const part of query.split('&')) {
    const equals = part.indexOf('=');
    const key = equals < 0 ? part : part.slice(0, equals);
    if (isTracker(key)) continue;
    if (keys.has('e') && isForeignCardKey(part, key, keys)) {
      ignored.push(part);
      continue;
    }
    if (!known.includes(key)) {
      const suggestion = key.length > 1 ? didYouMean(key, known) : '';
      // Our links end with `e` or `d`, so later keys were added by others. A shorter key may be a damaged `d`.
      if (keys.has('e') && equals >= MIN_FOREIGN_KEY_LENGTH && !isMisspelt(key, known)) {
        ignored.push(part);
        continue;
      }
      if (key === '') return refuse('link', 'the link has an & with nothing behind it: it was cut off. Copy it again');
      return refuse(
        'link',
        `the link has the unknown key ${describeValue(key)}: expected ${formatAlternatives(known, 20)}${suggestion}`,
      );
    }
    const value = part.slice(equals + 1);
    if (equals < 0 || value === '') {
      return refuse(key, `the link's ${key} has no value: the link may have been cut off. Copy it again`);
    }
    if (value.includes('%')) {
      return refuse(key, 'the link was damaged on the way: it contains a % that encodes nothing. Copy it again');
    }
    if (keys.has(key)) return refuse(key, `the link names ${key} twice: expected it once`);
    if (keys.has('d')) return refuse(key, `the link has ${key} after d: expected d to come last. Copy it again`);
    keys.set(key, value);
  }
  return accept({ keys, ignored });
}

const MIN_FOREIGN_KEY_LENGTH = 3;

/** Sites may append `card`, `event` and `ran` too, and such links opened before those keys were ours. */
const isForeignCardKey = (part: string, key: string, before: ReadonlyMap<string, string>): boolean =>
  key === 'card'
    ? parseCardSubject(part.slice('card='.length)) === undefined
    : (key === 'event' || key === 'ran') && !before.has('card');

/** Sites append keys such as `sid`, `site` and `trid`, so a resemblance to the newer keys doesn't count. */
function isMisspelt(key: string, known: readonly string[]): boolean {
  const candidates = known.filter((candidate) => !NEWER_KEYS.some((other) => other === candidate));
  return findClosestMatch(key, candidates) !== undefined;
}

function readEngine(keys: ReadonlyMap<string, string>): Checked<number> {
  const text = keys.get('e');
  if (text === undefined) return accept(ENGINE_VERSION);
  if (/^[1-9][0-9]{0,5}$/.test(text)) return accept(Number(text));
  return refuse('e', `the link's e (engine) is ${describeValue(text)}: expected a whole number from 1`);
}

/** Whether a link changes a run but lacks the closing `e` key, so that it was truncated or written by hand. */
export const lacksEndMarker = ({ keys }: SplitLink): boolean =>
  !keys.has('e') && RUN_KEYS.some((key) => key !== 's' && keys.has(key));

/** A notice with one sentence for each reason why the run or its moment may differ from the sender's, or undefined. */
export function getLinkNotice(link: SplitLink, scenario: Scenario): string | undefined {
  const { engine, ignored } = link;
  const sentences: string[] = [];
  if (lacksEndMarker(link))
    sentences.push(
      'This link was cut off on the way or written by hand, so this may not be the run that you were meant to see.',
    );
  if (ignored.length > 0)
    sentences.push(
      `This version of Lockstep doesn’t understand the end of this link: ${describeValue(ignored.join('&'))}.`,
    );
  if (engine > ENGINE_VERSION)
    sentences.push(
      'This link was made with a newer version of Lockstep, so the run may turn out differently from what the sender saw.',
    );
  if (isCorrected(scenario, engine))
    sentences.push(
      'This version corrected something in the simulation, so the run may turn out differently from what the sender saw.',
    );
  const viewMs = Number(link.keys.get('t'));
  if (viewMs > scenario.untilMs)
    sentences.push(
      `This link points to ${formatDuration(viewMs * 1_000)}, but the run ends at ${formatDuration(scenario.untilMs * 1_000)}, so it was opened there.`,
    );
  return sentences.length === 0 ? undefined : sentences.join(' ');
}

/** The link's seed, or undefined if it has none. */
export function readSeed(keys: ReadonlyMap<string, string>): Checked<number | undefined> {
  const text = keys.get('r');
  if (text === undefined) return accept(undefined);
  if (/^(?:0|[1-9][0-9]{0,9})$/.test(text) && Number(text) <= MAX_SEED) return accept(Number(text));
  return refuse('r', `the link's r (seed) is ${describeValue(text)}: expected a whole number from 0 to ${MAX_SEED}`);
}

/** The error for a link whose `s` is none of `ids`. */
export function refuseUnknownScenario(id: string | undefined, ids: readonly string[]) {
  const suggestion = findClosestMatch(id, ids);
  const sentence = `this link names a scenario that doesn’t exist: ${describeValue(id)}${formatSuggestion(suggestion)}`;
  return refuse('s', sentence, { kind: 'scenario', suggestion });
}

/** The error for a link that names no scenario. */
export const refuseMissingScenario = () => refuse('s', `the link does not name a scenario: expected ${EXAMPLE}`);

/** A time in milliseconds, with at most three decimals. */
export const MS_PATTERN = /^[0-9]{1,10}(?:\.[0-9]{1,3})?$/;
const ID_PATTERN = /^[A-Za-z][A-Za-z0-9-]{0,39}$/;

function readReplacedSetting(text: string): ScenarioEntry | undefined {
  const [, parameter, value = '', time = ''] = /^(\w+):([\w.-]+)@(.+)$/.exec(text) ?? [];
  const isLiteral = /^(true|false|-?(0|[1-9]\d*)(\.\d+)?)$/.test(value);
  if (parameter === undefined || !MS_PATTERN.test(time)) return undefined;
  return { atMs: Number(time), do: 'set', parameter, value: isLiteral ? JSON.parse(value) : value };
}

export function readView(
  keys: ReadonlyMap<string, string>,
  run?: { world: World; untilMs: number },
): Checked<LinkView> {
  const view: { -readonly [K in keyof LinkView]: LinkView[K] } = {};
  for (const key of VIEW_KEYS) {
    const text = keys.get(key);
    if (text === undefined) continue;
    const refused = (expected: string) =>
      refuse(key, `the link's ${key} is ${describeValue(text)}: expected ${expected}`);
    switch (key) {
      case 't':
      case 'ran': {
        const untilMs = run?.untilMs ?? 0;
        if (!MS_PATTERN.test(text)) return refused(`milliseconds from 0 to ${untilMs}, the end of the run`);
        view[key === 't' ? 'viewMs' : 'ranMs'] = Math.min(Number(text), untilMs);
        break;
      }
      case 'sel':
        if (/^[1-9][0-9]{0,8}$/.test(text)) view.selection = { kind: 'item', id: Number(text) };
        else if (run !== undefined && isAddress(run.world, text)) view.selection = { kind: 'address', id: text };
        else return refused('an address such as worker-2, or the number of a job');
        break;
      case 'view': {
        const stageView = STAGE_VIEWS.find((candidate) => candidate === text);
        if (stageView === undefined) return refused(formatAlternatives(STAGE_VIEWS));
        view.stageView = stageView;
        break;
      }
      case 'side': {
        const side = SIDES.find((candidate) => candidate === text);
        if (side === undefined) return refused(formatAlternatives(SIDES));
        view.selectedSide = side;
        break;
      }
      case 'both':
        if (text !== 'on' && text !== 'off') return refused('on or off');
        view.showsBoth = text === 'on';
        break;
      case 'tried': {
        const times = text.split('~');
        const [atMs, keptUntilMs] = [Number(times[0]), Number(times.at(-1))];
        if (times.length > 2 || !times.every((time) => MS_PATTERN.test(time)) || keptUntilMs < atMs)
          return refused('milliseconds, or a range such as 8000~24000');
        view.tried = { atMs, keptUntilMs };
        break;
      }
      case 'was': {
        const replaced = text.split(',').map(readReplacedSetting);
        if (view.tried === undefined || !replaced.every((entry) => entry !== undefined))
          return refused('settings such as workers:3@9000, beside the key tried');
        view.tried = { ...view.tried, replaced };
        break;
      }
      case 'dare':
      case 'why':
        view[key] = text;
        break;
      case 'card':
        view.card = parseCardSubject(text);
        if (view.card === undefined) return refused('step, or a name such as job-13, message-250 or entry-7-2');
        break;
      case 'event':
        if (!/^[0-9]{1,10}$/.test(text)) return refused('a whole number');
        view.event = Number(text);
        break;
      case 'p':
        if (!ID_PATTERN.test(text)) return refused('the name of a panel');
        view.panel = text;
        break;
      case 'theme': {
        const theme = THEMES.find((candidate) => candidate === text);
        if (theme === undefined) return refused(formatAlternatives(THEMES));
        view.theme = theme;
        break;
      }
      case 'ui':
        if (!ID_PATTERN.test(text)) return refused('a short name');
        view.ui = text;
        break;
    }
  }
  return accept(view);
}
