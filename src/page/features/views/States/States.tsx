import { useEffect, useMemo, useRef, useState } from 'react';
import type { Viewport } from '#engine/scene/scene.ts';
import type { ChartArrow } from '#engine/simulation/machines/statechart.ts';
import { cx } from '../../../ui/index.ts';
import { usePauseAndSeek } from '../../session/parts/usePauseAndSeek.ts';
import { useViewport } from '../../stage/useViewport.ts';
import type { MessagesProps } from '../Messages/Messages.tsx';
import { ArrowStepper } from './ArrowStepper.tsx';
import { type ChartKind, useChartKinds, useChartModel } from './chartModel.ts';
import { Details } from './Details.tsx';
import { fitChart } from './fitChart.ts';
import { PannableChart } from './PannableChart.tsx';
import styles from './States.module.css';
import type { TransitionStep } from './transitionLog.ts';

export type StatesProps = MessagesProps & {
  /** False where the user may not move the playhead: clicking an arrow then only shows its causes. */
  readonly canSeek?: boolean;
};

/** The state machine of one kind of process, with all processes of that kind as tokens. */
export default function States({ onController, canSeek = true }: StatesProps) {
  const section = useRef<HTMLElement>(null);
  const ruler = useRef<HTMLElement>(null);
  const viewport = useViewport(section, ruler);
  const { kinds, shown } = useChartKinds();
  // The chart leaves no free place for the question's card.
  useEffect(() => onController?.({ findFreeArea: () => undefined }), [onController]);
  return (
    <section ref={section} aria-label="State machine" className={styles.states}>
      <i ref={ruler} className={styles.ruler} />
      {shown === undefined && <p className={styles.empty}>No process in this run changes its state.</p>}
      {viewport && shown && <KindView shown={shown} kinds={kinds} viewport={viewport} canSeek={canSeek} />}
    </section>
  );
}

type KindViewProps = {
  readonly shown: ChartKind;
  readonly kinds: readonly ChartKind[];
  readonly viewport: Viewport;
  readonly canSeek: boolean;
};

function KindView({ shown, kinds, viewport, canSeek }: KindViewProps) {
  const model = useChartModel(shown);
  const { chart, log } = model;
  const processCount = model.processes.length;
  const { layout, scale, details } = useMemo(() => {
    const { size, unit, isPhone } = viewport;
    return fitChart(chart, { width: size.width / unit, height: size.height / unit }, processCount, isPhone);
  }, [chart, viewport, processCount]);

  const [selection, setSelection] = useState<{
    readonly kind: string;
    readonly arrowId: string;
    readonly step: TransitionStep | undefined;
  }>();
  const arrow = chart.arrows.find(({ id }) => selection?.kind === shown.kind && id === selection.arrowId);
  const arrowButton = useRef<HTMLButtonElement>(null);
  const pauseAndSeek = usePauseAndSeek();
  const selectArrow = (arrowId: string, step: TransitionStep | undefined) => {
    setSelection({ kind: shown.kind, arrowId, step });
    if (!canSeek || step === undefined) return;
    pauseAndSeek(step.entry.atMicros);
    model.select(step.entry.address);
  };
  const closeArrow = () => {
    arrowButton.current?.focus({ preventScroll: true });
    setSelection(undefined);
  };
  const toggleArrow = ({ id }: ChartArrow) =>
    id === arrow?.id
      ? setSelection(undefined)
      : selectArrow(id, model.isCurrent ? (log.findLast(id) ?? log.findNext(id)) : undefined);

  return (
    <div className={cx(styles.content, details === 'beside' && styles.sideBySide)}>
      <PannableChart
        key={shown.kind}
        model={model}
        layout={layout}
        scale={scale * viewport.unit}
        selectedArrowId={arrow?.id}
        selectedArrowRef={arrowButton}
        onArrowClick={toggleArrow}
      />
      <Details
        model={model}
        kinds={kinds}
        placement={details}
        stepper={
          arrow && (
            <ArrowStepper
              model={model}
              arrow={arrow}
              step={selection?.step}
              onJump={canSeek ? (step) => selectArrow(arrow.id, step) : undefined}
              onClose={closeArrow}
            />
          )
        }
      />
    </div>
  );
}
