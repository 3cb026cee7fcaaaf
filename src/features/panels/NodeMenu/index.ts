export { NodeMenu, type NodeMenuProps } from './NodeMenu.tsx';
export { getNodeActions, type NodeAction } from './nodeActions.ts';
