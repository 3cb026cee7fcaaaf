import { lazyExport, lazyModule } from '../../ui/index.ts';

const components = lazyModule(() => import('./editorComponents.ts'));

export const Editor = lazyExport('the editor', components, (all) => all.CodeEditor);
export const CSharp = lazyExport('the C# program', components, (all) => all.CSharpExercise);
