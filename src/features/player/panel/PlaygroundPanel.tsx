import { useIsPhone } from '../../../ui/index.ts';
import { BreakSlider } from '../../controls/BreakSlider.tsx';
import { BreakControls, ControlGroup, RepairButtons } from '../../controls/Controls.tsx';
import { FixControls } from '../../controls/FixControls.tsx';
import { usePlayground } from '../../controls/usePlayground.ts';
import { useSession } from '../../panels/useSession.ts';
import { hasDares } from '../dares/hasDares.ts';
import { DareCard } from '../dares/lazyDares.ts';
import { ControlsSheet } from './ControlsSheet.tsx';
import styles from './PlaygroundPanel.module.css';
import { SetupPicker } from './SetupPicker.tsx';

type PlaygroundPanelProps = {
  /** Without it, the panel has no set-up picker. */
  readonly onSelectSetup: ((preset: string) => void) | undefined;
};

/** A dare, *Break it* and *Fix it*. A phone shows the main slider and fault, and has everything in a sheet. */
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
  if (isPhone) {
    const mainSlider = playground.sliders.find(({ id }) => id === playground.mainSliderId) ?? playground.sliders[0];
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
        <div className={styles.main}>
          <ControlGroup title="Break it">
            {/* The button comes second, which keeps it away from the dock's Step. */}
            {mainSlider && <BreakSlider key={mainSlider.id} slider={mainSlider} />}
            <BreakControls buttons={faultButtons.slice(0, 1)} sliders={[]} />
          </ControlGroup>
        </div>
      </ControlsSheet>
    );
  }
  return (
    <>
      {setups}
      {dares}
      {breakIt}
      {fixIt}
    </>
  );
}
