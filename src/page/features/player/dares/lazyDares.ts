import { lazyExport, lazyModule } from '../../../ui/index.ts';

const components = lazyModule(() => import('./dareComponents.ts'));
const SILENT = { silent: true };

export const DareCard = lazyExport('the dares', components, (all) => all.DareCard, SILENT);
export const DareDots = lazyExport('the dares', components, (all) => all.DareDots, SILENT);
export const DareLine = lazyExport('the dares', components, (all) => all.DareLine, SILENT);
export const DareHost = lazyExport('the dares', components, (all) => all.DareHost, SILENT);
export const DareStatus = lazyExport('the dares', components, (all) => all.DareStatus, SILENT);
export const ReceivedRunBanner = lazyExport('the dares', components, (all) => all.ReceivedRunBanner, SILENT);
