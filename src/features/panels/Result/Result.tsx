import { useEffect, useMemo, useRef } from 'react';
import { MIN_FONT_PX } from '../../../scene/painter.ts';
import type { Box } from '../../../scene/parts/box.ts';
import { drawResult } from '../../../scene/result/drawResult.ts';
import type { Viewport } from '../../../scene/scene.ts';
import { Lazy, VisuallyHidden } from '../../../ui/index.ts';
import type { MessagesProps } from '../Messages/Messages.tsx';
import { useOverlayHeight } from '../overlayHeight.ts';
import stage from '../Stage/Stage.module.css';
import { SvgMarks } from '../Stage/SvgMarks.tsx';
import { useViewport } from '../Stage/useViewport.ts';
import { useSession } from '../useSession.ts';
import { getResultContentModule, type ResultContent } from './resultContent.ts';
import { useResultModel } from './useResultModel.ts';

/** The Result view: the evidence of what has happened in a run, or in both runs of a comparison, up to the playhead. */
export default function Result(props: MessagesProps) {
  const world = useSession((state) => state.world.id);
  return (
    <Lazy key={world} name="the result" module={getResultContentModule(world)}>
      {(content) => <WorldResult content={content} {...props} />}
    </Lazy>
  );
}

function WorldResult({ content, onController }: MessagesProps & { readonly content: ResultContent }) {
  const section = useRef<HTMLElement>(null);
  const ruler = useRef<HTMLElement>(null);
  const viewport = useViewport(section, ruler, { top: 0, bottom: useOverlayHeight() });
  const model = useResultModel(content);
  // The drawing leaves no free place for the question's card.
  useEffect(() => onController?.({ findFreeArea: () => undefined }), [onController]);
  const drawing = useMemo(() => {
    if (model === undefined || viewport === undefined) return undefined;
    const { x, y, ...size } = getDrawingBox(viewport);
    const minFontPx = MIN_FONT_PX[viewport.isPhone ? 'y' : 'x'] * viewport.unit;
    return { x, y, ...drawResult({ ...model, size, minFontPx }) };
  }, [model, viewport]);
  return (
    <section ref={section} className={stage.stage} aria-label="Result" aria-busy={drawing === undefined}>
      <i ref={ruler} className={stage.ruler} aria-hidden="true" />
      {drawing && (
        <>
          <svg className={stage.background} aria-hidden="true">
            <g transform={`translate(${drawing.x} ${drawing.y})`}>
              <SvgMarks marks={drawing.marks} />
            </g>
          </svg>
          <VisuallyHidden>
            <h2>{drawing.headline}</h2>
            <ul>
              {drawing.lines.map((line, index) => (
                <li key={index}>{line}</li>
              ))}
            </ul>
          </VisuallyHidden>
        </>
      )}
    </section>
  );
}

/** In units. */
const SIDE_MARGIN = { phone: 4, wide: 12 };

function getDrawingBox({ size, insets, unit, isPhone }: Viewport): Box {
  const x = SIDE_MARGIN[isPhone ? 'phone' : 'wide'] * unit;
  const height = Math.max(0, size.height - insets.top - insets.bottom);
  return { x, y: insets.top, width: size.width - 2 * x, height };
}
