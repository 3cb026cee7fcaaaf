import { formatCounted } from '#common/format/format.ts';
import { isSameList } from '#common/utils/values.ts';
import type { Address, KernelEntry, Micros, TraceEntry, WorldView } from '../simulation/kernel/types.ts';
import { findRulesWithCutPartition, withRules } from '../simulation/scenarios/cutPartition.ts';
import { applyTerms, hasOwnNames } from '../simulation/scenarios/terms.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { computeArrangedLayout } from './arrangedLayout.ts';
import { drawBackground } from './background.ts';
import { getCutBox, getDrawnLinks } from './cuts.ts';
import { getOccupiedBoxes } from './edges.ts';
import { drawFaults, drawOffstageFaults, drawVersion, getTextBox, type Surroundings } from './faultMarks.ts';
import { getFaults, getNextTickMicros, getVersion, withFaults } from './faults.ts';
import { fitNames } from './fitNames.ts';
import { chooseHighlights, type Highlights } from './highlights.ts';
import { computeLayout, FALLBACK_SCALES, fitsHorizontally, getMainAxis, type SceneLayout } from './layout.ts';
import {
  drawLegend,
  explainAbbreviations,
  findNoticeLine,
  fitsLegend,
  getBottomLine,
  isDrawnIn,
  isOnScreen,
  sortLegend,
} from './legend.ts';
import { getLinkLegend } from './linkLegend.ts';
import { getBackgroundMasks, getMasks } from './masks.ts';
import type { Mentions } from './mentions.ts';
import { getNetworkNotices, type Network } from './network.ts';
import { drawNotices, getOverhangs, getRestOfLine } from './notices.ts';
import { MIN_FONT_PX, Painter } from './painter.ts';
import { getPartitionLabelBox, getPartitionSides } from './partitionGroups.ts';
import { type Box, inflate } from './parts/box.ts';
import { isDeepEqual } from './parts/isDeepEqual.ts';
import { drawRingWarning } from './ringWarning.ts';
import type { LegendEntry, Mark, Notice, Scene, SceneNode, SceneObject, Sprite, Viewport } from './scene.ts';
import type { Arranger, LayoutBand, Placement, SceneContext, SceneDescription } from './sceneDescription.ts';
import { getFallingSprites, getLostSprites, getTraffic } from './traffic.ts';

export type { SceneLayout } from './layout.ts';
export type { SceneDescription } from './sceneDescription.ts';
export { getSpritePosition } from './traffic.ts';

/** The selected node or job. */
type SceneSelection =
  { readonly kind: 'address'; readonly id: Address } | { readonly kind: 'item'; readonly id: number };

/** A scene's inputs other than the run. Nothing is retained between calls. */
export type SceneOptions = {
  readonly selection?: SceneSelection | undefined;
  /** Simulated seconds per wall-clock second. Absent while paused, when all messages are drawn. */
  readonly speed?: number | undefined;
  /** Recent `messageDropped` entries, oldest first. */
  readonly drops: readonly KernelEntry<'messageDropped'>[];
  readonly fold: SceneContext['fold'];
  readonly isCompared?: SceneContext['isCompared'];
  readonly isPlayground?: SceneContext['isPlayground'];
  readonly isBetOpen?: SceneContext['isBetOpen'];
  readonly ruleName?: SceneContext['ruleName'];
  readonly script?: SceneContext['script'];
  readonly terms?: SceneContext['terms'];
  /** The model's links. Without them, loss and delay are not drawn. */
  readonly getLink?: Network['getLink'];
  /** What the run is about. */
  readonly introduction?: Pick<Scenario, 'preset' | 'title' | 'question' | 'watch'> &
    Partial<Pick<Scenario, 'parameters'>>;
  /** The followed job's entries in the event log, up to this moment. */
  readonly jobEntries?: readonly TraceEntry[] | undefined;
  /** What to highlight. */
  readonly mentions?: Mentions | undefined;
  /** They replace the processes of `mentions`. */
  readonly highlightedAddresses?: readonly Address[] | undefined;
  /** A thumbnail or an exported frame, which has no legend. */
  readonly isStill?: boolean;
  /** The legend of a paused picture names only what is drawn at this moment. */
  readonly isPaused?: boolean;
  /** Adds the legend's entries of recent scenes to those of this one. */
  readonly debounceLegend?: (entries: readonly LegendEntry[]) => readonly LegendEntry[];
};

/** A cache key of everything that a layout depends on, besides the preset and transient links. */
export function getLayoutKey(world: SceneDescription, context: SceneContext, viewport: Viewport): string {
  const { view, isPlayground = false } = context;
  const faults = view.rules().filter(({ kind }) => kind === 'partition' || kind === 'cut' || kind === 'slowLink');
  return JSON.stringify([
    world.id,
    view.addresses(),
    world.listDeparted?.(context),
    world.getScriptKey?.(context),
    faults,
    view.parameters,
    viewport,
    isPlayground,
  ]);
}

/** Lays out a world. The result is valid until its key, the preset or the transient links change. */
export function layoutScene(
  world: SceneDescription,
  view: WorldView,
  options: SceneOptions,
  viewport: Viewport,
): SceneLayout {
  const rules = findRulesWithCutPartition(view, () => world.getClusterLinks?.({ ...options, view }));
  const whole = layoutWithLegend(world, withRules(view, rules), options, viewport);
  const layout = world.editLayout?.(whole) ?? whole;
  if (rules === undefined) return layout;
  const { legendBox } = layout;
  return {
    ...layout,
    rulesWithCutPartition: rules,
    ...(legendBox && { legendBox: { ...legendBox, width: legendBox.width - HEAL_BUTTON_WIDTH * viewport.unit } }),
  };
}

/** The page puts this button at the end of the legend's line. In layout units. */
const HEAL_BUTTON_WIDTH = 140;

/** A lower picture can't spare a line, even in a playground. In layout units. */
const MIN_HEIGHT_ABOVE_LINE = 150;

function layoutWithLegend(
  world: SceneDescription,
  view: WorldView,
  options: SceneOptions,
  viewport: Viewport,
): SceneLayout {
  const line = getBottomLine(viewport);
  if (world.isBare || line.y - viewport.insets.top < MIN_HEIGHT_ABOVE_LINE * viewport.unit)
    return layoutPicture(world, view, options, viewport);
  const layoutAbove = ({ y }: Box) =>
    layoutPicture(world, view, options, {
      ...viewport,
      insets: { ...viewport.insets, bottom: viewport.size.height - y },
    });
  function layoutWithoutLegend(): SceneLayout {
    const { isPlayground, isStill, introduction } = options;
    const whole = layoutPicture(world, view, options, viewport);
    if (!isPlayground) return whole;
    const context = { ...options, view, preset: introduction?.preset, startParameters: introduction?.parameters };
    // A moving picture keeps the line free, so that nothing jumps when a notice appears.
    if (isStill && getNotices(world, whole, context, findNetwork(view, options)).length === 0) return whole;
    const above = layoutAbove(line);
    return above.overflows ? whole : { ...above, noticeBox: line };
  }
  if (options.isStill || options.isCompared || !(options.isPlayground || fitsLegend(viewport)))
    return layoutWithoutLegend();
  const noticeBox = options.isPlayground ? findNoticeLine(viewport) : undefined;
  if (noticeBox !== undefined) {
    const above = layoutAbove(noticeBox);
    if (!above.overflows && above.unit === viewport.unit) return { ...above, legendBox: line, noticeBox };
  }
  const layout = layoutAbove(line);
  if (layout.overflows || layout.needsAllHeight) return layoutWithoutLegend();
  // An optional band matters more than the legend. A phone has no room for one either way.
  if (layout.hasDroppedBand && !viewport.isPhone) {
    const whole = layoutPicture(world, view, options, viewport);
    if (!whole.hasDroppedBand) return whole;
  }
  return { ...layout, legendBox: line };
}

function findNetwork(
  { parameters }: WorldView,
  { getLink, introduction, isBetOpen }: SceneOptions,
): Network | undefined {
  if (getLink === undefined || isBetOpen) return undefined;
  return { getLink, parameters, startParameters: introduction?.parameters ?? parameters };
}

function getNotices(
  world: SceneDescription,
  { cache }: SceneLayout,
  context: SceneContext,
  network: Network | undefined,
): readonly Notice[] {
  if (context.isBetOpen || world.isBare) return [];
  const own = world.getNotices?.(context) ?? [];
  if (network === undefined) return own;
  if (cache.network === undefined || !isDeepEqual(cache.network.of, network))
    cache.network = { of: network, notices: getNetworkNotices(network, context.view.addresses()) };
  return [...cache.network.notices, ...own];
}

function layoutPicture(
  world: SceneDescription,
  view: WorldView,
  { fold, isCompared, isPlayground, script, introduction, ruleName }: SceneOptions,
  viewport: Viewport,
): SceneLayout {
  const context = { view, fold, isCompared, isPlayground, script, ruleName, preset: introduction?.preset };
  const layoutArranged = ({ arrange }: Arranger): SceneLayout =>
    computeArrangedLayout((area, unit) => arrange(context, area, unit), getPartitionSides(view), viewport);
  if ('arrange' in world) return layoutArranged(world);
  const phoneArranger = viewport.isPhone && !isCompared ? world.findPhoneArranger?.(context) : undefined;
  const arranger = phoneArranger ?? world.findArranger?.(view, isCompared, context.preset);
  if (arranger !== undefined) {
    const arranged = layoutArranged(arranger);
    if (!arranger.isOptional || arranged.unit === viewport.unit) return { ...arranged, rules: view.rules() };
  }
  const bands = world.bands(context, getMainAxis(viewport));
  const footer = world.footer?.(context);
  const links = world.links(context);
  const layoutBands = (subset: readonly LayoutBand[], space = viewport, minFontPx?: number): SceneLayout => ({
    ...computeLayout(subset, footer, links, getPartitionSides(view), space, minFontPx),
    rules: view.rules(),
  });
  // When the scene is scaled down, its text keeps a phone's size for as long as the shapes can hold it.
  const layoutScaled = (subset: readonly LayoutBand[], space: Viewport): SceneLayout =>
    layoutBands(subset, space, Math.min(MIN_FONT_PX.y * viewport.unit, MAX_FALLBACK_FONT * space.unit));
  const smaller = FALLBACK_SCALES.map((scale) => ({ ...viewport, unit: viewport.unit * scale }));
  const needed = bands.filter(({ dropOrder }) => dropOrder === undefined);
  if (isCompared !== true) {
    let layout = layoutBands(bands);
    for (const space of smaller) if (layout.overflows) layout = layoutScaled(bands, space);
    // Above a phone's panel, a ring may need smaller discs and the whole stage to keep its labels apart.
    if (viewport.isPhone && layout.isCrowded)
      for (const space of smaller.slice(0, RING_SCALE_COUNT)) {
        const scaled = layoutScaled(needed, space);
        if (!scaled.isCrowded && !scaled.overflows) return scaled;
      }
    return layout;
  }
  // In a side-by-side comparison, drop optional bands before scaling down. A phone needs both.
  for (const subset of [bands, needed]) {
    const layout = fitsHorizontally(viewport, subset, footer, links) ? layoutBands(subset) : undefined;
    if (layout !== undefined && !layout.isCrowded && !layout.overflows) return layout;
  }
  const fitting = smaller.filter((candidate) => fitsHorizontally(candidate, needed, footer, links));
  let best: SceneLayout | undefined;
  for (const space of fitting.length > 0 ? fitting : smaller) {
    // A crowded scene is better than one with tiny text.
    if (best?.overflows === false && MAX_FALLBACK_FONT * space.unit < best.minFontPx) break;
    const layout = layoutScaled(needed, space);
    if (best === undefined || best.overflows || (!layout.isCrowded && !layout.overflows)) best = layout;
    if (!best.isCrowded && !best.overflows) break;
  }
  return best!;
}

/** At smaller scales, a disc can't hold its name. */
const RING_SCALE_COUNT = 2;

/** In layout units. */
const MAX_FALLBACK_FONT = 24;

/** What the fault marks of a process have to avoid. */
function getSurroundings({ bounds, groups, partitionGroups, unit }: SceneLayout, own?: Placement): Surroundings {
  const others = groups.flatMap(({ placements }) => placements.filter((other) => other !== own));
  const labels = [
    ...others.flatMap(({ label }) => label?.box ?? []),
    // A disc has its name in the middle.
    ...others.flatMap(({ isRound, body }) => (isRound ? inflate(body, -body.width / 4) : [])),
    ...groups.flatMap(({ group, placements }) =>
      placements
        .filter((other) => other !== own)
        .flatMap(({ box, size }) => group.shape.getNoteBox?.(box, size, unit) ?? []),
    ),
    ...partitionGroups.flatMap(
      ({ box, hasLabel, labelBox }) => labelBox ?? (hasLabel ? getPartitionLabelBox(box, unit) : []),
    ),
  ];
  return { bounds, obstacles: others.flatMap(getOccupiedBoxes), keepClear: labels };
}

/** Builds a world's scene at one instant. A node keeps its identity while its props are unchanged. */
export function buildScene(
  world: SceneDescription,
  layout: SceneLayout,
  runView: WorldView,
  viewMicros: Micros,
  options: SceneOptions,
): Scene {
  const view = withRules(runView, layout.rulesWithCutPartition);
  const isPlaced = (shape: unknown) => layout.groups.some(({ group }) => group.shape === shape);
  const { preset, title, question, watch } = options.introduction ?? {};
  const isIntroduced = (term: string) => [title, question, watch].some((text) => text?.toLowerCase().includes(term));
  const { terms, isBetOpen } = options;
  const context = {
    ...options,
    view,
    preset,
    startParameters: options.introduction?.parameters,
    sentence: options.mentions?.text,
    isPlaced,
    isIntroduced,
  };
  const followedJob = options.selection?.kind === 'item' ? options.selection.id : undefined;
  const isPlain = hasOwnNames(options) || (world.hasPlainJobs?.(view) ?? false);
  const describeNode = (address: Address) => {
    const { name, state, holds, ...rest } = world.describeNode(address, context);
    const reword = (text: string) => applyTerms({ terms }, text);
    return { ...rest, name: reword(name), state: reword(state), holds: holds && reword(holds) };
  };
  const getDrawnProcesses = () =>
    view
      .addresses()
      .filter((address) => layout.placements.has(address))
      .map((address) => ({
        address,
        names: [world.describeNode(address, context).name, ...(world.aliases?.[address] ?? [])],
      }));
  const { mentions, highlightedAddresses } = options;
  const highlights =
    mentions && (mentions.text || highlightedAddresses)
      ? chooseHighlights(mentions, getDrawnProcesses(), highlightedAddresses)
      : undefined;
  const createPainter = (unit = layout.unit) =>
    new Painter(unit, layout.minFontPx, followedJob, isPlain, layout.cache.cards, highlights, terms);
  const painterKey = [followedJob, isPlain, highlights?.key, terms];
  const getProcessFaults = (address: Address) =>
    getFaults(view.process(address)!, view.nowMicros, world.getFaults?.(address, context));
  const links = getDrawnLinks(layout, view.rules());
  const cutBoxes = links.flatMap(({ edge, cut }) => (cut ? [getCutBox(edge, cut)] : []));
  const staticObjects: SceneObject[] = [];
  const nodes: SceneNode[] = [];
  for (const { group, placements } of layout.groups) {
    const { isRecord = false, hasBorderGauge = false } = group.shape;
    for (const placement of placements) {
      const props = group.getProps(placement.address, context);
      const draw = (painter: Painter): void => group.shape.draw(props, placement, painter);
      if (layout.placements.get(placement.address) !== placement || view.process(placement.address) === undefined) {
        const key = group.members.join(' ');
        const box = group.shape.getOccupiedBox?.(props, placement.box, layout.unit) ?? placement.box;
        staticObjects.push(drawCached(layout, key, [props, painterKey], createPainter, draw, { box, isRecord }));
        continue;
      }
      const { address, box, body, isRound } = placement;
      const faults = getProcessFaults(address);
      const version = getVersion(view.process(address)!);
      const isMarked = faults.length > 0 || version !== undefined;
      const cuts = isMarked ? cutBoxes : [];
      const node = describeNode(address);
      const description = { ...node, state: withFaults(node.state, faults, version) };
      const drawNode = (painter: Painter): void => {
        painter.fault = faults[0]?.kind;
        draw(painter);
        if (!isMarked) return;
        const { keepClear, ...rest } = getSurroundings(layout, placement);
        const surroundings = { ...rest, keepClear: [...keepClear, ...cuts] };
        if (version !== undefined) drawVersion(version, { body, hasBorderGauge }, surroundings, painter);
        drawFaults(faults, { body, isRound, hasBorderGauge }, surroundings, painter);
      };
      nodes.push(
        drawCached(layout, address, [props, description, faults, cuts, painterKey], createPainter, drawNode, {
          address,
          box,
          body,
          isRound,
          isRecord,
          ...description,
        }),
      );
    }
  }
  const listed = layout.groups
    .flatMap(({ group }) => (group.shape.listsMembers ? group.members : []))
    .filter((address) => !layout.placements.has(address));
  const isListedAsCrashed = (address: Address) =>
    listed.includes(address) && view.process(address)!.status === 'crashed';
  const offstage = view
    .addresses()
    .filter((address) => !layout.placements.has(address) && !isListedAsCrashed(address))
    .filter((address) => getProcessFaults(address).length > 0)
    .map((address) => ({ name: world.describeNode(address, context).name, faults: getProcessFaults(address) }));
  if (offstage.length > 0) {
    const draw = (painter: Painter): void => {
      const keepClear = nodes.flatMap(({ marks }) => marks.filter(({ tag }) => tag === 'text').map(getTextBox));
      drawOffstageFaults(offstage, { ...getSurroundings(layout), keepClear }, painter);
    };
    // The notes reserve no space, so an overlay may cover them.
    const box = { ...layout.bounds, width: 0, height: 0 };
    staticObjects.push(drawCached(layout, 'offstage faults', offstage, createPainter, draw, { box, isRecord: true }));
  }
  const warning = world.getRingWarning?.(context);
  if (warning !== undefined) {
    const draw = (painter: Painter): void => drawRingWarning(warning, layout, painter);
    const box = { ...layout.bounds, width: 0, height: 0 };
    staticObjects.push(drawCached(layout, 'ring warning', warning, createPainter, draw, { box, isRecord: true }));
  }
  const { sprites, flows } = getTraffic(world, layout, view, { speed: options.speed, followedJob, audience: context });
  const withHistory = (sprite: Sprite): Sprite => {
    const { appearance } = sprite;
    const job = appearance.job && world.decorateJob?.(appearance.job, context);
    return job === undefined || job === appearance.job ? sprite : { ...sprite, appearance: { ...appearance, job } };
  };
  const lost = getLostSprites(world, layout, view, viewMicros, options.drops, followedJob, nodes, !isBetOpen);
  const all = [
    ...lost,
    ...sprites.map(withHistory),
    ...getFallingSprites(layout, world.falls?.(context) ?? [], staticObjects, followedJob),
  ].map((sprite) => withHighlight(sprite, highlights));
  const network = findNetwork(view, options);
  const notices = getNotices(world, layout, context, network);
  const { legendBox, noticeBox } = layout;
  let legendLines = [legendBox, noticeBox].filter((line) => line !== undefined);
  if (notices.length > 0) {
    const obstacles = [...cutBoxes, ...[...nodes, ...staticObjects].flatMap(getOverhangs)];
    const draw = (painter: Painter): void => drawNotices(notices, layout, { links, obstacles }, painter);
    const box = { ...layout.bounds, width: 0, height: 0 };
    const drawn = drawCached(layout, 'notices', [notices, obstacles, terms], createPainter, draw, {
      box,
      isRecord: true,
    });
    staticObjects.push(drawn);
    legendLines = legendLines.map((line) => getRestOfLine(line, drawn, layout.unit));
  }
  if (legendBox !== undefined) {
    const objects = [...nodes, ...staticObjects];
    const isShown = (entry: LegendEntry) =>
      isDrawnIn(layout, entry) && (!options.isPaused || isOnScreen(entry, objects, all));
    const current = [
      ...objects.flatMap(({ legend = [] }) => legend),
      // A scenario's text introduces its processes, but not an author's names for them.
      ...(options.isPlayground || hasOwnNames(options) ? explainAbbreviations(objects, view.addresses(), options) : []),
      ...getLinkLegend(links, view.rules(), all),
      ...(world.getLegend?.(context) ?? []).filter(isShown),
    ];
    const entries = sortLegend(options.debounceLegend?.(current) ?? current);
    const box = legendLines[0]!;
    // In a picture that is scaled down, the legend's symbols stay in proportion to its text.
    const createLegendPainter = () => createPainter(Math.max(layout.unit, layout.minFontPx / MIN_FONT_PX.x));
    const draw = (painter: Painter): void => drawLegend(entries, legendLines, painter);
    staticObjects.push(
      drawCached(layout, 'legend', [entries, legendLines, terms], createLegendPainter, draw, { box, isRecord: true }),
    );
  }
  const highlighted = nodes.filter(({ address }) => highlights?.processes.includes(address));
  const background = drawBackground(world, layout, context, options.jobEntries ?? [], nodes, highlighted, network);
  return {
    size: layout.size,
    unit: layout.unit,
    axis: layout.axis,
    background,
    partitionGroups: layout.partitionGroups.map(({ box }) => box),
    staticObjects,
    nodes,
    listedProcesses: listed.map((address) => ({ address, ...describeNode(address) })),
    notices: [
      ...notices.map(({ labels }) => applyTerms({ terms }, labels[0]!)),
      ...(lost.length > 0 ? [`At least ${formatCounted(lost.length, 'network message')} didn’t arrive`] : []),
    ],
    sprites: isPlain ? all.map(withPlainCard) : all,
    flows,
    masks: [...staticObjects, ...nodes].flatMap(getMasks).concat(getBackgroundMasks(background)),
    expiresAtMicros: Math.min(
      world.getExpiryMicros?.(context) ?? Number.POSITIVE_INFINITY,
      ...view.addresses().map((address) => getNextTickMicros(view.process(address)!, view.nowMicros)),
    ),
  };
}

function withHighlight(sprite: Sprite, highlights: Highlights | undefined): Sprite {
  const { job } = sprite.appearance;
  if (job === undefined || !highlights?.hasJob(job.id)) return sprite;
  return { ...sprite, appearance: { ...sprite.appearance, job: { ...job, isHighlighted: true } } };
}

const withPlainCard = ({ appearance, ...sprite }: Sprite): Sprite => ({
  ...sprite,
  appearance: appearance.job === undefined ? appearance : { ...appearance, job: { ...appearance.job, isPlain: true } },
});

/** Redraws an object only if its props differ from the cached ones. */
function drawCached<Extra extends Pick<SceneObject, 'box' | 'isRecord'>>(
  layout: SceneLayout,
  key: string,
  props: unknown,
  createPainter: () => Painter,
  draw: (painter: Painter) => void,
  extra: Extra,
): SceneObject & Extra {
  const { cache } = layout;
  const cached = cache.drawn.get(key);
  if (cached !== undefined && isDeepEqual(cached.props, props)) return cached.drawn as SceneObject & Extra;
  const painter = createPainter();
  draw(painter);
  const marks = reuseMarks(cached?.drawn.marks, fitNames(painter.marks, painter.shortenedTexts, layout, extra.box));
  const drawn = {
    ...extra,
    key,
    marks,
    gauges: painter.gauges,
    cards: painter.cardBounds,
    dataAreas: painter.dataAreas,
    handles: painter.handles,
    badges: painter.badges,
    legend: painter.legend,
    ...(painter.hintAt && { hintAt: painter.hintAt }),
  };
  cache.drawn.set(key, { props, drawn });
  return drawn;
}

/**
 * Structural sharing: returns `after`, with each unchanged mark replaced by its object from `before` so that it is not
 * redrawn.
 */
function reuseMarks(before: readonly Mark[] | undefined, after: readonly Mark[]): readonly Mark[] {
  if (before === undefined || before === after) return after;
  const previousByKey = new Map(before.map((mark, i) => [mark.key ?? i, mark]));
  const reused = after.map((mark, i) => reuseMark(previousByKey.get(mark.key ?? i), mark));
  return isSameList(reused, before) ? before : reused;
}

function reuseMark(old: Mark | undefined, mark: Mark): Mark {
  if (old === undefined || old === mark) return mark;
  const marks = mark.marks && reuseMarks(old.marks, mark.marks);
  const isSame =
    old.tag === mark.tag &&
    old.text === mark.text &&
    old.marks === marks &&
    shallowEqual(old.attributes, mark.attributes);
  return isSame ? old : marks === undefined ? mark : { ...mark, marks };
}

function shallowEqual(a: Mark['attributes'], b: Mark['attributes']): boolean {
  for (const name in a) if (a[name] !== b[name]) return false;
  for (const name in b) if (!(name in a)) return false;
  return true;
}
