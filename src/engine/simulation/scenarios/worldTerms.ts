import { capitalize } from '#common/utils/text.ts';
import type { Checker } from '../invariants/checker.ts';
import type { Metric } from '../metrics/metric.ts';
import { getServiceTerms, withNames } from './nouns.ts';
import { applyTerms } from './terms.ts';
import type { ParameterDescription, Scenario, Terms, World } from './types.ts';

/** Other caches compare worlds by identity. */
const variantsByWorld = new WeakMap<World, Map<string, World>>();
const originals = new WeakMap<World, World>();

/** Typing a name makes a variant for each letter. */
const MAX_VARIANTS = 50;

/** The world in a scenario's own terms and names. It simulates the same. */
export function withTerms(given: World, scenario: Scenario): World {
  const world = originals.get(given) ?? given;
  const terms = withNames(world, scenario, getServiceTerms(world, scenario));
  if (terms === undefined) return world;
  const key = JSON.stringify(terms);
  const variants = variantsByWorld.get(world) ?? new Map<string, World>();
  const variant = variants.get(key) ?? createVariant(world, terms);
  if (variants.size >= MAX_VARIANTS && !variants.has(key)) variants.clear();
  variantsByWorld.set(world, variants.set(key, variant));
  originals.set(variant, world);
  return variant;
}

/** A copy in which the texts under these keys are reworded. */
function reword<T extends object>(terms: Terms, item: T, ...keys: readonly string[]): T {
  const entries = Object.entries(item).map(([key, value]) =>
    keys.includes(key) && typeof value === 'string' ? [key, applyTerms({ terms }, value)] : [key, value],
  );
  return Object.fromEntries(entries);
}

const rewordAll = <T extends object>(terms: Terms, texts: T): T => reword(terms, texts, ...Object.keys(texts));

/** Only a vendor's own spelling, such as "preStop hook", begins a label in lower case. */
function rewordLabel(terms: Terms, label: string): string {
  const reworded = applyTerms({ terms }, label);
  return reworded === label ? label : capitalize(reworded);
}

const rewordNoun = (terms: Terms, noun = 'job') => rewordAll(terms, { noun, plural: `${noun}s` });

function rewordParameter(terms: Terms, parameter: ParameterDescription): ParameterDescription {
  if (parameter.selectsTerms) return reword(terms, parameter, 'label', 'group');
  const common = {
    ...reword(terms, parameter, 'sentence', 'group'),
    label: rewordLabel(terms, parameter.label),
    ...(parameter.hiddenCosts && { hiddenCosts: rewordAll(terms, parameter.hiddenCosts) }),
  };
  if (common.kind === 'choice')
    return { ...common, choices: common.choices.map((choice) => reword(terms, choice, 'label', 'sentence')) };
  if (common.kind === 'numbers') return { ...common, ...rewordNoun(terms, common.noun) };
  if (common.kind !== 'number') return common;
  return {
    ...common,
    ...(common.unit === 'perSecond' && rewordNoun(terms, common.noun)),
    ...(common.words && { words: rewordAll(terms, common.words) }),
  };
}

function rewordChecker(terms: Terms, checker: Checker): Checker {
  const { describe, verdict } = checker;
  return {
    ...reword(terms, checker, 'title', 'sentence'),
    ...(describe && { describe: (parameters) => rewordAll(terms, describe(parameters)) }),
    verdict: (state, ending) => reword(terms, verdict(state, ending), 'because'),
  };
}

function rewordMetric(terms: Terms, metric: Metric): Metric {
  const { getValues, series, bands, jobPlaces } = metric;
  const reworded: Metric = {
    ...metric,
    getValues: (state, nowMicros) => getValues(state, nowMicros).map((value) => reword(terms, value, 'label')),
  };
  if (series)
    reworded.series = (state, nowMicros) =>
      series(state, nowMicros).map((line) => reword(terms, line, 'label', 'chart'));
  if (bands)
    reworded.bands = (state) =>
      bands(state).map((band) => ({
        ...reword(terms, band, 'words', 'because'),
        short: band.short.map((text) => applyTerms({ terms }, text)),
      }));
  if (jobPlaces)
    reworded.jobPlaces = (view, state) =>
      jobPlaces(view, state).map((place) => ({
        ...reword(terms, place, 'title'),
        jobs: place.jobs.map((job) => reword(terms, job, 'words')),
      }));
  return reworded;
}

function createVariant(world: World, terms: Terms): World {
  return {
    ...world,
    terms,
    ...(typeof terms.job === 'string' && { jobNoun: terms.job }),
    actions: world.actions.map((action) => reword(terms, action, 'label', 'sentence')),
    commands: world.commands.map((command) => reword(terms, command, 'label', 'sentence')),
    parameters: world.parameters.map((parameter) => rewordParameter(terms, parameter)),
    checkers: world.checkers.map((checker) => rewordChecker(terms, checker)),
    metrics: world.metrics.map((metric) => rewordMetric(terms, metric)),
    headline: (id, metrics, isShort) => applyTerms({ terms }, world.headline(id, metrics, isShort)),
    describeEntry(entry, view, parameters) {
      const sentence = world.describeEntry(entry, view, parameters);
      return sentence && reword(terms, sentence, 'text');
    },
  };
}
