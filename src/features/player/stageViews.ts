import type { ComponentType } from 'react';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import { lazyComponent, lazyExport, lazyModule } from '../../ui/index.ts';
import { Stage } from '../panels/Stage/index.ts';
import type { StatesProps } from '../panels/States/States.tsx';

const secondaryViews = lazyModule(() => import('../panels/secondaryViews.ts'));

export const ComparisonView = lazyComponent('both stages', () => import('./compare/ComparisonView.tsx'));

/** The component of each view. Only the picture is part of the first load. */
export const STAGE_COMPONENTS: Readonly<Record<StageView, ComponentType<StatesProps>>> = {
  picture: Stage,
  messages: lazyExport('the messages', secondaryViews, (views) => views.Messages),
  states: lazyExport('the states', secondaryViews, (views) => views.States),
  result: lazyComponent('the result', () => import('../panels/Result/Result.tsx')),
};
