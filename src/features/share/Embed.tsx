import { useEffect, useState } from 'react';
import { linkOf } from '../../state/address.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import { addressToKeep, isPassing } from '../../state/wholeAddress.ts';
import { Button } from '../../ui/index.ts';
import { embedHtml, forbidsFrames } from './embedHtml.ts';
import type { WayProps } from './types.ts';
import { Way } from './Way.tsx';

/** The run as a part of somebody else's page: HTML to paste there. */
export function Embed({ seen, picture, say }: WayProps) {
  const { scenario } = seen;
  // Where the browser copies nothing, one can do that by hand.
  const [byHand, setByHand] = useState(false);
  const live = useLiveSession();
  const forbidding = useForbidding();
  const link = linkOf(scenario, getViewKeys(seen));
  if (link === undefined) return null;
  const html = embedHtml(scenario.title, addressToKeep(link, live));
  const byKeys = () => {
    setByHand(true);
    say('The HTML is selected. Press Ctrl+C to copy it (⌘C on a Mac).');
  };
  const copy = () =>
    navigator.clipboard.writeText(html).then(() => say('Copied. Paste it where your page takes HTML.'), byKeys);
  return (
    <Way
      title="Embed"
      about="The live stage, without its question. Readers play it, and break it."
      picture={picture}
      badge="▶"
    >
      {isPassing() ? (
        <p>This needs Lockstep on a website. Here it is only on a laptop.</p>
      ) : forbidding === undefined ? (
        <Button onClick={() => (navigator.clipboard ? copy() : byKeys())}>Copy HTML</Button>
      ) : (
        <p>
          {'This website doesn’t let other pages show it in a frame. Whoever runs it can change that: it sends '}
          <code>{forbidding}</code>.
        </p>
      )}
      {byHand && (
        <textarea
          aria-label="HTML to copy"
          readOnly
          rows={4}
          value={html}
          ref={(field) => field?.select()}
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
    </Way>
  );
}

/** What keeps other pages from showing this one, as soon as its host has said so. */
function useForbidding(): string | undefined {
  const [forbidding, setForbidding] = useState<string>();
  useEffect(() => {
    // What a laptop serves is published elsewhere, and only the host there would know.
    if (import.meta.env.DEV || document.documentElement.dataset.site !== undefined) return;
    fetch(location.pathname, { method: 'HEAD', cache: 'no-store' }).then(
      ({ headers }) => setForbidding(forbidsFrames(headers)),
      () => {},
    );
  }, []);
  return forbidding;
}
