import { describe, expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { readLinkedFinding } from '#tools/config-check/linkedFinding.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { readPins } from '../../scripts/pins/store.ts';
import { listFields } from '../support/jsonFields.ts';
import { memoize } from '../support/memoize.ts';
import { findMissingNames } from '../support/releasedNames.ts';
import { runCli } from '../support/runCli.ts';

/*
 * CI pipelines read the exit status and the JSON of `check`. Statuses, settings, finding ids, refusals and the fields'
 * names and types stay. Texts, fixes and replays may change, and fields and findings may be added.
 */

type Linked = { readonly link: string | null };
type Finding = Linked & { readonly id: string; readonly subject: string; readonly fixes: readonly Linked[] };
type Output = {
  readonly settings: object;
  readonly findings: readonly Finding[];
  /** Since 1.4.0. */
  readonly subjects?: readonly { readonly name: string; readonly stack: string; readonly settings: object }[];
  readonly warnings?: readonly string[];
  readonly refusals: readonly { readonly reason: string; readonly lines: readonly number[] }[];
};
type Released = { readonly line: string; readonly input: string; readonly status: number; readonly output: Output };

/** Most cases are in several releases, and several tests read each. */
const run = memoize(runCli);

async function check({ line, input }: Released): Promise<Pick<Released, 'status' | 'output'>> {
  const { status, stdout } = await run(line.split(' '), input);
  return { status, output: JSON.parse(stdout) };
}

/** The status now, where that of 1.3.0 was wrong. The changelog lists these kinds. */
function getCorrectedStatus({ status, output }: Released): number {
  // What the vendor rejects is a finding, and so is a key that the client ignores.
  return output.warnings?.length || output.refusals.some(({ reason }) => reason === 'lookalike') ? 1 : status;
}

const getFindingIds = ({ findings }: Output) => findings.map(({ id }) => id);

const getReplayLinks = (finding: Finding): readonly string[] =>
  [finding, ...finding.fixes].flatMap(({ link }) => link ?? []);

/** Checks the settings that a replay link carries, as the page does after *Back to the finding*. */
function checkLinkedFinding(link: string) {
  const opened = readLink(link, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const linked = readLinkedFinding(opened.value.scenario.finding ?? {}, STACK_CHECKS);
  if (linked === undefined) throw new Error(`${link} carries no finding`);
  const { settings, findings } = checkSubject(linked.subject, linked.jobs);
  return { id: linked.id, settings, isFound: findings.some(({ id }) => id === linked.id) };
}

const releases = readPins<{ readonly [name: string]: Released }>('check-output').map(
  ([version, cases]) => [version, Object.values(cases)] as const,
);

describe.each(releases)('%s', (version, cases) => {
  test.each(cases.map((released) => [released.line, released] as const))('%s keeps its result', async (_, released) => {
    const { status, output } = await check(released);
    const { settings } = released.output;
    const refusals = released.output.refusals.filter(({ reason }) => reason !== 'lookalike');
    expect(status).toBe(version === '1.3.0' ? getCorrectedStatus(released) : released.status);
    expect(findMissingNames(Object.keys(output), Object.keys(released.output))).toEqual([]);
    expect(findMissingNames(getFindingIds(output), getFindingIds(released.output))).toEqual([]);
    expect(output).toMatchObject({ settings, refusals: refusals.map(({ reason, lines }) => ({ reason, lines })) });
  });

  const withSubjects = cases.filter(({ output }) => output.subjects !== undefined);
  test.each(withSubjects)('$line keeps its subjects', async (released) => {
    const subjects = released.output.subjects!.map(({ name, stack, settings }) => ({ name, stack, settings }));
    expect((await check(released)).output).toMatchObject({ subjects });
  });

  // Compared over all cases, because a corrected result may no longer need an optional field.
  test('every field keeps its name and type', async () => {
    const current = await Promise.all(cases.map(check));
    const listAll = (results: typeof current) => [...new Set(results.flatMap(({ output }) => listFields(output)))];
    expect(findMissingNames(listAll(current), listAll([...cases]))).toEqual([]);
  });

  test('every replay link that it printed still opens', () => {
    const links = cases.flatMap(({ output }) => output.findings.flatMap(getReplayLinks));
    expect(links).not.toEqual([]);
    for (const link of links) expect(readLink(link, catalogue), link).toMatchObject({ ok: true });
  });
});

const WITHOUT_LINKED_FINDINGS = ['1.3.0', '1.4.0'];

test.each(releases.filter(([version]) => !WITHOUT_LINKED_FINDINGS.includes(version)))(
  'every replay link of %s leads back to its finding, with the same settings',
  (_, cases) => {
    for (const { output } of cases)
      for (const finding of output.findings) {
        const { settings } = output.subjects!.find(({ name }) => name === finding.subject)!;
        for (const link of getReplayLinks(finding))
          expect(checkLinkedFinding(link), link).toMatchObject({ id: finding.id, settings, isFound: true });
      }
  },
);
