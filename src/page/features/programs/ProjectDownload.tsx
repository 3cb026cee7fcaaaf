import { useState } from 'react';
import { REAL_SERVICES } from '#runs/export/exportable.ts';
import { saveFile } from '../../state/saveFile.ts';
import { Button, DownloadIcon, lazyModule } from '../../ui/index.ts';
import { getLanguage } from './language.ts';
import type { ProgramStore } from './programStore.ts';

const projectZip = lazyModule(() => import('#runs/export/projectZip.ts'), { preload: false });

/** Offers what `lockstep export` writes, if the program can be exported. */
export function ProjectDownload({ store }: { readonly store: ProgramStore }) {
  const [outcome, setOutcome] = useState<'saved' | 'failed'>();
  const { program } = store;
  const service = REAL_SERVICES.get(program.id);
  if (service === undefined) return null;

  async function download(): Promise<void> {
    const state = store.getState();
    try {
      const { createProjectZip } = await projectZip.load();
      const zip = await createProjectZip(program, getLanguage(state), state.ranCode ?? state.code);
      saveFile(`my-${program.id}.zip`, zip, 'application/zip');
      setOutcome('saved');
    } catch {
      setOutcome('failed');
    }
  }

  return (
    <>
      <Button icon={<DownloadIcon />} onClick={download}>
        Run it on {service} (.zip)
      </Button>
      {outcome === 'saved' && <p role="status">Unzip the project and follow its README.</p>}
      {outcome === 'failed' && <p role="alert">The project didn’t load. Check your connection and reload the page.</p>}
    </>
  );
}
