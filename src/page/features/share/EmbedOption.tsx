import { useEffect, useState } from 'react';
import { escapeHtml } from '#common/utils/text.ts';
import { areLinksTemporary, getPermanentUrl } from '../../state/absoluteUrl.ts';
import { getCurrentTitle } from '../../state/catalogues.ts';
import { createPublicLink } from '../../state/links.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import { copyText, describeManualCopy } from '../../ui/clipboard.ts';
import { Button } from '../../ui/index.ts';
import { ShareOption } from './ShareOption.tsx';
import type { ShareOptionProps } from './types.ts';

/** The app can't load without `allow-same-origin`. The popup flags let *Open* lead to an unsandboxed page. */
const SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';

const HEIGHT_PX = 430;
/** In a narrow frame, a statechart is laid out as a column, and a story has its text below the picture. */
const TALL_HEIGHT_PX = 560;

/** Offers the HTML that embeds the run in another page. */
export function EmbedOption({ snapshot, story, picture, setStatus }: ShareOptionProps) {
  const { scenario } = snapshot;
  // Fallback for manual copying if the clipboard is unavailable.
  const [isManualCopy, setManualCopy] = useState(false);
  const live = useLiveSession();
  const blockingHeader = useFrameBlockingHeader();
  const link = story?.link ?? createPublicLink(scenario, getViewKeys(snapshot));
  if (link === undefined) return null;
  const html = embedHtml(story?.headline ?? getCurrentTitle(scenario), getPermanentUrl(link, live));
  const copy = async () => {
    const isCopied = await copyText(html);
    setManualCopy(!isCopied);
    setStatus(isCopied ? 'Copied. Paste it into your page’s HTML.' : describeManualCopy('the HTML'));
  };
  return (
    <ShareOption
      title="Embed"
      description={
        story
          ? 'The story, step by step. Readers can then take over the run.'
          : 'The live simulation, without its question. Readers can play it and break it.'
      }
      picture={picture}
      badge="▶"
    >
      {areLinksTemporary() ? (
        <p>Embedding needs Lockstep on a website, but this copy is running on a laptop.</p>
      ) : blockingHeader === undefined ? (
        <Button onClick={copy}>Copy HTML</Button>
      ) : (
        <p>
          {'This website doesn’t let other pages show it in a frame. Whoever runs it can change that: it sends '}
          <code translate="no">{blockingHeader}</code>.
        </p>
      )}
      {isManualCopy && (
        <textarea
          aria-label="HTML to copy"
          readOnly
          rows={4}
          value={html}
          ref={(field) => field?.select()}
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
    </ShareOption>
  );
}

/** The host's response header that forbids framing, if any. Undefined until it has been fetched. */
function useFrameBlockingHeader(): string | undefined {
  const [blockingHeader, setBlockingHeader] = useState<string>();
  useEffect(() => {
    // A locally served page is embedded from its published site, so the local headers are irrelevant.
    if (import.meta.env.DEV || document.documentElement.dataset.site !== undefined) return;
    fetch(location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
      ({ headers }) => setBlockingHeader(findFrameBlockingHeader(headers)),
      () => {},
    );
  }, []);
  return blockingHeader;
}

/** A full-width `<iframe>` that shows only the stage. The title is untrusted, so it is escaped. */
export function embedHtml(title: string, url: string): string {
  const stageUrl = url.replace(/#\/(play|story)\?/, '$&ui=stage&');
  const height = url.includes('&view=states&') || url.includes('#/story?') ? TALL_HEIGHT_PX : HEIGHT_PX;
  return `<iframe src="${escapeHtml(stageUrl)}" title="${escapeHtml(title)}" width="100%" height="${height}" loading="lazy" sandbox="${SANDBOX}" style="border:0"></iframe>`;
}

/**
 * The response header that restricts framing, or undefined if any page may embed the site. CSP `frame-ancestors` takes
 * precedence over `X-Frame-Options`.
 */
export function findFrameBlockingHeader(headers: Headers): string | undefined {
  const policy = /frame-ancestors\b([^;,]*)/i.exec(headers.get('Content-Security-Policy') ?? '');
  if (policy) return /\s(\*|https?:)(?=\s|$)/.test(policy[1]!) ? undefined : policy[0].trim();
  const frameOptions = headers.get('X-Frame-Options') ?? '';
  return /^\s*(deny|sameorigin)/i.test(frameOptions) ? `X-Frame-Options: ${frameOptions}` : undefined;
}
