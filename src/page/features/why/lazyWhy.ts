import { lazyExport, lazyModule } from '../../ui/index.ts';

export const Why = lazyExport(
  'the answer',
  lazyModule(() => import('./Why.tsx')),
  (module) => module.Why,
);
