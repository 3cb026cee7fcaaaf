import { MIN_FONT_PX } from '#engine/scene/painter.ts';
import type { Size } from '#engine/scene/parts/box.ts';
import { drawResult } from '#engine/scene/result/drawResult.ts';
import { drawOutcomes } from '#engine/scene/result/outcomes/drawOutcomes.ts';
import type { Mark } from '#engine/scene/scene.ts';
import { complete } from '#runs/forks/task.ts';
import type { Session } from '#runs/playback/session.ts';
import { runInSlices } from '../../../ui/runInSlices.ts';
import { getCounterfactualStore } from '../../session/counterfactual/counterfactualStore.ts';
import type { ClipPane } from '../../stage/clipPane.ts';
import { paintMarks, type StyleResolver } from '../../stage/paintMarks.ts';
import { useEvidenceStore } from '../evidenceStore.ts';
import { getOutcomeReader } from './outcomes/outcomeReader.ts';
import type { ResultContent } from './resultContent.ts';
import { getResultKind } from './resultKind.ts';
import { createResultSource } from './resultSource.ts';

const MARGIN_PX = 8;
const SLICE_MS = 16;

const showsOutcomes = (session: Session): boolean =>
  getResultKind(session.getState(), useEvidenceStore.getState().fromStep) === 'outcomes';

/** The Result view in a saved picture or clip. One pane shows both sides of a comparison. */
export function createResultPane(
  sides: readonly Session[],
  content: ResultContent,
  { width, height }: Size,
  resolve: StyleResolver,
): ClipPane {
  const size = { width: width - 2 * MARGIN_PX, height: height - MARGIN_PX };
  const getMarks = showsOutcomes(sides[0]!)
    ? createOutcomeDrawer(sides[0]!, size)
    : createFactDrawer(sides, content, size);
  return {
    draw(ctx) {
      ctx.translate(MARGIN_PX, MARGIN_PX);
      paintMarks(ctx, getMarks(), resolve);
    },
  };
}

function createFactDrawer(sides: readonly Session[], content: ResultContent, size: Size): () => readonly Mark[] {
  const read = createResultSource(sides, content);
  return () => drawResult({ ...read(Infinity)!, size, minFontPx: MIN_FONT_PX.x }).marks;
}

function createOutcomeDrawer(session: Session, size: Size): () => readonly Mark[] {
  return () => {
    const history = complete(readOutcomes(session));
    const { marks, drawCursor } = drawOutcomes(history, size, MIN_FONT_PX.y);
    return [...marks, ...drawCursor(history.playheadIndex)];
  };
}

const readOutcomes = (session: Session) => getOutcomeReader(session).read(getCounterfactualStore(session).readSync());

/** Samples a run's outcomes in slices, so that drawing a long one doesn't block the page. */
export async function prepareResultPane(session: Session): Promise<void> {
  if (showsOutcomes(session)) await new Promise((resolve) => runInSlices(readOutcomes(session), SLICE_MS, resolve));
}
