import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { isNewStory } from '../../../state/navigation.ts';
import { lazyComponent, useIsPhone } from '../../../ui/index.ts';
import { BreakSlider } from '../../controls/BreakSlider.tsx';
import { BreakControls, ControlGroup, RepairButtons } from '../../controls/Controls.tsx';
import { FixControls } from '../../controls/FixControls.tsx';
import { usePlayground } from '../../controls/usePlayground.ts';
import { isButtonShown } from '../../session/actions.ts';
import { useSession } from '../../session/useSession.ts';
import { hasDares } from '../dares/hasDares.ts';
import { DareCard, ReceivedRunBanner } from '../dares/lazyDares.ts';
import { ControlsSheet } from './ControlsSheet.tsx';
import styles from './PlaygroundPanel.module.css';
import { SetupPicker } from './SetupPicker.tsx';

const IncidentForm = lazyComponent('the form', () => import('../../authoring/incident/IncidentForm.tsx'));

type PlaygroundPanelProps = {
  /** Without it, the panel has no set-up picker. */
  readonly onSelectSetup: ((preset: string) => void) | undefined;
};

/** A dare or an incident's form, *Break it* and *Fix it*. A phone shows the main slider and fault, and has everything in a sheet. */
export function PlaygroundPanel({ onSelectSetup }: PlaygroundPanelProps) {
  const playground = usePlayground();
  const isPhone = useIsPhone();
  const repairButtons = playground.buttons.filter(({ repairParameter }) => repairParameter !== undefined);
  const faultButtons = playground.buttons.filter((button) => !repairButtons.includes(button));
  const breakIt = (
    <ControlGroup title="Break it">
      <BreakControls buttons={faultButtons} sliders={playground.sliders} />
    </ControlGroup>
  );
  const fixIt = (
    <ControlGroup title="Fix it">
      <RepairButtons buttons={repairButtons} cleanupButton={playground.cleanupButton} />
      <FixControls />
    </ControlGroup>
  );
  const dares = useSession(hasDares) && (
    <div className={styles.dare}>
      <DareCard />
    </div>
  );
  const setups = onSelectSetup && <SetupPicker onSelect={onSelectSetup} />;
  const openCount = useSession((state) => state.openCount);
  const form = isNewStory() && (
    <div className={styles.incident}>
      <IncidentForm key={openCount} />
      {!isPhone && <ReceivedRunBanner className={styles.write} />}
    </div>
  );
  if (isPhone) {
    return (
      <ControlsSheet
        panels={{
          breakIt,
          fixIt,
          dares: dares && (
            <>
              {setups}
              {dares}
            </>
          ),
        }}
      >
        {form || <MainControls faultButtons={faultButtons} />}
      </ControlsSheet>
    );
  }
  return (
    <>
      {setups}
      {form || dares || <ReceivedRunBanner />}
      {breakIt}
      {fixIt}
    </>
  );
}

const moveToFront = <Control extends { readonly id: string }>(controls: readonly Control[], id: string | undefined) => [
  ...controls.filter((control) => control.id === id),
  ...controls,
];

/** One slider and one fault, for the open dare. A scenario that the user keeps playing may lack the setup's main ones. */
function MainControls({ faultButtons }: { readonly faultButtons: readonly PlaygroundButton[] }) {
  const { sliders, mainSliderId, dares } = usePlayground();
  const dare = useSession((state) => (hasDares(state) ? dares[state.dareIndex ?? 0] : undefined));
  const buttons = moveToFront(faultButtons, dare?.mainButtonId);
  const button = useSession(({ frame }) => buttons.find((one) => isButtonShown(one, frame.view)));
  const mainFirst = moveToFront(sliders, dare?.mainSliderId ?? mainSliderId);
  const slider = useSession(({ world, frame }) => mainFirst.find((one) => readSlider(one, world, frame.view)));
  return (
    <div className={styles.main}>
      <ControlGroup title="Break it">
        {slider && <BreakSlider key={slider.id} slider={slider} />}
        {/* The button comes second, which keeps it away from the dock's Step. */}
        {button && <BreakControls buttons={[button]} sliders={[]} />}
      </ControlGroup>
    </div>
  );
}
