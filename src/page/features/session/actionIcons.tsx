import type { ReactNode } from 'react';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { createIcon } from '../../ui/createIcon.tsx';
import { BoltIcon, PauseProcessIcon, RestartIcon, ScissorsIcon } from '../../ui/index.ts';

const PlugIcon = createIcon(<path d="M7 2.8v4M13 2.8v4M4.8 6.8h10.4v2.4a5.2 5.2 0 0 1-10.4 0ZM10 14.4v3" />);

export const UndoIcon = createIcon(<path d="M7.4 4 3.6 7.8l3.8 3.8M3.8 7.8h8a4.3 4.3 0 0 1 0 8.6H8" />);

/** Actions whose label is clear enough have no icon. */
export const ACTION_ICONS: { readonly [name in StageAction['icon']]?: ReactNode } = {
  kill: <BoltIcon />,
  pause: <PauseProcessIcon />,
  cut: <ScissorsIcon />,
  outage: <PlugIcon />,
  redrive: <RestartIcon />,
};
