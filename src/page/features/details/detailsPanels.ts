// The panels that depend on no world. They load together.
export { Actions } from './Actions/Actions.tsx';
export { Charts } from './Charts/Charts.tsx';
export { Controls } from './Controls/Controls.tsx';
export { Invariants } from './Invariants/Invariants.tsx';
export { Jobs } from './Jobs/Jobs.tsx';
export { Log } from './Log/Log.tsx';
