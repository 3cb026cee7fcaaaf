import { useEffect } from 'react';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { LOAD_FAILED_NOTICE } from '../../state/catalogues.ts';
import { longRuns } from '../../state/longRuns.ts';
import { toPastedFile, usePaste } from '../../ui/usePaste.ts';
import { useSessionStore } from '../session/useSession.ts';
import { fileOpener } from './lazyOpenFile.ts';

/** Opens a scenario, lesson or log that is pasted onto the player, and receives runs that are too long for a link. */
export function PasteHandler() {
  const session = useSessionStore();
  usePaste(async (data) => {
    const text = data.getData('text/plain');
    const opener = await fileOpener.load().catch(() => undefined);
    if (opener === undefined) return session.setState({ notice: LOAD_FAILED_NOTICE });
    if (!opener.mayBeFile(text)) return;
    const error = await opener.openFile(toPastedFile(text));
    if (error !== undefined) session.setState({ notice: error });
  });
  useEffect(
    () =>
      longRuns.receive((scenario) => {
        session.getState().open(scenario);
        if (autoplayRequest.take()) session.getState().play();
      }),
    [session],
  );
  return null;
}
