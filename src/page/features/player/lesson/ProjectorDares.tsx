import { usePresenter } from '../../../state/liveSession.ts';
import { toSolvedId } from '../../../state/solvedDares.ts';
import { Button } from '../../../ui/index.ts';
import { usePlayground } from '../../controls/usePlayground.ts';
import textStyles from '../guide/text.module.css';
import { useNavigationContext } from '../navigationContext.ts';
import { SetupPicker } from '../panel/SetupPicker.tsx';
import styles from './ProjectorDares.module.css';

/** A workshop's playground step on a projector: one set-up's dares, and in a room how many phones have solved each. */
export function ProjectorDares() {
  const { preset, dares } = usePlayground();
  const presenter = usePresenter();
  const { openSetup, openPlayground } = useNavigationContext();
  return (
    <>
      <div className={styles.setups}>
        <SetupPicker onSelect={openSetup} />
      </div>
      <ol className={styles.dares} aria-label="Dares">
        {dares.map(({ id, say }) => (
          <li key={id}>
            {say} {presenter && <presenter.DareCount id={toSolvedId(preset, id)} />}
          </li>
        ))}
      </ol>
      <Button className={textStyles.task} onClick={openPlayground}>
        Play on the screen
      </Button>
    </>
  );
}
