import { useEffect, useMemo, useRef } from 'react';
import { MIN_FONT_PX } from '#engine/scene/painter.ts';
import type { Box } from '#engine/scene/parts/box.ts';
import { drawResult } from '#engine/scene/result/drawResult.ts';
import type { Viewport } from '#engine/scene/scene.ts';
import { Lazy, VisuallyHidden } from '../../../ui/index.ts';
import { useOverlayHeight } from '../../session/overlayHeight.ts';
import { useSession } from '../../session/useSession.ts';
import stage from '../../stage/Stage.module.css';
import { SvgMarks } from '../../stage/SvgMarks.tsx';
import { useViewport } from '../../stage/useViewport.ts';
import { useEvidenceStore } from '../evidenceStore.ts';
import type { StatesProps } from '../States/States.tsx';
import { OutcomeCharts } from './outcomes/OutcomeCharts.tsx';
import { useOutcomeHistory } from './outcomes/useOutcomeHistory.ts';
import { getResultContentModule, type ResultContent } from './resultContent.ts';
import { getResultKind } from './resultKind.ts';
import { useResultModel } from './useResultModel.ts';

/** The Result view: a chart for each outcome, or the facts of what has happened up to the playhead. */
export default function Result({ onController, canSeek = true }: StatesProps) {
  const world = useSession((state) => state.world.id);
  const isPlayground = useSession((state) => state.isPlayground);
  const scenario = useSession((state) => state.scenario);
  const stepEvidence = useEvidenceStore((state) => state.fromStep);
  // The drawing leaves no free place for the question's card.
  useEffect(() => onController?.({ findFreeArea: () => undefined }), [onController]);
  if (getResultKind({ scenario, isPlayground }, stepEvidence) === 'outcomes')
    return <OutcomeResult canSeek={canSeek} />;
  return (
    <Lazy key={world} name="the result" module={getResultContentModule(world)}>
      {(content) => <FactResult content={content} />}
    </Lazy>
  );
}

function OutcomeResult({ canSeek }: { readonly canSeek: boolean }) {
  const { section, ruler, area } = useDrawingArea();
  const history = useOutcomeHistory();
  return (
    <section ref={section} className={stage.stage} aria-label="Result" aria-busy={history === undefined}>
      <i ref={ruler} className={stage.ruler} aria-hidden="true" />
      {history && area && <OutcomeCharts history={history} canSeek={canSeek} {...area} />}
    </section>
  );
}

function FactResult({ content }: { readonly content: ResultContent }) {
  const { section, ruler, area } = useDrawingArea();
  const model = useResultModel(content);
  const drawing = useMemo(() => {
    if (model === undefined || area === undefined) return undefined;
    const { x, y, ...size } = area.box;
    return { x, y, ...drawResult({ ...model, size, minFontPx: area.minFontPx }) };
  }, [model, area]);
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

/** `area` is undefined until the elements with the two refs are measured. */
function useDrawingArea() {
  const section = useRef<HTMLElement>(null);
  const ruler = useRef<HTMLElement>(null);
  const viewport = useViewport(section, ruler, { top: 0, bottom: useOverlayHeight() });
  const area = useMemo(() => {
    if (viewport === undefined) return undefined;
    return { box: getDrawingBox(viewport), minFontPx: MIN_FONT_PX[viewport.isPhone ? 'y' : 'x'] * viewport.unit };
  }, [viewport]);
  return { section, ruler, area };
}

/** In units. */
const SIDE_MARGIN = { phone: 4, wide: 12 };

function getDrawingBox({ size, insets, unit, isPhone }: Viewport): Box {
  const x = SIDE_MARGIN[isPhone ? 'phone' : 'wide'] * unit;
  const height = Math.max(0, size.height - insets.top - insets.bottom);
  return { x, y: insets.top, width: size.width - 2 * x, height };
}
