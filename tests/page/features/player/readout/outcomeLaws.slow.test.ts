import { expect, it } from 'vitest';
import { sumBy } from '#common/utils/math.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { readMetrics } from '#runs/playback/metricSamples.ts';
import type { ProducerData } from '#worlds/common/model/producer.ts';
import type { ClientsData } from '#worlds/load-balancing/model/protocol/clients.ts';
import { type ByWorld, getForWorld } from '#worlds/registry/ids.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { openPlayground, type PlaygroundDriver, SETUP_IDS } from '../../../../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../../../../support/playground/randomAction.ts';

const PAUSE_COUNT = 15;
const ACTIONS_PER_PAUSE = 4;
const VIEWPORT = { size: { width: 1_000, height: 480 }, unit: 1, insets: { top: 0, bottom: 48 } };

/** The meters' figures by label. */
type Figures = ReadonlyMap<string, number>;

/** Yields at each pause of a random play. */
function* playAtRandom(player: PlaygroundDriver): Generator<Figures> {
  const random = createRandom(`outcomes of ${player.playground.preset}`);
  for (let pause = 0; pause < PAUSE_COUNT; pause++) {
    for (let count = 0; count < ACTIONS_PER_PAUSE; count++) {
      actAtRandom(player, random);
      player.wait(2 * random());
    }
    player.state.pause();
    const hidden = player.playground.outcomes.map(({ label }) => [label, 0] as const);
    yield new Map([
      ...hidden,
      ...player.read().meters.map(({ outcome, line }) => [outcome.label, line.at(-1)![1]] as const),
    ]);
    player.state.play();
  }
}

/**
 * By meter, its count in the picture, whose texts are joined by bars. Left out:
 * - “Done in time”, because the album also has the results that came too late;
 * - “Lost” and “Failed attempts” beside a worker, which are that worker's share;
 * - “Highest term”, because each server shows its own, and a crashed one may have the highest.
 */
const PICTURE_COUNTS: { readonly [label: string]: RegExp } = {
  Done: /^album\|(\d+)/m,
  Duplicates: /\bduplicates\|(\d+)/,
  'Dead letters': /^dead letters\|(\d+|none)(?:\||$)/m,
  Lost: /^(?!.*\|worker \d)(\d+) lost/m,
  'Timed out': /^timed out\|(\d+)/m,
  Rejected: /^rejected\|(\d+)/m,
};

function readPictureCounts(text: string): readonly (readonly [label: string, count: number])[] {
  const counts = Object.entries(PICTURE_COUNTS).flatMap(([label, pattern]) => {
    const count = pattern.exec(text)?.[1];
    return count === undefined ? [] : [[label, count === 'none' ? 0 : Number(count)] as const];
  });
  const likes = /started at (\d+) likes\|(\d+) likes(?:\|should be (\d+))?/.exec(text);
  if (likes) {
    const [, start, stored, expected = stored] = likes;
    return [
      ['Likes counted', Number(stored) - Number(start)],
      ['Lost likes', Number(expected) - Number(stored)],
    ];
  }
  const lags = [...text.matchAll(/\|lag\|? ?(\d+)/g)];
  if (lags.length > 0) counts.push(['Lag', sumBy(lags, ([, lag]) => Number(lag))]);
  return [...counts, ['Leaders', text.match(/^[CS]\d\|(?!paused).*(?<![CS]\d )\bleads\b/gm)?.length ?? 0]];
}

/** Their pictures show logs or the present state, and no totals. */
const WITHOUT_COUNTS = ['sandbox-reads', 'sandbox-exactly-once', 'sandbox-web-app'];

type Books = {
  readonly player: PlaygroundDriver;
  /** The sum of these meters, as far as the set-up has them. */
  meters(...labels: readonly string[]): number;
  count(kind: string, matches?: (entry: TraceEntry) => boolean): number;
};

/** `created` must equal `counted`, but for at most `missing` and `extra` jobs. */
type Balance = {
  readonly created: number;
  readonly counted: number;
  readonly missing?: number;
  readonly extra?: number;
};

const listUploads = ({ player }: Books) =>
  getProcesses(player.view, 'producer').flatMap(({ data }) => (data as ProducerData).pending);

const balanceJobs = (books: Books): Balance => ({
  created: books.count('itemCreated'),
  counted: books.meters('Done', 'Unfinished', 'Dead letters', 'Lost', 'Failed uploads', 'Orphaned', 'Never done'),
  // A job that is on its way for the first time doesn't wait yet.
  missing: listUploads(books).filter(({ tries }) => tries === 1).length,
  // Without a confirmation, a client goes on waiting, and may give up, although its job has got through.
  extra: listUploads(books).filter(({ tries }) => tries > 1).length + books.meters('Failed uploads'),
});

function countEarlyFailures({ session, state: { world, scenario } }: PlaygroundDriver): number {
  const metrics = readMetrics(world, session.history().peek(scenario.opensAtMs! * 1_000));
  return metrics.get('operationsFailed')! + metrics.get('operationsUnknown')!;
}

const BALANCES: ByWorld<(books: Books) => Balance> = {
  'work-queue': balanceJobs,
  'leader-election': balanceJobs,
  // No meter counts the waiting clients. “Failed attempts” counts attempts, and a lost job ends as a timeout.
  distribution: ({ player, meters, count }) => ({
    created: count('itemCreated'),
    counted:
      meters('Done in time', 'Timed out', 'Rejected') +
      count('clientAnswered', ({ data }) => !data.isDone) +
      (player.view.process('clients')!.data as ClientsData).waiting.size,
  }),
  // These are requests. Where workers run, “Done” counts their jobs instead.
  'replicated-queue': ({ player, meters, count }) => ({
    created: count('operationInvoked', ({ address, data }) => address.startsWith('client') && !isSessionRequest(data)),
    counted:
      meters('Confirmed', 'Client 1 OK', 'Client 2 OK', 'No answer', 'Refused') +
      (player.view.parameters.workers === 0 ? 0 : player.metric('operationsOk')) +
      player.metric('operationsOpen'),
    // Harms count from the opening, so those of the first election are left out.
    missing: countEarlyFailures(player),
  }),
  // The lag runs from the committed offsets to the log's end. It lacks uploads and a batch that was committed first, and
  // has records that are done.
  streams: (books) => ({
    created: books.count('itemCreated'),
    counted: books.meters('Done', 'Lag', 'Dead letters', 'Lost'),
    missing:
      listUploads(books).length +
      Number(books.player.view.parameters.maxPollRecords) * getProcesses(books.player.view, 'consumer').length,
    extra: books.meters('Lag'),
  }),
  'shared-state': (books) =>
    books.player.view.parameters.task === 'count'
      ? // An app makes its own likes, so one counts from its commit.
        { created: books.count('rowCommitted'), counted: books.meters('Likes counted', 'Lost likes') }
      : balanceJobs(books),
  // These are requests. No meter counts those in flight.
  'web-app': ({ player, meters, count }) => ({
    created: count('itemCreated'),
    counted: meters('Served', 'Browsing', 'Uploading', 'Buying') + player.metric('inFlight'),
  }),
};

const isSessionRequest = ({ operation }: TraceEntry['data']): boolean =>
  (operation as { op: string }).op === 'register';

/** Returns how many meters it has compared. */
function checkPicture({ nodes, staticObjects }: Scene, figures: Figures): number {
  const text = [...nodes, ...staticObjects]
    .map(({ marks }) => marks.flatMap(({ text }) => text ?? []).join('|'))
    .join('\n');
  const counts = readPictureCounts(text).filter(([label]) => figures.has(label));
  for (const [label, count] of counts) expect(figures.get(label), `${label} in ${text}`).toBe(count);
  return counts.length;
}

function checkBalance(player: PlaygroundDriver, figures: Figures): void {
  const entries: TraceEntry[] = [];
  player.session.history().replay(0, player.state.frame.eventCount, (entry) => entries.push(entry));
  const balance = getForWorld(
    BALANCES,
    player.state.world.id,
  )({
    player,
    meters: (...labels) => sumBy(labels, (label) => figures.get(label) ?? 0),
    count: (kind, matches) => entries.filter((entry) => entry.kind === kind && (matches?.(entry) ?? true)).length,
  });
  const { created, counted, missing = 0, extra = 0 } = balance;
  const message = JSON.stringify({ ...balance, ...Object.fromEntries(figures) });
  expect(counted, message).toBeGreaterThanOrEqual(created - missing);
  expect(counted, message).toBeLessThanOrEqual(created + extra);
}

it.each(SETUP_IDS)(
  'in %s, each paused meter equals the picture, and every job is done, waiting or not served',
  async (preset) => {
    const player = openPlayground(preset);
    const { stage } = await getLoaders(player.state.world.id).play();
    const controller = createSceneController(player.session, stage, VIEWPORT);
    let comparisons = 0;
    for (const figures of playAtRandom(player)) {
      controller.renew();
      comparisons += checkPicture(controller.picture(), figures);
      checkBalance(player, figures);
    }
    expect(comparisons === 0).toBe(WITHOUT_COUNTS.includes(preset));
  },
);
