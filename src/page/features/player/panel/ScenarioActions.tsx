import { memo, useMemo, useState } from 'react';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { useIsCodeAllowed } from '../../../state/allowedCodeStore.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { lazyComponent } from '../../../ui/index.ts';
import { BreakControls, ControlGroup } from '../../controls/Controls.tsx';
import { type Controls, toControls } from '../../controls/controls.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { useIsVoteRun } from '../../session/useIsVoteRun.ts';
import { isShallowEqual, useSession } from '../../session/useSession.ts';
import { useRunKey } from '../guide/useRunKey.ts';
import type { PlayerParts } from '../playerParts.ts';

// Lazy, because it imports the exercises of every world.
const RuleNote = lazyComponent('the rule', () => import('./RuleNote.tsx'));

export const ACTIONS_TITLE = 'What you can do';

/** The open scenario's actions. A run that was recorded with a rule has none until the rule's code may run. */
export function useScenarioControls(): Controls {
  const world = useSession((state) => state.world);
  const opened = useSession((state) => state.opened);
  const parameters = useSession(({ scenario }) => scenario.parameters);
  const canChange = useIsCodeAllowed(useSession(({ scenario }) => scenario.code)) || opened.rule === undefined;
  return useMemo(
    () => toControls(world, canChange ? getStageActions(world, { ...opened, parameters }) : []),
    [world, opened, parameters, canChange],
  );
}

/** Shows the code of the run's rule. It also records the rule's decisions again after an edit, so it is always mounted. */
export function RecordedRule() {
  const hasRule = useSession(({ opened }) => opened.rule !== undefined);
  const isVote = useIsVoteRun();
  const { isFollowing } = useFollowing();
  return hasRule && !isVote && !isFollowing && <RuleNote />;
}

export const ScenarioActions = memo(function ScenarioActions({ actions }: Pick<PlayerParts, 'actions'>) {
  const { buttons, sliders } = useScenarioControls();
  const primaryId = usePanelStore(({ primary }) => primary?.stageActionId);
  const controls = { sliders, buttons: buttons.filter(({ id }) => id !== primaryId) };
  const runKey = useRunKey();
  if (actions === 'none' || controls.buttons.length + controls.sliders.length === 0) return null;
  if (actions === 'offered') return <OfferedActions key={runKey} buttons={controls.buttons} />;
  return (
    <ControlGroup key={runKey} title={ACTIONS_TITLE} isFoldable={actions === 'folded'}>
      <BreakControls {...controls} />
    </ControlGroup>
  );
});

function isOffered(button: PlaygroundButton, { opened, frame }: SessionState): boolean {
  const verb = button.command(frame.view)?.do;
  return opened.offers?.some((offer) => offer.do === verb) ?? false;
}

/** A button stays once it was offered, also while it has no target. */
function OfferedActions({ buttons }: Pick<Controls, 'buttons'>) {
  const [shown, setShown] = useState<readonly PlaygroundButton[]>([]);
  const offered = useSession(
    (state) => buttons.filter((button) => shown.includes(button) || isOffered(button, state)),
    isShallowEqual,
  );
  if (offered.length > shown.length) setShown(offered);
  if (offered.length === 0) return null;
  return (
    <ControlGroup title={ACTIONS_TITLE}>
      <BreakControls buttons={offered} sliders={[]} />
    </ControlGroup>
  );
}
