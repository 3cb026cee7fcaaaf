// The views of a run other than the picture. They load together.
export { default as Messages } from './Messages/Messages.tsx';
export { default as States } from './States/States.tsx';
