import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { renderToStaticMarkup } from 'react-dom/server';
import { gaugeAt } from '../src/features/panels/Stage/gauge.ts';
import { stillOf } from '../src/features/panels/Stage/still.ts';
import { createSession } from '../src/playback/session.ts';
import type { Frame } from '../src/playback/types.ts';
import type { SceneLayout } from '../src/scene/buildScene.ts';
import { MIN_FONT_PX, Painter } from '../src/scene/painter.ts';
import type { Size } from '../src/scene/parts/box.ts';
import type { Mark } from '../src/scene/scene.ts';
import type { SceneContext, Shape, ShapeSize } from '../src/scene/sceneDescription.ts';
import { msToMicros } from '../src/simulation/kernel/time.ts';
import type { Scenario } from '../src/simulation/scenarios/types.ts';
import { stageLoaders } from '../src/worlds/parts.ts';
import { catalogue } from '../src/worlds/released.ts';

/*
 * For whoever changes how runs are drawn: every figure in its states and sizes, and every scenario as it opens and half-way, on
 * light and on dark ground.
 */

const FOLDER = 'gallery';
const STAGE: Size = { width: 1000, height: 520 };

type Looks = { readonly looks: unknown; readonly atMicros: number };

/** What the worlds make of each figure. */
const seen = new Map<Shape<unknown>, Map<string, Looks>>();

/** Other names are no other state, nor are other numbers, but for none. */
const stateOf = (looks: unknown): string =>
  JSON.stringify(looks, (name, value) => {
    if (Array.isArray(value)) return value.slice(0, 1);
    if (typeof value === 'number') return value > 0;
    return typeof value === 'string' && !/tone$/i.test(name) ? '' : value;
  });

function noteFigures({ groups }: SceneLayout, frame: Frame): void {
  const moment: SceneContext = { view: frame.view, fold: (id) => frame.fold(id) };
  for (const { group, placements: places } of groups) {
    const states = seen.get(group.shape) ?? new Map<string, Looks>();
    seen.set(group.shape, states);
    for (const { address } of places) {
      const looks = group.getProps(address, moment);
      const state = stateOf(looks);
      if (!states.has(state)) states.set(state, { looks: structuredClone(looks), atMicros: frame.atMicros });
    }
  }
}

function drawFigure(figure: Shape<unknown>, size: ShapeSize, { looks, atMicros }: Looks) {
  const [width, height] = [Math.min(size.width[1], STAGE.width), Math.min(size.height[1], STAGE.height)];
  const box = { x: 0, y: 0, width, height };
  const body = figure.getBody?.(box, size.name, 1, 'x') ?? box;
  const pen = new Painter(1, MIN_FONT_PX.x);
  figure.draw(looks, { address: '', box, body, isRound: figure.isRound === true, size: size.name }, pen);
  return { size: box, marks: [...pen.marks, ...pen.gauges.map((gauge) => gaugeAt(gauge, atMicros))] };
}

function drawn({ tag: Tag, attributes, text, marks }: Mark, place: number) {
  return (
    <Tag key={place} {...attributes}>
      {text ?? marks?.map(drawn)}
    </Tag>
  );
}

let count = 0;

/** Drawn once and shown twice: colours are those of the place where it is shown. */
function Picture({ size: { width, height }, marks }: { readonly size: Size; readonly marks: readonly Mark[] }) {
  const id = `picture-${++count}`;
  const size = { width, height, viewBox: `0 0 ${width} ${height}` };
  return (
    <span>
      <svg data-theme="light" {...size} aria-hidden="true">
        <g id={id}>{marks.map(drawn)}</g>
      </svg>
      <svg data-theme="dark" {...size} aria-hidden="true">
        <use href={`#${id}`} />
      </svg>
    </span>
  );
}

async function scenarios(selected: readonly Scenario[]) {
  const sections = [];
  for (const scenario of selected) {
    const { preset, title, opensAtMs = 0, untilMs } = scenario;
    const stage = await stageLoaders[scenario.world]!();
    const session = createSession({
      world: catalogue.worlds.find(({ id }) => id === scenario.world)!,
      scenario,
      now: () => 0,
    });
    const pictures = [opensAtMs, (opensAtMs + untilMs) / 2].map((atMs) => {
      session.getState().seek(msToMicros(atMs));
      const { frame } = session.getState();
      const { plan, marks } = stillOf(stage, frame, STAGE);
      noteFigures(plan, frame);
      return <Picture key={atMs} size={STAGE} marks={marks} />;
    });
    sections.push(
      <section key={preset} id={preset}>
        <h2>{`${title} (${preset})`}</h2>
        {pictures}
      </section>,
    );
  }
  return sections;
}

function figures() {
  const files = import.meta.glob<{ readonly [name: string]: Shape<unknown> }>('../src/scene/shapes/*.ts', {
    eager: true,
  });
  return Object.values(files).flatMap((file) =>
    Object.entries(file).flatMap(([name, figure]) => {
      // Some of these are no figures, but parts of them.
      const states = seen.get(figure);
      if (states === undefined) return [];
      return figure.sizes.map((size) => (
        <section key={`${name} ${size.name}`}>
          <h2>{`${name}, ${size.name}`}</h2>
          {[...states].map(([state, looks]) => (
            <Picture key={state} {...drawFigure(figure, size, looks)} />
          ))}
        </section>
      ));
    }),
  );
}

const fontOf = (family: string, file: string): string => {
  const font = readFileSync(`node_modules/@fontsource-variable/${file}-latin-wght-normal.woff2`, 'base64');
  return `@font-face { font-family: "${family} Variable"; font-weight: 100 900; src: url(data:font/woff2;base64,${font}); }`;
};

const STYLE = `
  body { margin: 2rem; font-family: var(--font-words); }
  h2 { font-size: 1rem; }
  span { display: inline-flex; max-width: 100%; margin: 0 1rem 1rem 0; }
  svg { flex: 0 1 auto; min-width: 0; height: auto; overflow: visible; padding: 1rem; background: var(--surface); }
  .number { font-family: var(--font-numbers); }
`;

/** `ids`: draws only these library scenarios, and their figures. */
export async function main(ids: readonly string[]): Promise<number> {
  const unknown = ids.find((id) => !catalogue.presets.some(({ preset }) => preset === id));
  if (unknown !== undefined) {
    console.error(`The library has no scenario "${unknown}".`);
    return 2;
  }
  const selected = catalogue.presets.filter(({ preset }) => ids.length === 0 || ids.includes(preset!));
  const tokens = readFileSync('src/ui/tokens.css', 'utf8').replaceAll(':root[', '[');
  const fonts = fontOf('Inter', 'inter/files/inter') + fontOf('JetBrains Mono', 'jetbrains-mono/files/jetbrains-mono');
  const head = `<meta charset="utf-8"><title>Gallery · Lockstep</title><style>${tokens}${fonts}${STYLE}</style>`;
  // The figures are known once all runs were drawn.
  const runs = renderToStaticMarkup(await scenarios(selected));
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(
    `${FOLDER}/index.html`,
    `<!doctype html><html lang="en">${head}${renderToStaticMarkup(figures())}${runs}`,
  );
  console.log(`${count} pictures, each on light and on dark ground: ${FOLDER}/index.html`);
  return 0;
}
