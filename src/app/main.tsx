import { resumeFromStaticPage } from '../state/navigation.ts';
import { claimTabId } from '../state/tabId.ts';
import { activateDownloadedVersion } from '../ui/loadNewVersion.ts';
import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '../ui/tokens.css';
import '../ui/base.css';
import { type ReactNode, StrictMode, useEffect } from 'react';
import { createRoot } from 'react-dom/client';
import { readFileTabOrigin } from '../state/fileTabOrigin.ts';
import { restoreHistoryEntry } from '../state/historyEntries.ts';
import { lazyComponent, trackPageUse } from '../ui/index.ts';
import { reloadPage } from '../ui/reloadPage.ts';
import { watchForTranslation } from '../ui/translation.ts';
import { beginWork, reportPendingWork } from '../utils/pendingWork.ts';
import { App } from './App.tsx';

// Only embeds need it.
const EmbedApp = lazyComponent('the stage', () => import('./EmbedApp.tsx'), { preload: false });

/** Delay before reloading after a failed attempt to join a live session. */
const RELOAD_DELAY_MS = 1_000;

// In a browser that is too old, `scripts/site/browserCheck.js` has replaced the root with a notice.
const root = document.getElementById('root');
const endStart = beginWork('start');
// Not `aria-busy`, which on the root would let screen readers hold back every announcement.
reportPendingWork((kinds) => document.documentElement.setAttribute('data-busy', kinds.join(' ')));

function Root({ children }: { readonly children: ReactNode }) {
  useEffect(endStart, []);
  return children;
}

const render = (page: ReactNode) =>
  root &&
  createRoot(root).render(
    <StrictMode>
      <Root>{page}</Root>
    </StrictMode>,
  );

restoreHistoryEntry();
resumeFromStaticPage();
claimTabId();
trackPageUse();
watchForTranslation();
if (readFileTabOrigin() !== undefined)
  void import('../state/fileTab.ts').then(({ listenToFileTab }) => listenToFileTab());

// Only a live server sets `data-live`.
const { live } = document.documentElement.dataset;
if (live === undefined) {
  const page = /^#\/play\?.*ui=stage(&|$)/.test(location.hash) ? <EmbedApp /> : <App />;
  activateDownloadedVersion().then((isReloading) => isReloading || render(page));
} else if (root !== null) {
  // Remove the presenter's secrets from the URL first, because the address bar is projected. They stay in
  // `history.state` until `join` has stored them, so that a reload doesn't lose them.
  const hash: string = location.hash || (history.state?.secret ?? '');
  const isSecret = /^#(lead|notes)=/.test(hash);
  if (isSecret) history.replaceState({ secret: hash }, '', location.pathname);
  import('../features/live/join.tsx')
    .then(({ joinLiveSession }) => {
      if (isSecret) history.replaceState(null, '');
      return joinLiveSession(live, hash, <App />);
    })
    .then(render, () => setTimeout(reloadPage, RELOAD_DELAY_MS));
}
