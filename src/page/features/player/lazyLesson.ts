import { lazyExport, lazyModule } from '../../ui/index.ts';

const components = lazyModule(() => import('./lessonComponents.ts'));

export const Workshop = lazyExport('the workshop', components, (all) => all.Workshop);
export const CustomLesson = lazyExport('the lesson', components, (all) => all.CustomLesson);
export const LessonEditor = lazyExport('the lesson editor', components, (all) => all.LessonEditor);
