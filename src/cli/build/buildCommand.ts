import { mkdirSync, readFileSync, watchFile } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type EvidenceCard, formatCard, getEvidence } from '../../grader/programs/evidenceCards.ts';
import { gradeLevel, type ProgramRun, toMistake } from '../../grader/programs/levels.ts';
import { MICROS_PER_SECOND } from '../../simulation/kernel/time.ts';
import { decodeText } from '../../simulation/scenarios/encoding.ts';
import { withDisplayNamesCapitalised } from '../../simulation/scenarios/names.ts';
import type { Checked } from '../../simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '../../simulation/scenarios/validation.ts';
import { createProgramLinks, type LinkedRun } from '../../state/programLink.ts';
import { findProgram, programs } from '../../worlds/registry/programs.ts';
import { getWorld } from '../../worlds/registry/worlds.ts';
import { type CountTable, type Level, type Program, showsOnlyTable } from '../../worlds/shared/programs/program.ts';
import type { CliCommand, CommandContext, RuleHost } from '../context.ts';
import { DEV_SERVER_URL, WATCH_INTERVAL_MS } from '../exerciseCommand.ts';
import { writeFileIfMissing } from '../learnerFile.ts';
import { parseBaseUrl } from '../linkCommands.ts';
import { write } from '../output.ts';

const MAX_EVIDENCE_ROWS = 20;

type Attempt = {
  readonly program: Program;
  readonly file: string;
  readonly path: string;
  readonly base: string;
  readonly context: CommandContext;
  readonly host: RuleHost;
};

/** Takes a learner's whole program through its levels, up to the first that fails. */
export const buildCommand: CliCommand = {
  name: 'build',
  usage: 'build ID FILE.ts [--watch] [--base URL]',
  description: 'takes your own program, such as a worker, through its levels; 1 where a level fails',
  options: ['--watch', '--base'],
  async run(context) {
    const { operands, values, flags } = context.args;
    const [id = '', file] = operands;
    const program = findProgram(id);
    const ids = formatAlternatives(programs.map((known) => known.id));
    if (program === undefined) return refuse('ID', `there is no program ${describeValue(id)}: expected ${ids}`);
    if (file === undefined || operands.length > 2) return refuse('FILE', `expected one file, such as ${id}.ts`);
    if (!/\.m?[jt]s$/i.test(file))
      return refuse('FILE', `${describeValue(file)} is not TypeScript: expected a file such as ${id}.ts`);
    const host = context.ruleHost!;
    const base = parseBaseUrl(values.get('--base') ?? host.pageUrl ?? DEV_SERVER_URL);
    if (!base.ok) return base;
    const attempt = { program, file, path: resolve(host.folder, file), base: base.value, context, host };
    return flags.has('--watch') ? gradeOnSave(attempt) : grade(attempt);
  },
};

function gradeOnSave(attempt: Attempt): Promise<never> {
  const gradeNow = async () => {
    const result = await grade(attempt);
    const problem = result.ok ? '' : `${result.problem.sentence}\n`;
    attempt.context.stderr.write(`${problem}Save ${attempt.file} to try it again. Ctrl+C ends this.\n\n`);
  };
  let latest = gradeNow();
  watchFile(attempt.path, { interval: WATCH_INTERVAL_MS }, () => {
    latest = latest.then(gradeNow);
  });
  return new Promise(() => {});
}

/** The starter, below the calls that an editor can't know. */
const createStarterFile = ({ api, starter }: Program): string =>
  `${api.map(({ signature, sentence }) => `// ${signature}: ${sentence}\n`).join('')}// @ts-nocheck\n\n${starter}`;

function readCode({ program, file, path, context }: Attempt): Checked<string> {
  try {
    mkdirSync(dirname(path), { recursive: true });
    if (writeFileIfMissing(path, createStarterFile(program)))
      context.stderr.write(`${file} is new. It has the program to begin with.\n`);
    return decodeText(readFileSync(path), file);
  } catch (error) {
    return refuse(file, `${describeValue(file)} can't be read (${(error as NodeJS.ErrnoException).code})`);
  }
}

/** A program chooses some of the text, which must not steer the terminal. */
const toPlainLine = (text: string): string => text.replace(/\p{Cc}/gu, ' ');

async function grade(attempt: Attempt): Promise<Checked<number>> {
  const { program, file, context, host } = attempt;
  const code = readCode(attempt);
  if (!code.ok) return code;
  const { loadEngine } = await import('../../grader/sandbox/sandbox.ts');
  const { compileProgram } = await import('../../grader/programs/runtime.ts');
  try {
    const open = compileProgram(await loadEngine(readFileSync(host.engineUrl)), program, code.value);
    for (const level of program.levels) {
      const { failed } = await gradeLevel(program, level, open);
      const lines = failed ? describeFailure(attempt, level, failed, code.value) : [`✓ ${level.title}`];
      await write(context.stdout, `${lines.map(toPlainLine).join('\n  ')}\n`);
      if (failed) return accept(1);
    }
    return accept(0);
  } catch (error) {
    const { sentence, line } = toMistake(error);
    return refuse('', toPlainLine(`${file}${line ? `, line ${line}` : ''}: ${sentence}`));
  }
}

function describeFailure(attempt: Attempt, level: Level, run: ProgramRun, code: string): readonly string[] {
  const harm = run.harms.find((found) => found !== undefined)!;
  const getName = (address: string) => withDisplayNamesCapitalised(getWorld(attempt.program.world)!, address);
  const { crash, cards } = getEvidence(run.calls, harm, getName);
  return [
    `✗ ${level.title}: ${level.brief}`,
    crash === undefined ? harm.sentence : `${crash} ${harm.sentence}`,
    ...(harm.table ? formatCounts(harm.table) : []),
    ...(showsOnlyTable(harm) ? [] : cards.slice(-MAX_EVIDENCE_ROWS)).map((card) =>
      formatRow(card, getName(card.process)),
    ),
    ...run.warnings.map(({ line, sentence }) => `Line ${line}: ${sentence}`),
    exportRun(attempt, { level, scenario: run.scenario, code }),
  ];
}

function formatCounts({ title, columns, rows, totals }: CountTable): readonly string[] {
  const nameWidth = Math.max(title.length, ...rows.map(({ name }) => name.length));
  const formatLine = (name: string, cells: readonly (string | number)[]) =>
    [name.padEnd(nameWidth), ...cells.map((cell, index) => String(cell).padStart(columns[index]!.length))].join('  ');
  return [
    formatLine(title, columns),
    ...rows.map(({ name, counts }) => formatLine(name, counts)),
    `In all: ${totals.join(', ')}.`,
  ];
}

function formatRow(card: EvidenceCard, name: string): string {
  const seconds = (card.atMicros / MICROS_PER_SECOND).toFixed(1);
  return `${seconds.padStart(6)} s  ${name}  ${card.place.padEnd(7)}  ${formatCard(card)}`;
}

function exportRun({ program, base }: Attempt, run: LinkedRun): string {
  const links = createProgramLinks(getWorld(program.world)!, program, run);
  return links.ok ? `Watch it: ${base}${links.value.full}` : `This run can't be shown: ${links.problem.sentence}`;
}
