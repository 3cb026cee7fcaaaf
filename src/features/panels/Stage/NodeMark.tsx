import { type KeyboardEvent, memo } from 'react';
import type { SceneNode } from '../../../scene/scene.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import { cx } from '../../../ui/index.ts';
import { Marks } from './Marks.tsx';
import styles from './Stage.module.css';

export type NodeMarkProps = {
  readonly node: SceneNode;
  readonly unit: number;
  /** Whether the Tab key stops here. */
  readonly isStop: boolean;
  readonly isSelected: boolean;
  /** Whether the slider that is being dragged would cut it off. */
  readonly isApart: boolean;
  /** Whether the sentence at which the run stands is about it. */
  readonly isMeant: boolean;
  /** These stay the same functions. */
  readonly onPress: (address: Address) => void;
  readonly onKey: (event: KeyboardEvent<SVGGElement>, address: Address) => void;
  readonly onFocus: (address: Address) => void;
};

/** Someone on the stage: a button that opens its menu. Its name says what is written in it, in better order. */
export const NodeMark = memo(function NodeMark(props: NodeMarkProps) {
  const { node, unit, isStop, isSelected, isApart, isMeant, onPress, onKey, onFocus } = props;
  const { address, box, body, isRound, name, state } = node;
  const grow = 4 * unit;
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG has no button element
    <g
      role="button"
      tabIndex={isStop ? 0 : -1}
      aria-haspopup="menu"
      data-address={address}
      className={cx(styles.node, isMeant && styles.meant)}
      onKeyDown={(event) => onKey(event, address)}
      onFocus={({ currentTarget }) => {
        // Where the mouse brought the focus, Space still plays the run.
        currentTarget.toggleAttribute('data-by-mouse', !currentTarget.matches(':focus-visible'));
        onFocus(address);
      }}
      onClick={(event) => {
        // Presses of a pointer are the stage's affair, which knows what is nearest. This is the key of a screen reader.
        if (event.detail === 0) onPress(address);
      }}
    >
      {/* Its name, unseen. As a label it would have to begin with the words that are drawn: "S1". */}
      <text className={styles.name} x={body.x} y={body.y + body.height / 2}>{`${name}, ${state}`}</text>
      <rect
        className={cx(styles.hit, isSelected && styles.selected)}
        x={box.x - grow}
        y={box.y - grow}
        width={box.width + 2 * grow}
        height={box.height + 2 * grow}
        rx={10 * unit}
      />
      {isApart && (
        <rect
          className={styles.apart}
          x={body.x - grow}
          y={body.y - grow}
          width={body.width + 2 * grow}
          height={body.height + 2 * grow}
          rx={isRound ? body.width : 12 * unit}
        />
      )}
      {isMeant && (
        <rect
          className={styles.ring}
          data-meant=""
          x={body.x - grow}
          y={body.y - grow}
          width={body.width + 2 * grow}
          height={body.height + 2 * grow}
          rx={isRound ? body.width : 12 * unit}
        />
      )}
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it takes the focus */}
      <g aria-hidden="true" className={styles.inside}>
        <Marks marks={node.marks} />
      </g>
    </g>
  );
});
