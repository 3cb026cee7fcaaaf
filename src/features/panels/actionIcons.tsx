import type { ReactNode } from 'react';
import type { StageAction } from '../../simulation/scenarios/types.ts';
import { createIcon, solid } from '../../ui/createIcon.tsx';
import { ScissorsIcon } from '../../ui/index.ts';

const BoltIcon = createIcon(<path d="M11.4 2.4 4.6 11.2h4.6L8.4 17.6l7-9h-4.8Z" {...solid} />);
const PauseIcon = createIcon(<path d="M7 4.4v11.2M13 4.4v11.2" strokeWidth="2.6" />);
const PlugIcon = createIcon(<path d="M7 2.8v4M13 2.8v4M4.8 6.8h10.4v2.4a5.2 5.2 0 0 1-10.4 0ZM10 14.4v3" />);
const AgainIcon = createIcon(<path d="M16 10a6 6 0 1 1-1.8-4.2M16.4 2.8v4h-4" />);

export const UndoIcon = createIcon(<path d="M7.4 4 3.6 7.8l3.8 3.8M3.8 7.8h8a4.3 4.3 0 0 1 0 8.6H8" />);

/** Actions whose label is clear enough have no icon. */
export const ACTION_ICONS: { readonly [name in StageAction['icon']]?: ReactNode } = {
  kill: <BoltIcon />,
  pause: <PauseIcon />,
  cut: <ScissorsIcon />,
  outage: <PlugIcon />,
  redrive: <AgainIcon />,
};
