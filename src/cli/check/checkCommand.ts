import { createReadStream } from 'node:fs';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { decodeConfig, FILES_TO_CHOOSE, MAX_CONFIG_BYTES, refuseNothing } from '#tools/config-check/reader/decode.ts';
import { type Reading, readSubjects } from '#tools/config-check/reader/readSubjects.ts';
import { type ConfigFile, type Refusal, type Subject, UNNAMED } from '#tools/config-check/reader/types.ts';
import { getAbsentValues } from '#tools/config-check/reader/values.ts';
import type { JobTimes, StackCheck } from '#tools/config-check/rule.ts';
import {
  findStackCheck,
  getStackCheck,
  lacksJobTime,
  listNotChecked,
  STACK_CHECKS,
} from '#tools/config-check/stacks.ts';
import type { CliCommand, CommandContext } from '../context.ts';
import { parseBaseUrl } from '../linkCommands.ts';
import { type ParsedArgs, parseDurationOption } from '../options.ts';
import { write } from '../output.ts';
import { type CheckResult, formatAdvice, formatResult, isIncomplete, toJson } from './checkOutput.ts';
import { applySetOption } from './setOption.ts';

const EXIT_FINDING = 1;
const EXIT_REFUSED = 2;

/** More than belong to one service. A shell's `**` can expand to thousands. */
const MAX_FILES = 100;

/** Configuration files hold secrets, so it prints no value from them but settings and subjects' names. */
export const checkCommand: CliCommand = async (context) => {
  const { args, catalogue, stdout, stderr } = context;
  const stack = parseStack(args);
  if (!stack.ok) return stack;
  const jobs = parseJobTimes(args, stack.value);
  if (!jobs.ok) return jobs;
  const base = parseBaseUrl(args.values.get('--base') ?? context.ruleHost?.pageUrl);
  if (!base.ok) return base;
  const files = await readOperands(context);
  if (!files.ok) return files;
  const reading = readSubjects(files.value, STACK_CHECKS, stack.value);
  const { subjects, refusals, notes } = selectSubjects(args, reading, stack.value);
  const applied = applySetOption(args, subjects);
  if (!applied.ok) return applied;

  // A subject that --only leaves out may still share a setting.
  const all = reading.subjects.map((subject) => applied.value[subjects.indexOf(subject)] ?? subject);
  const check = (subject: Subject) =>
    checkSubject(
      subject,
      jobs.value,
      all.filter((other) => other !== subject),
    );
  const stacks = [...new Set(subjects.map((subject) => getStackCheck(subject.stack)))];
  const judgedStacks = stacks.filter(({ id }) => subjects.some((one) => one.stack === id && one.server === undefined));
  const result: CheckResult = {
    checked: applied.value.map((subject) => ({ subject, report: check(subject) })),
    refusals,
    notes,
    notChecked: listNotChecked(stacks, jobs.value),
    lacksJobTime: lacksJobTime(judgedStacks, jobs.value),
    showsAllDefaults: args.flags.has('--all'),
    base: base.value,
    pageCommand: context.pageCommand,
    getLink: (scenario) => (scenario ? base.value + writeLink(scenario, {}, catalogue) : null),
  };
  await write(
    stdout,
    args.flags.has('--json') ? `${JSON.stringify(toJson(result), null, 2)}\n` : formatResult(stdout, result),
  );
  const reports = result.checked.map(({ report }) => report);
  const hasFinding = reports.some(({ findings }) => findings.length > 0);
  const advice = formatAdvice(result, hasFinding);
  if (advice !== '') stderr.write(advice);
  if (hasFinding) return accept(EXIT_FINDING);
  return accept(isIncomplete(result) ? EXIT_REFUSED : 0);
};

function parseStack({ values }: ParsedArgs): Checked<StackCheck | undefined> {
  const text = values.get('--stack');
  const stack = findStackCheck(text);
  if (text === undefined || stack !== undefined) return accept(stack);
  const expected = formatAlternatives(STACK_CHECKS.map(({ id }) => id));
  return refuse('--stack', `--stack is ${describeValue(text)}: expected ${expected}`);
}

function parseJobTimes({ values }: ParsedArgs, stack: StackCheck | undefined): Checked<JobTimes | undefined> {
  const text = values.get('--job-time');
  const longestText = values.get('--longest-job-time');
  if (text === undefined)
    return longestText === undefined || stack?.ignoresJobs
      ? accept(undefined)
      : refuse(
          '--job-time',
          '--job-time is missing beside --longest-job-time: expected a job’s usual time, as in 400ms',
        );
  const usual = parseDurationOption('--job-time', text, 1, DAY_MS);
  if (!usual.ok) return usual;
  const longest = parseDurationOption('--longest-job-time', longestText ?? text, usual.value, DAY_MS);
  return longest.ok ? accept({ usualMs: usual.value, longestMs: longest.value }) : longest;
}

async function readOperands({ args, stdin }: CommandContext): Promise<Checked<readonly (ConfigFile | Refusal)[]>> {
  const paths = [...new Set(args.operands)];
  if (paths.length === 0)
    return refuse('FILE', 'FILE is missing: expected a configuration file, or - for standard input');
  if (paths.length > MAX_FILES)
    return refuse(
      'FILE',
      `there are ${paths.length} files: expected at most ${MAX_FILES}, such as those of one service`,
    );
  const files: (ConfigFile | Refusal)[] = [];
  for (const path of paths) {
    const chunks: Buffer[] = [];
    let size = 0;
    try {
      for await (const chunk of path === UNNAMED ? stdin : createReadStream(path)) {
        chunks.push(Buffer.from(chunk as Buffer | string));
        size += chunks.at(-1)!.length;
        if (size > MAX_CONFIG_BYTES) break;
      }
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      return code === 'EISDIR'
        ? refuse(path, `${describeValue(path)} is a folder: expected files, such as ${FILES_TO_CHOOSE}`)
        : refuse(path, `${describeValue(path)} can't be read (${code}): expected a configuration file`);
    }
    files.push(decodeConfig(path, Buffer.concat(chunks)));
  }
  return accept(files);
}

/** The subjects that `--stack` and `--only` select. */
function selectSubjects(args: ParsedArgs, reading: Reading, stack: StackCheck | undefined): Reading {
  const only = args.values.get('--only');
  const ofStack = reading.subjects.filter((subject) => stack === undefined || subject.stack === stack.id);
  if (ofStack.length === 0 && stack !== undefined && args.pairs.has('--set')) {
    const values = getAbsentValues(stack, 'it was not given');
    const subject: Subject = { stack: stack.id, name: stack.id, file: args.operands[0]!, line: 1, values };
    // A file that we couldn't parse, or read only in part, may set what `--set` doesn't.
    const refusals = reading.refusals.filter(({ reason }) => reason === 'syntax' || reason === 'size');
    const notes = reading.refusals.filter((refusal) => !refusals.includes(refusal)).map(({ sentence }) => sentence);
    return { subjects: [subject], refusals, notes };
  }
  const named = ofStack.filter(({ name }) => only === undefined || name === only);
  // A workload's or a function's name selects all of its containers or queues.
  const subjects = named.length > 0 ? named : ofStack.filter(({ name }) => name.startsWith(`${only}/`));
  if (only !== undefined && subjects.length > 0) {
    // What was left out is not what the user has asked for.
    const leftOut = reading.refusals.filter(({ reason }) => reason === 'leftOut');
    const refusals = reading.refusals.filter((refusal) => !leftOut.includes(refusal));
    return { subjects, refusals, notes: [...reading.notes, ...leftOut.map(({ sentence }) => sentence)] };
  }
  if (subjects.length > 0 || reading.refusals.length > 0) return { ...reading, subjects };
  const names = formatAlternatives([...new Set(ofStack.map(({ name }) => name))]);
  const others = formatAlternatives([...new Set(reading.subjects.map((subject) => subject.stack))]);
  const next =
    stack === undefined
      ? 'if the keys stand alone, name their client with --stack.'
      : others === ''
        ? 'check the stack, or use another file.'
        : `try --stack ${others}.`;
  const refusal = refuseNothing(args.operands, stack, next);
  const sentence = ofStack.length === 0 ? refusal.sentence : `--only is ${describeValue(only)}: expected ${names}`;
  return { ...reading, subjects, refusals: [{ ...refusal, sentence }] };
}
