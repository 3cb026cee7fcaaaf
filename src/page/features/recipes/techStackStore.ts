import { isTechStack, type TechStack } from '#engine/recipes/techStack.ts';
import { readStored, useStored, writeStored } from '../../state/storage.ts';

const STORAGE_KEY = 'lockstep.stack';

/** The stack that the user of this device has chosen. A live session doesn't share it. */
export const useTechStack = (): TechStack | undefined => useStored(() => readStored(STORAGE_KEY, isTechStack));

export const saveTechStack = (stack: TechStack): void => void writeStored(STORAGE_KEY, stack);
