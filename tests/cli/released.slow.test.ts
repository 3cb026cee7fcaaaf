import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { deriveNotesKey, deriveSessionName } from '#cli/live/guards.ts';
import { main as live } from '#cli/live/main.ts';
import { main as servePage } from '#cli/live/page.ts';
import { getSecretPath, readSecret } from '#cli/live/secretFile.ts';
import { main as start } from '#cli/live/start.ts';
import { main as watch } from '#cli/live/watch.ts';
import { readPins } from '../../scripts/pins/store.ts';
import { type CommandOutcome, runCommandLine } from '../support/commandLine.ts';
import { getQuestionFields } from '../support/exerciseQuestions.ts';
import { memoize } from '../support/memoize.ts';
import { findMissingNames } from '../support/releasedNames.ts';

/*
 * Released command lines, as scripts may use them: every option must still have an effect, and exit statuses and field
 * names must not change.
 */

type Released = {
  readonly terminal: { readonly [line: string]: CommandOutcome };
  /** Since 1.9.0: command lines that do the same as another one. */
  readonly synonyms?: { readonly [line: string]: string };
  /** Command lines that start a server, with every option. */
  readonly servers?: readonly string[];
  /** By exercise: a learner's correct rule, and the fields of the questions that rules and programs receive. */
  readonly exercises?: { readonly [id: string]: { readonly solution: string; readonly question: readonly string[] } };
  /** The file that `live` wrote below the user's state folder, and the session that it stands for. */
  readonly secretFile?: {
    readonly port: number;
    readonly path: string;
    readonly text: string;
    readonly workshop: string;
    readonly notesKey: string;
  };
};

const SERVERS = { live, start, watch, lockstep: servePage };

/** A correction can change a scenario's script, so that no entry has a field any more. These lines reach it instead. */
const AFTER_CORRECTIONS: { readonly [line: string]: string } = {
  // `stopAll` has replaced a `terminate` for each consumer, and has no target.
  'open #/play?s=replay&r=9&e=2': 'open #/play?s=replay&r=9&do=terminate:consumer-1@1000&e=2',
};

/** Most lines and exercises are in several releases. */
const run = memoize(runCommandLine);
const getFields = memoize(getQuestionFields);

describe.each(readPins<Released>('surface'))('%s', (_, release) => {
  const { terminal, synonyms = {}, servers = [], exercises = {}, secretFile } = release;

  test.each(secretFile ? [secretFile] : [])('$path resumes the same session', ({ port, path, text, ...session }) => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-state-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    vi.stubEnv('XDG_STATE_HOME', folder);
    mkdirSync(dirname(join(folder, path)));
    writeFileSync(join(folder, path), text);
    const secret = readSecret(getSecretPath(port))!;
    expect({ workshop: deriveSessionName(secret), notesKey: deriveNotesKey(secret) }).toEqual(session);
  });

  test.each(servers)('%s is still accepted', async (line) => {
    const [command, ...args] = line.split(' ');
    const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    onTestFinished(() => stdout.mockRestore());
    // Unknown options are refused before `--help` is handled, and `--help` returns before anything listens.
    const main = SERVERS[command as keyof typeof SERVERS];
    expect(await main([...args, '--help'], { pageFolder: '', commandPrefix: command!, build() {} })).toBe(0);
  });

  test.each(Object.entries(exercises))('%s still asks with the same fields', (id, { question }) => {
    expect(findMissingNames(getFields(id), question)).toEqual([]);
  });

  test.each(Object.entries(exercises))('a rule written for %s still passes', async (id, { solution }) => {
    const { status, said } = await run(`exercise ${id} good.ts --runs 1`, solution);
    expect(status, said).toBe(0);
  });

  test.each(Object.entries(synonyms))('%s does the same as %s', async (line, other) => {
    const { status, stdout } = await run(other);
    expect(stdout).not.toBe('');
    expect(await run(line)).toMatchObject({ status, stdout });
  });

  test.each(Object.entries(terminal))('%s', async (line, { status, names }) => {
    const outcome = await run(line);
    expect(outcome.status, outcome.said).toBe(status);
    const corrected = AFTER_CORRECTIONS[line];
    const reached = corrected === undefined ? outcome : await run(corrected);
    expect(names.filter((name) => !reached.names.includes(name))).toEqual([]);
    for (const [option] of line.matchAll(/ --[\w-]+(?: (?!--)\S+)?/g)) {
      // Without it, all 1,000 seeds would run.
      if (option.startsWith(' --seeds')) continue;
      // Without --runs, an exercise would grade 100 runs. Adding one run changes the output too, and is cheaper.
      const isExpensive = line.startsWith('exercise') && option.startsWith(' --runs');
      const replacement = isExpensive ? option.replace(/\d+/, (runs) => `${Number(runs) + 1}`) : '';
      const { said } = await run(line.replace(option, replacement));
      expect(said, `without${option}`).not.toBe(outcome.said);
    }
  });
});
