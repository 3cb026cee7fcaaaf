import { getMaxRunMs } from '../../../simulation/scenarios/commands.ts';
import { Menu, type MenuProps } from '../../../ui/index.ts';
import { hasMoments, stepMoment } from '../moments.ts';
import { secondWords, speedsOf, speedWords } from '../speeds.ts';
import { useSession, useTheSession } from '../useSession.ts';

/** The menu with seek commands and playback speeds. */
export function TimeMenu({ menu }: { readonly menu: Omit<MenuProps, 'items'> }) {
  const session = useTheSession();
  const speed = useSession((state) => state.speed);
  const untilMs = useSession((state) => state.scenario.untilMs);
  const isRewound = useSession((state) => state.viewMicros < state.frontierMicros);
  const isAtEnd = useSession((state) => state.viewMicros >= state.untilMicros);
  const canStepMoments = useSession((state) => hasMoments(state.frame));
  const state = session.getState();
  return (
    <Menu
      {...menu}
      items={[
        ...(isAtEnd && untilMs < getMaxRunMs(untilMs)
          ? [{ id: 'on', label: 'Let the run continue', onSelect: state.goOn }]
          : []),
        ...(isRewound ? [{ id: 'live', label: 'Go to the latest moment (L)', onSelect: state.goLive }] : []),
        { id: 'restart', label: 'Back to the start (R)', onSelect: state.restart },
        ...(canStepMoments
          ? [
              { id: 'next', label: 'Next important moment (N)', onSelect: () => stepMoment(session, 1) },
              { id: 'before', label: 'Previous important moment (Shift+N)', onSelect: () => stepMoment(session, -1) },
            ]
          : []),
        'line',
        ...speedsOf(untilMs).map((option) => ({
          id: String(option),
          label: speedWords(option),
          sentence: option === 1 ? undefined : secondWords(option),
          checked: option === speed,
          onSelect: () => state.setSpeed(option),
        })),
      ]}
    />
  );
}
