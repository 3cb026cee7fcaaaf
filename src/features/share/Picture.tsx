import { MAX_LINK_LENGTH } from '../../simulation/scenarios/linkFormat.ts';
import { linkOf } from '../../state/address.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { saveFile } from '../../state/saveFile.ts';
import { addressToKeep } from '../../state/wholeAddress.ts';
import { Button } from '../../ui/index.ts';
import { markdownPicture } from './markdown.ts';
import { withLink } from './pictureLink.ts';
import type { WayProps } from './types.ts';
import { Way } from './Way.tsx';

/** The moment in view as a picture. Its file has the link in it, so that it opens the run where it is dropped on the page. */
export function Picture({ seen, address, picture, say }: WayProps) {
  const live = useLiveSession();
  const { scenario, viewMicros, stoppedBecause } = seen;
  const viewMs = Math.round(viewMicros) / 1000;
  const link = linkOf(scenario, { viewMs });
  // The log of a real queue may need a longer one than any page reads.
  const isOpened = link !== undefined && link.length <= MAX_LINK_LENGTH;
  const name = `${scenario.preset ?? 'run'}-${viewMs}ms.png`;
  const copy = async () => {
    try {
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': picture!.png })]);
      say('Picture copied.');
    } catch {
      say('This browser can’t copy pictures. Save it instead.');
    }
  };
  const save = async () => {
    const bytes = new Uint8Array(await picture!.png.arrayBuffer());
    saveFile(name, isOpened ? withLink(bytes, addressToKeep(link, live)) : bytes, 'image/png');
  };
  const saveForReadme = async () => {
    await save();
    try {
      await navigator.clipboard.writeText(markdownPicture(scenario.title, name, address));
      say(`Markdown copied, and ${name} saved. Put the picture beside your README.`);
    } catch {
      say('This browser can’t copy text. Copy the link above, and put it under the saved picture.');
    }
  };
  const isComing = picture === undefined;
  return (
    <Way
      title="Picture"
      about={stoppedBecause === undefined ? 'This moment.' : 'This moment, with its remark.'}
      picture={picture}
    >
      <Button disabled={isComing} onClick={copy}>
        Copy
      </Button>
      <Button
        disabled={isComing}
        onClick={() =>
          save().then(() => say(`The picture is saved.${isOpened ? ' Dropped on this page, it opens the run.' : ''}`))
        }
      >
        Save
      </Button>
      <Button disabled={isComing} onClick={saveForReadme}>
        Markdown
      </Button>
    </Way>
  );
}
