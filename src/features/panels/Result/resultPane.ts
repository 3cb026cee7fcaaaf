import type { Session } from '../../../playback/session.ts';
import { MIN_FONT_PX } from '../../../scene/painter.ts';
import type { Size } from '../../../scene/parts/box.ts';
import { drawResult } from '../../../scene/result/drawResult.ts';
import type { ClipPane } from '../Stage/clipPane.ts';
import { paintMarks, type StyleResolver } from '../Stage/paintMarks.ts';
import type { ResultContent } from './resultContent.ts';
import { createResultSource } from './resultSource.ts';

const MARGIN_PX = 8;

/** The Result view in a saved picture or clip. One pane shows both sides of a comparison. */
export function createResultPane(
  sides: readonly Session[],
  content: ResultContent,
  { width, height }: Size,
  resolve: StyleResolver,
): ClipPane {
  const read = createResultSource(sides, content);
  const size = { width: width - 2 * MARGIN_PX, height: height - MARGIN_PX };
  return {
    draw(ctx) {
      ctx.translate(MARGIN_PX, MARGIN_PX);
      paintMarks(ctx, drawResult({ ...read(Infinity)!, size, minFontPx: MIN_FONT_PX.x }).marks, resolve);
    },
  };
}
