export { askAboutHarm } from './askAboutScore.ts';
export { Scoreboard } from './Scoreboard.tsx';
