import { useMemo } from 'react';
import { create } from 'zustand';
import type { ImportChoices, QueuePolicy } from '#tools/log-parser/index.ts';
import type { LogFile } from '../../state/logFile.ts';

/** What the user has told us about one log. */
export type Corrections = {
  readonly choices: ImportChoices;
  readonly edits: Partial<QueuePolicy>;
  readonly hasDeadLetters?: boolean;
};

export const NO_CORRECTIONS: Corrections = { choices: {}, edits: {} };

/** By file. They outlive the dialog, but stay in memory only, because they may quote the log. */
const useCorrectionsStore = create<{ readonly [fileKey: string]: Corrections }>(() => ({}));

/** The name and an FNV-1a hash of the content. */
function getFileKey({ name, bytes }: LogFile): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < bytes.length; index++) hash = Math.imul(hash ^ bytes[index]!, 0x01000193);
  return `${bytes.length} ${hash} ${name}`;
}

export function useCorrections(file: LogFile): readonly [Corrections, (corrections: Corrections) => void] {
  const key = useMemo(() => getFileKey(file), [file]);
  const corrections = useCorrectionsStore((byFile) => byFile[key] ?? NO_CORRECTIONS);
  return [corrections, (next) => useCorrectionsStore.setState({ [key]: next })];
}
