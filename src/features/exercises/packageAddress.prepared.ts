import { type About, addressOf } from './packageAddress.ts';

const [about] = Object.values(import.meta.glob<About>('../../../package.json', { import: 'default', eager: true }));

export const packageAddress: string = addressOf(about!);
