import { useFileDialog } from '../../state/fileDialog.ts';
import { lazyModule } from '../../ui/index.ts';

export const fileOpener = lazyModule(() => import('./openFile.ts'));

/** Loads `openFile`, and calls it. Returns an error message on failure. */
export async function loadAndOpenFile(file: File, others?: readonly File[]): Promise<string | undefined> {
  const opener = await fileOpener.load().catch(() => undefined);
  if (opener === undefined) return 'A part of this page could not be loaded. Check your connection, and try again.';
  return opener.openFile(file, others);
}

/** Shows a failure in a dialog, because the file may have been dropped anywhere on a long page. */
export async function openFileOrShowError(file: File, others?: readonly File[]): Promise<void> {
  useFileDialog.setState({ error: await loadAndOpenFile(file, others) });
}
