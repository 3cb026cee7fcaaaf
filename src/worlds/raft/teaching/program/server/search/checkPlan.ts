import { isObject } from '#common/utils/values.ts';
import { MAX_SEED } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import type { FaultPlan } from '../../../../../common/programs/faultPlan.ts';
import { AIMED_FAULTS, MESSAGE_KINDS, type Move, SERVER_EVENTS } from './moves.ts';

export const MIN_SERVERS = 3;
const MAX_SERVERS = 5;
const MAX_MOVES = 300;
const MAX_MOVE_MS = 60_000;
const MAX_TOTAL_WAIT_MS = 120_000;
const MAX_TOTAL_JOBS = 100;
const MAX_AIMED_FAULTS = 10;

type Refusal = ReturnType<typeof refuse>;
type Validator = (value: unknown, where: string) => Refusal | undefined;
type Fields = { readonly [name: string]: Validator };

function expecting(expected: string, isValid: (value: unknown) => boolean): Validator {
  return (value, where) =>
    isValid(value) ? undefined : refuse(where, `${where} is ${describeValue(value)}: expected ${expected}`);
}

const isBetween = (value: unknown, min: number, max: number): value is number =>
  typeof value === 'number' && value >= min && value <= max;

const integer = (min: number, max: number) =>
  expecting(`a whole number from ${min} to ${max}`, (value) => isBetween(value, min, max) && Number.isInteger(value));

const oneOf = (words: readonly string[]) =>
  expecting(formatAlternatives(words, Infinity), (value) => words.includes(value as string));

function listOf(item: Validator, min: number, max: number): Validator {
  const count = min === max ? min : `${min} to ${max}`;
  const checkLength = expecting(
    `a list of ${count}`,
    (value) => Array.isArray(value) && isBetween(value.length, min, max),
  );
  return (value, where) =>
    checkLength(value, where) ??
    (value as unknown[]).map((one, index) => item(one, `${where}[${index}]`)).find(Boolean);
}

function objectWith(fields: Fields): Validator {
  const names = Object.keys(fields);
  return (value, where) => {
    if (!isObject(value)) return refuse(where, `${where} is ${describeValue(value)}: expected an object`);
    const checks = [
      ...names.map((name) => fields[name]!(value[name], `${where}.${name}`)),
      ...Object.keys(value).map((name) => oneOf(names)(name, `a key of ${where}`)),
    ];
    return checks.find(Boolean);
  };
}

/** Only settings under which a correct program makes progress, so that a link can't accuse one. */
const SETTINGS = objectWith({
  servers: integer(MIN_SERVERS, MAX_SERVERS),
  linkMs: integer(1, 100),
  linkJitterMs: integer(0, 150),
  messageDuplicationProbability: expecting('a number from 0 to 0.1', (value) => isBetween(value, 0, 0.1)),
});

function createMoveValidator(serverCount: number): Validator {
  const target = expecting(
    `a number from 1 to ${serverCount}, leader or awaited`,
    (value) =>
      value === 'leader' || value === 'awaited' || (isBetween(value, 1, serverCount) && Number.isInteger(value)),
  );
  const one = { servers: listOf(target, 1, 1) };
  const group = { servers: listOf(target, 1, serverCount) };
  const link = { servers: listOf(target, 2, 2) };
  const ms = integer(1, MAX_MOVE_MS);
  const fieldsByMove: Record<Move['do'], Fields> = {
    timeOut: one,
    elect: one,
    crash: one,
    reboot: group,
    isolate: group,
    cut: link,
    slow: { ...link, ms },
    hold: { ...one, kind: oneOf(MESSAGE_KINDS), ms },
    restartAll: {},
    heal: {},
    lose: { percent: integer(0, 100) },
    submit: { count: integer(1, MAX_TOTAL_JOBS) },
    wait: { ms },
    await: { event: oneOf(Object.keys(SERVER_EVENTS)) },
    onWarning: { fault: oneOf(AIMED_FAULTS), count: integer(1, MAX_AIMED_FAULTS) },
    bareMajority: {},
  };
  const verbs = Object.keys(fieldsByMove);
  return (value, where) => {
    const verb = Object(value).do as Move['do'];
    return objectWith({ do: oneOf(verbs), ...(verbs.includes(verb) && fieldsByMove[verb]) })(value, where);
  };
}

export const sumWaitsMs = (moves: readonly Move[]): number =>
  moves.reduce((sum, move) => sum + (move.do === 'wait' ? move.ms : 0), 0);

export const countJobs = (moves: readonly Move[]): number =>
  moves.reduce((sum, move) => sum + (move.do === 'submit' ? move.count : 0), 0);

function checkTotals({ moves }: FaultPlan<Move>): Refusal | undefined {
  const where = 'plan.moves';
  if (sumWaitsMs(moves) > MAX_TOTAL_WAIT_MS)
    return refuse(where, `${where} wait for ${sumWaitsMs(moves)} ms in all: expected at most ${MAX_TOTAL_WAIT_MS}`);
  if (countJobs(moves) > MAX_TOTAL_JOBS)
    return refuse(where, `${where} submit ${countJobs(moves)} jobs in all: expected at most ${MAX_TOTAL_JOBS}`);
  if (moves.slice(0, -1).some((move) => move.do === 'bareMajority'))
    return refuse(where, `${where} go on after bareMajority: expected it to be the last move`);
  return undefined;
}

export function checkPlan(value: unknown): Checked<FaultPlan<Move>> {
  const plan = value as FaultPlan<Move>;
  // The settings are checked first, so a move is only ever judged by a valid number of servers.
  const serverCount = Number.isInteger(plan?.settings?.servers) ? plan.settings.servers! : MAX_SERVERS;
  const moves = listOf(createMoveValidator(serverCount), 0, MAX_MOVES);
  const refusal = objectWith({ seed: integer(0, MAX_SEED), settings: SETTINGS, moves })(value, 'plan');
  return refusal ?? checkTotals(plan) ?? accept(plan);
}
