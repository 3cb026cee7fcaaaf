import { useStore } from 'zustand';
import { MAX_OWN_TESTS, readOwnTests } from '../../state/ownTests.ts';
import { to } from '../../state/route.ts';
import { useStored } from '../../state/storage.ts';
import { Button } from '../../ui/index.ts';
import type { BrowserStore } from './browserStore.ts';
import { isProgramServed } from './buildClient.ts';
import styles from './Links.module.css';
import { getLanguage } from './language.ts';

/** Offers to continue with a link's code as the user's own program. */
export function AdoptLink({ store }: { readonly store: BrowserStore }) {
  const { id } = store.program;
  const isRunnableLink = useStore(store, (state) => state.link !== undefined && getLanguage(state) === 'typescript');
  const hasPlan = useStore(store, ({ level }) => level.plan !== undefined);
  const hasRoomForTest = useStored(() => readOwnTests(store.program).length < MAX_OWN_TESTS);
  // In the command's tab, the user's program is their file.
  if (!isRunnableLink || isProgramServed(id)) return null;
  function adopt(): void {
    store.adopt();
    location.assign(to.build(id));
  }
  return (
    <p className={styles.adopt}>
      <span>{`Keep and run this link’s code${hasPlan && hasRoomForTest ? ', with this run as a test' : ''}. Any code of yours moves to “Versions”.`}</span>
      <Button size="small" onClick={adopt}>
        Make this my program
      </Button>
    </p>
  );
}
