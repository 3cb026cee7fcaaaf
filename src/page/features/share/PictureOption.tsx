import { MAX_LINK_LENGTH } from '#engine/simulation/scenarios/linkFormat.ts';
import { toMarkdownTable } from '#runs/stories/table/tableText.ts';
import { getPermanentUrl } from '../../state/absoluteUrl.ts';
import { getCurrentTitle } from '../../state/catalogues.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { saveFile } from '../../state/saveFile.ts';
import { canCopyPictures, copyPicture, copyText } from '../../ui/clipboard.ts';
import { Button } from '../../ui/index.ts';
import { embedLinkInPng } from './pictureLink.ts';
import { ShareOption } from './ShareOption.tsx';
import { hasHeadline } from './sharedStory.ts';
import type { ShareOptionProps } from './types.ts';

const MARKDOWN_SPECIAL_CHARACTERS = /[\\`*_~[\]<>&|]/g;

/** Exports the current moment as a PNG. The file embeds the link, so dropping it on the page opens the run. */
export function PictureOption({ snapshot, story, runUrl, pictureLink: link, picture, setStatus }: ShareOptionProps) {
  const live = useLiveSession();
  const { scenario, viewMicros, stoppedBecause } = snapshot;
  const viewMs = Math.round(viewMicros) / 1000;
  // An imported log may exceed the maximum link length.
  const canEmbedLink = link !== undefined && link.length <= MAX_LINK_LENGTH;
  const name = `${scenario.preset ?? 'run'}-${viewMs}ms.png`;
  const copy = async () =>
    setStatus(
      (await copyPicture(picture!.png)) ? 'Picture copied.' : 'This browser can’t copy pictures. Save it instead.',
    );
  const save = async () => {
    const bytes = new Uint8Array(await picture!.png.arrayBuffer());
    saveFile(name, canEmbedLink ? embedLinkInPng(bytes, getPermanentUrl(link, live)) : bytes, 'image/png');
  };
  const saveForReadme = async () => {
    // Copy first: Safari no longer allows it after waiting for the file.
    const linkedPicture = markdownPicture(story?.headline ?? getCurrentTitle(scenario), name, runUrl);
    const table = story?.table && story.table.rows.length > 1 ? `\n\n${toMarkdownTable(story.table)}` : '';
    const isCopied = await copyText(linkedPicture + table);
    await save();
    setStatus(
      isCopied
        ? `Markdown copied, and ${name} saved. Put the picture beside your README.`
        : 'This browser can’t copy text. Copy the link above and put it under the saved picture.',
    );
  };
  const momentDescription = stoppedBecause === undefined ? 'This moment.' : 'This moment, with its remark.';
  const isLoading = picture === undefined;
  return (
    <ShareOption
      title="Picture"
      description={hasHeadline(story) ? 'The story’s end, with its headline.' : momentDescription}
      picture={picture}
    >
      {canCopyPictures() && (
        <Button disabled={isLoading} onClick={copy}>
          Copy
        </Button>
      )}
      <Button
        disabled={isLoading}
        onClick={() =>
          save().then(() =>
            setStatus(`The picture is saved.${canEmbedLink ? ' Drop it on this page to open the run again.' : ''}`),
          )
        }
      >
        Save
      </Button>
      <Button disabled={isLoading || story?.isTabulating} onClick={saveForReadme}>
        Markdown
      </Button>
    </ShareOption>
  );
}

/** Markdown for a linked image. The title is untrusted, so it is escaped and kept on one line. */
export function markdownPicture(title: string, file: string, url: string): string {
  const text = title.replace(/\s+/g, ' ').replace(MARKDOWN_SPECIAL_CHARACTERS, '\\$&');
  // An unescaped parenthesis would end the URL.
  return `[![${text}](${file})](${url.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
