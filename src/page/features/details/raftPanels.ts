// The panels that import the Raft world, which other worlds must not load.
export { LogGrid } from './LogGrid/LogGrid.tsx';
