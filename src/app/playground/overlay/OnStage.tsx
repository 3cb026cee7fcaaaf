import { memo, useEffect } from 'react';
import { AddRemark } from '../../../features/authoring/AddRemark.tsx';
import { Remark } from '../../../features/authoring/Remark.tsx';
import { stopEditingRemark, useRemarkTargets } from '../../../features/panels/remarkStore.ts';
import type { Show } from '../../../features/panels/Stage/index.ts';
import { useSession } from '../../../features/panels/useSession.ts';
import { useWhyQuery } from '../../../features/panels/whyStore.ts';
import type { OpenedLink } from '../../../simulation/scenarios/linkFormat.ts';
import { hasBegun } from '../../../state/isShown.ts';
import { useFollowing, usePresenter } from '../../../state/liveSession.ts';
import { cx } from '../../../ui/index.ts';
import { ActionRow } from './ActionRow.tsx';
import { Caption } from './Caption.tsx';
import styles from './OnStage.module.css';
import { Question } from './Question.tsx';
import type { WhyProps } from './Why.tsx';
import { Why } from './Why.tsx';

/** The picture comes first: there is nothing to say before the run begins. */

export type OnStageProps = {
  readonly isPhone: boolean;
  readonly link: OpenedLink;
  /** It shows the system, not all messages. */
  readonly hasPicture: boolean;
  /** The picture on which all this floats, as soon as there is one. */
  readonly show: Pick<Show, 'quietPlace'> | undefined;
  /** Where on a phone the question's chip stands; null while there is no such place. */
  readonly line: HTMLElement | null;
  /** Somebody writes a rule beside it: that is question enough. */
  readonly isBuilding: boolean;
  /** The words beside it come to this run later: until then the question leaves the picture free. */
  readonly isLater: boolean;
} & Pick<WhyProps, 'onOpen'>;

/**
 * What floats on the stage: what can be done, the question, and the caption. It fills its parent, lets presses through to the
 * picture where there is nothing of its own, and moves nothing. On a phone the actions stand at the thumb: an `ActionRow` of the room.
 */
export const OnStage = memo(function OnStage({
  isPhone,
  link,
  hasPicture,
  show,
  line,
  isBuilding,
  isLater,
  onOpen,
}: OnStageProps) {
  const asked = useWhyQuery();
  const presenter = usePresenter();
  const { canAct } = useFollowing();
  const isWriting = useRemarkTargets() !== undefined;
  // Somebody who leaves the room writes no more.
  useEffect(() => stopEditingRemark, []);
  const isStill = useSession((state) => !state.playing && hasBegun(state));
  return (
    <div className={cx(styles.layer, isPhone && styles.phone)}>
      <div className={styles.top}>
        {isWriting ? (
          <p>
            <strong>Press whoever you mean.</strong>
            {!isPhone && ' The run will stop here and say your sentence.'}
          </p>
        ) : isPhone ? (
          !isBuilding && <Question isPhone {...{ hasPicture, line, isLater }} />
        ) : (
          canAct && <ActionRow isOnStage show={show} />
        )}
        {presenter && <presenter.RecentActions />}
      </div>
      <div className={styles.bottom}>
        {isStill && !isPhone && !isWriting && hasPicture && <AddRemark />}
        <Caption link={link} hasPicture={hasPicture} isAway={isWriting} />
        {isWriting && <Remark />}
        {!isPhone && !isBuilding && !isWriting && <Question {...{ hasPicture, show, isLater }} />}
      </div>
      {asked && !isPhone && <Why asked={asked} show={show} onOpen={onOpen} />}
    </div>
  );
});
