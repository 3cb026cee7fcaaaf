import type { ComponentType } from 'react';
import { secondaryViews } from '../../features/panels/lazyViews.ts';
import { Stage } from '../../features/panels/Stage/index.ts';
import type { StatesProps } from '../../features/panels/States/States.tsx';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import { lazyComponent, lazyExport } from '../../ui/index.ts';

export const ComparisonView = lazyComponent('both stages', () => import('./compare/ComparisonView.tsx'));

/** The component of each view. Only the picture is part of the first load. */
export const STAGE_COMPONENTS: Readonly<Record<StageView, ComponentType<StatesProps>>> = {
  picture: Stage,
  messages: lazyExport('the messages', secondaryViews, (views) => views.Messages),
  states: lazyExport('the states', secondaryViews, (views) => views.States),
  result: lazyComponent('the result', () => import('../../features/panels/Result/Result.tsx')),
};
