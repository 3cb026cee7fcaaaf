import { lazyExport, lazyModule } from '../../ui/index.ts';

const components = lazyModule(() => import('./projectorComponents.ts'));

export const ProjectorHost = lazyExport('the remote', components, (all) => all.ProjectorHost, { silent: true });
export const ProjectorLesson = lazyExport('the remote', components, (all) => all.ProjectorLesson, { silent: true });
export const ProjectorMenu = lazyExport('the facilitator’s menu', components, (all) => all.ProjectorMenu, {
  silent: true,
});
export const PlaygroundProjector = lazyExport('the facilitator’s menu', components, (all) => all.PlaygroundProjector, {
  silent: true,
});
