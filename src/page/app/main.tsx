import { resumeFromStaticPage } from '../state/navigation.ts';
import { claimTabId } from '../state/tabId.ts';
import { activateDownloadedVersion } from '../ui/loadNewVersion.ts';
import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '../ui/tokens.css';
import '../ui/base.css';
import { type ReactNode, StrictMode, useEffect } from 'react';
import { createRoot } from 'react-dom/client';
import { beginWork, reportPendingWork } from '#common/utils/pendingWork.ts';
import { readFileTabOrigin } from '../state/fileTabOrigin.ts';
import { restoreHistoryEntry } from '../state/historyEntries.ts';
import { hideSecretFragment } from '../state/secretFragment.ts';
import { lazyComponent, trackPageUse } from '../ui/index.ts';
import { reloadPage } from '../ui/reloadPage.ts';
import { watchForTranslation } from '../ui/translation.ts';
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

hideSecretFragment();
// A trainer's link that is pasted into an open tab changes only the fragment, but roles are assigned on load.
for (const event of ['popstate', 'hashchange'])
  window.addEventListener(event, () => hideSecretFragment() && reloadPage());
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
  const secret: string | undefined = history.state?.secret;
  const hash = secret ?? location.hash;
  import('../features/live/join.tsx')
    .then(({ joinLiveSession }) => {
      if (secret !== undefined) history.replaceState(null, '', location.pathname);
      return joinLiveSession(live, hash, <App />);
    })
    .then(render, () => setTimeout(reloadPage, RELOAD_DELAY_MS));
}
