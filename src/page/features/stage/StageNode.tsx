import { type KeyboardEvent, memo } from 'react';
import { spellOut } from '#common/format/spoken.ts';
import type { SceneNode } from '#engine/scene/scene.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { cx } from '../../ui/index.ts';
import styles from './Stage.module.css';
import { SvgMarks } from './SvgMarks.tsx';

export type StageNodeProps = {
  readonly node: SceneNode;
  /** The UI scale: 1 for ordinary text, more for a projector. */
  readonly unit: number;
  /** How far outside the node its outlines run, in pixels. */
  readonly outset: number;
  /** What the tool does to it. Without one, the node opens its menu. */
  readonly verb: string | undefined;
  /** Whether this node is the stage's tab stop. */
  readonly isTabStop: boolean;
  readonly isSelected: boolean;
  /** Whether releasing the partition slider now would cut this node off. */
  readonly isCutOff: boolean;
  /** Whether the current remark refers to this node. */
  readonly isHighlighted: boolean;
  /** The callbacks must be referentially stable, because the component is memoised. */
  readonly onPress: (address: Address) => void;
  readonly onKey: (event: KeyboardEvent<SVGGElement>, address: Address) => void;
  readonly onFocus: (address: Address) => void;
};

/**
 * A node on the stage: a button that applies the tool. Its accessible name repeats its visible text in reading order.
 */
export const StageNode = memo(function StageNode(props: StageNodeProps) {
  const { node, unit, outset, verb, isTabStop, isSelected, isCutOff, isHighlighted, onPress, onKey, onFocus } = props;
  const { address, box, body, isRound, name, state } = node;
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG has no button element
    <g
      role="button"
      tabIndex={isTabStop ? 0 : -1}
      aria-haspopup={verb === undefined ? 'menu' : undefined}
      data-address={address}
      className={cx(styles.node, isHighlighted && styles.highlighted)}
      onKeyDown={(event) => onKey(event, address)}
      onFocus={({ currentTarget }) => {
        const isByKeyboard = currentTarget.matches(':focus-visible');
        // If the focus came from a mouse click, Space still toggles playback.
        currentTarget.toggleAttribute('data-by-mouse', !isByKeyboard);
        currentTarget.closest('svg')?.toggleAttribute('data-by-keyboard', isByKeyboard);
        onFocus(address);
      }}
      onClick={(event) => {
        // The stage hit-tests pointer clicks itself. `detail === 0` is a click from a keyboard or screen reader.
        if (event.detail === 0) onPress(address);
      }}
    >
      {/* The accessible name, as invisible text. An `aria-label` would have to start with the visible text ("S1"). */}
      <text
        className={styles.name}
        x={body.x}
        y={body.y + body.height / 2}
      >{`${name}, ${spellOut(state)}${verb === undefined ? '' : `. Press to ${verb.toLowerCase()}`}`}</text>
      <rect
        className={cx(styles.hit, isSelected && styles.selected)}
        x={box.x - outset}
        y={box.y - outset}
        width={box.width + 2 * outset}
        height={box.height + 2 * outset}
        rx={10 * unit}
      />
      {isCutOff && (
        <rect
          className={styles.cutOff}
          x={body.x - outset}
          y={body.y - outset}
          width={body.width + 2 * outset}
          height={body.height + 2 * outset}
          rx={isRound ? body.width : 12 * unit}
        />
      )}
      {isHighlighted && (
        <rect
          className={styles.ring}
          data-meant=""
          x={body.x - outset}
          y={body.y - outset}
          width={body.width + 2 * outset}
          height={body.height + 2 * outset}
          rx={isRound ? body.width : 12 * unit}
        />
      )}
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it takes the focus */}
      <g aria-hidden="true" className={styles.inside}>
        <SvgMarks marks={node.marks} />
      </g>
    </g>
  );
});
