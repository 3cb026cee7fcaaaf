import { useSyncExternalStore } from 'react';
import { clamp } from '#common/utils/math.ts';
import { readStored, useStored, writeStored } from '../../state/storage.ts';
import { useFontScale } from '../session/layout/useFontScale.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';

/* How the picture and the code share the window. Widths are in rem, which grows on a projector. */

const STORAGE_KEY = 'lockstep.codeWidth';
const ROOT_FONT_PX = 16;

/** 80 columns, the gutters and a scroll bar. */
const PREFERRED_CODE_REM = 44;
/** 60 columns. By default, the code only grows beyond this once the picture has its preferred width. */
const COMPACT_CODE_REM = 34.5;
const MIN_CODE_REM = 26;
const PREFERRED_PICTURE_REM = 41;
const MIN_PICTURE_REM = 32;
/** The code's share of a window that is too narrow for these widths. */
const NARROW_CODE_SHARE = 0.46;
/** A projector's larger code needs this share for the same columns. */
const PROJECTED_CODE_SHARE = 0.54;

export function getCodeWidth(windowRem: number, chosenRem: number | undefined, isProjected = false) {
  const compactRem = isProjected
    ? Math.min(PREFERRED_CODE_REM, windowRem * PROJECTED_CODE_SHARE)
    : Math.min(COMPACT_CODE_REM, windowRem * NARROW_CODE_SHARE);
  const defaultRem = clamp(windowRem - PREFERRED_PICTURE_REM, compactRem, PREFERRED_CODE_REM);
  const minRem = Math.min(MIN_CODE_REM, compactRem);
  const maxRem = Math.max(windowRem - MIN_PICTURE_REM, compactRem);
  return { codeRem: clamp(chosenRem ?? defaultRem, minRem, maxRem), minRem, maxRem };
}

const isNumber = (value: unknown): value is number => typeof value === 'number';

function subscribeToResize(onChange: () => void): () => void {
  window.addEventListener('resize', onChange);
  return () => window.removeEventListener('resize', onChange);
}

export function useCodeWidth() {
  const pxPerRem = ROOT_FONT_PX * useFontScale();
  const windowRem = useSyncExternalStore(subscribeToResize, () => window.innerWidth) / pxPerRem;
  const chosenRem = useStored(() => readStored(STORAGE_KEY, isNumber));
  const isProjected = useIsProjected();
  return { ...getCodeWidth(windowRem, chosenRem, isProjected), windowRem, pxPerRem };
}

/** `undefined` restores the default. */
export const setCodeWidth = (codeRem: number | undefined): void => void writeStored(STORAGE_KEY, codeRem);
