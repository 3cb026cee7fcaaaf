import { beforeAll, expect, it } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { decodeUndoHistory, encodeUndoHistory } from '#page/state/undoStorage.ts';
import { getViewKeys } from '#page/state/viewLink.ts';
import { findFixChange, listEntries } from '#runs/forks/counterfactual/fixChange.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getRun, openLink } from '../../runs/forks/support.ts';
import type { PlaygroundDriver } from '../../support/playground/driver.ts';

beforeAll(() => loadCatalogue('work-queue'));

const LINK = '#/play?s=sandbox-retries&do=crash:worker-1@10000,set:workers=8@20000&t=25000&e=7';
const FIX = { do: 'set', parameter: 'idempotent', value: true };
const REPAIR = { do: 'restart', target: 'worker-1' };

function tryAt(seconds: number, command: Command = FIX): PlaygroundDriver {
  const player = openLink(LINK);
  const atMicros = seconds * 1e6 + 1;
  const script = [...player.state.scenario.script, { atMs: atMicros / 1e3, ...command }].sort(
    (a, b) => a.atMs - b.atMs,
  );
  player.state.tryScript(script, atMicros, atMicros);
  return player;
}

const listOmitted = (player: PlaygroundDriver) => listEntries(findFixChange(getRun(player), 40e6)!);

const share = ({ state }: PlaygroundDriver): string =>
  writeLink(state.scenario, { ...getViewKeys(state), viewMs: 0 }, catalogue);

it.each([
  ['before an older fix', 9, FIX, '9000.001~20000'],
  ['just after a fix', 21, FIX, '21000.001'],
  ['that repairs after a fix', 25, REPAIR, '25000.001'],
  ['that is the latest fix anyway', 25, FIX, null],
])('a link keeps the counterfactual of a move %s', (_, seconds, command, key) => {
  const link = share(tryAt(seconds, command));
  expect(new URLSearchParams(link).get('tried')).toBe(key);
  expect(listOmitted(openLink(link))).toMatchObject([command]);
});

it('survives a later fault, a reload of the undo steps, and Redo', () => {
  const player = tryAt(9).wait(16).perform({ do: 'crash', target: 'worker-2' });
  expect(listOmitted(openLink(share(player)))).toMatchObject([FIX]);
  const stored = JSON.parse(JSON.stringify(encodeUndoHistory(player.session.steps())));
  expect(decodeUndoHistory(player.state.world, stored)!.undone.at(-1)!.state.tried).toMatchObject({ atMs: 9_000.001 });
  player.state.undo();
  player.state.undo();
  expect(player.state.tried).toBeUndefined();
  player.state.redo();
  expect(listOmitted(player)).toMatchObject([FIX]);
});

it.each([5, 16])('ends with a repair %i s later', (seconds) => {
  expect(listOmitted(openLink(share(tryAt(9).wait(seconds).perform(REPAIR))))).toMatchObject([REPAIR]);
});

it('ignores a time at which nothing was done', () => {
  expect(listOmitted(openLink(`${LINK}&tried=5~30000`))).toMatchObject([{ parameter: 'workers' }]);
});

it.each(['soon', '9~8', '1~2~3', '~1'])('refuses tried=%s', (text) => {
  expect(readLink(`${LINK}&tried=${text}`, catalogue)).toMatchObject({
    problem: { sentence: expect.stringContaining('expected milliseconds, or a range') },
  });
});

it('still ignores an appended key of a similar name', () => {
  expect(readLink(`${LINK}&trid=1`, catalogue).ok).toBe(true);
});
