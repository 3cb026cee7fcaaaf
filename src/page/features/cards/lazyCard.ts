import { lazyComponent } from '../../ui/index.ts';

export const Card = lazyComponent('the card', () => import('./Card.tsx'));
