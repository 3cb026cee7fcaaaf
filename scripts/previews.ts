import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { narrate } from '../src/analysis/narrate.ts';
import { createSession } from '../src/playback/session.ts';
import { msToMicros } from '../src/simulation/kernel/time.ts';
import type { Scenario, World } from '../src/simulation/scenarios/types.ts';
import { isShown } from '../src/state/isShown.ts';
import { catalogue } from '../src/worlds/released.ts';
import { isListed } from '../src/worlds/worldIndex.ts';

/*
 * What people see of a shared link before they open it. All that a link says stands behind `#`, which no program sends: so each
 * library scenario has a page of its own, `s/<id>/`, whose text speaks for it. Whoever opens that page is in the run at once.
 */

export type Preview = {
  readonly id: string;
  readonly title: string;
  readonly question: string;
  /** What happens: a sentence each, with its time. */
  readonly story: readonly string[];
  /** The picture shows the run of this library scenario, at the moment at which it has shown its answer. */
  readonly preset: string;
  readonly atMs: number;
};

/** How many moments of a run are asked whether they show the answer. */
const MOMENTS = 100;

/** The scenarios that have a page. */
export const shared: readonly Scenario[] = catalogue.presets.filter(({ preset }) => isListed(preset));

export function previewOf(scenario: Scenario): Preview {
  const id = scenario.preset!;
  // Where a person should act, it was done already.
  const told = catalogue.presets.find(({ preset }) => preset === `${id}-scripted`) ?? scenario;
  const world = catalogue.worlds.find((one) => one.id === scenario.world)!;
  const { title, question = scenario.watch ?? '' } = scenario;
  const story = narrate(told, world)
    .filter(({ text }) => text !== told.watch)
    .map(({ atMs, text }) => `${(atMs / 1000).toFixed(1)} s: ${text}`);
  const atMs = shownAtMs(told, world);
  return { id, title, question, story, preset: told.preset!, atMs };
}

/** When the run has first shown the answer to its question. */
function shownAtMs(scenario: Scenario, world: World): number {
  const session = createSession({ world, scenario, now: () => 0 });
  const { opensAtMs = 0, untilMs } = scenario;
  for (let moment = 1; moment < MOMENTS; moment++) {
    const atMs = Math.round(opensAtMs + (moment * (untilMs - opensAtMs)) / MOMENTS);
    session.getState().seek(msToMicros(atMs));
    if (isShown(scenario, session.getState())) return atMs;
  }
  return untilMs;
}

const FORWARD = readFileSync(new URL('./forward.js', import.meta.url), 'utf8');
const FORWARD_HASH = createHash('sha256').update(FORWARD).digest('base64');

/** What the page may do: send people on, and show its picture. */
const POLICY = `default-src 'none'; script-src 'sha256-${FORWARD_HASH}'; style-src 'unsafe-inline'; img-src 'self'`;

const STYLE = `
  :root { color-scheme: light dark; font: 1.125rem/1.5 system-ui, sans-serif; }
  body { max-width: 45rem; margin: 2rem auto; padding: 0 1rem; }
  img { width: 100%; height: auto; }
`;

/** The page of a scenario. `siteUrl` is where the site will be, with a slash at the end: previews need whole addresses. */
export function pageOf({ id, title, question, story, atMs }: Preview, siteUrl: string): string {
  const alt = `The run after ${atMs / 1000} seconds.`;
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
    <script>${FORWARD}</script>
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${escaped(title)} · Lockstep</title>
    <meta name="description" content="${escaped(question)}" />
    ${tagsOf({ title, text: question, url: `${siteUrl}s/${id}/`, picture: `${siteUrl}s/${id}/${PICTURE}`, alt })}
    <style>${STYLE}</style>
  </head>
  <body>
    <h1>${escaped(title)}</h1>
    <p>${escaped(question)}</p>
    <p><a href="../../#/play?s=${id}">Play this run</a>. It needs JavaScript.</p>
    <img src="${PICTURE}" width="${WIDTH}" height="${HEIGHT}" alt="${alt}" />
    <h2>What happens</h2>
    <ul>
${story.map((sentence) => `      <li>${escaped(sentence)}</li>`).join('\n')}
    </ul>
  </body>
</html>
`;
}

export const PICTURE = 'picture.png';
export const WIDTH = 1200;
export const HEIGHT = 630;

type Tags = {
  readonly title: string;
  readonly text: string;
  readonly url: string;
  readonly picture: string;
  readonly alt: string;
};

/** What chat programs read of a page. */
function tagsOf({ title, text, url, picture, alt }: Tags): string {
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
    .map(([property, content]) => `<meta property="${property}" content="${escaped(content)}" />`)
    .join('\n    ');
}

/**
 * The site's own page, with a picture for whoever shares it, and with the mark by which the page knows that scenarios have
 * pages of their own (`features/share/scenarioPage.ts`).
 */
export function withPreviews(indexHtml: string, siteUrl: string): string {
  const [, text = ''] = /name="description" content="([^"]*)"/.exec(indexHtml) ?? [];
  const picture = `${siteUrl}s/naive/${PICTURE}`;
  const tags = tagsOf({ title: 'Lockstep', text, url: siteUrl, picture, alt: 'Jobs on their way to four workers.' });
  const before = indexHtml.replace(/ *<meta name="scenario-pages"[\s\S]*(?=<\/head>)/, '');
  return before.replace('</head>', `  <meta name="scenario-pages" content="s/" />\n    ${tags}\n  </head>`);
}

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
