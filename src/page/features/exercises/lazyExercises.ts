import { lazyExport, lazyModule } from '../../ui/index.ts';

const components = lazyModule(() => import('./exerciseComponents.ts'));

export const Exercise = lazyExport('the exercise', components, (all) => all.Exercise);
export const SavedRuleRun = lazyExport('your own rule', components, (all) => all.SavedRuleRun, { silent: true });
