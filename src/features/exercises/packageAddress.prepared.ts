import { type About, addressOf } from './packageAddress.ts';

const [manifest] = Object.values(import.meta.glob<About>('../../../package.json', { import: 'default', eager: true }));

export const packageAddress: string = addressOf(manifest!);
