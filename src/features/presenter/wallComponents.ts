// What the playground shows only on a wall.

export { DeskWall } from './DeskWall.tsx';
export { WallHost } from './WallHost.tsx';
export { WallMenu } from './WallMenu.tsx';
