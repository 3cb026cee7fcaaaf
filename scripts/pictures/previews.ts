import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { ROUND_OUTAGES } from '#engine/simulation/scenarios/migrations/onCallRounds.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { toTourPageId, toWorkshopPageId, toWorldPageId } from '#page/features/share/previewPages.ts';
import { to } from '#page/state/route.ts';
import { isAnswerRevealed } from '#page/state/runProgress.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { createSession } from '#runs/playback/session.ts';
import { type ByWorld, getForWorld, WORLD_IDS, type WorldId } from '#worlds/registry/ids.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { TOURS, type TourListing } from '#worlds/registry/tours.ts';
import { isListed } from '#worlds/registry/worldIndex.ts';

/*
 * Link previews. A link's content is in its fragment, which is never sent to a server, so each scenario, playground,
 * tour, workshop and world gets a static page `s/<id>/` with Open Graph tags. That page redirects visitors to the run.
 */

export type Preview = {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  /** Where the page leads if its URL has no fragment. */
  readonly link: { readonly href: string; readonly label: string };
  /** The run's captions, each with its time. Empty if the page stands for many runs. */
  readonly captions: readonly string[];
  /** The image shows this preset at `atMs`. */
  readonly preset: string;
  readonly atMs: number;
};

/** Number of points in time at which a run is checked for the answer. */
const SAMPLE_COUNT = 100;

/** Each must be true of every run in its world, whatever the settings and the cloud service. */
const WORLD_SUMMARIES: ByWorld<string> = {
  'work-queue': 'A queue delivers jobs to workers that can fail.',
  distribution: 'A system spreads jobs over workers that can be slow, broken or overloaded.',
  'leader-election': 'A cluster needs one leader, through crashes, freezes and network partitions.',
  'replicated-queue': 'A Raft cluster elects a leader and replicates a log.',
  streams: 'A consumer group reads a partitioned log and commits its offsets.',
  'shared-state': 'A database is shared by apps that read and write at the same time.',
  'web-app': 'One part of a web app fails, and the fault spreads to the others.',
};

/** The library's scenarios that get a preview page. */
export const shared: readonly Scenario[] = catalogue.presets.filter(({ preset }) => isListed(preset));

/** Every page by its id. They are created on demand, because a scenario's has to simulate its run. */
export const previewFactories: ReadonlyMap<string, () => Preview> = new Map([
  ...shared.map((scenario) => [scenario.preset!, () => createPreview(scenario)] as const),
  ...[...ROUND_OUTAGES].map(
    ([id, outage]) => [id, (): Preview => ({ ...previewFactories.get(outage)!(), id })] as const,
  ),
  ...[
    ...catalogue.presets.filter(isPlaygroundPreset).map(createPlaygroundPreview),
    ...TOURS.map(createTourPreview),
    ...lessons.map(createWorkshopPreview),
    ...WORLD_IDS.map(createWorldPreview),
  ].map((preview) => [preview.id, () => preview] as const),
]);

function createPlaygroundPreview({ preset = '', title, world }: Scenario): Preview {
  return {
    id: preset,
    title,
    description: `${getForWorld(WORLD_SUMMARIES, world)} Break it while it runs, and try the fixes.`,
    link: { href: to.play(preset), label: 'Open this playground' },
    ...getOpeningPicture(preset),
  };
}

function createTourPreview({ name, title, world, minutes }: TourListing): Preview {
  return {
    id: toTourPageId(name),
    title: `${title}, in ${minutes} minutes`,
    description: `${WORLD_SUMMARIES[world]} This tour explains it one idea at a time, and you cause each failure yourself.`,
    link: { href: to.tour(name), label: 'Take this tour' },
    ...getOpeningPicture(PLAYGROUNDS[world].preset),
  };
}

function createWorkshopPreview({ id, number, title, about, world }: Lesson): Preview {
  return {
    id: toWorkshopPageId(id),
    title: `Workshop ${number} · ${title}`,
    description: about,
    link: { href: to.lesson(id), label: 'Open this workshop' },
    ...getOpeningPicture(getForWorld(PLAYGROUNDS, world).preset),
  };
}

/** For any run without a page of its own. */
function createWorldPreview(world: WorldId): Preview {
  const { name, preset } = PLAYGROUNDS[world];
  return {
    id: toWorldPageId(world),
    title: `${name}: a simulated run`,
    description: `${WORLD_SUMMARIES[world]} Replay this run, and change it yourself.`,
    link: { href: to.scenarios, label: 'Choose a scenario' },
    ...getOpeningPicture(preset),
  };
}

/** A playground as it opens, which shows no outcome and no vendor. */
function getOpeningPicture(preset: string): Pick<Preview, 'preset' | 'atMs' | 'captions'> {
  const { opensAtMs = 0 } = catalogue.presets.find((scenario) => scenario.preset === preset)!;
  return { preset, atMs: opensAtMs, captions: [] };
}

/** A library scenario's page. Its image shows the moment at which its question is answered. */
export function createPreview(scenario: Scenario): Preview {
  const id = scenario.preset!;
  // If the preset expects user actions, use its scripted variant.
  const scripted = catalogue.presets.find(({ preset }) => preset === `${id}-scripted`) ?? scenario;
  const world = catalogue.worlds.find((one) => one.id === scenario.world)!;
  const { title, question = scenario.watch ?? '' } = scenario;
  const captions = narrate(scripted, world)
    .captions.filter(({ text }) => text !== scripted.watch)
    .map(({ atMs, text }) => `${(atMs / 1000).toFixed(1)} s: ${text}`);
  const atMs = findAnswerMs(scripted, world);
  const link = { href: to.play(id), label: 'Play this run' };
  return { id, title, description: question, link, captions, preset: scripted.preset!, atMs };
}

/** The first time at which the run shows the answer to its question. */
function findAnswerMs(scenario: Scenario, world: World): number {
  const session = createSession({ world, scenario, now: () => 0 });
  const { opensAtMs = 0, untilMs } = scenario;
  for (let sample = 1; sample < SAMPLE_COUNT; sample++) {
    const atMs = Math.round(opensAtMs + (sample * (untilMs - opensAtMs)) / SAMPLE_COUNT);
    session.getState().seek(msToMicros(atMs));
    if (isAnswerRevealed(scenario, session.getState())) return atMs;
  }
  return untilMs;
}

const REDIRECT_SCRIPT = readFileSync(new URL('../site/forward.js', import.meta.url), 'utf8');
const REDIRECT_SCRIPT_HASH = createHash('sha256').update(REDIRECT_SCRIPT).digest('base64');

/** The page may only redirect and show its image. */
const CONTENT_SECURITY_POLICY = `default-src 'none'; script-src 'sha256-${REDIRECT_SCRIPT_HASH}'; style-src 'unsafe-inline'; img-src 'self'`;

const STYLE = `
  :root { color-scheme: light dark; font: 1.125rem/1.5 system-ui, sans-serif; }
  body { max-width: 45rem; margin: 2rem auto; padding: 0 1rem; }
  img { width: 100%; height: auto; }
`;

/** A preview page. `siteUrl` is the site's URL with a trailing slash, since previews need absolute URLs. */
export function renderPreviewPage({ id, title, description, link, captions, atMs }: Preview, siteUrl: string): string {
  const alt = `The simulation after ${atMs / 1000} seconds.`;
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}" />
    <script>${REDIRECT_SCRIPT}</script>
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${escapeHtml(title)} · Lockstep</title>
    <meta name="description" content="${escapeHtml(description)}" />
    ${renderOpenGraphTags({ title, text: description, url: `${siteUrl}s/${id}/`, picture: `${siteUrl}s/${id}/${PICTURE}`, alt })}
    <style>${STYLE}</style>
  </head>
  <body>
    <h1>${escapeHtml(title)}</h1>
    <p>${escapeHtml(description)}</p>
    <p><a href="../../${link.href}">${link.label}</a>. It needs JavaScript.</p>
    <img src="${PICTURE}" width="${WIDTH}" height="${HEIGHT}" alt="${alt}" />
    ${renderCaptions(captions)}
  </body>
</html>
`;
}

function renderCaptions(captions: readonly string[]): string {
  if (captions.length === 0) return '';
  return `<h2>What happens</h2>
    <ul>
${captions.map((sentence) => `      <li>${escapeHtml(sentence)}</li>`).join('\n')}
    </ul>`;
}

export const PICTURE = 'picture.png';
export const WIDTH = 1200;
export const HEIGHT = 630;

type OpenGraphData = {
  readonly title: string;
  readonly text: string;
  readonly url: string;
  readonly picture: string;
  readonly alt: string;
};

/** The Open Graph tags that chat apps read. */
function renderOpenGraphTags({ title, text, url, picture, alt }: OpenGraphData): string {
  const tags = {
    'og:type': 'website',
    'og:site_name': 'Lockstep',
    'og:title': title,
    'og:description': text,
    'og:url': url,
    'og:image': picture,
    'og:image:width': String(WIDTH),
    'og:image:height': String(HEIGHT),
    'og:image:alt': alt,
    'twitter:card': 'summary_large_image',
  };
  return Object.entries(tags)
    .map(([property, content]) => `<meta property="${property}" content="${escapeHtml(content)}" />`)
    .join('\n    ');
}

/**
 * Adds Open Graph tags to the site's index page, and the meta tag that tells the app that preview pages exist
 * (`getPreviewPageUrl` in `features/share/sharedLink.ts`).
 */
export function withPreviews(indexHtml: string, siteUrl: string): string {
  const [, text = ''] = /name="description" content="([^"]*)"/.exec(indexHtml) ?? [];
  const picture = `${siteUrl}s/naive/${PICTURE}`;
  const tags = renderOpenGraphTags({
    title: 'Lockstep',
    text,
    url: siteUrl,
    picture,
    alt: 'Jobs on their way to four workers.',
  });
  const before = indexHtml.replace(/ *<meta name="scenario-pages"[\s\S]*(?=<\/head>)/, '');
  return before.replace('</head>', `  <meta name="scenario-pages" content="s/" />\n    ${tags}\n  </head>`);
}

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
