import type { ComponentType } from 'react';
import type { MessagesProps } from '../../features/panels/Messages/Messages.tsx';
import { Stage } from '../../features/panels/Stage/index.ts';
import type { StatesProps } from '../../features/panels/States/States.tsx';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import { lazyComponent } from '../../ui/index.ts';

/** The component of each view. Only the picture is part of the first load. */
export const STAGE_COMPONENTS: Readonly<Record<StageView, ComponentType<StatesProps>>> = {
  picture: Stage,
  messages: lazyComponent<MessagesProps>('the messages', () => import('../../features/panels/Messages/Messages.tsx')),
  states: lazyComponent<StatesProps>('the states', () => import('../../features/panels/States/States.tsx')),
};
