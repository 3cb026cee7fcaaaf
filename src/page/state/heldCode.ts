import { isString, readStored, useStored, writeStored } from './storage.ts';

/*
 * The page runs the user's stored programs and rules without asking. Code from a work file may be someone else's, so it
 * is *held*: listed here, in every tab and over reloads, until the user asks to run it.
 */

export const HELD_CODE_KEY = 'lockstep.heldCode';

export const readHeldCode = (): readonly string[] => readStored(HELD_CODE_KEY, Array.isArray)?.filter(isString) ?? [];

export const isCodeHeld = (code: string | undefined): boolean => code !== undefined && readHeldCode().includes(code);

export const useIsCodeHeld = (code: string | undefined): boolean => useStored(() => isCodeHeld(code));

export function releaseCode(code: string): void {
  if (!isCodeHeld(code)) return;
  const others = readHeldCode().filter((held) => held !== code);
  writeStored(HELD_CODE_KEY, others.length > 0 ? others : undefined);
}
