// The components that import the exercises of every world. They load together.
export { default as Exercise } from './Exercise.tsx';
export { default as SavedRuleRun } from './SavedRuleRun.tsx';
