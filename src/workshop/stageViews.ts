import type { ComponentType } from 'react';
import type { MessagesProps } from '../panels/Messages/Messages.tsx';
import { Stage } from '../panels/Stage/index.ts';
import type { StatesProps } from '../panels/States/States.tsx';
import type { StageView } from '../scenarios/stageView.ts';
import { lazyComponent } from '../ui/index.ts';

/** The component of each view. Only the picture is part of the first load. */
export const STAGE_COMPONENTS: Readonly<Record<StageView, ComponentType<StatesProps>>> = {
  picture: Stage,
  messages: lazyComponent<MessagesProps>('the messages', () => import('../panels/Messages/Messages.tsx')),
  states: lazyComponent<StatesProps>('the states', () => import('../panels/States/States.tsx')),
};
