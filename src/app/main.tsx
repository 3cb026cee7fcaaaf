import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '../ui/tokens.css';
import '../ui/base.css';
import { type ReactNode, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { lazyComponent } from '../ui/index.ts';
import { App } from './App.tsx';

// Only embeds need it.
const StageAlone = lazyComponent('the stage', () => import('./StageAlone.tsx'), { preload: false });

/** How long the page of a live server waits for another try, if it could not join. */
const RELOAD_MS = 1_000;

const root = document.getElementById('root');
const show = (page: ReactNode) => root && createRoot(root).render(<StrictMode>{page}</StrictMode>);

// Only a live server writes this word into the page.
const { live } = document.documentElement.dataset;
if (live === undefined) show(/^#\/play\?.*ui=stage(&|$)/.test(location.hash) ? <StageAlone /> : <App />);
else {
  // The trainer's secrets go out of sight before anything else, because the address bar is projected. They stay in `history.state`
  // until `join` has stored them, so that a reload doesn't lose them.
  const hash: string = location.hash || (history.state?.secret ?? '');
  const isSecret = /^#(lead|notes)=/.test(hash);
  if (isSecret) history.replaceState({ secret: hash }, '', location.pathname);
  import('../features/live/join.tsx')
    .then(({ join }) => {
      if (isSecret) history.replaceState(null, '');
      return join(live, hash, <App />);
    })
    .then(show, () => setTimeout(() => location.reload(), RELOAD_MS));
}
