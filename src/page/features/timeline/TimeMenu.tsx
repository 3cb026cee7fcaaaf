import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { Menu, type MenuProps, useIsTouchScreen } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { useEditItems } from './editItems.ts';
import { hasKeyMoments, stepToKeyMoment } from './keyMoments.ts';
import { formatSpeed, formatTimeScale, getSpeedOptions } from './speeds.ts';

/** The menu with seek commands and playback speeds. */
export function TimeMenu({ menu }: { readonly menu: Omit<MenuProps, 'items'> }) {
  const session = useSessionStore();
  const speed = useSession((state) => state.speed);
  const isAuto = useSession((state) => state.isAutoSpeed);
  const untilMs = useSession((state) => state.scenario.untilMs);
  const ownSpeed = useSession((state) => state.opened.speed);
  const isRewound = useSession((state) => state.viewMicros < state.frontierMicros);
  const isAtEnd = useSession((state) => state.viewMicros >= state.untilMicros && !state.isPlayground);
  const canStepMoments = useSession((state) => hasKeyMoments(state.frame));
  const editItems = useEditItems();
  const isTouchScreen = useIsTouchScreen();
  const withKeys = (label: string, keys: string) => (isTouchScreen ? label : `${label} (${keys})`);
  const state = session.getState();
  return (
    <Menu
      {...menu}
      items={[
        ...(isAtEnd && untilMs < DAY_MS && !isProgramRun(state.scenario)
          ? [{ id: 'on', label: 'Run longer', onSelect: state.extendRun }]
          : []),
        ...(isRewound
          ? [{ id: 'live', label: withKeys('Go to the latest moment', 'L'), onSelect: state.seekToFrontier }]
          : []),
        { id: 'restart', label: withKeys('Back to the start', 'R'), onSelect: state.restart },
        ...(canStepMoments
          ? [
              {
                id: 'next',
                label: withKeys('Next important moment', 'N'),
                onSelect: () => stepToKeyMoment(session, 1),
              },
              {
                id: 'before',
                label: withKeys('Previous important moment', 'Shift+N'),
                onSelect: () => stepToKeyMoment(session, -1),
              },
            ]
          : []),
        ...editItems,
        'line',
        ...(state.isPlayground
          ? []
          : [
              {
                id: 'auto',
                label: 'Auto',
                sentence: 'Slows down for key moments',
                checked: isAuto,
                onSelect: () => state.setSpeed('auto'),
              },
            ]),
        ...getSpeedOptions(ownSpeed).map((option) => ({
          id: String(option),
          label: formatSpeed(option),
          sentence: option === 1 ? undefined : formatTimeScale(option),
          checked: !isAuto && option === speed,
          onSelect: () => state.setSpeed(option),
        })),
      ]}
    />
  );
}
