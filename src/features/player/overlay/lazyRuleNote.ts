import { lazyComponent } from '../../../ui/index.ts';

/** Lazy, because it imports the exercises of every world. */
export const RuleNote = lazyComponent('the rule', () => import('./RuleNote.tsx'));
