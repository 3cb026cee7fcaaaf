import { lazyModule } from '../../ui/index.ts';

export const secondaryViews = lazyModule(() => import('./secondaryViews.ts'));
