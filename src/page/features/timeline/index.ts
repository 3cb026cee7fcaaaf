export { Dock } from './Dock.tsx';
export { Transport } from './Transport.tsx';
