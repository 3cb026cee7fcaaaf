import { type CSSProperties, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import { drawStory } from '#runs/stories/picture.ts';
import { getWorldModule } from '../../state/worldModules.ts';
import { SessionContext, useHeadline } from '../session/useSession.ts';
import { AccessibleNodeTable } from '../stage/AccessibleNodeTable.tsx';
import type { SceneController } from '../stage/index.ts';
import { SeekProgress } from '../stage/SeekProgress.tsx';
import { CanInjectFaultsContext } from '../stage/tools/toolStore.ts';
import { WorldStage } from '../stage/WorldStage.tsx';
import { createPlayhead, isPlaying, type Playhead } from './playhead.ts';
import styles from './Story.module.css';

export type PictureProps = {
  /** Any run but a playground's has no measured summary, so its picture has its headline figure. */
  readonly isPlayground: boolean;
  readonly hiddenParts?: readonly string[] | undefined;
  /** Lets an author point at processes. */
  readonly onPoint?: ((address: Address) => void) | undefined;
};

type Props = PictureProps & {
  /** It's read once, so another run needs another `key`. */
  readonly scenario: Scenario;
  /** The side of a comparison. */
  readonly label?: string | undefined;
  readonly atMicros: Micros;
  /** The run plays to the moment, instead of jumping there. */
  readonly plays: boolean;
  readonly targets: readonly string[];
};

/** One run at a story's moment. */
export function StoryPicture({ scenario, atMicros, plays, ...props }: Props) {
  const [playhead] = useState(() => createPlayhead(scenario, props.isPlayground, plays ? 0 : atMicros));
  useLayoutEffect(() => (plays ? playhead.playTo : playhead.show)(atMicros), [playhead, plays, atMicros]);
  const hasArrived = useStore(playhead.store, ({ micros, isSeeking }) => micros === atMicros && !isSeeking);
  const pointedAt = hasArrived ? props.targets.join() : '';
  useLayoutEffect(
    () => (pointedAt === '' ? undefined : playhead.highlight(pointedAt.split(','))),
    [playhead, pointedAt],
  );
  return <PlayheadPicture playhead={playhead} {...props} />;
}

type PlayheadProps = Omit<Props, 'scenario' | 'atMicros' | 'plays'> & {
  readonly playhead: Playhead;
  /** What `onPoint` does, if it opens something instead of toggling a target. */
  readonly pointVerb?: string;
  /** Changes the world's picture. It must keep its identity. */
  readonly editPicture?: ((stage: SceneDescription) => SceneDescription) | undefined;
};

/** A playhead's run, as an illustration. */
export function PlayheadPicture({
  playhead,
  isPlayground,
  label,
  targets,
  hiddenParts,
  onPoint,
  pointVerb,
  editPicture,
}: PlayheadProps) {
  const { scenario } = playhead.session.getState();
  const isStill = !useStore(playhead.store, isPlaying);
  const halt = useStore(playhead.store, ({ halt }) => halt);
  const [controller, setController] = useState<SceneController>();
  const picture = useMemo(() => {
    const { drawing } = getWorldModule(scenario.world).get()!;
    return drawStory(editPicture?.(drawing) ?? drawing, hiddenParts ?? [], isStill);
  }, [scenario.world, editPicture, hiddenParts, isStill]);

  useEffect(() => startFrameLoop(playhead.playable).destroy, [playhead]);

  return (
    <div className={styles.side}>
      <SessionContext value={playhead.session}>
        {!isPlayground && <Figure label={label} />}
        {halt && <p className={styles.figure}>{halt}</p>}
        <div className={styles.scene}>
          <div className={styles.stage} inert>
            <CanInjectFaultsContext value={false}>
              <WorldStage world={picture} isIllustration onController={setController} />
            </CanInjectFaultsContext>
          </div>
          <SeekProgress canStop={false} />
          {controller && onPoint && <Pointers {...{ controller, targets, onPoint, pointVerb }} />}
          {controller && isStill && <NodeTable controller={controller} />}
        </div>
      </SessionContext>
    </div>
  );
}

function Figure({ label }: Pick<Props, 'label'>) {
  return (
    <p className={styles.figure}>
      {label && <b dir="auto">{label}</b>} <span className={styles.tag}>Measured</span> <span>{useHeadline(true)}</span>
    </p>
  );
}

function NodeTable({ controller }: { readonly controller: SceneController }) {
  const { nodes, notices } = useStore(controller.store);
  return <AccessibleNodeTable nodes={nodes} notices={notices} />;
}

type PointersProps = Pick<Props, 'targets'> & { readonly pointVerb: string | undefined } & {
  readonly controller: SceneController;
  onPoint(address: Address): void;
};

/** A button over each process. */
function Pointers({ controller, targets, onPoint, pointVerb }: PointersProps) {
  const { nodes, size } = useStore(controller.store);
  const toPercent = (length: number, whole: number) => `${(100 * length) / whole}%`;
  return nodes.map(({ address, name, box }) => {
    const style: CSSProperties = {
      left: toPercent(box.x, size.width),
      top: toPercent(box.y, size.height),
      width: toPercent(box.width, size.width),
      height: toPercent(box.height, size.height),
    };
    return (
      <button
        key={address}
        type="button"
        className={styles.pointer}
        style={style}
        aria-label={`${pointVerb ?? 'Point at'} ${name}`}
        aria-pressed={pointVerb ? undefined : targets.includes(address)}
        onClick={() => onPoint(address)}
      />
    );
  });
}
