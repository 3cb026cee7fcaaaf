import { lazyExport, lazyModule } from '../../ui/index.ts';

const components = lazyModule(() => import('./wallComponents.ts'));

export const WallHost = lazyExport('the remote', components, (all) => all.WallHost, { silent: true });
export const WallMenu = lazyExport('the facilitator’s menu', components, (all) => all.WallMenu, { silent: true });
export const DeskWall = lazyExport('the facilitator’s menu', components, (all) => all.DeskWall, { silent: true });
