// The components that import CodeMirror. They load together.
export { default as CodeEditor } from './CodeEditor.tsx';
export { default as CSharpExercise } from './CSharpExercise.tsx';
