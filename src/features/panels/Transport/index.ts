export { PlayButton, Transport, UndoButton } from './Transport.tsx';
