import { describe, expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { readPins } from '../../scripts/pins/store.ts';
import { listFields } from '../support/jsonFields.ts';
import { memoize } from '../support/memoize.ts';
import { findMissingNames } from '../support/releasedNames.ts';
import { runCli } from '../support/runCli.ts';

/*
 * Programs read the exit status and the JSON of `why` and `fixes`, and the findings that `run` prints for a log. Statuses and
 * the fields' names and types stay. Texts, diagnoses and fixes may change, and fields may be added.
 */

type Linked = { readonly link: string | null };
type Output = {
  readonly failures?: readonly { readonly example: string | null; readonly fixes: readonly Linked[] }[];
  readonly actions?: readonly Linked[];
};
type Outcome = { readonly line: string; readonly status: number; readonly output: Output };

/** Most lines are in several releases. */
const run = memoize(async (line: string): Promise<Outcome> => {
  const { status, stdout } = await runCli(line.split(' '));
  return { line, status, output: JSON.parse(stdout) };
});

const getStatuses = (outcomes: readonly Outcome[]) => outcomes.map(({ line, status }) => ({ line, status }));

/** The keys of `set` are the settings that a fix changes. */
const listAllFields = (outcomes: readonly Outcome[]) => [
  ...new Set(outcomes.flatMap(({ output }) => listFields(output, ['set']))),
];

const getLinks = ({ failures = [], actions = [] }: Output): readonly string[] => [
  ...failures.flatMap(({ example }) => example ?? []),
  ...[...failures.flatMap(({ fixes }) => fixes), ...actions].flatMap(({ link }) => link ?? []),
];

describe.each(readPins<{ readonly [name: string]: Outcome }>('diagnosis-output'))('%s', (_, cases) => {
  const outcomes = Object.values(cases);
  const commands = [...new Set(outcomes.map(({ line }) => line.split(' ')[0]))];

  // Compared over all of a command's lines, because a better diagnosis may no longer need an optional field.
  test.each(commands)('%s keeps its statuses, and the name and type of every field', async (command) => {
    const released = outcomes.filter(({ line }) => line.startsWith(`${command} `));
    const current = await Promise.all(released.map(({ line }) => run(line)));
    expect(getStatuses(current)).toEqual(getStatuses(released));
    expect(findMissingNames(listAllFields(current), listAllFields(released))).toEqual([]);
  });

  test('every link that they printed still opens', () => {
    const links = outcomes.flatMap(({ output }) => getLinks(output));
    expect(links).not.toEqual([]);
    for (const link of links) expect(readLink(link, catalogue), link).toMatchObject({ ok: true });
  });
});
