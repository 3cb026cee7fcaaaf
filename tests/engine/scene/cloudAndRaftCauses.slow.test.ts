import { expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { drawLegibly, getWords } from '../../support/legibleResult.ts';
import { getPreset, getStill, loadStillSources, readRuns } from '../../support/stills.ts';

async function loadStill(preset: string) {
  const { world } = getPreset(preset);
  await loadCatalogue(world);
  const { facts, authored } = await loadStillSources(world);
  return getStill(facts, authored.find(({ name }) => name === preset)!).still;
}

it.each<[string, ...RegExp[]]>([
  ['busy-scale-in', /load 1, target 2/, /job killed/, /protected from scale-in/],
  ['cloud-tasks-rate', /\b\d of 20/, /all 20/],
  ['drift', /C1 assigns/, /stale write/],
  ['defaults-event-hubs', /taken over after 26/],
  ['scale-in', /scale-in/, /grace period/, /video killed/],
  ['short-rush', /scale-out/, /new workers start/],
  ['cold-start', /scaled to 0/],
  ['slow-start', /checks/, /ignored/],
  ['dynamodb-read', /lacks (item )?2/, /not found/, /drops job 2/],
  ['cosmos-session', /lacks (item )?2/, /token/, /refused/],
  ['geo-failover', /geo-secondary/, /copied/],
  ['rds-failover', /standby/, /reply (to COMMIT )?lost/, /retries/],
  ['run-once-container', /restarts/],
  ['tune-elections', /times out/],
  ['transfer', /told to take over/, /times out/],
  ['service-fabric-failover', /S1 removed/],
  ['stale-read-lease', /no valid lease/],
  ['stale-read-lease-drift', /slow clock/, /trusted its lease/],
  ['cap-consistent', /becomes leader/],
])('the Result view of %s draws the causes that its verdict names', async (preset, ...causes) => {
  for (const drawing of drawLegibly(await loadStill(preset))) {
    const drawn = getWords(drawing).join(' ').replace(drawing.headline, '');
    for (const cause of causes) expect(drawn).toMatch(cause);
  }
});

it.each(['cut-off-with-lease', 'kill-the-coordinator-scripted'])('%s draws its lease 4 s long', async (preset) => {
  const { runs } = await loadStill(preset);
  const { fromMicros, toMicros } = runs[0]!.facts.find(({ kind }) => kind === 'expiry')!;
  expect(toMicros! - fromMicros).toBe(4_000_000);
});

it('does not repeat a bar’s number beside it', async () => {
  const [phone] = drawLegibly(await loadStill('dynamodb-read'));
  expect(getWords(phone!)).not.toContain('job 1');
});

it.each([
  ['busy-scale-in', [2, 0]],
  ['liveness-kills-busy', [3, 0]],
  ['orphaned-claim', [1, 1]],
])('%s draws interrupted work as failed', async (preset, counts) => {
  const { runs } = await loadStill(preset);
  const failed = runs.map(({ facts }) =>
    facts.filter(({ kind, tone }) => ['work', 'video'].includes(kind) && tone === 'failed'),
  );
  expect(failed.map(({ length }) => length)).toEqual(counts);
});

it.each([
  ['before the commit', 1_200, []],
  ['before the copy', 2_000, ['lostReply']],
  ['before the reply', 3_300, ['copiedLike', 'lostReply']],
  ['after the reply', 4_500, ['copiedLike']],
])('a failover %s has only the copies and lost replies that happened', async (_, atMs, expected) => {
  const { facts } = await loadStillSources('shared-state');
  const [run] = readRuns(facts, { ...getPreset('rds-failover'), script: [{ atMs, do: 'failover' }] }, 13e6);
  const kinds = run!.facts.filter(({ fromMicros }) => fromMicros <= atMs * 1_000).map(({ kind }) => kind);
  expect(kinds.filter((kind) => kind === 'copiedLike' || kind === 'lostReply')).toEqual(expected);
});
