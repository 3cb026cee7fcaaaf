import { IGNORED_SCENARIO_KEYS } from './migrations/ignoredKeys.ts';
import type { Scenario } from './types.ts';

const KEY_ORDER: { readonly [key in keyof Scenario]-?: true } = {
  format: true,
  world: true,
  preset: true,
  title: true,
  by: true,
  lang: true,
  names: true,
  seed: true,
  untilMs: true,
  speed: true,
  parameters: true,
  script: true,
  start: true,
  rule: true,
  question: true,
  watch: true,
  code: true,
  answers: true,
  headline: true,
  stops: true,
  story: true,
  opensAtMs: true,
  pair: true,
  compare: true,
  offers: true,
  actions: true,
  shownWhen: true,
  expects: true,
  finding: true,
};

/** A scenario's fields in canonical order. */
export const SCENARIO_KEYS = Object.keys(KEY_ORDER) as readonly (keyof Scenario)[];

/** The fields that a file or link may have. */
export const ACCEPTED_SCENARIO_KEYS: readonly string[] = [...SCENARIO_KEYS, ...IGNORED_SCENARIO_KEYS];
