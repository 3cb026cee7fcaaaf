import { STORY_STATE_KEY } from '../../features/story/stateKeys.ts';
import { createRunKey } from '../../state/drafts.ts';
import { NEW_STORY_STATE } from '../../state/navigation.ts';
import { Dialog } from '../../ui/index.ts';
import { openWithState } from '../openWithState.ts';
import styles from './IncidentDialog.module.css';
import { incidentStarts } from './incidentStarts.prepared.ts';

/** Starts the user's own story in the playground of their choice, which then leads to the editor. */
export default function IncidentDialog({ onClose }: { readonly onClose: () => void }) {
  const createState = () => ({ ...NEW_STORY_STATE, [STORY_STATE_KEY]: { key: createRunKey() } });
  return (
    <Dialog title="Tell your incident" size="wide" onClose={onClose}>
      <p>
        Choose the system that’s most like yours. Then enter your numbers, and say what went wrong and when. We’ll draft
        the story, and you add your own words.
      </p>
      <div className={styles.systems}>
        {incidentStarts.map(({ name, setups }) => (
          <section key={name} aria-label={name}>
            <h3>{name}</h3>
            {setups.map(({ name, summary, href }) => (
              <a key={href} href={href} onClick={(event) => openWithState(event, href, createState())}>
                {setups.length > 1 && <b>{`${name}. `}</b>}
                {summary}
              </a>
            ))}
          </section>
        ))}
      </div>
    </Dialog>
  );
}
