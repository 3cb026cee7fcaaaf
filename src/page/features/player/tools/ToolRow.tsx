import type { ReactNode } from 'react';
import { usePresenter } from '../../../state/liveSession.ts';
import { usePositionStore } from '../../../state/positionStore.ts';
import { Button, ChevronLeftIcon, useIsPhone } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import { ToolPicker } from '../../stage/tools/ToolPicker.tsx';
import { useTool } from '../../stage/tools/toolStore.ts';
import { useToolInstruction } from '../../stage/tools/useToolInstruction.ts';
import { Caption } from '../caption/Caption.tsx';
import { useBackToRun } from '../compare/useBackToRun.ts';
import { hasDares } from '../dares/hasDares.ts';
import { DareHost, DareLine, DareStatus, ReceivedRunBanner } from '../dares/lazyDares.ts';
import type { PlayerParts } from '../playerParts.ts';
import { setToolRowSlot } from '../previewSlots.ts';
import type { StageViewState } from '../stage/useStageView.ts';
import { EditActionsButton } from './EditActionsButton.tsx';
import styles from './ToolRow.module.css';

type ToolRowProps = Pick<PlayerParts, 'toolRow' | 'tools' | 'hasCaption' | 'hasMenus'> & {
  readonly view: StageViewState;
  readonly isPanelCovered: boolean;
  /** A notice, which takes the row's place. */
  readonly children: ReactNode;
};

/** The tools and the caption. It stays mounted while it is hidden, because the captions also set the slow motion. */
export function ToolRow({ toolRow, tools, hasCaption, hasMenus, view, isPanelCovered, children }: ToolRowProps) {
  const isPhone = useIsPhone();
  const presenter = usePresenter();
  const isJudged = useSession(hasDares);
  // A projector and an embed have neither menus nor a status line.
  const hasScoreboard = useSession(({ isPlayground }) => isPlayground) && hasMenus;
  const hasPicture = view.current === 'picture';
  const backToRun = useBackToRun();
  const goBack = hasPicture ? backToRun : () => view.select('picture');
  const hasTools = hasPicture && tools !== 'none';
  const isToolSafe = useTool() === 'inspect';
  const hasPicker = hasTools && tools !== 'docked' && !(tools === 'ifChosen' && isToolSafe);
  const toolInstruction = useToolInstruction();
  const phase = usePositionStore(({ shown }) => shown?.phase);
  const watch = useSession(({ scenario }) => scenario.watch);
  // A choice opens on the result of a run that is over. A phone has no room for a verdict's caption either.
  const isLeftOver = view.current === 'result' && (phase === 'bet' || (isPhone && phase === 'verdict'));

  function getHint(): string | undefined {
    if (hasTools && toolInstruction !== undefined) return toolInstruction;
    // A phone's question takes the room of the status line, which has this hint elsewhere.
    return isPhone && phase === 'bet' && hasPicture ? watch : undefined;
  }
  const hasDareLine = isJudged && isPhone;
  // Beside a dare, only a tool that breaks something is worth a second instruction.
  const hasInstruction = hasTools && !isToolSafe && toolInstruction !== undefined;
  const dareProps = { isCovered: isPanelCovered, hasInstruction };
  return (
    <>
      <div className={styles.stack}>
        {hasDareLine && (
          <div className={styles.dare}>
            <DareLine {...dareProps} />
          </div>
        )}
        {isPhone && hasScoreboard && !isJudged && <ReceivedRunBanner className={styles.dare} />}
        <div
          className={styles.row}
          data-view={view.current}
          hidden={toolRow === 'none' || (toolRow === 'onDemand' && !goBack)}
        >
          {hasPicker && <ToolPicker isFolded={tools !== 'all'} />}
          {goBack && hasMenus && (
            <Button kind="plain" className={styles.back} icon={<ChevronLeftIcon />} onClick={goBack}>
              {hasPicture ? 'Back to your run' : 'Back to the picture'}
            </Button>
          )}
          <div ref={setToolRowSlot} className={styles.previewSlot} />
          {hasDareLine && <DareStatus {...dareProps} />}
          <Caption
            hint={getHint()}
            showsWatch={false}
            isHidden={!hasCaption || isLeftOver}
            hasScoreboard={hasScoreboard}
          />
          {hasTools && hasMenus && <EditActionsButton />}
        </div>
        {isJudged && <DareHost isPanelCovered={isPanelCovered} />}
        {children}
      </div>
      {presenter && toolRow === 'shown' && <presenter.RecentActions />}
    </>
  );
}
