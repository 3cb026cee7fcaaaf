export { NodeMenu, type NodeMenuProps } from './NodeMenu.tsx';
export { type NodeAction, getNodeActions } from './nodeActions.ts';
