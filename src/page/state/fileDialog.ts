import { create } from 'zustand';
import type { LogFile } from './logFile.ts';

type FileDialogState = {
  /** The log whose report is open. */
  readonly log?: LogFile | undefined;
  /** The log that was last chosen or dropped, so that its report can be opened again. */
  readonly lastLog?: LogFile;
  /** Why the last file can't be opened. */
  readonly error?: string | undefined;
};

export const useFileDialog = create<FileDialogState>(() => ({}));
