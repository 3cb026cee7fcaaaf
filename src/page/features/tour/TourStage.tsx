import { type CSSProperties, type MouseEvent, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { capitalize, formatList } from '#common/utils/text.ts';
import { type Box, getCentre } from '#engine/scene/parts/box.ts';
import type { SceneNode } from '#engine/scene/scene.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { getPicture, getTargetName } from '#engine/tours/picture.ts';
import type { Screen } from '#engine/tours/screen.ts';
import type { Patch, Tour } from '#engine/tours/tour.ts';
import { cx } from '../../ui/index.ts';
import { useHighlight } from '../screens/screenParts.ts';
import { SessionContext } from '../session/useSession.ts';
import { AccessibleNodeTable } from '../stage/AccessibleNodeTable.tsx';
import type { SceneController } from '../stage/index.ts';
import { CanInjectFaultsContext } from '../stage/tools/toolStore.ts';
import { WorldStage } from '../stage/WorldStage.tsx';
import { usePointerWording } from './Sentence.tsx';
import styles from './TourStage.module.css';
import { getShownScreen, type TourState } from './tourStore.ts';

type Props = {
  readonly tour: Tour;
  readonly state: TourState;
  /** What a tap points to if the picture has no target. */
  readonly elsewhere: string;
  readonly onChoose: (target: string) => void;
};

/** A tap that has hit nothing. */
type Miss = { readonly screen: Screen; readonly x: number; readonly y: number; readonly atMs: number };

/** A world's stage without its tools, and with a button on each target. */
export function TourStage({ tour, state, elsewhere, onChoose }: Props) {
  const { clip, session } = state;
  const screen = useMemo(() => getShownScreen(state), [state]);
  const isStill = clip === undefined;
  const { parts } = clip ?? screen;
  const picture = useMemo(() => getPicture(tour, parts, isStill), [tour, parts, isStill]);
  const [controller, setController] = useState<SceneController>();
  const [lastMiss, setMiss] = useState<Miss>();
  const miss = isStill && lastMiss?.screen === screen ? lastMiss : undefined;
  const reword = usePointerWording();
  useHighlight(isStill ? withDisplayNames(screen.moment.start.world, screen.highlighted.join(', ')) : '');

  function onClick({ target, currentTarget, clientX, clientY, timeStamp }: MouseEvent): void {
    if (!isStill || (target as Element).closest('button, [data-is-target]')) return;
    const { left, top } = currentTarget.getBoundingClientRect();
    setMiss({ screen, x: clientX - left, y: clientY - top, atMs: timeStamp });
  }

  const names = screen.targets.map((target) => getTargetName(tour, screen, target)).toSorted();
  return (
    // biome-ignore lint/a11y: the handler only tells a pointer that it has missed the buttons.
    <div className={styles.picture} onClick={onClick}>
      <SessionContext value={session}>
        {controller && isStill && <Patches controller={controller} patches={screen.patches} />}
        <div className={styles.stage} inert>
          <CanInjectFaultsContext value={false}>
            <WorldStage world={picture} onController={setController} />
          </CanInjectFaultsContext>
        </div>
        {controller && isStill && (
          // A miss draws the rings again, so that they pulse.
          <Overlay key={miss?.atMs} tour={tour} screen={screen} controller={controller} onChoose={onChoose} />
        )}
      </SessionContext>
      {miss && (
        <span
          key={miss.atMs}
          className={styles.miss}
          style={{ '--x': `${miss.x}px`, '--y': `${miss.y}px` } as CSSProperties}
        >
          {names.length > 0 ? reword(`Tap ${formatList(names, 'or')}`) : elsewhere}
        </span>
      )}
    </div>
  );
}

/** How far a patch reaches around its processes, in their diameters. */
const PATCH_WIDTH = 1.3;

function Patches({
  controller,
  patches,
}: {
  readonly controller: SceneController;
  readonly patches: readonly Patch[];
}) {
  const { nodes } = useStore(controller.store);
  return (
    <svg className={styles.patches} aria-hidden="true">
      {patches.map(({ members, colour }) => {
        const bodies = nodes.filter(({ address }) => members.includes(address)).map(({ body }) => body);
        const points = bodies.map(getCentre).map(({ x, y }) => `${x},${y}`);
        const strokeWidth = PATCH_WIDTH * (bodies[0]?.width ?? 0);
        return <polygon key={colour} points={points.join(' ')} style={{ fill: colour, stroke: colour, strokeWidth }} />;
      })}
    </svg>
  );
}

type Place = Pick<SceneNode, 'key' | 'box' | 'body' | 'isRound'>;

type OverlayProps = Pick<Props, 'tour' | 'onChoose'> & {
  readonly screen: Screen;
  readonly controller: SceneController;
};

function Overlay({ tour, screen, controller, onChoose }: OverlayProps) {
  const { nodes, staticObjects, unit } = useStore(controller.store);
  const reword = usePointerWording();
  const fixtures = staticObjects.map(({ key, box }) => ({ key, box, body: box, isRound: false }));
  const findPlace = (address: string): Place | undefined => [...nodes, ...fixtures].find(({ key }) => key === address);
  const targets = screen.targets.flatMap((target) => findPlace(target) ?? []);
  const verb = tour.beats[screen.beat]!.tap?.verb ?? 'bet';
  const isHinted = screen.story.tapped.length === 0 && !screen.tags.some(({ address }) => address === targets[0]?.key);
  const hint = reword(`Tap ${targets.length > 1 ? 'one ' : ''}to ${verb}`);
  const renderLabel = ({ key, box }: Place, words: string, className: string | undefined) => (
    <Label
      key={key}
      box={box}
      unit={unit}
      className={className}
      words={words}
      onClick={screen.targets.includes(key) ? () => onChoose(key) : undefined}
    />
  );
  return (
    <>
      {targets.map(({ key, body, isRound }) => (
        <button
          key={key}
          type="button"
          className={cx(styles.target, isRound && styles.round)}
          style={{ left: body.x, top: body.y, width: body.width, height: body.height }}
          data-target={key}
          aria-label={`${capitalize(getTargetName(tour, screen, key))}: ${verb}`}
          onClick={() => onChoose(key)}
        />
      ))}
      {isHinted && targets[0] && renderLabel(targets[0], hint, styles.hint)}
      {screen.tags.map(({ address, words, tone }) => {
        const place = findPlace(address);
        return place && renderLabel(place, words, styles[tone]);
      })}
      <AccessibleNodeTable
        nodes={nodes}
        notices={screen.tags.map(({ address, words }) => `${getTargetName(tour, screen, address)}: ${words}`)}
      />
    </>
  );
}

/** In layout units. */
const LABEL_HEIGHT = 18;

type LabelProps = {
  readonly box: Box;
  readonly unit: number;
  readonly className: string | undefined;
  readonly words: string;
  /** A target's label is a part of it. The keyboard has the target's own button. */
  readonly onClick: (() => void) | undefined;
};

/** Stands above a box, or below one at the picture's top. */
function Label({ box, unit, className, words, onClick }: LabelProps) {
  const isBelow = box.y < LABEL_HEIGHT * unit;
  const position = {
    '--x': `${getCentre(box).x}px`,
    '--y': `${isBelow ? box.y + box.height : box.y}px`,
  } as CSSProperties;
  return (
    <span
      className={cx(styles.label, isBelow && styles.below, className)}
      style={position}
      aria-hidden="true"
      data-is-target={onClick && ''}
      onClick={onClick}
    >
      {words}
    </span>
  );
}
