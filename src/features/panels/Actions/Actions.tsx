import type { Mark, OffMark } from '../../../playback/types.ts';
import { formatCommand } from '../../../simulation/scenarios/formatCommand.ts';
import { Button, cx, formatTime, Panel, Tick } from '../../../ui/index.ts';
import { Moments } from '../parts/Moments.tsx';
import shared from '../parts/shared.module.css';
import { useFrame, useSession, useTheSession } from '../useSession.ts';
import { offeredActions } from './offered.ts';

/** The Actions panel: the available actions, and those performed so far. Unticking one replays the run without it. */
export function Actions() {
  const session = useTheSession();
  const world = useSession((state) => state.world);
  const marks = useSession((state) => state.marks);
  const offMarks = useSession((state) => state.offMarks);
  const { view } = useFrame();
  const all: (Mark | OffMark)[] = [...marks];
  for (const offMark of offMarks) all.splice(offMark.place, 0, offMark);
  const moments = all.map((mark, key) => {
    const { atMicros, command, own } = mark;
    const description = formatCommand(command, world);
    const isOn = 'index' in mark;
    const { removeEntry, putEntryBack } = session.getState();
    return {
      key,
      own,
      atMicros,
      text: isOn && mark.missed ? `${description}: no effect` : description,
      level: 'action' as const,
      isOff: !isOn,
      before: (
        <Tick
          label={`${description} at ${formatTime(atMicros)}`}
          isLabelHidden
          checked={isOn}
          onChange={() => (isOn ? removeEntry(mark.index) : putEntryBack(mark.place))}
        />
      ),
    };
  });
  const own = moments.filter((moment) => moment.own);
  const others = moments.filter((moment) => !moment.own);
  return (
    <Panel question="What should happen next?">
      <p className={shared.buttons}>
        {offeredActions(world, view).map(({ label, sentence, command }) => (
          <Button key={label} size="small" title={sentence} onClick={() => session.getState().perform(command)}>
            {label}
          </Button>
        ))}
      </p>
      {moments.length > 0 && (
        <p className={cx(shared.soft, shared.section)}>Untick an action to see the run without it.</p>
      )}
      {own.length > 0 && (
        <section className={shared.section}>
          <h3 className={shared.head}>Your actions</h3>
          <Moments moments={own} />
        </section>
      )}
      {others.length > 0 && (
        <details className={shared.section}>
          <summary className={shared.head}>Actions of the scenario</summary>
          <Moments moments={others} />
        </details>
      )}
    </Panel>
  );
}

export default Actions;
