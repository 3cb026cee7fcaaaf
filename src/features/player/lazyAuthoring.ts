import { lazyExport, lazyModule } from '../../ui/index.ts';

const components = lazyModule(() => import('../authoring/authoringComponents.ts'));

export const QuestionDialog = lazyExport('the question', components, (all) => all.QuestionDialog);
export const RemarkEditor = lazyExport('the remark', components, (all) => all.RemarkEditor);
