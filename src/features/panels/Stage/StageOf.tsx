import { useEffect, useId, useLayoutEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import type { SceneDescription } from '../../../scene/buildScene.ts';
import type { Viewport } from '../../../scene/scene.ts';
import { cx, VisuallyHidden } from '../../../ui/index.ts';
import { useAfterPaint } from '../../../ui/useAfterPaint.ts';
import { useCutPreview } from '../cutPreviewStore.ts';
import { useRemarkTargets } from '../remarkStore.ts';
import { useSession, useTheSession } from '../useSession.ts';
import { Marks } from './Marks.tsx';
import { Moving } from './Moving.tsx';
import { NodeMark } from './NodeMark.tsx';
import styles from './Stage.module.css';
import { StageMenu } from './StageMenu.tsx';
import { createShow, type Show } from './show.ts';
import { Table } from './Table.tsx';
import { usePressing } from './usePressing.ts';
import { useRoom } from './useRoom.ts';
import { useWalking } from './useWalking.ts';

export type StageProps = {
  /** What floats over the stage, in pixels: actions above, the caption below. It keeps clear of them. */
  readonly insets?: Viewport['insets'];
  /** Hears what is drawn, and again when the stage has another size. */
  readonly onShow?: ((show: Show) => void) | undefined;
};

const NO_INSETS: Viewport['insets'] = { top: 0, bottom: 0 };

/** The stage of a world, from its description. */
export function StageOf({ world, insets = NO_INSETS, onShow }: StageProps & { readonly world: SceneDescription }) {
  const box = useRef<HTMLElement>(null);
  const measure = useRef<HTMLElement>(null);
  const heading = useId();
  const room = useRoom(box, measure, insets);
  return (
    <section ref={box} className={styles.stage} aria-labelledby={heading}>
      <VisuallyHidden>
        <h2 id={heading}>Who is doing what?</h2>
      </VisuallyHidden>
      <i ref={measure} className={styles.measure} aria-hidden="true" />
      {room && <Drawing world={world} room={room} onShow={onShow} />}
    </section>
  );
}

function Drawing({
  world,
  room,
  onShow,
}: {
  readonly world: SceneDescription;
  readonly room: Viewport;
  readonly onShow: StageProps['onShow'];
}) {
  const session = useTheSession();
  const show = useMemo(() => createShow(session, world, room), [session, world, room]);
  useLayoutEffect(() => onShow?.(show), [onShow, show]);
  useEffect(() => session.subscribe(show.renew), [session, show]);
  const { size, unit, ground, furniture, nodes } = useStore(show.store);
  const selected = useSession(({ selection }) => (selection?.kind === 'address' ? selection.id : undefined));
  const apart = useCutPreview();
  const pointed = useRemarkTargets();
  const stoppedFor = useSession((state) => state.meant);
  const meant = pointed ?? stoppedFor;
  const isLit = pointed === undefined && meant.length > 0;
  const svg = useRef<SVGSVGElement>(null);
  const isPainted = useAfterPaint();
  const { asked, ask, askNode, close, handlers } = usePressing(session, show, svg);
  const { stop, setStop, onKey } = useWalking(show, svg, askNode);

  const viewBox = `0 0 ${size.width} ${size.height}`;
  return (
    <>
      <svg className={cx(styles.ground, isLit && styles.dim)} viewBox={viewBox} aria-hidden="true" focusable="false">
        <Marks marks={ground} />
        <g className={styles.inside}>
          {furniture.map((one) => (
            <Marks key={one.key} marks={one.marks} />
          ))}
        </g>
      </svg>
      {/* biome-ignore lint/a11y/useSemanticElements: a picture is no fieldset */}
      <svg
        ref={svg}
        className={cx(styles.nodes, isLit && styles.lit)}
        viewBox={viewBox}
        role="group"
        aria-label="The stage. Choose a node to see what you can do to it"
        {...handlers}
      >
        {nodes.map((node) => (
          <NodeMark
            key={node.address}
            node={node}
            unit={unit}
            isStop={node.address === stop}
            isSelected={node.address === selected}
            isApart={apart.includes(node.address)}
            isMeant={meant.includes(node.address)}
            onPress={askNode}
            onKey={onKey}
            onFocus={setStop}
          />
        ))}
      </svg>
      {isPainted && <Moving {...{ show, svg, nodes, size }} isDim={isLit} />}
      {isPainted && <Table nodes={nodes} />}
      {asked && (
        <StageMenu
          asked={asked}
          show={show}
          anchorOf={(address) => svg.current?.querySelector(`[data-address="${address}"]`) ?? undefined}
          onAsk={ask}
          onClose={close}
        />
      )}
    </>
  );
}
